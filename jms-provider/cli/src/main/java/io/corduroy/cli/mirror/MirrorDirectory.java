package io.corduroy.cli.mirror;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ConfigSources;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.MirrorNode;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.mirror.MirrorControl;
import io.corduroy.server.mirror.StoredCut;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name a mirror's directory, and what commands can do there whether or not the mirror is running. */
final class MirrorDirectory {

    private static final int POLL_MS = 50;

    /** A mirror looks for requests between two disk operations. */
    private static final long PICKUP_NS = TimeUnit.SECONDS.toNanos(60);

    @Option(names = "--data", paramLabel = "DIR", description = "The mirror's data directory (node.data).")
    private Optional<String> data = Optional.empty();

    @Option(names = "--config", paramLabel = "FILE", description = "The mirror's configuration file, if it has one.")
    private Optional<Path> file = Optional.empty();

    private @Nullable NodeConfig config;

    NodeConfig config() {
        if (config == null) {
            config = new ConfigSources(file, data, Optional.empty(), List.of()).read();
        }
        return config;
    }

    Path path() {
        return config().dataDirectory().orElseThrow(() -> new CommandFailure(ExitCode.USAGE, "--data DIR is missing"));
    }

    MirrorControl control() {
        return new MirrorControl(path());
    }

    boolean isRunning() throws IOException {
        return FileStorage.isLocked(path());
    }

    /** The stored cut; empty before the first. */
    Optional<StoredCut> cut() throws IOException {
        if (Files.notExists(path().resolve("node"))) {
            throw new CommandFailure(ExitCode.NOT_FOUND, path() + ": not a Corduroy data directory");
        }
        if (!Files.isReadable(path().resolve("node"))) {
            throw new CommandFailure(
                    ExitCode.FAILED, "no permission to read " + path() + "; use the account that owns it, or root");
        }
        try (Storage files = FileStorage.readOnly(path())) {
            if (!MirrorNode.isMirror(files)) {
                throw new CommandFailure(
                        ExitCode.CONFLICT, path() + " belongs to a server: it was promoted, or was never a mirror");
            }
            return StoredCut.read(files).filter(StoredCut::exists);
        }
    }

    StoredCut requireCut() throws IOException {
        return cut().orElseThrow(() -> new CommandFailure(
                ExitCode.FAILED, "the mirror has no recovery point yet: its first copy is not complete"));
    }

    /** Asks the running mirror to become a server, and waits until that listens. */
    void ask(MirrorControl.Request request) throws IOException, InterruptedException {
        control().ask(request);
        long askedNs = System.nanoTime();
        while (true) {
            boolean running = isRunning();
            boolean promoted = isPromoted();
            Optional<String> failure = control().failure();
            if (promoted && control().report().isEmpty()) {
                return;
            } else if (promoted && (failure.isPresent() || !running)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        failure.orElse(
                                "the directory is now a server's, but the process has ended; see its log, and run \"corduroy server start\""));
            } else if (failure.isPresent()) {
                boolean isConflict = failure.get().equals(MirrorControl.SOURCE_RESPONDS);
                throw new CommandFailure(isConflict ? ExitCode.CONFLICT : ExitCode.FAILED, failure.get());
            } else if (!running) {
                control().withdraw();
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the mirror has stopped; see its log. Started again, it completes a switch that the source"
                                + " has accepted, and otherwise lifts the fence");
            } else if (System.nanoTime() - askedNs > PICKUP_NS && control().withdraw()) {
                throw new CommandFailure(ExitCode.FAILED, "the mirror's process does not respond; nothing was changed");
            }
            Thread.sleep(POLL_MS);
        }
    }

    private boolean isPromoted() throws IOException {
        try (Storage files = FileStorage.readOnly(path())) {
            return !MirrorNode.isMirror(files);
        }
    }
}
