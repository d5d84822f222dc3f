package io.corduroy.cli;

import io.corduroy.server.Node;
import io.corduroy.server.cluster.NodeExcludedException;
import io.corduroy.server.config.NodeConfig;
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
 * Runs a node until the process is told to end.
 *
 * @param sources of its configuration
 * @param inMemory whether it has no data directory
 */
record ServerRun(ConfigSources sources, boolean inMemory) {

    private static final String IN_MEMORY = "--in-memory";
    /** Begins another option, or something that picocli reads in a way of its own. */
    private static final String NOT_PLAIN = "-@\"'";

    private static final List<String> ONCE = List.of("--config", "--data", "--listen");

    /**
     * Understands the plain way to start a server. To make the model of all commands, in which everything else is understood, takes
     * longer than to start the node.
     *
     * @return empty if anything is unusual: a question for help, another way to write an option, a mistake
     */
    static Optional<ServerRun> ofPlain(List<String> arguments) {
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
     * Does not return while the node works.
     *
     * @param out is told the URL when the node can be connected to
     * @throws CommandFailure if it cannot start, or works no more
     * @throws io.corduroy.server.config.ConfigException if something is unknown or out of range
     */
    int run(PrintWriter out) {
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
        String url = listen(node);
        AtomicInteger status = new AtomicInteger(ExitCode.OK);
        // Ends the process with the status of a clean end, which the virtual machine would not give after a signal.
        Thread closing = new Thread(
                () -> {
                    node.close();
                    Runtime.getRuntime().halt(status.get());
                },
                "corduroy-shutdown");
        Runtime.getRuntime().addShutdownHook(closing);
        out.println("ready " + url);
        out.flush();
        Throwable failure = node.whenAllPartitionsFailed().join(); // after a signal the hook ends the process
        status.set(ExitCode.FAILED);
        throw new CommandFailure(ExitCode.FAILED, whyStopped(failure), failure);
    }

    /** What the operator is told when the last partition has failed. */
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
                + (Runtime.getRuntime().maxMemory() >> 20) + " MiB)"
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
        String message =
                failure.getMessage(); // those of the virtual machine's own exceptions may be no more than a file's name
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
