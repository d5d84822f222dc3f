package io.corduroy.server.operation;

import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminRequest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Merges the partitions' rows about producers, and about the rates of users. */
final class TrafficRows {
    private static final String CONNECTION = AdminColumn.CONNECTION.key();

    private TrafficRows() {}

    /** Rows without a name are the nodes' connections, which supply the address and protocol. */
    static List<Map<String, String>> mergeProducers(AdminRequest request, List<Map<String, String>> rows) {
        Map<String, Map<String, String>> connections = new HashMap<>();
        rows.stream()
                .filter(row -> !isProducer(row))
                .forEach(row -> connections.putIfAbsent(row.getOrDefault(CONNECTION, ""), row));
        List<Map<String, String>> producers = PartitionedRows.mergeBy(
                rows.stream().filter(TrafficRows::isProducer).toList(),
                AdminColumn.NAME,
                AdminColumn.KIND,
                AdminColumn.CONNECTION,
                AdminColumn.USER);
        return producers.stream()
                .sorted(by(AdminColumn.NAME).thenComparing(row -> -PartitionedRows.rate(row, AdminColumn.SEND_RATE)))
                .limit(request.limit())
                .map(row -> withOrigin(row, connections.getOrDefault(row.getOrDefault(CONNECTION, ""), Map.of())))
                .toList();
    }

    private static boolean isProducer(Map<String, String> row) {
        return !row.getOrDefault(AdminColumn.NAME.key(), "").isEmpty();
    }

    private static Map<String, String> withOrigin(Map<String, String> producer, Map<String, String> connection) {
        Map<String, String> row = new LinkedHashMap<>(producer);
        String clientId = AdminColumn.CLIENT_ID.key();
        row.put(clientId, connection.getOrDefault(clientId, producer.getOrDefault(clientId, "")));
        for (AdminColumn column : List.of(AdminColumn.PEER, AdminColumn.PROTOCOL)) {
            row.put(column.key(), connection.getOrDefault(column.key(), ""));
        }
        return row;
    }

    static List<Map<String, String>> mergeUsers(AdminRequest request, List<Map<String, String>> rows) {
        return PartitionedRows.mergeBy(rows, AdminColumn.USER).stream()
                .sorted(by(AdminColumn.USER))
                .limit(request.limit())
                .toList();
    }

    private static Comparator<Map<String, String>> by(AdminColumn column) {
        return Comparator.comparing(row -> row.getOrDefault(column.key(), ""));
    }
}
