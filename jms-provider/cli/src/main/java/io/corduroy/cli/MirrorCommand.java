package io.corduroy.cli;

import io.corduroy.server.MirrorNode;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.mirror.MirrorControl;
import io.corduroy.server.mirror.SourceRefusedException;
import io.corduroy.server.mirror.StoredCut;
import io.corduroy.server.mirror.Unfencing;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code corduroy mirror}. */
@Command(
        name = "mirror",
        description = "Keep a consistent copy of a server or cluster at another site, and fail over to it.",
        subcommands = {
            MirrorStart.class,
            MirrorStatus.class,
            MirrorCommand.Switch.class,
            MirrorCommand.Promote.class,
            MirrorCommand.Unfence.class
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND")
final class MirrorCommand extends CommandGroup {

    private static int report(CommandSpec spec, String text) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(text);
        out.flush();
        return ExitCode.OK;
    }

    /** {@code corduroy mirror switch}. */
    @Command(
            name = "switch",
            description = {
                "Move to the mirror's site without losing a persistent message. Run it where the mirror runs.",
                "The mirror fences the source for good, takes a last cut and becomes a server. Clients whose URL"
                        + " lists both sites continue there."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExamples:%n",
            footer = {"  corduroy mirror switch --data /var/lib/corduroy"})
    static final class Switch extends Subcommand implements Callable<Integer> {

        private static final long MAX_TIMEOUT_MS = 86_400_000;

        @Mixin
        private final MirrorDirectory directory = new MirrorDirectory();

        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                converter = DurationArgument.Converter.class,
                description = "After this time the mirror gives up and lifts the fence. Default: 30s.")
        private DurationArgument timeout = new DurationArgument(30_000);

        @Override
        public Integer call() throws IOException, InterruptedException {
            if (timeout.ms() < 1 || timeout.ms() > MAX_TIMEOUT_MS) {
                throw new ParameterException(spec.commandLine(), "--timeout must be from 1ms to 1d");
            }
            directory.requireCut();
            if (!directory.isRunning()) {
                throw new CommandFailure(
                        ExitCode.FAILED, "the mirror is not running; run \"corduroy mirror start\" first");
            }
            directory.ask(new MirrorControl.Request(timeout.ms(), false));
            return report(spec, "Switched. The source is fenced, and the mirror's process is now the server.");
        }
    }

    /** {@code corduroy mirror promote}. */
    @Command(
            name = "promote",
            description = {
                "Make a mirror the server after the loss of its source. Stop or isolate the source first.",
                "What the source confirmed after the mirror's last cut is lost, and open connections cannot resume."
                        + " A running mirror starts to serve clients; a stopped one is left ready for \"server start\"."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExamples:%n",
            footer = {"  corduroy mirror promote --data /var/lib/corduroy"})
    static final class Promote extends Subcommand implements Callable<Integer> {

        @Mixin
        private final MirrorDirectory directory = new MirrorDirectory();

        @Option(names = "--force", description = "Promote although the mirror still reaches its source.")
        private boolean force;

        @Override
        public Integer call() throws IOException, InterruptedException {
            StoredCut cut = directory.requireCut();
            String promoted =
                    "Promoted with everything that the source confirmed before " + Instant.ofEpochMilli(cut.timeMs());
            if (!directory.isRunning()) {
                NodeConfig config = directory.config();
                try (MirrorNode mirror = MirrorNode.open(config)) {
                    mirror.promote();
                }
                return report(spec, promoted + ". Run \"corduroy server start\" on the directory.");
            }
            directory.ask(new MirrorControl.Request(0, force));
            return report(spec, promoted + ". The mirror's process is now the server.");
        }
    }

    /** {@code corduroy mirror unfence}. */
    @Command(
            name = "unfence",
            description = "Let a source serve clients again after an unfinished switch whose mirror has stopped.",
            mixinStandardHelpOptions = true,
            footerHeading = "%nExamples:%n",
            footer = {"  corduroy mirror unfence --url corduroy://east-1:9750,east-2:9750"})
    static final class Unfence extends Subcommand implements Callable<Integer> {

        @Mixin
        private final ConnectionOptions server = new ConnectionOptions();

        @Option(
                names = "--force",
                description = "Also after a completed switch. Only if the other site is stopped; what it did is lost.")
        private boolean force;

        @Override
        public Integer call() throws IOException, InterruptedException {
            try {
                Unfencing.run(new UrlSource(server.url(), server.credentials), force);
            } catch (SourceRefusedException e) {
                throw UrlSource.failureOf(e);
            }
            return report(spec, "The site is not fenced. A node that was refusing clients accepts them within 2 s.");
        }
    }
}
