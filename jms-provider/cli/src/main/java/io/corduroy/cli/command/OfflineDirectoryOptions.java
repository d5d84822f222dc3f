package io.corduroy.cli.command;

import io.corduroy.log.CorruptLogException;
import io.corduroy.log.LaterFormatException;
import io.corduroy.log.storage.DirectoryLockedException;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.offline.OfflineNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that name a stopped server's data directory, for offline commands. */
public final class OfflineDirectoryOptions {

    @Option(names = "--data", paramLabel = "DIR", description = "The server's data directory (node.data).")
    private Optional<String> data = Optional.empty();

    @Option(names = "--config", paramLabel = "FILE", description = "The server's configuration file, if it has one.")
    private Optional<Path> file = Optional.empty();

    /** An operation on one directory. */
    public interface Step {
        void run(OfflineNode node) throws IOException;
    }

    /** An operation on several directories, that of {@code --data} first. */
    public interface Steps {
        void run(List<OfflineNode> nodes) throws IOException;
    }

    /** An operation on the directory that a configuration names. */
    public interface ConfigStep {
        void run(NodeConfig config) throws IOException;
    }

    public boolean isGiven() {
        return data.isPresent() || file.isPresent();
    }

    /** Locks the directory while the step runs. */
    public void with(Step step) {
        with(List.of(), nodes -> step.run(nodes.get(0)));
    }

    /** Also locks the other directories. */
    public void with(List<String> others, Steps steps) {
        withConfig(config -> open(config, new ArrayList<>(), others, steps));
    }

    /** Runs a step that opens the directory itself, and translates its failures. */
    public void withConfig(ConfigStep step) {
        NodeConfig config = new ConfigSources(file, data, Optional.empty(), List.of()).read();
        try {
            step.run(config);
        } catch (DirectoryLockedException e) {
            throw new CommandFailure(ExitCode.CONFLICT, e.getMessage() + "\nStop that server first.", e);
        } catch (CorruptLogException e) {
            throw new CommandFailure(ExitCode.DAMAGED, String.valueOf(e.getMessage()), e);
        } catch (LaterFormatException e) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, e + "\nRun the command again before the server is started.", e);
        }
    }

    public static Path existingDirectory(NodeConfig config) {
        Path directory = config.dataDirectory().orElseThrow(() -> new ConfigException("--data DIR is missing"));
        if (Files.notExists(directory.resolve("node"))) {
            throw new CommandFailure(ExitCode.NOT_FOUND, directory + ": not a Corduroy data directory");
        } else if (!Files.isRegularFile(directory.resolve("node"))) {
            throw new ConfigException(directory + ": not a Corduroy data directory, or this account cannot read it");
        }
        return directory;
    }

    private static void open(NodeConfig config, List<OfflineNode> opened, List<String> others, Steps steps)
            throws IOException {
        DirectoryOwner owner = new DirectoryOwner(existingDirectory(config));
        try (owner;
                OfflineNode next = OfflineNode.open(config)) {
            opened.add(next);
            if (others.isEmpty()) {
                steps.run(opened);
            } else {
                open(
                        config.with(Settings.NODE_DATA.key(), others.get(0), "--also"),
                        opened,
                        others.subList(1, others.size()),
                        steps);
            }
        }
    }
}
