package io.corduroy.faults.cluster;

import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.ClusterBuilder.Place;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Three server processes whose fsyncs can be delayed, and what an operator sees of them. Each leads one log partition. */
final class WatchedCluster implements AutoCloseable {
    static final List<Integer> NODES = List.of(1, 2, 3);
    static final List<String> JVM_OPTIONS = List.of(
            "-Xmx256m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UseG1GC"); // JAVA_TOOL_OPTIONS may select G1
    /** What a node logs when it gives up a leadership because of its disk. */
    static final String HANDOVER = "the disk is impaired";

    final Path directory = newDirectory();
    final Servers servers;

    private final List<SlowFsync> fsyncs = new ArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Prepares the nodes without starting them. */
    WatchedCluster() throws IOException {
        for (int node : NODES) {
            fsyncs.add(new SlowFsync(directory.resolve("fsync-" + node)));
        }
        servers = new ClusterBuilder(
                        NODES.size(), node -> Place.onLoopback(fsync(node).enter(), data(node)))
                .set("node.partitions=3", "log.segment-size=8MiB")
                .listeners("http")
                .processes();
    }

    static Path newDirectory() throws IOException {
        Path target = Path.of(System.getProperty("work.dir", "target")).toAbsolutePath();
        Path made = Files.createTempDirectory(
                target, "cluster-" + ProcessHandle.current().pid() + "-");
        System.out.println("logs in " + made);
        return made;
    }

    Path data(int node) {
        return directory.resolve("node-" + node);
    }

    SlowFsync fsync(int node) {
        return fsyncs.get(node - 1);
    }

    /** Waits until no node has a problem and each leads a partition again. */
    static void awaitHealthy(List<String> urls) {
        Await.until("the cluster is healthy and balanced", () -> {
            Delay.forMs(500); // each look opens a connection
            return Leaders.ask(urls, AdminVerb.CLUSTER_STATUS).stream()
                            .filter(row -> "".equals(row.get("problems")) && !"".equals(row.get("leads")))
                            .count()
                    == NODES.size();
        });
    }

    /** The leader of partition 0, which only the logs name. */
    static int controller(Servers servers) throws IOException {
        for (int node : NODES) {
            String log = Files.readString(servers.node(node).log());
            if (log.lastIndexOf("leading: partition=0 ") > log.lastIndexOf("following: partition=0 ")) {
                return node;
            }
        }
        throw new AssertionError("no node leads partition 0");
    }

    String log(int node) throws IOException {
        return Files.readString(servers.node(node).log());
    }

    HttpResponse<String> get(int node, String path) {
        return send(request(node, path));
    }

    /** The list that the console's overview shows, as JSON. */
    String consoleProblems(int node) {
        return send(request(node, "/api/v1/cluster/problems")
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString("{}")))
                .body();
    }

    private HttpRequest.Builder request(int node, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + servers.layout().address("http", node) + path))
                .timeout(Duration.ofMinutes(1));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    static double loadAverage() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }

    @Override
    public void close() {
        servers.close();
    }
}
