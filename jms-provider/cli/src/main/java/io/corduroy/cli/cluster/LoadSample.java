package io.corduroy.cli.cluster;

import io.corduroy.protocol.admin.AdminColumn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The counters of all log partitions at one time.
 *
 * @param logs the rows of {@code node.stat}
 */
public record LoadSample(long atMs, List<Map<String, String>> logs) {
    public LoadSample {
        logs = logs.stream()
                .sorted(Comparator.comparingLong(AdminColumn.PARTITION::numberIn))
                .toList();
    }

    /** Counters start again at an election or restart. */
    boolean continues(LoadSample earlier) {
        return epochs().equals(earlier.epochs());
    }

    private List<String> epochs() {
        return logs.stream().map(AdminColumn.EPOCH::textIn).toList();
    }

    /**
     * The loads since a sample that this one {@link #continues}.
     *
     * @param placement the rows of {@code cluster.partitions}; none for a single node
     */
    List<LogLoad> since(
            LoadSample earlier, List<Map<String, String>> placement, Map<Integer, List<LogLoad.Destination>> busiest) {
        double elapsedMs = Math.max(1, atMs - earlier.atMs);
        List<LogLoad> loads = new ArrayList<>();
        for (int i = 0; i < logs.size(); i++) {
            Map<String, String> now = logs.get(i);
            Map<String, String> before = earlier.logs.get(i);
            ToDoubleFunction<AdminColumn> perMs =
                    column -> (column.numberIn(now) - column.numberIn(before)) / elapsedMs;
            int partition = (int) AdminColumn.PARTITION.numberIn(now);
            int node = (int) AdminColumn.NODE.numberIn(now);
            Map<String, Long> loopMs = loopMs(now);
            loopMs(before).forEach((loop, ms) -> loopMs.merge(loop, -ms, Long::sum));
            int loops = (int) loopMs.keySet().stream()
                    .filter(loop -> loop.matches("corduroy-\\d+"))
                    .count();
            long ownMs = loopMs.getOrDefault(AdminColumn.LOOP.textIn(now), 0L);
            logs.stream()
                    .filter(row -> AdminColumn.NODE.numberIn(row) == node)
                    .forEach(row -> loopMs.remove(AdminColumn.LOOP.textIn(row)));
            var rates = new LogLoad.Rates(
                    1_000 * perMs.applyAsDouble(AdminColumn.SENT),
                    1_000 * perMs.applyAsDouble(AdminColumn.ACKNOWLEDGED),
                    1_000 * perMs.applyAsDouble(AdminColumn.END_POSITION),
                    1_000 * perMs.applyAsDouble(AdminColumn.FSYNCS));
            var busy = new LogLoad.Busy(
                    ownMs / elapsedMs,
                    loopMs.values().stream().reduce(0L, Math::max) / elapsedMs,
                    perMs.applyAsDouble(AdminColumn.DISK_BUSY_MS),
                    perMs.applyAsDouble(AdminColumn.SEND_WAIT_MS));
            List<Integer> replicas = placement.stream()
                    .filter(row -> AdminColumn.PARTITION.numberIn(row) == partition)
                    .map(row -> numbers(row, AdminColumn.REPLICAS))
                    .findFirst()
                    .orElse(List.of(node));
            loads.add(new LogLoad(
                    partition, node, loops, replicas, rates, busy, busiest.getOrDefault(partition, List.of())));
        }
        return loads;
    }

    /**
     * Joins the lists of producers and destinations, by log partition. A destination counts equally on each that it uses.
     *
     * @param queuesBefore the list of queues, {@code elapsedMs} earlier
     */
    static Map<Integer, List<LogLoad.Destination>> busiest(
            List<Map<String, String>> producers,
            List<Map<String, String>> destinations,
            List<Map<String, String>> queuesBefore,
            long elapsedMs) {
        Map<String, Long> waited = new HashMap<>();
        queuesBefore.forEach(row -> waited.put(key(row), AdminColumn.MESSAGES.numberIn(row)));
        Map<String, Double> rates = new HashMap<>();
        producers.forEach(row -> rates.merge(key(row), AdminColumn.SEND_RATE.rateIn(row), Double::sum));
        Map<Integer, List<LogLoad.Destination>> byLog = new HashMap<>();
        for (Map<String, String> row : destinations) {
            List<Integer> used = numbers(row, AdminColumn.PARTITION);
            double rate = rates.getOrDefault(key(row), 0.0);
            if (rate > 0) {
                Long before = waited.get(key(row));
                LogLoad.Backlog backlog = before == null
                        ? LogLoad.Backlog.NONE
                        : new LogLoad.Backlog(
                                (double) AdminColumn.MESSAGES.numberIn(row) / used.size(),
                                1_000.0
                                        * (AdminColumn.MESSAGES.numberIn(row) - before)
                                        / Math.max(1, elapsedMs)
                                        / used.size(),
                                AdminColumn.CONSUMERS.numberIn(row));
                var part = new LogLoad.Destination(
                        AdminColumn.KIND.textIn(row),
                        AdminColumn.NAME.textIn(row),
                        rate / used.size(),
                        used.size() == 1,
                        backlog);
                used.forEach(log ->
                        byLog.computeIfAbsent(log, any -> new ArrayList<>()).add(part));
            }
        }
        byLog.values().forEach(parts -> parts.sort(Comparator.comparingDouble(part -> -part.sendRate())));
        return byLog;
    }

    private static String key(Map<String, String> row) {
        return AdminColumn.KIND.textIn(row) + ":" + AdminColumn.NAME.textIn(row);
    }

    private static Map<String, Long> loopMs(Map<String, String> row) {
        Map<String, Long> byLoop = new HashMap<>();
        words(row, AdminColumn.LOOP_BUSY_MS)
                .map(word -> word.split(":", 2))
                .forEach(pair -> byLoop.put(pair[0], Long.valueOf(pair[1])));
        return byLoop;
    }

    private static List<Integer> numbers(Map<String, String> row, AdminColumn column) {
        return words(row, column).map(Integer::valueOf).toList();
    }

    static Stream<String> words(Map<String, String> row, AdminColumn column) {
        return Stream.of(column.textIn(row).split("[ ,]", -1)).filter(word -> !word.isEmpty());
    }
}
