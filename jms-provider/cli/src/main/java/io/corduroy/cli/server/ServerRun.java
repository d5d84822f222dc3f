package io.corduroy.cli.server;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ConfigSources;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.logging.AuditRepeats;
import io.corduroy.server.Node;
import io.corduroy.server.cluster.NodeExcludedException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.partition.CheckpointWarmUp;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Runs a node until the process is terminated.
 *
 * @param sources the sources of its configuration
 * @param inMemory whether it has no data directory
 */
public record ServerRun(ConfigSources sources, boolean inMemory) {

    private static final String IN_MEMORY = "--in-memory";
    /** First characters of another option, or of a value that picocli treats specially. */
    private static final String NOT_PLAIN = "-@\"'";

    private static final List<String> ONCE = List.of("--config", "--data", "--listen");

    /**
     * Parses a plain {@code server start} without picocli, whose command model takes longer to build than the node
     * takes to start.
     *
     * @return empty for anything else, such as a help request, another option syntax or an error
     */
    public static Optional<ServerRun> ofPlain(List<String> arguments) {
        if (arguments.size() < 2 || !arguments.subList(0, 2).equals(List.of("server", "start"))) {
            return Optional.empty();
        }
        Map<String, String> once = new HashMap<>();
        List<String> assignments = new ArrayList<>();
        boolean inMemory = false;
        for (int i = 2; i < arguments.size(); i++) {
            String option = arguments.get(i);
            if (option.equals(IN_MEMORY) && !inMemory) {
                inMemory = true;
                continue;
            }
            String value = ++i < arguments.size() ? arguments.get(i) : "";
            boolean isPlain = !value.isEmpty() && NOT_PLAIN.indexOf(value.charAt(0)) < 0;
            if (isPlain && option.equals("--set")) {
                assignments.add(value);
            } else if (!isPlain || !ONCE.contains(option) || once.put(option, value) != null) {
                return Optional.empty();
            }
        }
        ConfigSources sources = new ConfigSources(
                Optional.ofNullable(once.get("--config")).map(Path::of),
                Optional.ofNullable(once.get("--data")),
                Optional.ofNullable(once.get("--listen")),
                assignments);
        return Optional.of(new ServerRun(sources, inMemory));
    }

    /**
     * Runs the node and blocks while it works.
     *
     * @param out receives the URL once the node accepts connections
     * @throws CommandFailure if it cannot start, or all partitions fail
     * @throws io.corduroy.server.config.ConfigException if a setting is unknown or out of range
     */
    public int run(PrintWriter out) {
        NodeConfig config = sources.read();
        if (config.dataDirectory().isPresent() == inMemory) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    (inMemory
                                    ? "--in-memory and a data directory are mutually exclusive"
                                    : "--data DIR is missing; use --in-memory to run without one")
                            + "\nsee \"corduroy server start --help\"");
        }
        Node node = start(config);
        config.dataDirectory().ifPresent(AuditRepeats::keepIn);
        return serve(node, listen(node), out);
    }

    /** Announces a listening node, and blocks while it works. */
    public static int serve(Node node, String url, PrintWriter out) {
        AtomicInteger status = new AtomicInteger(ExitCode.OK);
        // Halts explicitly, because after a signal the JVM would not exit with status 0.
        Thread closing = new Thread(
                () -> {
                    node.close();
                    AuditRepeats.beforeExit();
                    Runtime.getRuntime().halt(status.get());
                },
                "corduroy-shutdown");
        Runtime.getRuntime().addShutdownHook(closing);
        out.println("ready " + url);
        out.flush();
        FormerSource.fenceFrom(node);
        CheckpointWarmUp.run();
        Throwable failure = node.whenAllPartitionsFailed().join(); // after a signal the hook ends the process
        status.set(ExitCode.FAILED);
        throw new CommandFailure(ExitCode.FAILED, whyStopped(failure), failure);
    }

    /** The error message after the last partition has failed. */
    static String whyStopped(Throwable failure) {
        if (failure instanceof NodeExcludedException) {
            return "this node has stopped: " + failure.getMessage()
                    + "\nSee docs/troubleshooting.md before restarting it.";
        }
        List<Throwable> causes =
                Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
        for (Throwable cause : causes) {
            if (cause instanceof OutOfMemoryError exhausted) {
                return outOfMemory(exhausted);
            }
        }
        return "all partitions are offline, see the log above: " + failure
                + (causes.stream().anyMatch(IOException.class::isInstance)
                        ? "\nCheck the disk, then restart the server to recover from its data directory."
                        : "\nThis is probably a bug. Keep the log, and restart the server to recover from its data directory.");
    }

    private static String outOfMemory(OutOfMemoryError error) {
        return "the server ran out of memory: " + error.getMessage() + " (maximum heap: "
                + (Heap.ofProcess().bytes() >> 20) + " MiB)"
                + "\nRestart it with a larger -Xmx; it recovers from its data directory. See docs/limits.md.";
    }

    private static Node start(NodeConfig config) {
        try {
            return Node.start(config);
        } catch (OutOfMemoryError e) {
            throw new CommandFailure(ExitCode.FAILED, outOfMemory(e), e);
        } catch (IOException e) {
            OptionalInt status = ExitCode.ofDirectoryFailure(e);
            throw status.isPresent()
                    ? new CommandFailure(status.getAsInt(), String.valueOf(e.getMessage()), e)
                    : new CommandFailure(ExitCode.FAILED, "cannot start: " + reason(e), e);
        }
    }

    private static String reason(IOException failure) {
        if (failure instanceof AccessDeniedException denied) {
            return "no permission for " + denied.getFile()
                    + ": the data directory has to belong to the user who runs the server";
        }
        String message = failure.getMessage(); // the JDK's subclasses may give only a file name as their message
        return failure.getClass() == IOException.class && message != null ? message : failure.toString();
    }

    private static String listen(Node node) {
        try {
            return node.listen();
        } catch (IOException e) {
            node.close();
            throw new CommandFailure(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }
}
