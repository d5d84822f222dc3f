package io.corduroy.load.bench;

import io.corduroy.load.bench.AdjustableLoad.Shape;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates a bottleneck, does what {@code cluster advise} proposes for it, and compares the throughput before and after. */
record FollowedAdvice(LocalNodes nodes, int measureMs) {
    private static final double LEAST_GAIN = 1.2;
    private static final long SLOW_DISK_BYTES_PER_SECOND = 512 << 10;
    private static final int SLOW_FSYNC_MS = 200;
    private static final Shape ORDERS = new Shape(100, 20, 0);
    private static final Pattern COMMAND = Pattern.compile("corduroy ((cluster (drain|move)|queue alter) [^\\\\]*)");

    enum Bottleneck {
        ONE_SLOW_DISK(3, 3, 0),
        SLOW_DISK_OF_ONLY_LEADER(3, 1, 0),
        SLOW_FOLLOWERS(3, 1, 0),
        SLOW_CONSUMER(1, 1, 0),
        SLOW_FSYNC(1, 1, 70),
        DISK_BANDWIDTH(1, 1, 0),
        COSTLY_SELECTORS(1, 2, 0),
        SLOW_PRODUCERS(1, 1, 0);

        final int nodes;
        final int logs;
        final int fsyncMs;

        Bottleneck(int nodes, int logs, int fsyncMs) {
            this.nodes = nodes;
            this.logs = logs;
            this.fsyncMs = fsyncMs;
        }
    }

    /** Their names are such as {@code advice/slow-consumer}. */
    static List<Scenario> bottlenecks() {
        return Stream.of(Bottleneck.values())
                .map(each -> Scenario.of(
                        "advice/" + Scenario.wordOf(each),
                        comparison -> run(each, comparison),
                        LocalNodes.OPTIONS + " servers=" + each.nodes + " fsync-ms=" + each.fsyncMs
                                + " set=node.partitions=" + each.logs + " set=node.loops=" + each.logs))
                .toList();
    }

    private static boolean run(Bottleneck bottleneck, Comparison comparison) throws Exception {
        try (LocalNodes nodes = LocalNodes.of(comparison, "advice-" + Scenario.wordOf(bottleneck))) {
            double gain = new FollowedAdvice(
                            nodes,
                            comparison.plan(comparison.first()).workload().measureMs())
                    .gain(bottleneck);
            return comparison.verdict(gain >= LEAST_GAIN, String.format(Locale.ROOT, "a gain of %.2f", gain));
        }
    }

    /** Returns the ratio of the two rates. */
    private double gain(Bottleneck bottleneck) throws Exception {
        nodes.startUpTo(bottleneck.nodes);
        try (AdjustableLoad load = create(bottleneck)) {
            Thread.sleep(measureMs / 2);
            double before = load.rate(measureMs);
            String advice = nodes.run("cluster", "advise", "--for=5s", "--output=json");
            String limit = first("limit", advice);
            String remedy = first("remedy", advice);
            System.out.printf("%s: %s%n  %s%n  %s%n", bottleneck, limit, first("detail", advice), remedy);
            follow(limit, remedy, load);
            Thread.sleep(measureMs / 2);
            double after = load.rate(measureMs);
            System.out.printf("  %.0f messages/s before, %.0f after%n", before, after);
            nodes.limitDisks(0);
            return after / before;
        }
    }

    private AdjustableLoad create(Bottleneck bottleneck) throws Exception {
        return switch (bottleneck) {
            case ONE_SLOW_DISK -> {
                nodes.await(
                        "a leader on each node",
                        () -> nodes.column("leader", "cluster", "partitions").stream()
                                        .distinct()
                                        .count()
                                == 3);
                yield withSlowLeader(3);
            }
            case SLOW_DISK_OF_ONLY_LEADER -> withSlowLeader(1);
            case SLOW_FOLLOWERS -> {
                AdjustableLoad load = load(1, 1, ORDERS);
                int leader = firstLeader();
                IntStream.rangeClosed(1, 3)
                        .filter(node -> node != leader)
                        .forEach(node -> disk(node).delayFsyncs(SLOW_FSYNC_MS));
                yield load.add(4, 1);
            }
            case DISK_BANDWIDTH -> {
                AdjustableLoad load = load(1, 1, new Shape(8 << 10, 0, 0));
                disk(1).limit(SLOW_DISK_BYTES_PER_SECOND);
                yield load.add(48, 1);
            }
            case SLOW_CONSUMER -> load(1, 1, new Shape(100, 10, 50)).add(2, 1);
            case SLOW_FSYNC -> load(1, 1, new Shape(100, 0, 0)).add(4, 1);
            case SLOW_PRODUCERS -> load(1, 1, new Shape(100, 50, 0)).add(2, 1);
            case COSTLY_SELECTORS -> {
                String selector = IntStream.range(0, 20)
                        .mapToObj(word -> "text NOT LIKE '%aaaa_" + word + "%'")
                        .collect(Collectors.joining(" AND "));
                yield load(2, 1, new Shape(100, "a".repeat(4_000), selector, 0, 0))
                        .add(2, 1);
            }
        };
    }

    private AdjustableLoad withSlowLeader(int logs) throws Exception {
        AdjustableLoad load = load(logs, logs, new Shape(256 << 10, 0, 0));
        disk(firstLeader()).limit(10 << 20);
        return load.add(2, 1);
    }

    private int firstLeader() throws Exception {
        return Integer.parseInt(nodes.column("leader", "cluster", "partitions").get(0));
    }

    private DiskBudget disk(int node) {
        return nodes.servers().budgets().get(node - 1);
    }

    private AdjustableLoad load(int queueCount, int logs, Shape shape) throws Exception {
        List<String> queues =
                IntStream.range(0, queueCount).mapToObj(n -> "orders." + n).toList();
        for (int n = 0; n < queueCount; n++) {
            nodes.run("queue", "create", queues.get(n), "--layout=" + (1 + n % logs));
        }
        return new AdjustableLoad(nodes.connect(), queues, shape);
    }

    private void follow(String limit, String remedy, AdjustableLoad load) throws Exception {
        Matcher command = COMMAND.matcher(remedy);
        if (command.find()) {
            String[] arguments = command.group(1).split(" ", -1);
            if (arguments[0].equals("queue")) {
                load.whileIdle(() -> nodes.run(arguments));
            } else {
                nodes.run(arguments);
            }
            return;
        }
        switch (limit) {
            case "consumers" -> load.add(0, 3 * load.consumersPerQueue());
            case "fsync", "unknown", "none" -> load.add(load.producersPerQueue(), 0);
            case "disk" -> nodes.limitDisks(2 * SLOW_DISK_BYTES_PER_SECOND);
            case "replication" -> nodes.servers().budgets().forEach(disk -> disk.delayFsyncs(0));
            default -> System.out.println("  This advice was not followed.");
        }
    }

    private static String first(String key, String json) {
        Matcher value = Pattern.compile("\"" + key + "\": \"([^\"]*)\"").matcher(json);
        if (!value.find()) {
            throw new IllegalStateException("no " + key + " in " + json);
        }
        return value.group(1);
    }
}
