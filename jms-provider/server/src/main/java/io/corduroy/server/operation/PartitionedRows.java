package io.corduroy.server.operation;

import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.VerbSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Merges the rows of a destination's queue partitions into one. */
final class PartitionedRows {

    /** Columns that are summed over the queue partitions. */
    private static final Set<AdminColumn> SUMS = Set.of(
            AdminColumn.MESSAGES,
            AdminColumn.IN_FLIGHT,
            AdminColumn.DELAYED,
            AdminColumn.BYTES,
            AdminColumn.RETAINED,
            AdminColumn.RETAINED_BYTES,
            AdminColumn.SENT,
            AdminColumn.ACKNOWLEDGED,
            AdminColumn.REDELIVERED,
            AdminColumn.EXPIRED,
            AdminColumn.DEAD_LETTERED,
            AdminColumn.DROPPED,
            AdminColumn.BLOCKED_PRODUCERS,
            AdminColumn.AFFECTED);

    /**
     * Columns that take the maximum: every queue partition has the same consumers, and the oldest message is the oldest
     * of any.
     */
    private static final Set<AdminColumn> GREATEST =
            Set.of(AdminColumn.CONSUMERS, AdminColumn.SUBSCRIPTIONS, AdminColumn.OLDEST_MS);

    private static final Set<AdminColumn> RATES = Set.of(AdminColumn.SEND_RATE, AdminColumn.ACK_RATE);

    private PartitionedRows() {}

    static long number(Map<String, String> row, AdminColumn column) {
        String text = row.getOrDefault(column.key(), "");
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    static long sum(List<Map<String, String>> rows, AdminColumn column) {
        return rows.stream().mapToLong(row -> number(row, column)).sum();
    }

    /** The result of a purge or move, from the rows of its queue partitions. */
    static Map<String, String> affected(AdminVerb verb, List<Map<String, String>> rows) {
        Map<String, String> row = new LinkedHashMap<>();
        row.put(AdminColumn.AFFECTED.key(), String.valueOf(sum(rows, AdminColumn.AFFECTED)));
        row.put(AdminColumn.SKIPPED.key(), String.valueOf(sum(rows, AdminColumn.SKIPPED)));
        row.put(
                AdminColumn.DETAIL.key(),
                rows.stream()
                        .map(each -> each.getOrDefault(AdminColumn.DETAIL.key(), ""))
                        .filter(detail -> !detail.isEmpty())
                        .findFirst()
                        .orElse(""));
        row.keySet().retainAll(VerbSpec.of(verb).columns());
        return row;
    }

    /**
     * The first row with the highest messages and bytes of all. The bytes are empty if any queue partition lacks them.
     */
    static Map<String, String> fullest(List<Map<String, String>> queuePartitions) {
        Map<String, String> row = new LinkedHashMap<>(queuePartitions.get(0));
        for (AdminColumn column : List.of(AdminColumn.MESSAGES, AdminColumn.BYTES)) {
            boolean known = queuePartitions.stream()
                    .noneMatch(each -> each.getOrDefault(column.key(), "").isEmpty());
            long most = queuePartitions.stream()
                    .mapToLong(each -> number(each, column))
                    .max()
                    .orElse(0);
            row.put(column.key(), known ? String.valueOf(most) : "");
        }
        return row;
    }

    static double rate(Map<String, String> row, AdminColumn column) {
        String text = row.getOrDefault(column.key(), "");
        return text.isEmpty() ? 0 : Double.parseDouble(text);
    }

    static String sumOfRates(List<Map<String, String>> rows, AdminColumn column) {
        return AdminColumn.formatRate(
                rows.stream().mapToDouble(row -> rate(row, column)).sum());
    }

    /** Merges rows about one queue. The partition column lists all, home first. */
    static List<Map<String, String>> merge(List<Map<String, String>> queuePartitions) {
        if (queuePartitions.size() < 2) {
            return queuePartitions;
        }
        Map<String, String> whole = new LinkedHashMap<>(queuePartitions.get(0));
        for (AdminColumn column : AdminColumn.values()) {
            String key = column.key();
            if (!whole.containsKey(key)) {
                continue;
            }
            List<String> texts = queuePartitions.stream()
                    .map(row -> row.getOrDefault(key, ""))
                    .filter(text -> !text.isEmpty())
                    .toList();
            if (column == AdminColumn.PAUSED) {
                whole.put(key, String.valueOf(texts.contains("true")));
            } else if (column == AdminColumn.IDLE_MS) { // a queue partition that was created below level 5 has none
                whole.put(
                        key,
                        texts.size() < queuePartitions.size()
                                ? ""
                                : Collections.min(texts, Comparator.comparingLong(Long::parseLong)));
            } else if (column
                    == AdminColumn.LAST_USED) { // a new leader may have missed a later use than the others know
                whole.put(
                        key,
                        Collections.min(
                                        queuePartitions,
                                        Comparator.comparingLong(row -> number(row, AdminColumn.IDLE_MS)))
                                .getOrDefault(key, ""));
            } else if (column == AdminColumn.BYTES
                    && texts.size() < queuePartitions.size()) { // a partial sum would mislead
                whole.put(key, "");
            } else if (!texts.isEmpty() && column == AdminColumn.DETAIL) {
                whole.put(key, Collections.max(texts));
            } else if (RATES.contains(column)) {
                whole.put(key, sumOfRates(queuePartitions, column));
            } else if (column == AdminColumn.PARTITION) {
                whole.put(key, String.join(",", new LinkedHashSet<>(texts)));
            } else if (!texts.isEmpty() && SUMS.contains(column)) {
                whole.put(
                        key,
                        String.valueOf(texts.stream().mapToLong(Long::parseLong).sum()));
            } else if (!texts.isEmpty() && GREATEST.contains(column)) {
                whole.put(
                        key,
                        String.valueOf(
                                texts.stream().mapToLong(Long::parseLong).max().orElse(0)));
            }
        }
        return List.of(whole);
    }

    /** Merges rows by subscription. Unnamed subscriptions are listed only once already. */
    static List<Map<String, String>> mergeSubscriptions(List<Map<String, String>> rows) {
        Map<Object, List<Map<String, String>>> byName = new LinkedHashMap<>();
        for (Map<String, String> row : rows) {
            List<String> name = Stream.of(
                            AdminColumn.SUBSCRIPTION, AdminColumn.TOPIC, AdminColumn.CLIENT_ID, AdminColumn.KIND)
                    .map(column -> row.getOrDefault(column.key(), ""))
                    .toList();
            byName.computeIfAbsent(name.get(0).isEmpty() ? byName.size() : name, any -> new ArrayList<>(1))
                    .add(row);
        }
        return byName.values().stream()
                .flatMap(queuePartitions -> merge(queuePartitions).stream())
                .toList();
    }

    /** Merges the partitions' rows by destination. */
    static List<Map<String, String>> mergeByName(List<Map<String, String>> rows) {
        return mergeBy(rows, AdminColumn.KIND, AdminColumn.NAME);
    }

    /** Merges the rows that agree in some columns. */
    static List<Map<String, String>> mergeBy(List<Map<String, String>> rows, AdminColumn... columns) {
        Map<List<String>, List<Map<String, String>>> byName = new LinkedHashMap<>();
        for (Map<String, String> row : rows) {
            List<String> name = Stream.of(columns)
                    .map(column -> row.getOrDefault(column.key(), ""))
                    .toList();
            byName.computeIfAbsent(name, any -> new ArrayList<>(1)).add(row);
        }
        List<Map<String, String>> merged = new ArrayList<>();
        byName.values().forEach(queuePartitions -> merged.addAll(merge(queuePartitions)));
        return merged;
    }
}
