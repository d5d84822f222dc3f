package io.corduroy.cli.mirror;

import io.corduroy.broker.storage.PromotionKind;
import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.DirectoryOwner;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.config.BrokerUrl;
import io.corduroy.server.MirrorNode;
import io.corduroy.server.mirror.MirrorControl;
import io.corduroy.server.mirror.SourceProbe;
import io.corduroy.server.mirror.StoredCut;
import io.corduroy.server.mirror.StoredSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corduroy mirror promote}. */
@Command(
        name = "promote",
        description = {
            "Make a mirror the server after the loss of its source. That server fences the source if it returns.",
            "What the source confirmed after the mirror's last recovery point is lost, and open connections cannot resume."
                    + " A running mirror starts to serve clients; a stopped one is left ready for \"server start\"."
        },
        footer = {
            "  corduroy mirror promote --data /var/lib/corduroy",
            "  corduroy mirror promote --data copy --rehearsal"
        })
final class MirrorPromote extends Action {
    @Mixin
    private final MirrorDirectory directory = new MirrorDirectory();

    @Option(names = "--force", description = "Promote although the source responds. The new server fences it.")
    private boolean force;

    @Option(
            names = "--rehearsal",
            description = "For a copy of a stopped mirror's directory: never contact the source, now or later.")
    private boolean rehearsal;

    @Override
    public Integer call() throws IOException, InterruptedException {
        StoredCut cut = directory.requireCut();
        String promoted =
                "Promoted with everything that the source confirmed before " + Instant.ofEpochMilli(cut.timeMs());
        if (!directory.isRunning()) {
            promoteStopped();
            return MirrorCommand.report(spec, promoted + ". Run \"corduroy server start\" on the directory.");
        } else if (rehearsal) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "a rehearsal would end this mirror: stop it, copy its directory, and promote the copy");
        }
        directory.ask(new MirrorControl.Request(0, force));
        return MirrorCommand.report(spec, promoted + ". The mirror's process is now the server.");
    }

    private void promoteStopped() throws IOException {
        DirectoryOwner owner = new DirectoryOwner(directory.path());
        try (owner;
                MirrorNode mirror = MirrorNode.open(directory.config())) {
            if (!rehearsal) {
                requireLostSource();
            }
            mirror.promote(rehearsal ? PromotionKind.REHEARSAL : PromotionKind.DISASTER);
        }
    }

    private void requireLostSource() throws IOException {
        Path file = directory.path().resolve(StoredSource.CURRENT);
        if (Files.notExists(file)) {
            err().println("warning: an earlier release wrote this directory without the source's URL, so the source is"
                    + " neither probed nor fenced; run \"corduroy mirror fence\" there");
        } else if (!force && SourceProbe.responds(addressesIn(file))) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "the source responds, so both sites would serve clients. Use \"corduroy mirror switch\", or stop the"
                            + " source. --force promotes and fences it; --rehearsal promotes a copy and leaves it alone");
        }
    }

    private static List<String> addressesIn(Path file) {
        try {
            return BrokerUrl.parse(StoredSource.read(file).orElseThrow().url()).addresses();
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cannot read the source's URL from " + file + ": " + e.getMessage()
                            + "; if the source is stopped, add --force",
                    e);
        }
    }
}
