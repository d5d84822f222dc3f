package io.corduroy.cli;

import io.corduroy.metadata.PartitionCounts;
import io.corduroy.server.text.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Decides what limits each log partition, and what to do next.
 *
 * @param nodes those that can take replicas
 */
record ScalingAdvisor(List<LogLoad> logs, List<Integer> nodes) {
    /** Well below 1, because garbage collections and the gaps between flushes do not count as busy time. */
    private static final double SATURATED = 0.75;

    private static final double DOMINANT = 0.6;
    private static final double SLOW_SEND_S = 0.02;

    // Group commit keeps any disk busy. Only large or long flushes show that it has no room for more.
    private static final double LARGE_FLUSH_BYTES = 64 * 1024;
    private static final double LONG_FLUSH_S = 0.05;

    /** The most pressing first. */
    enum Limit {
        DESTINATION,
        LOOP,
        DISK,
        REPLICATION,
        FSYNC,
        NONE
    }

    record Advice(LogLoad log, Limit limit, String detail, String remedy) {}

    /** Advice for every log partition. Only the first should be followed, since that changes the others. */
    List<Advice> advise() {
        return logs.stream()
                .map(this::advise)
                .sorted(Comparator.comparing(Advice::limit)
                        .thenComparingDouble(each -> -each.log.rates().messages()))
                .toList();
    }

    private Advice advise(LogLoad log) {
        LogLoad.Busy busy = log.busy();
        LogLoad.Rates rates = log.rates();
        String where = "log partition " + log.partition() + " on node " + log.node();
        if (busy.disk() >= SATURATED
                && busy.disk() > busy.loop()
                && (rates.bytes() >= LARGE_FLUSH_BYTES * rates.fsyncs()
                        || busy.disk() >= LONG_FLUSH_S * rates.fsyncs())) {
            String detail = "The disk of " + where + " is saturated.";
            return log.replicas().containsAll(nodes)
                    ? new Advice(log, Limit.DISK, detail + " Every node writes every message.", addHardware(Limit.DISK))
                    : spread(log, Limit.DISK, detail);
        }
        if (busy.loop() >= SATURATED) {
            Advice advice = spread(log, Limit.LOOP, "The event loop of " + where + " is saturated.");
            return logs.size() == 1 && nodes.size() == 1 && log.loops() == 1
                    ? new Advice(
                            log,
                            advice.limit,
                            advice.detail,
                            "The server has only this loop, so first add processors and raise node.loops.\n"
                                    + advice.remedy)
                    : advice;
        }
        if (busy.connectionLoop() >= SATURATED) {
            return new Advice(
                    log,
                    Limit.LOOP,
                    "An event loop for connections on node " + log.node() + " is saturated.",
                    "Spread the traffic over more sockets and nodes, or add processors. To find the busiest clients: corduroy connection list");
        }
        if (busy.disk() >= SATURATED) {
            return new Advice(
                    log,
                    Limit.FSYNC,
                    "Clients of " + where + " wait for small fsyncs. More log partitions or nodes would not help.",
                    "Use more sessions, asynchronous sends or larger transactions, or a disk with a faster fsync.");
        }
        if (log.replicas().size() > 1 && busy.sends() >= Math.max(SATURATED, SLOW_SEND_S * rates.sent())) {
            return new Advice(
                    log,
                    Limit.REPLICATION,
                    "Sends to " + where + " are slow, although its event loop and disk have room.",
                    "Check the followers' disks and the network: corduroy cluster partitions");
        }
        return rates.messages() == 0
                ? new Advice(
                        log, Limit.NONE, "No messages were sent or acknowledged.", "Repeat this command under load.")
                : new Advice(
                        log,
                        Limit.NONE,
                        "The broker is not the limit: its event loops and disk have room.",
                        "Check the applications and the network. If a queue grows: corduroy queue diagnose NAME");
    }

    private Advice spread(LogLoad log, Limit limit, String detail) {
        Optional<String> move = move(log, limit);
        if (move.isPresent()) {
            return new Advice(log, limit, detail, move.get());
        }
        Optional<LogLoad> spare = logs.stream()
                .filter(other -> hasRoom(other, log, limit))
                .min(Comparator.comparingDouble(other -> other.rates().messages()));
        if (logs.size() > 1 && spare.isEmpty()) {
            long usedNodes = limit == Limit.DISK
                    ? logs.stream()
                            .flatMap(each -> each.replicas().stream())
                            .distinct()
                            .count()
                    : logs.size();
            String remedy = usedNodes < nodes.size()
                    ? "Add log partitions, then move queues to them: corduroy cluster grow " + recommendedLogs()
                            + " --dry-run"
                    : addHardware(limit);
            return new Advice(log, limit, detail + " No other log partition has much room.", remedy);
        }
        double sendRate = log.busiest().stream()
                .mapToDouble(LogLoad.Destination::sendRate)
                .sum();
        Optional<LogLoad.Destination> dominant = log.busiest().stream()
                .filter(each -> each.whole() && each.sendRate() >= DOMINANT * sendRate)
                .findFirst();
        if (dominant.isPresent()) {
            LogLoad.Destination one = dominant.get();
            return new Advice(
                    log,
                    Limit.DESTINATION,
                    detail + " Most of its messages go to the " + one.kind() + " " + one.name() + ".",
                    (logs.size() == 1 ? split() + "\n" : "") + partition(one));
        }
        return new Advice(log, limit, detail, spare.map(to -> relocate(log, to)).orElseGet(this::split));
    }

    private static boolean hasRoom(LogLoad other, LogLoad saturated, Limit limit) {
        return limit == Limit.DISK
                ? other.busy().disk() < SATURATED / 2 && !other.replicas().contains(saturated.node())
                : other.busy().loop() < SATURATED / 2;
    }

    /** A disk bears all replicas of its node, and the loops mostly bear the leaders. A move must gain a fifth. */
    private Optional<String> move(LogLoad log, Limit limit) {
        boolean disk = limit == Limit.DISK;
        ToDoubleFunction<LogLoad> weight =
                each -> disk ? each.rates().bytes() : each.rates().messages();
        ToDoubleFunction<Integer> load = node -> logs.stream()
                .filter(each -> disk ? each.replicas().contains(node) : each.node() == node)
                .mapToDouble(weight)
                .sum();
        return nodes.stream()
                .filter(node -> !disk || !log.replicas().contains(node))
                .filter(node ->
                        load.applyAsDouble(node) + weight.applyAsDouble(log) < 0.8 * load.applyAsDouble(log.node()))
                .min(Comparator.comparingDouble(load))
                .map(node -> {
                    List<Integer> replicas = new ArrayList<>(log.replicas());
                    replicas.remove(Integer.valueOf(replicas.contains(node) ? node : log.node()));
                    replicas.add(0, node);
                    return "Node " + node + " has less to do: corduroy cluster move " + log.partition() + " --to "
                            + replicas.stream().map(String::valueOf).collect(Collectors.joining(","));
                });
    }

    private String addHardware(Limit limit) {
        return (limit == Limit.DISK
                        ? "Use faster disks, or more nodes than replicas"
                        : "Add processors and raise node.loops, or add nodes")
                + (nodes.size() > 1 ? ": corduroy cluster join NODE" : ": corduroy cluster found --data DIR")
                + (logs.size() == 1 ? "\nAdded nodes need more log partitions first. " + split() : "");
    }

    private int recommendedLogs() {
        return Math.min(PartitionCounts.MAX, Math.max(6, 2 * nodes.size()));
    }

    private String split() {
        return "Split the log, which needs downtime: corduroy server split --data OLD --to NEW --partitions "
                + recommendedLogs();
    }

    private String partition(LogLoad.Destination destination) {
        String arguments = quoted(destination.name()) + " --partitions "
                + (logs.size() == 1 ? recommendedLogs() : Math.min(16, logs.size()));
        return switch (destination.kind()) {
            case "queue" ->
                "Partition the queue while it is empty and has no consumers: corduroy queue alter " + arguments
                        + " --layout even";
            case "topic" ->
                "Use several topics or, if it is a stream, add partitions: corduroy topic alter " + arguments;
            default -> "Use several temporary destinations.";
        };
    }

    private static String relocate(LogLoad from, LogLoad to) {
        String name = from.busiest().stream()
                .filter(each -> each.whole() && each.kind().equals("queue"))
                .map(each -> quoted(each.name()))
                .findFirst()
                .orElse("NAME");
        return "Move busy queues while they are empty and have no consumers: corduroy queue alter " + name
                + " --layout " + to.partition();
    }

    /** Clients choose the names, and an operator pastes them into a shell. */
    private static String quoted(String name) {
        String printable = Printable.line(name);
        return printable.matches("\\w[\\w.-]*") ? printable : "'" + printable.replace("'", "'\\''") + "'";
    }
}
