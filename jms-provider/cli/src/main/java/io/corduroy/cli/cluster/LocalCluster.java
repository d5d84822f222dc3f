package io.corduroy.cli.cluster;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A local cluster of three server processes on loopback. They end with this process. */
final class LocalCluster implements AutoCloseable {
    private static final int COUNT = 3;
    private static final long READY_TIMEOUT_S = 300;
    private static final int PARTITIONS = 6;
    private static final Pattern LEADS = Pattern.compile("partition (\\d+): this node leads, epoch (\\d+)");
    /** A node uses its configured peer port and the next one. */
    private static final int PEER_PORTS = 2;

    private final Path directory;
    private final List<Integer> clientPorts = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private final Set<Integer> killed = ConcurrentHashMap.newKeySet();
    private final String nodes;

    LocalCluster(Path directory) throws IOException {
        this.directory = directory;
        List<String> addresses = new ArrayList<>();
        for (int node = 1; node <= COUNT; node++) {
            clientPorts.add(LocalPorts.reserve());
            addresses.add(node + "=127.0.0.1:" + LocalPorts.reserve(PEER_PORTS));
        }
        nodes = String.join(",", addresses);
        for (int node = 1; node <= COUNT; node++) {
            processes.add(start(node));
        }
    }

    private Process start(int node) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.corduroy.cli.Main",
                        "server",
                        "start",
                        "--data",
                        directory.resolve("node-" + node).toString(),
                        "--listen",
                        "127.0.0.1:" + clientPorts.get(node - 1),
                        "--set",
                        "node.id=" + node,
                        "--set",
                        "node.partitions=" + PARTITIONS,
                        "--set",
                        "cluster.nodes=" + nodes)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(node).toFile()))
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly, "end-node-" + node));
        return process;
    }

    private Path log(int node) {
        return directory.resolve("node-" + node + ".log");
    }

    /** The client URL. */
    String url() {
        return "corduroy://"
                + clientPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    /** Waits until the partition of a queue has a leader, and returns its node ID. */
    int awaitLeader(String queue) throws IOException {
        int partition = MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.QUEUE, queue), PARTITIONS);
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_TIMEOUT_S);
        for (int leader = leader(partition); ; leader = leader(partition)) {
            if (leader > 0) {
                return leader;
            }
            for (int node = 1; node <= COUNT; node++) {
                if (!processes.get(node - 1).isAlive() && !killed.contains(node)) {
                    throw new CommandFailure(
                            ExitCode.FAILED, "node " + node + " exited; its last log lines:\n" + tail(node));
                }
            }
            if (System.nanoTime() > deadlineNs) {
                throw new CommandFailure(
                        ExitCode.FAILED, "the servers did not form a cluster; last log lines of node 1:\n" + tail(1));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    /** The node that led the latest epoch; 0 if none. */
    private int leader(int partition) throws IOException {
        int leader = 0;
        long latest = 0;
        for (int node = 1; node <= COUNT; node++) {
            Matcher match = LEADS.matcher(Files.readString(log(node)));
            while (match.find()) {
                long epoch = Long.parseLong(match.group(2));
                if (Integer.parseInt(match.group(1)) == partition && epoch > latest) {
                    leader = node;
                    latest = epoch;
                }
            }
        }
        return leader;
    }

    private String tail(int node) throws IOException {
        List<String> lines = Files.readAllLines(log(node));
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
    }

    long pid(int node) {
        return processes.get(node - 1).pid();
    }

    /** As {@code kill -9}. */
    void kill(int node) throws InterruptedException {
        killed.add(node);
        processes.get(node - 1).destroyForcibly().waitFor();
    }

    void startAgain(int node) throws IOException {
        processes.set(node - 1, start(node));
        killed.remove(node);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
