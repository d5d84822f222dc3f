package io.corduroy.cli.mirror;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.CommandGroup;
import io.corduroy.cli.command.ConnectionOptions;
import io.corduroy.cli.command.CredentialOptions;
import io.corduroy.cli.command.DurationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.OfflineDirectoryOptions;
import io.corduroy.cli.server.UrlSource;
import io.corduroy.server.mirror.FenceRequests;
import io.corduroy.server.mirror.MirrorControl;
import io.corduroy.server.mirror.SourceRefusedException;
import io.corduroy.server.offline.OfflineNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** {@code corduroy mirror}. */
@Command(
        name = "mirror",
        description = "Keep a consistent copy of a server or cluster at another site, and fail over to it.",
        subcommands = {
            MirrorStart.class,
            MirrorStatus.class,
            MirrorCommand.Switch.class,
            MirrorPromote.class,
            MirrorExport.class,
            MirrorCommand.Fence.class,
            MirrorCommand.Unfence.class
        })
public final class MirrorCommand extends CommandGroup {

    static int report(CommandSpec spec, String text) {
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
                "The mirror fences the source for good, takes a last recovery point and becomes a server. Clients whose URL"
                        + " lists both sites continue there."
            },
            footer = {"  corduroy mirror switch --data /var/lib/corduroy"})
    static final class Switch extends Action {

        private static final long MAX_TIMEOUT_MS = 86_400_000;

        @Mixin
        private final MirrorDirectory directory = new MirrorDirectory();

        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                description = "After this time the mirror gives up and lifts the fence. Default: 30s.")
        private DurationArgument timeout = new DurationArgument(30_000);

        @Override
        public Integer call() throws IOException, InterruptedException {
            if (timeout.ms() < 1 || timeout.ms() > MAX_TIMEOUT_MS) {
                throw usageError("--timeout must be from 1ms to 1d");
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

    /** {@code corduroy mirror fence}. */
    @Command(
            name = "fence",
            description = {
                "Make a site that a mirror has replaced refuse all clients, also after a restart.",
                "Give --url for a running site, or --data for each directory of a stopped one. The URL has no default here."
            },
            footer = {
                "  corduroy mirror fence --url corduroy://east-1:9750,east-2:9750",
                "  corduroy mirror fence --data /var/lib/corduroy"
            })
    static final class Fence extends Action {
        @Option(
                names = "--url",
                paramLabel = "URL",
                description = "The addresses of the site to fence, and of no other.")
        private Optional<String> url = Optional.empty();

        @Mixin
        private final CredentialOptions credentials = new CredentialOptions();

        @Mixin
        private final OfflineDirectoryOptions directory = new OfflineDirectoryOptions();

        @Override
        public Integer call() throws IOException, InterruptedException {
            if (url.isPresent() == directory.isGiven()) {
                throw usageError("give either --url or --data");
            }
            if (url.isEmpty()) {
                directory.with(OfflineNode::fence);
                return report(spec, "The directory is fenced: a server that starts on it refuses clients.");
            }
            try {
                FenceRequests.fence(new UrlSource(url.get(), credentials));
            } catch (SourceRefusedException e) {
                throw UrlSource.failureOf(e);
            }
            return report(spec, "The site is fenced.");
        }
    }

    /** {@code corduroy mirror unfence}. */
    @Command(
            name = "unfence",
            description = "Let a source serve clients again after an unfinished switch whose mirror has stopped.",
            footer = {"  corduroy mirror unfence --url corduroy://east-1:9750,east-2:9750"})
    static final class Unfence extends Action {

        @Mixin
        private final ConnectionOptions server = new ConnectionOptions();

        @Option(
                names = "--force",
                description =
                        "Also after a completed switch, a promotion or \"mirror fence\". Only if the other site is stopped; what it did is lost.")
        private boolean force;

        @Override
        public Integer call() throws IOException, InterruptedException {
            try {
                FenceRequests.unfence(new UrlSource(server.url(), server.credentials), force);
            } catch (SourceRefusedException e) {
                throw UrlSource.failureOf(e);
            }
            return report(spec, "The site is not fenced. A node that was refusing clients accepts them within 2 s.");
        }
    }
}
