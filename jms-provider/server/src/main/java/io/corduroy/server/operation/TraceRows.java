package io.corduroy.server.operation;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.frame.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Merges the traces of all partitions. */
final class TraceRows {
    private TraceRows() {}

    /** Events by time, then the rows without one. Each partition's order is kept, even if its leaders' clocks differed. */
    static List<Map<String, String>> merge(List<Map<String, String>> rows) {
        if (rows.isEmpty()) {
            return List.of(unknown("no partition of this server or cluster issued this ID or has a record of it"));
        }
        Map<String, String> latest = new HashMap<>();
        Map<String, List<Map<String, String>>> byTime =
                new TreeMap<>(Comparator.comparing(String::isEmpty).thenComparing(Comparator.naturalOrder()));
        for (Map<String, String> row : rows) {
            String time = AdminColumn.TIME.textIn(row);
            String rank = time.isEmpty()
                    ? time
                    : latest.merge(AdminColumn.PARTITION.textIn(row), time, (a, b) -> a.compareTo(b) < 0 ? b : a);
            byTime.computeIfAbsent(rank, any -> new ArrayList<>()).add(row);
        }
        List<Map<String, String>> merged = new ArrayList<>();
        byTime.values().forEach(merged::addAll);
        boolean left = rows.stream()
                .anyMatch(row -> AdminColumn.NAME.textIn(row).startsWith(DestinationName.OUTBOX_PREFIX)
                        && is(row, "acknowledged"));
        if (left && rows.stream().noneMatch(row -> is(row, "forwarded"))) {
            merged.add(unknown("it was passed to another partition, where no record of it was found"));
        }
        return merged;
    }

    private static boolean is(Map<String, String> row, String event) {
        return event.equals(row.get(AdminColumn.EVENT.key()));
    }

    private static Map<String, String> unknown(String detail) {
        return new Row(AdminVerb.MESSAGE_TRACE)
                .set(AdminColumn.EVENT, "unknown")
                .set(AdminColumn.DETAIL, detail);
    }
}
