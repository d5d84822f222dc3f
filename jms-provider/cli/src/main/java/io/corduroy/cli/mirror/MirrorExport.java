package io.corduroy.cli.mirror;

import io.corduroy.broker.state.offline.PromotedCut;
import io.corduroy.broker.state.offline.StrandedMessages;
import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.OfflineDirectoryOptions;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.cli.transfer.ExportWriter;
import io.corduroy.cli.transfer.PortableMessage;
import io.corduroy.cli.transfer.StoredMessages;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.server.offline.OfflineSite;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy mirror export}. */
@Command(
        name = "export",
        description = {
            "Export the messages that a stopped former source confirmed after its promoted mirror's recovery point.",
            "Writes a file for \"message import\" per queue, topic and stream partition, and lists them."
        },
        footer = "  corduroy mirror export stranded --cut promoted-cut --data n1 --also n2 --also n3")
final class MirrorExport extends Action {
    private static final List<String> COLUMNS = List.of("destination", "file", "messages");
    private static final int MAX_CUT_BYTES = 64 << 20;
    private static final int MAX_NAME_LENGTH = 100;

    @Mixin
    private final OfflineDirectoryOptions directory = new OfflineDirectoryOptions();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Parameters(
            index = "0",
            paramLabel = "DIRECTORY",
            description = "Directory to create for the files; it must not exist.")
    @SuppressWarnings("NullAway.Init") // required
    private Path target;

    @Option(
            names = "--cut",
            required = true,
            paramLabel = "FILE",
            description = "A copy of the file promoted-cut from the promoted data directory.")
    @SuppressWarnings("NullAway.Init") // required
    private Path cutFile;

    @Option(
            names = "--also",
            paramLabel = "DIR",
            description = "The data directory of another node of the cluster. Repeatable.")
    private List<String> others = new ArrayList<>();

    @Override
    public Integer call() {
        PromotedCut cut = readCut();
        if (Files.exists(target)) {
            throw new CommandFailure(ExitCode.CONFLICT, target + " already exists");
        }
        directory.with(others, nodes -> {
            try (OfflineSite site = new OfflineSite(nodes)) {
                if (!cut.isOf(site.logs())) {
                    throw new CommandFailure(
                            ExitCode.CONFLICT,
                            nodes.get(0).location() + " is not the source of the mirror that wrote " + cutFile);
                }
                export(new StrandedMessages(site.logs(), cut));
            }
        });
        return ExitCode.OK;
    }

    private PromotedCut readCut() {
        try (InputStream in = Files.newInputStream(cutFile)) {
            return PromotedCut.decode(ByteBuffer.wrap(in.readNBytes(MAX_CUT_BYTES)));
        } catch (NoSuchFileException e) {
            throw new CommandFailure(ExitCode.NOT_FOUND, cutFile + " does not exist", e);
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, "cannot read " + cutFile + ": " + e.getMessage(), e);
        }
    }

    private void export(StrandedMessages stranded) {
        List<Map<String, Object>> rows = new ArrayList<>();
        try {
            FileStorage.restrictToOwner(Files.createDirectories(target));
            for (StrandedMessages.Target each : stranded.targets()) {
                rows.add(write(rows.size() + 1, each, stranded.of(each)));
            }
            if (FileStorage.canFsyncDirectories()) {
                try (FileChannel entries = FileChannel.open(target)) {
                    entries.force(true);
                }
            }
        } catch (IOException | JMSException | JMSRuntimeException e) {
            throw new CommandFailure(ExitCode.FAILED, "the export to " + target + " is incomplete: " + e, e);
        }
        output.print(COLUMNS, rows, spec);
        for (BranchId branch : stranded.inDoubt()) {
            err().println("warning: left out the messages of the undecided XA branch " + branch
                    + "; see \"Fail back\" in docs/mirroring.md");
        }
    }

    private Map<String, Object> write(int number, StrandedMessages.Target from, List<StrandedMessages.Found> messages)
            throws IOException, JMSException {
        DestinationName name = from.name();
        String destination = (name.kind().isQueue() ? "queue:" : "topic:")
                + name.name()
                + (from.isStream() ? "?stream.partition=" + name.queuePartition() : "");
        String plain = destination.replaceAll("[^A-Za-z0-9._]", "-");
        Path file =
                target.resolve(number + "-" + plain.substring(0, Math.min(plain.length(), MAX_NAME_LENGTH)) + ".jsonl");
        try (FileOutputStream out = new FileOutputStream(file.toFile())) {
            ExportWriter writer = new ExportWriter(out);
            for (StrandedMessages.Found found : messages) {
                try (PortableMessage message = StoredMessages.capture(found, name)) {
                    writer.write(message);
                }
            }
            writer.finish();
            out.getFD().sync();
        }
        return new TreeMap<>(Map.of("destination", destination, "file", file.toString(), "messages", messages.size()));
    }
}
