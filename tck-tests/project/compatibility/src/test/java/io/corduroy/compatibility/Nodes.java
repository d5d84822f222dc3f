package io.corduroy.compatibility;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** A cluster of three nodes, in the folders {@code node-1} to {@code node-3}. Each node can run another build. */
final class Nodes implements AutoCloseable {
    static final List<Integer> IDS = List.of(1, 2, 3);

    private final Servers servers;

    /** Prepares the nodes without starting them. */
    Nodes(Path directory, String... settings) throws IOException {
        this(directory, id -> settings);
    }

    /** @param settings by node ID */
    Nodes(Path directory, IntFunction<String[]> settings) throws IOException {
        servers = new ClusterBuilder(directory, IDS.size())
                .set("node.partitions=3", "log.segment-size=8MiB")
                .setEach(id -> List.of(settings.apply(id)))
                .processes(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"))
                .useJar(Build.current().jar());
    }

    BrokerProcess node(int id) {
        return servers.node(id);
    }

    String url() {
        return servers.url();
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
            servers.stop(id);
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
        servers.close();
    }
}
