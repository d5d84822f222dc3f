package io.corduroy.client.engine.admin;

import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminVerb;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Merges the traces of all partitions. */
final class TraceRows {
    private TraceRows() {}

    /** Events by time, then the rows without one. Each partition's order is kept, even if its leaders' clocks differed. */
    static List<Map<String, String>> merge(List<Map<String, String>> rows) {
        if (rows.isEmpty()) {
            Map<String, String> row = new LinkedHashMap<>();
            AdminVerb.MESSAGE_TRACE.columns().forEach(column -> row.put(column, ""));
            row.put(AdminColumn.EVENT.key(), "unknown");
            row.put(AdminColumn.DETAIL.key(), "no partition of this server or cluster issued this ID");
            return List.of(row);
        }
        Map<String, String> latest = new HashMap<>();
        Map<String, List<Map<String, String>>> byTime =
                new TreeMap<>(Comparator.comparing(String::isEmpty).thenComparing(Comparator.naturalOrder()));
        for (Map<String, String> row : rows) {
            String time = row.getOrDefault(AdminColumn.TIME.key(), "");
            String rank = time.isEmpty()
                    ? time
                    : latest.merge(
                            row.getOrDefault(AdminColumn.PARTITION.key(), ""),
                            time,
                            (a, b) -> a.compareTo(b) < 0 ? b : a);
            byTime.computeIfAbsent(rank, any -> new ArrayList<>()).add(row);
        }
        return byTime.values().stream().flatMap(List::stream).toList();
    }
}
