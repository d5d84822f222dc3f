package io.corduroy.cli.mirror;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.CredentialOptions;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.server.ServerCommand;
import io.corduroy.cli.server.ServerRun;
import io.corduroy.cli.server.UrlSource;
import io.corduroy.server.MirrorNode;
import io.corduroy.server.mirror.SourceRefusedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corduroy mirror start}. */
@Command(
        name = "start",
        description = {
            "Run a mirror in the foreground: copy a server or cluster continuously into a data directory.",
            "It serves no clients until \"mirror switch\" or \"mirror promote\" makes it a standalone server with the"
                    + " settings given here. It prints \"mirroring ADDRESSES\" at its start, and \"ready URL\" then."
        },
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:Clean shutdown.",
            "1:The source has another history or a newer format, or the disk failed.",
            "2:Invalid usage or configuration, or the directory has a server's data.",
            "4:The data directory is locked by another process.",
            "5:The source refused the first login, or the user lacks the admin right.",
            "6:A log is corrupted."
        },
        footer = {
            "  corduroy mirror start --from corduroy://east-1:9750,east-2:9750 --data /var/lib/corduroy",
            "  corduroy mirror start --from corduroy+ssl://east:9750 --user mirror --config /etc/corduroy.yaml"
        })
final class MirrorStart extends Action {

    @Option(
            names = "--from",
            required = true,
            paramLabel = "URL",
            description = "The source's client URL, with the addresses of one or more of its nodes.")
    private String from = "";

    @Mixin
    private final CredentialOptions credentials = new CredentialOptions();

    @Mixin
    private final ServerCommand.ConfigOptions options = new ServerCommand.ConfigOptions();

    @Override
    public Integer call() throws InterruptedException {
        UrlSource source = new UrlSource(from, credentials);
        PrintWriter out = out();
        CompletableFuture<Optional<MirrorNode.Takeover>> ended = new CompletableFuture<>();
        Thread closing = null;
        try (MirrorNode mirror = MirrorNode.open(options.sources().read())) {
            closing = closeOnSignal(mirror, ended);
            ended.complete(mirror.run(source, () -> {
                out.println("mirroring " + String.join(",", source.addresses()));
                out.flush();
            }));
        } catch (SourceRefusedException e) {
            throw UrlSource.failureOf(e);
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.ofDirectoryFailure(e).orElse(ExitCode.FAILED), String.valueOf(e.getMessage()), e);
        } finally {
            ended.complete(Optional.empty());
            if (closing != null) {
                remove(closing);
            }
        }
        return ended.join()
                .map(server -> ServerRun.serve(server.node(), server.url(), out))
                .orElse(ExitCode.OK);
    }

    /** Halts explicitly, because after a signal the JVM would not exit with status 0. */
    private static Thread closeOnSignal(MirrorNode mirror, CompletableFuture<Optional<MirrorNode.Takeover>> ended) {
        Thread closing = new Thread(
                () -> {
                    mirror.stop();
                    ended.join().ifPresent(server -> server.node().close());
                    Runtime.getRuntime().halt(ExitCode.OK);
                },
                "corduroy-shutdown");
        Runtime.getRuntime().addShutdownHook(closing);
        return closing;
    }

    private static void remove(Thread hook) throws InterruptedException {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            hook.join(); // a signal has started it, and it ends the process
        }
    }
}
