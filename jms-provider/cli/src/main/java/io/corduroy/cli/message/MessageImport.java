package io.corduroy.cli.message;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.FileArgument;
import io.corduroy.cli.output.ProgressReporter;
import io.corduroy.cli.transfer.ExportReader;
import io.corduroy.cli.transfer.PortableMessage;
import io.corduroy.cli.transfer.ResumableSender;
import io.corduroy.cli.transfer.TransferOptions;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy message import}. */
@Command(
        name = "import",
        description = "Validate an export file and send its messages. Run it again to resume after a failure.",
        footer = "  corduroy message import orders orders.jsonl")
final class MessageImport extends Action.OnServer {

    @Mixin
    private final TransferOptions transfer = new TransferOptions();

    @Parameters(index = "0", paramLabel = "DESTINATION", description = DestinationArgument.HELP_WITH_SUBSCRIPTION)
    @SuppressWarnings("NullAway.Init") // required
    private DestinationArgument destination;

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "File written by \"message export\"; - is standard input.")
    @SuppressWarnings("NullAway.Init") // required
    private Path file;

    @Option(names = "--dry-run", description = "Only validate the file; needs no server.")
    private boolean dryRun;

    @Override
    public Integer call() {
        return FileArgument.withInput(file, this::importFrom);
    }

    private int importFrom(Path input) {
        if (!Files.isRegularFile(input)) {
            throw new CommandFailure(ExitCode.NOT_FOUND, file + " does not exist or is not a regular file");
        }
        CRC32C checksum = new CRC32C();
        long count = validate(input, checksum);
        if (dryRun) {
            out().println("would import " + count + " messages");
            return ExitCode.OK;
        }
        return server.run(connection -> send(
                input,
                transfer.open(
                        connection, "import " + count + " " + checksum.getValue() + " " + destination, destination)));
    }

    private long validate(Path input, CRC32C checksum) {
        ProgressReporter progress = new ProgressReporter(err(), "validated", "messages");
        try (InputStream in = new CheckedInputStream(Files.newInputStream(input), checksum)) {
            ExportReader reader = new ExportReader(in);
            for (var next = reader.next(); next.isPresent(); next = reader.next()) {
                next.get().close();
                progress.add(1);
            }
            return progress.done();
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.USAGE, "cannot read " + file + ": " + e.getMessage() + "; nothing was imported", e);
        }
    }

    private int send(Path input, ResumableSender sender) {
        long skip = sender.progress().isEmpty() ? 0 : Long.parseLong(sender.progress());
        if (skip > 0) {
            err().println("resuming after message " + skip);
        }
        ProgressReporter progress = new ProgressReporter(err(), "imported", "messages");
        try (InputStream in = Files.newInputStream(input)) {
            ExportReader reader = new ExportReader(in);
            long read = 0;
            for (var next = reader.next(); next.isPresent(); next = reader.next()) {
                try (PortableMessage message = next.get()) {
                    if (++read > skip) {
                        sender.send(message);
                        progress.add(1);
                    }
                }
                if (sender.isFull()) {
                    sender.commit(Long.toString(read));
                }
            }
            sender.commit(Long.toString(read));
            // Report first: once the progress is deleted, another run starts from the beginning.
            out().println("imported " + progress.done() + " messages");
            sender.finish();
            return ExitCode.OK;
        } catch (IOException | JMSException e) {
            throw TransferOptions.interrupted(e);
        }
    }
}
