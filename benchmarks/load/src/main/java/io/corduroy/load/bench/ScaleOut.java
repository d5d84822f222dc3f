package io.corduroy.load.bench;

import io.corduroy.load.Workload;
import jakarta.jms.Connection;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Measures three and six nodes with throttled disks, before and after a split of the same data into six log partitions. */
record ScaleOut(NumberedQueues queues, int measureMs) {
    private static final double LEAST_GAIN = 1.7;
    private static final long DISK_BYTES_PER_SECOND = 1 << 20;
    private static final int LOGS = 6;

    static Scenario scenario() {
        return Scenario.of("scale-out", ScaleOut::run, LocalNodes.OPTIONS + " servers=6 body-bytes=8192");
    }

    private static boolean run(Comparison comparison) throws Exception {
        Workload workload = comparison.plan(comparison.first()).workload();
        NumberedQueues queues = new NumberedQueues(workload.bodyBytes());
        try (LocalNodes before = LocalNodes.of(comparison, "scale-out-before", "set=node.partitions=1");
                LocalNodes after = LocalNodes.of(comparison, "scale-out-after", "set=node.partitions=" + LOGS)) {
            double gain = new ScaleOut(queues, workload.measureMs()).gain(before, after);
            return comparison.verdict(
                    gain >= LEAST_GAIN,
                    String.format(
                            Locale.ROOT,
                            "a gain of %.2f; all %d messages arrived once and in order",
                            gain,
                            queues.received()));
        }
    }

    private double gain(LocalNodes before, LocalNodes after) throws Exception {
        double unsplit = Math.max(throughput(before, 3, 1), throughput(before, 6, 1));
        Servers old = before.servers();
        old.stop();
        before.run(
                "cluster",
                "recover",
                "--data=" + old.data(0),
                "--also=" + old.data(1),
                "--also=" + old.data(2),
                "--alone",
                "--yes");
        after.run(
                "server",
                "split",
                "--data=" + old.data(0),
                "--to=" + after.servers().data(0),
                "--partitions=" + LOGS);
        after.run("cluster", "found", "--data=" + after.servers().data(0));
        System.out.printf("Split with a backlog of %d messages.%n%n", queues.sent() - queues.received());
        throughput(after, 3, LOGS);
        double gain = throughput(after, 6, LOGS) / unsplit;
        try (Connection connection = after.connect()) {
            queues.drain(connection);
        }
        after.await(
                "empty queues",
                () -> after.column("messages", "node", "stat").stream().allMatch("0"::equals));
        return gain;
    }

    /** Disks are throttled only under load, so that starting and copying are quick. */
    private double throughput(LocalNodes nodes, int count, int logs) throws Exception {
        nodes.startUpTo(count);
        nodes.run("cluster", "join", String.valueOf(count));
        nodes.await(
                "evenly spread leaders",
                () -> nodes.column("leads", "cluster", "status").stream()
                        .allMatch(leads -> leads.split(" ", -1).length <= Math.max(1, logs / count)));
        System.out.printf(
                "%d nodes, %d log partitions, replicas on %s%n",
                count, logs, nodes.column("replicas", "cluster", "partitions"));
        nodes.limitDisks(DISK_BYTES_PER_SECOND);
        try (Connection connection = nodes.connect()) {
            return queues.during(connection, () -> {
                String advice = nodes.run("cluster", "advise", "--for=5s"); // also the warm-up
                double rate = measure(nodes.servers());
                nodes.limitDisks(0);
                System.out.println(advice);
                return rate;
            });
        }
    }

    private double measure(Servers servers) throws InterruptedException {
        List<Usage> before = usage(servers);
        long sent = queues.sent();
        long received = queues.received();
        long startNs = System.nanoTime();
        Thread.sleep(measureMs);
        double seconds = (System.nanoTime() - startNs) / 1e9;
        double sendRate = (queues.sent() - sent) / seconds;
        double receiveRate = (queues.received() - received) / seconds;
        List<Usage> after = usage(servers);
        System.out.printf("  %.0f messages/s sent, %.0f received%n", sendRate, receiveRate);
        for (int i = 0; i < after.size(); i++) {
            System.out.printf(
                    "  node %d: %.0f KiB/s, %.0f CPU ms/s%n",
                    i + 1,
                    (after.get(i).bytes - before.get(i).bytes) / seconds / 1024,
                    (after.get(i).cpuMicros - before.get(i).cpuMicros) / seconds / 1_000);
        }
        return Math.min(sendRate, receiveRate);
    }

    private record Usage(long bytes, double cpuMicros) {}

    private static List<Usage> usage(Servers servers) {
        return IntStream.range(0, servers.pids().size())
                .mapToObj(i -> new Usage(
                        servers.budgets().get(i).writtenBytes(),
                        ProcessUsage.cpuMicros(servers.pids().get(i))))
                .toList();
    }
}
