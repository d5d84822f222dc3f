package io.corduroy.compatibility;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster of three nodes, in the folders {@code node-1} to {@code node-3}. Each node can run another build. */
final class Nodes implements AutoCloseable {
    static final List<Integer> IDS = List.of(1, 2, 3);

    private static final long STOP_TIMEOUT_MS = 60_000;

    private final List<BrokerProcess> nodes = new ArrayList<>();

    /** Prepares the nodes without starting them. */
    Nodes(Path directory, String... settings) throws IOException {
        this(directory, id -> settings);
    }

    /** @param settings by node ID */
    Nodes(Path directory, IntFunction<String[]> settings) throws IOException {
        int port = LocalPorts.reserve(6);
        String peers = "cluster.nodes=1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d".formatted(port, port + 2, port + 4);
        for (int id : IDS) {
            String[] all = Stream.concat(Stream.of("node.id=" + id, peers), Stream.of(settings.apply(id)))
                    .toArray(String[]::new);
            nodes.add(Build.current().server(directory.resolve("node-" + id), all));
        }
    }

    BrokerProcess node(int id) {
        return nodes.get(id - 1);
    }

    String url() {
        return nodes.stream()
                .map(node -> node.url().replace("corduroy://", ""))
                .collect(Collectors.joining(",", "corduroy://", ""));
    }

    /** Starts a node with a build, after stopping it if it runs. */
    void run(int id, Build build) throws IOException, InterruptedException {
        stop(id);
        node(id).useJar(build.jar());
        node(id).start();
    }

    /** Stops all nodes, and then starts them with a build. */
    void runAll(Build build) throws IOException, InterruptedException {
        stopAll();
        for (int id : IDS) {
            run(id, build);
        }
    }

    void stop(int id) throws IOException, InterruptedException {
        if (node(id).isRunning()) {
            node(id).terminate(STOP_TIMEOUT_MS);
        }
    }

    void stopAll() throws IOException, InterruptedException {
        for (int id : IDS) {
            stop(id);
        }
    }

    boolean hasLogged(int id, String text) throws IOException {
        return Files.readString(node(id).log()).contains(text);
    }

    /** Waits until all nodes are present and all replicas are in sync. */
    void awaitHealthy(Build client) throws Exception {
        try (Admin admin = new Admin(client, url())) {
            Await.until(
                    "all nodes are present and in sync",
                    () -> admin.ask(AdminVerb.CLUSTER_STATUS, Map.of()).stream()
                            .allMatch(node -> node.getOrDefault("presence", "").startsWith("here")
                                    && node.getOrDefault("offline", "").isEmpty()
                                    && node.getOrDefault("under-replicated", "").isEmpty()));
        }
    }

    /** Drains the other nodes until one leads every log partition. */
    void lead(int leader, Build client) throws Exception {
        awaitHealthy(client);
        try (Admin admin = new Admin(client, url())) {
            admin.ask(AdminVerb.CLUSTER_DRAIN, Map.of("node", "" + leader, "undo", "true"));
            for (int other : List.of(leader % 3 + 1, (leader + 1) % 3 + 1)) {
                admin.ask(AdminVerb.CLUSTER_DRAIN, Map.of("node", "" + other));
            }
            Await.until(
                    "node " + leader + " leads",
                    () -> admin.ask(AdminVerb.CLUSTER_PARTITIONS, Map.of()).stream()
                            .allMatch(row ->
                                    "0".equals(row.get("partition")) || ("" + leader).equals(row.get("leader"))));
        }
    }

    /** The command is refused until the node that restarted last has reported its release. */
    void raiseLevel() throws Exception {
        Await.until(
                "the level is raised",
                () -> Build.current()
                                .corduroy("cluster", "upgrade", "--url", url())
                                .status()
                        == 0);
    }

    @Override
    public void close() {
        nodes.forEach(BrokerProcess::close);
    }
}
