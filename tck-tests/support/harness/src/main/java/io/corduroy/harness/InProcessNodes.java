package io.corduroy.harness;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The nodes of a {@link ClusterBuilder} that run in this process. Not thread-safe.
 *
 * @param <N> a running node; this module cannot name the server's class, because modules below the server use it
 */
public final class InProcessNodes<N extends AutoCloseable> implements AutoCloseable {
    private final ClusterBuilder layout;
    private final Launcher<N> launcher;
    private final Map<Integer, N> running = new TreeMap<>();

    /** Starts a node that accepts clients. */
    @FunctionalInterface
    public interface Launcher<N> {
        /** Takes settings of the form {@code NAME=VALUE}. */
        N start(String... settings) throws IOException;
    }

    InProcessNodes(ClusterBuilder layout, Launcher<N> launcher) {
        this.layout = layout;
        this.launcher = launcher;
    }

    /** The nodes' addresses and directories. */
    public ClusterBuilder layout() {
        return layout;
    }

    /** Starts all nodes in order. If one fails, it stops the others. */
    public InProcessNodes<N> startAll() throws IOException {
        try {
            for (int node = 1; node <= layout.size(); node++) {
                start(node);
            }
            return this;
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Starts or restarts a node, with further settings for this run. */
    public N start(int node, String... more) throws IOException {
        return start(node, launcher, more);
    }

    /** Starts or restarts a node in another way than the others. */
    public N start(int node, Launcher<N> special, String... more) throws IOException {
        stop(node);
        N started = special.start(layout.settings(node, more));
        running.put(node, started);
        return started;
    }

    /** Stops a node if it runs. */
    public void stop(int node) {
        N stopped = running.remove(node);
        try {
            if (stopped != null) {
                stopped.close();
            }
        } catch (Exception e) {
            throw new IllegalStateException("node " + node + " did not stop", e);
        }
    }

    /** A node that runs. */
    public N node(int node) {
        return Objects.requireNonNull(running.get(node), () -> "node " + node + " does not run");
    }

    /** The nodes that run, in order. */
    public List<N> running() {
        return List.copyOf(running.values());
    }

    /** A URL of the nodes that run, for Corduroy's client. */
    public String url() {
        return layout.url(running.keySet().stream().mapToInt(Integer::intValue).toArray());
    }

    /** Stops all nodes in order. */
    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
