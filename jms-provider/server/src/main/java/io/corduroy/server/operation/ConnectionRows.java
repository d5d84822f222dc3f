package io.corduroy.server.operation;

import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.VerbSpec;
import io.corduroy.protocol.routing.NamePattern;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Merges the nodes' and partitions' rows for each connection into one. */
final class ConnectionRows {
    private static final List<AdminColumn> SEARCHED =
            List.of(AdminColumn.CONNECTION, AdminColumn.CLIENT_ID, AdminColumn.USER, AdminColumn.PEER);

    private ConnectionRows() {}

    static List<Map<String, String>> merge(AdminRequest request, List<Map<String, String>> rows) {
        Map<String, List<Map<String, String>>> byId = new TreeMap<>();
        rows.forEach(row -> byId.computeIfAbsent(
                        row.getOrDefault(AdminColumn.CONNECTION.key(), ""), id -> new ArrayList<>())
                .add(row));
        NamePattern wanted =
                NamePattern.containing(request.text(AdminArgument.CLIENT).orElse(""));
        return byId.values().stream()
                .filter(parts -> SEARCHED.stream()
                        .flatMap(column -> values(parts, column.key()))
                        .anyMatch(wanted::matches))
                .limit(request.limit())
                .map(ConnectionRows::join)
                .toList();
    }

    private static Map<String, String> join(List<Map<String, String>> parts) {
        Map<String, String> row = new LinkedHashMap<>();
        for (String column : VerbSpec.of(AdminVerb.CONNECTION_LIST).columns()) {
            row.put(column, values(parts, column).findFirst().orElse(""));
        }
        for (AdminColumn column : List.of(AdminColumn.NODE, AdminColumn.PARTITION)) {
            row.put(column.key(), String.join(",", values(parts, column.key()).toList()));
        }
        values(parts, AdminColumn.CONNECTED_MS.key())
                .mapToLong(Long::parseLong)
                .max()
                .ifPresent(ms -> row.put(AdminColumn.CONNECTED_MS.key(), String.valueOf(ms)));
        long consumers = values(parts, AdminColumn.CONSUMER.key())
                .flatMap(numbers -> Arrays.stream(numbers.split(",", -1)))
                .distinct()
                .count();
        row.put(AdminColumn.CONSUMERS.key(), String.valueOf(consumers));
        for (AdminColumn column : List.of(AdminColumn.IN_FLIGHT, AdminColumn.SENT, AdminColumn.ACKNOWLEDGED)) {
            row.put(column.key(), String.valueOf(PartitionedRows.sum(parts, column)));
        }
        for (AdminColumn column : List.of(AdminColumn.SEND_RATE, AdminColumn.ACK_RATE)) {
            row.put(column.key(), PartitionedRows.sumOfRates(parts, column));
        }
        return row;
    }

    private static Stream<String> values(List<Map<String, String>> parts, String column) {
        return parts.stream().map(part -> part.getOrDefault(column, "")).filter(text -> !text.isEmpty());
    }
}
