package io.corduroy.load.bench;

import io.corduroy.load.bench.FollowedAdvice.Bottleneck;
import jakarta.jms.Connection;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that measures what several log partitions gain and cost. */
@Command(
        name = "scale-out",
        mixinStandardHelpOptions = true,
        description = "Measures what several log partitions gain and cost.")
public final class ScaleOut {
    private static final double LEAST_GAIN = 1.7;
    private static final double LEAST_GAIN_FROM_ADVICE = 1.2;
    private static final long DISK_BYTES_PER_SECOND = 1 << 20;
    private static final int FSYNC_MS = 10;
    private static final int TRANSACTIONS = 100;

    @Option(
            names = "--launcher",
            paramLabel = "FILE",
            description = "The corduroy command (default: ${DEFAULT-VALUE}).")
    private Path launcher = Path.of("jms-provider", "cli", "target", "corduroy");

    @Option(names = "--directory", paramLabel = "DIR", description = "For data and logs (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of("target", "bench");

    @Option(names = "--port", paramLabel = "N", description = "The first of 18 ports (default: ${DEFAULT-VALUE}).")
    private int port = 24_100;

    @Option(
            names = "--measure-ms",
            paramLabel = "MS",
            description = "Length of a measurement (default: ${DEFAULT-VALUE}).")
    private int measureMs = 20_000;

    /** Runs the command line. */
    public static void main(String[] args) {
        Locale.setDefault(Locale.ROOT);
        System.exit(new CommandLine(new ScaleOut()).execute(args));
    }

    @Command(
            description =
                    "Measures three and six nodes with throttled disks, before and after a split of the same data.")
    int gain() throws Exception {
        Path work = Files.createTempDirectory(Files.createDirectories(directory), "scale-out");
        NumberedQueues queues = new NumberedQueues(8 << 10);
        double gain;
        try (LocalNodes before = new LocalNodes(launcher, work.resolve("before"), port, 1, 0);
                LocalNodes after = new LocalNodes(launcher, work.resolve("after"), port, 6, 0)) {
            double unsplit = Math.max(throughput(before, 3, queues), throughput(before, 6, queues));
            before.stop();
            String old = "--data=" + before.data(1);
            before.run(
                    "cluster",
                    "recover",
                    old,
                    "--also=" + before.data(2),
                    "--also=" + before.data(3),
                    "--alone",
                    "--yes");
            after.run("server", "split", old, "--to=" + after.data(1), "--partitions=" + after.logs());
            after.run("cluster", "found", "--data=" + after.data(1));
            System.out.printf("Split with a backlog of %d messages.%n%n", queues.sent() - queues.received());
            throughput(after, 3, queues);
            gain = throughput(after, 6, queues) / unsplit;
            try (Connection connection = after.connect()) {
                queues.drain(connection);
            }
            after.await("empty queues", () -> sum(after, "messages") == 0);
        }
        Directories.delete(work);
        System.out.printf("Gain: %.2f. All %d messages arrived once and in order.%n", gain, queues.received());
        return gain >= LEAST_GAIN ? 0 : 1;
    }

    /** Disks are throttled only under load, so that starting and copying are quick. */
    private double throughput(LocalNodes nodes, int count, NumberedQueues queues) throws Exception {
        nodes.startUpTo(count);
        nodes.run("cluster", "join", String.valueOf(count));
        nodes.await(
                "evenly spread leaders",
                () -> nodes.column("leads", "cluster", "status").stream()
                        .allMatch(leads -> leads.split(" ", -1).length <= Math.max(1, nodes.logs() / count)));
        System.out.printf(
                "%d nodes, %d log partitions, replicas on %s%n",
                count, nodes.logs(), nodes.column("replicas", "cluster", "partitions"));
        nodes.running().forEach(node -> node.disk().limit(DISK_BYTES_PER_SECOND));
        try (Connection connection = nodes.connect()) {
            return queues.during(connection, () -> {
                String advice = nodes.run("cluster", "advise", "--for=5s"); // also the warm-up
                double rate = measure(nodes, queues);
                nodes.running().forEach(node -> node.disk().limit(0));
                System.out.println(advice);
                return rate;
            });
        }
    }

    private double measure(LocalNodes nodes, NumberedQueues queues) throws IOException, InterruptedException {
        List<Usage> before = usage(nodes);
        long sent = queues.sent();
        long received = queues.received();
        long startNs = System.nanoTime();
        Thread.sleep(measureMs);
        double seconds = (System.nanoTime() - startNs) / 1e9;
        double sendRate = (queues.sent() - sent) / seconds;
        double receiveRate = (queues.received() - received) / seconds;
        List<Usage> after = usage(nodes);
        System.out.printf("  %.0f messages/s sent, %.0f received%n", sendRate, receiveRate);
        for (int i = 0; i < after.size(); i++) {
            System.out.printf(
                    "  node %d: %.0f KiB/s, %.0f CPU ms/s%n",
                    i + 1,
                    (after.get(i).bytes - before.get(i).bytes) / seconds / 1024,
                    (after.get(i).cpuMs - before.get(i).cpuMs) / seconds);
        }
        return Math.min(sendRate, receiveRate);
    }

    private record Usage(long bytes, long cpuMs) {}

    private static List<Usage> usage(LocalNodes nodes) throws IOException {
        List<Usage> all = new ArrayList<>();
        for (LocalNodes.Running node : nodes.running()) {
            all.add(new Usage(
                    node.disk().writtenBytes(),
                    ResourceUsage.of(node.process().pid()).cpuMs()));
        }
        return all;
    }

    @Command(
            description = "Creates bottlenecks, and measures the throughput before and after following cluster advise.")
    int advice(
            @Parameters(paramLabel = "BOTTLENECK", description = "${COMPLETION-CANDIDATES} (default: all).")
                    Bottleneck @Nullable [] chosen)
            throws Exception {
        Path work = Files.createTempDirectory(Files.createDirectories(directory), "advice");
        double least = Double.POSITIVE_INFINITY;
        for (Bottleneck each : chosen == null ? Bottleneck.values() : chosen) {
            try (LocalNodes nodes =
                    new LocalNodes(launcher, work.resolve(each.name()), port, each.logs, each.fsyncMs)) {
                nodes.set("node.loops=" + each.logs);
                least = Math.min(least, new FollowedAdvice(nodes, measureMs).gain(each));
            }
        }
        Directories.delete(work);
        return least >= LEAST_GAIN_FROM_ADVICE ? 0 : 1;
    }

    @Command(description = "Counts a standalone server's fsyncs per message and per transaction, with slow fsyncs.")
    void cost() throws Exception {
        Path work = Files.createTempDirectory(Files.createDirectories(directory), "scale-out");
        for (int logs : new int[] {1, 2, 6}) {
            try (LocalNodes server = new LocalNodes(launcher, work.resolve("logs-" + logs), port, logs, FSYNC_MS)) {
                server.startUpTo(1);
                countPerMessage(server);
                if (logs == 6) {
                    countPerTransaction(server, 1);
                    countPerTransaction(server, 2);
                }
            }
        }
        Directories.delete(work);
    }

    private void countPerMessage(LocalNodes server) throws Exception {
        NumberedQueues queues = new NumberedQueues(1 << 10);
        System.out.printf("%d log partitions%n", server.logs());
        try (Connection connection = server.connect()) {
            queues.during(connection, () -> {
                Thread.sleep(measureMs / 3);
                return measure(server, queues);
            });
            System.out.printf("  %.3f fsyncs per message%n", (double) sum(server, "forces") / queues.sent());
        }
    }

    /** Each transaction receives from log partition 1 and sends to the given one. */
    private static void countPerTransaction(LocalNodes server, int log) throws Exception {
        server.run("queue", "create", "in." + log, "--layout=1");
        server.run("queue", "create", "out." + log, "--layout=" + log);
        try (Connection connection = server.connect()) {
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            MessageProducer input = session.createProducer(session.createQueue("in." + log));
            for (int i = 0; i < TRANSACTIONS; i++) {
                input.send(session.createTextMessage("order"));
            }
            session.commit();
            MessageConsumer consumer = session.createConsumer(input.getDestination());
            MessageProducer output = session.createProducer(session.createQueue("out." + log));
            long fsyncs = sum(server, "forces");
            long startNs = System.nanoTime();
            for (int i = 0; i < TRANSACTIONS; i++) {
                output.send(Objects.requireNonNull(consumer.receive(60_000), "a message is missing"));
                session.commit();
            }
            double tookMs = (System.nanoTime() - startNs) / 1e6;
            System.out.printf(
                    "  a transaction from log partition 1 to %d: %.1f ms, %.1f fsyncs%n",
                    log, tookMs / TRANSACTIONS, (double) (sum(server, "forces") - fsyncs) / TRANSACTIONS);
        }
    }

    private static long sum(LocalNodes nodes, String column) throws IOException, InterruptedException {
        return nodes.column(column, "node", "stat").stream()
                .mapToLong(Long::parseLong)
                .sum();
    }
}
