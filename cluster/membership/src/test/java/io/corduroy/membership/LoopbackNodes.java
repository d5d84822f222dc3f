package io.corduroy.membership;

import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.LocalPorts;
import io.corduroy.transport.NameLookups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/** Up to three nodes on loopback, each at a port that is its own. */
final class LoopbackNodes implements AutoCloseable {
    /** Tests rely on the order of joins, also on a busy machine. */
    static final long JOIN_MS = 120_000;

    private final List<Integer> ports = List.of(LocalPorts.reserve(2), LocalPorts.reserve(2), LocalPorts.reserve(2));
    private final List<NodeWatch> open = new ArrayList<>();

    int port(int node) {
        return ports.get(node - 1);
    }

    String name() {
        return "test-" + port(1);
    }

    /** {@code HOST[PORT]} of each. */
    List<String> addresses() {
        return ports.stream().map(port -> "127.0.0.1[" + port + "]").toList();
    }

    WatchConfig config(int node, LinkOptions links) {
        return config(node, "127.0.0.1", port(node), Discovery.NODES, links);
    }

    WatchConfig config(int node, String host, int port, Discovery discovery, LinkOptions links) {
        return new WatchConfig(
                name(), node, host, port, addresses(), discovery, Optional.empty(), links, Optional.empty());
    }

    NodeWatch join(int node, BlockingQueue<List<Integer>> views) throws IOException {
        return join(config(node, LinkOptions.defaults()), views::add, 1_000);
    }

    NodeWatch join(WatchConfig config, Consumer<List<Integer>> onView, long lookMs) throws IOException {
        return join(config, onView, NameLookups.SYSTEM, lookMs, JOIN_MS);
    }

    NodeWatch join(WatchConfig config, Consumer<List<Integer>> onView, NameLookups lookups, long lookMs, long startMs)
            throws IOException {
        NodeWatch watch = NodeWatch.join(config, onView, lookups, lookMs, startMs);
        open.add(watch);
        return watch;
    }

    /** The built-in stack with a short search for others, for a node that will find none. */
    static WatchConfig impatient(WatchConfig config) throws IOException {
        String stack = Files.readString(Path.of("src/main/resources/io/corduroy/membership/tcp.xml"));
        Path file = Files.createTempFile("stack", ".xml");
        file.toFile().deleteOnExit();
        Files.writeString(file, stack.replace("join_timeout=\"1s\"", "join_timeout=\"100ms\""));
        return new WatchConfig(
                config.cluster(),
                config.node(),
                config.host(),
                config.port(),
                config.others(),
                config.discovery(),
                Optional.of(file),
                config.links(),
                config.advertised());
    }

    @Override
    public void close() {
        open.forEach(NodeWatch::close);
    }
}
