package io.corduroy.cli.cluster;

import io.corduroy.metadata.PartitionCounts;
import io.corduroy.server.text.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Decides what limits each log partition, and what to do next.
 *
 * @param nodes those that can take replicas
 * @param problems the kinds of problem that each node reports
 *
 */
record ScalingAdvisor(List<LogLoad> logs, List<Integer> nodes, Map<Integer, List<String>> problems) {
    /** Well below 1, because garbage collections and the gaps between flushes do not count as busy time. */
    private static final double SATURATED = 0.75;

    private static final double DOMINANT = 0.6;
    private static final double SLOW_SEND_S = 0.02;

    // Group commit keeps any disk busy. Only large flushes show that it has no room for more. A long one that is
    // neither small nor large can mean either a low bandwidth or a slow fsync.
    private static final double SMALL_FLUSH_BYTES = 16 * 1024;
    private static final double LARGE_FLUSH_BYTES = 64 * 1024;
    private static final double LONG_FLUSH_S = 0.05;

    /** How many times longer than the other nodes' a flush takes on a disk that is singled out. */
    private static final double SLOWER_DISK = 4;

    /** Consumers are behind if a queue gains this part of its sends, or holds those of {@link #BEHIND_S} and does not shrink by it. */
    private static final double GROWING = 0.1;

    private static final double BEHIND_S = 10;
    private static final double LEAST_BACKLOG = 100;

    /** The most pressing first. */
    enum Limit {
        SLOW_DISK,
        CONSUMERS,
        DESTINATION,
        LOOP,
        DISK,
        UNKNOWN,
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
        return impairedDisk(log)
                .or(() -> slowDisk(log))
                .or(() -> slowConsumers(log))
                .orElseGet(() -> saturation(log));
    }

    /** A node with a very slow disk hands over its leaderships, so only its own report shows it. */
    private Optional<Advice> impairedDisk(LogLoad log) {
        List<Integer> impaired = log.replicas().stream()
                .filter(node -> reports(node, "disk-slow") || reports(node, "disk-stalled"))
                .toList();
        return impaired.isEmpty() || impaired.size() == log.replicas().size()
                ? Optional.empty()
                : Optional.of(new Advice(
                        log,
                        Limit.SLOW_DISK,
                        "The disk of node " + impaired.get(0) + " takes seconds to respond.",
                        "Check that disk, and what else uses it: corduroy cluster problems"));
    }

    private boolean reports(int node, String problem) {
        return problems.getOrDefault(node, List.of()).contains(problem);
    }

    /** A disk that is slower than all other nodes' without writing much more. */
    private Optional<Advice> slowDisk(LogLoad log) {
        List<LogLoad> others = elsewhere(log);
        double theirsS = others.stream().mapToDouble(LogLoad::flushS).max().orElse(Double.POSITIVE_INFINITY);
        if (others.isEmpty() && isOutvoted(log)) {
            theirsS = log.busy().sends() / log.rates().sent();
        }
        double mostBytes = others.stream()
                .mapToDouble(other -> bytesOn(other.node()))
                .max()
                .orElse(Double.POSITIVE_INFINITY);
        if (log.busy().disk() < SATURATED
                || log.flushS() < Math.max(SLOW_SEND_S, SLOWER_DISK * theirsS)
                || bytesOn(log.node()) > 2 * mostBytes) {
            return Optional.empty();
        }
        return Optional.of(new Advice(
                log,
                Limit.SLOW_DISK,
                "An fsync takes " + Math.round(1_000 * log.flushS()) + " ms on node " + log.node() + ", and at most "
                        + Math.round(Math.ceil(1_000 * theirsS)) + " ms on the other nodes.",
                "Check that disk, and what else uses it. Meanwhile, let the other nodes lead: corduroy cluster drain "
                        + log.node()));
    }

    /** Whether sends are confirmed long before the leader's fsync ends, because its followers form the quorum. */
    private static boolean isOutvoted(LogLoad log) {
        return log.replicas().size() > 1
                && SLOWER_DISK * log.busy().sends() < log.flushS() * log.rates().sent();
    }

    /** The log partitions on which other nodes' disks were measured. */
    private List<LogLoad> elsewhere(LogLoad log) {
        return logs.stream()
                .filter(other -> other.node() != log.node() && other.rates().fsyncs() > 0)
                .toList();
    }

    private double bytesOn(int node) {
        return logs.stream()
                .filter(each -> each.replicas().contains(node))
                .mapToDouble(each -> each.rates().bytes())
                .sum();
    }

    private static Optional<Advice> slowConsumers(LogLoad log) {
        return log.busiest().stream()
                .filter(ScalingAdvisor::isBehind)
                .findFirst()
                .map(queue -> new Advice(
                        log,
                        Limit.CONSUMERS,
                        "The queue " + queue.name()
                                + (queue.backlog().consumers() == 0
                                        ? " has a backlog and no consumer."
                                        : " has a backlog that its consumers do not reduce.")
                                + " A faster broker would only fill it sooner.",
                        "Add consumers or make them faster, then measure again: corduroy queue diagnose "
                                + quoted(queue.name())));
    }

    private static boolean isBehind(LogLoad.Destination queue) {
        LogLoad.Backlog backlog = queue.backlog();
        double margin = GROWING * queue.sendRate();
        return backlog.messages() >= LEAST_BACKLOG
                && (backlog.growth() >= margin
                        || (backlog.growth() > -margin && backlog.messages() >= BEHIND_S * queue.sendRate()));
    }

    /** Only leaders are measured, so one slow disk can look like the limit of all. */
    private Advice ruleOutOneDisk(Advice advice) {
        LogLoad log = advice.log;
        if (log.replicas().size() == 1 || !elsewhere(log).isEmpty()) {
            return advice;
        }
        int other = log.replicas().stream()
                .filter(node -> node != log.node())
                .findFirst()
                .orElseThrow();
        return new Advice(
                log,
                advice.limit,
                advice.detail + " The other nodes' disks were not measured, so it may be the only slow one.",
                "Let another node lead, and measure again: " + moveCommand(log, other)
                        + "\nOnly if its disk is saturated too:\n" + advice.remedy);
    }

    private Advice saturation(LogLoad log) {
        LogLoad.Busy busy = log.busy();
        LogLoad.Rates rates = log.rates();
        String where = "log partition " + log.partition() + " on node " + log.node();
        if (busy.disk() >= SATURATED
                && busy.disk() > busy.loop()
                && rates.bytes() >= LARGE_FLUSH_BYTES * rates.fsyncs()) {
            String detail = "The disk of " + where + " is saturated.";
            return ruleOutOneDisk(
                    log.replicas().containsAll(nodes)
                            ? new Advice(
                                    log,
                                    Limit.DISK,
                                    detail + " Every node writes every message.",
                                    addHardware(Limit.DISK))
                            : spread(log, Limit.DISK, detail));
        }
        if (busy.loop() >= SATURATED) {
            Advice advice = spread(
                    log,
                    Limit.LOOP,
                    "The event loop of " + where + " is saturated, or its machine has no idle processor.");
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
        if (busy.disk() >= SATURATED
                && log.flushS() >= LONG_FLUSH_S
                && rates.bytes() > SMALL_FLUSH_BYTES * rates.fsyncs()) {
            return new Advice(
                    log,
                    Limit.UNKNOWN,
                    "The disk of " + where
                            + " is busy, but this load does not show whether its bandwidth or its fsync is the limit.",
                    "Double the sending sessions, and measure again.");
        }
        if (busy.disk() >= SATURATED && !isOutvoted(log)) {
            return ruleOutOneDisk(new Advice(
                    log,
                    Limit.FSYNC,
                    "Clients of " + where + " wait for small fsyncs. More log partitions or nodes would not help.",
                    "Use more sessions, asynchronous sends or larger transactions, or a disk with a faster fsync."));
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
                .filter(node -> !reports(node, "out-of-sync"))
                .filter(node -> !disk || !log.replicas().contains(node))
                .filter(node ->
                        load.applyAsDouble(node) + weight.applyAsDouble(log) < 0.8 * load.applyAsDouble(log.node()))
                .min(Comparator.comparingDouble(load))
                .map(node -> "Node " + node + " has less to do: " + moveCommand(log, node));
    }

    private static String moveCommand(LogLoad log, int leader) {
        List<Integer> replicas = new ArrayList<>(log.replicas());
        replicas.remove(Integer.valueOf(replicas.contains(leader) ? leader : log.node()));
        replicas.add(0, leader);
        return "corduroy cluster move " + log.partition() + " --to "
                + replicas.stream().map(String::valueOf).collect(Collectors.joining(","));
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
        return "Split the log, which needs downtime and cannot be undone: corduroy server split --data OLD --to NEW --partitions "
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
