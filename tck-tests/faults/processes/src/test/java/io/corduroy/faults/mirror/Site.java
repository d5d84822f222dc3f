package io.corduroy.faults.mirror;

import io.corduroy.faults.cluster.Leaders;
import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.ClusterBuilder.Place;
import io.corduroy.harness.CommandProcess;
import io.corduroy.harness.Servers;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The machines of a site, with addresses that do not change. They run a standalone server, a cluster, or on the first
 * machine a mirror, which may have become a server.
 */
final class Site implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final long STOP_MS = 120_000;

    /** On a loaded machine a server that has just started can take longer than the default to resume all sessions. */
    private static final String LONG_GRACE = "delivery.grace-period=5m";

    private final Path directory;
    private final int partitions;
    private final List<String> settings;
    private final List<Integer> clientPorts = new ArrayList<>();
    private final List<Integer> peerPorts = new ArrayList<>();

    /** Counts the times that the site has begun with empty directories. */
    private int generation;

    private @Nullable BrokerProcess single;
    private @Nullable Servers cluster;

    Site(Path directory, int machines, int partitions, String... settings) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.partitions = partitions;
        this.settings = Stream.concat(Stream.of("node.partitions=" + partitions, LONG_GRACE), Stream.of(settings))
                .toList();
        for (int machine = 0; machine < machines; machine++) {
            clientPorts.add(LocalPorts.reserve());
            peerPorts.add(LocalPorts.reserve(2));
        }
    }

    /** A new directory for a test's data and logs, which stays after a failure. */
    static Path workDirectory(String prefix) throws IOException {
        return Files.createTempDirectory(Path.of(System.getProperty("work.dir", "target")), prefix);
    }

    /** Deletes a directory, if it exists. */
    static void delete(Path data) throws IOException {
        try (Stream<Path> files = Files.exists(data) ? Files.walk(data) : Stream.empty()) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** A URL that lists the addresses of the sites. */
    static String urlOf(Site... sites) {
        return Stream.of(sites)
                .flatMap(site -> site.clientPorts.stream())
                .map(port -> HOST + ":" + port)
                .collect(Collectors.joining(",", "corduroy://", ""));
    }

    String url() {
        return urlOf(this);
    }

    /** The URL of each machine. */
    List<String> urls() {
        return clientPorts.stream()
                .map(port -> "corduroy://" + HOST + ":" + port)
                .toList();
    }

    int partitions() {
        return partitions;
    }

    boolean isCluster() {
        return clientPorts.size() > 1;
    }

    /** Starts the standalone server or all nodes, on the directories that they have. */
    void start() throws IOException {
        startProcesses();
        if (isCluster()) {
            Await.until(
                    "every log partition has a leader",
                    () -> Leaders.byPartition(urls()).tailMap(1).size() == partitions);
        }
    }

    /** The same without asking for the leaders, which a fenced site would refuse. */
    void startProcesses() throws IOException {
        if (!isCluster()) {
            single = new BrokerProcess(
                    List.of(),
                    HOST + ":" + clientPorts.get(0),
                    data(1),
                    MirrorProcess.SMALL_JVM,
                    MirrorProcess.options(settings.toArray(String[]::new)));
            single.start();
            return;
        }
        Servers nodes = new ClusterBuilder(
                        clientPorts.size(),
                        node -> new Place(
                                List.of(), HOST, clientPorts.get(node - 1), peerPorts.get(node - 1), data(node)))
                .setEach(node -> settings)
                .processes(MirrorProcess.SMALL_JVM);
        cluster = nodes;
        nodes.start();
    }

    /** Starts a mirror with an empty directory on the first machine, and waits for its first cut. */
    MirrorProcess startMirror(String source, String... options) throws IOException {
        generation++;
        MirrorProcess mirror = new MirrorProcess(
                List.of(), MirrorProcess.SMALL_JVM, clientPorts.get(0), data(1), settings.toArray(String[]::new));
        single = mirror.process();
        single.startMirror(source, options);
        mirror.awaitNewCut();
        return mirror;
    }

    /** Makes the server that a mirror has become the first node of a cluster, and gives the other nodes replicas. */
    void foundCluster() throws Exception {
        stop();
        CommandProcess.run("cluster", "found", "--data", data(1).toString()).succeeded();
        start();
        Await.<Exception>until(
                "node 2 has joined",
                () -> CommandProcess.run("cluster", "join", "2", "--url", url()).status() == 0);
        Await.<Exception>until(
                "all replicas are in sync",
                () -> CommandProcess.run("cluster", "status", "--check", "--ignore", "fence-pending", "--url", url())
                                .status()
                        == 0);
    }

    /** Kills a node that leads a log partition, and returns its number. */
    int killLeader(Random random) {
        Servers nodes = Objects.requireNonNull(cluster);
        int leader = Leaders.any(nodes, random);
        nodes.kill(leader);
        return leader;
    }

    void startNode(int node) throws IOException {
        Objects.requireNonNull(cluster).start(node);
    }

    /** Shuts every process down cleanly. */
    void stop() throws IOException, InterruptedException {
        if (single != null) {
            single.terminate(STOP_MS);
        }
        for (int node = 1; cluster != null && node <= clientPorts.size(); node++) {
            cluster.stop(node);
        }
        kill();
    }

    /** As {@code kill -9} of every process. */
    void kill() {
        if (single != null) {
            single.close();
        }
        if (cluster != null) {
            cluster.close();
        }
        single = null;
        cluster = null;
    }

    Path data(int machine) {
        return directory.resolve("node-" + machine + "." + generation);
    }

    @Override
    public void close() {
        kill();
    }
}
