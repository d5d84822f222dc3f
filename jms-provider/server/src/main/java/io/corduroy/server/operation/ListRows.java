package io.corduroy.server.operation;

import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Merges the rows that the partitions return for a list. It needs no engine, so a server can do it outside its event loops. */
public final class ListRows {

    private ListRows() {}

    /** The result of a request; the rows of other verbs are returned as they are. */
    public static List<Map<String, String>> merge(AdminRequest request, List<Map<String, String>> rows) {
        return switch (request.verb()) {
            case QUEUE_LIST, TOPIC_LIST -> limited(request, PartitionedRows.mergeByName(rows));
            case SUBSCRIPTION_LIST -> limited(request, PartitionedRows.mergeSubscriptions(rows));
            case TOPIC_BINDINGS ->
                limited(request, PartitionedRows.mergeBy(rows, AdminColumn.TOPIC, AdminColumn.QUEUE));
            case TRANSACTION_LIST -> limited(request, rows);
            case CONNECTION_LIST -> ConnectionRows.merge(request, rows);
            case PRODUCER_LIST -> TrafficRows.mergeProducers(request, rows);
            case CONNECTION_RATES -> TrafficRows.mergeUsers(request, rows);
            case CONSUMER_LIST ->
                rows.stream()
                        .sorted(Comparator.comparing(row -> row.getOrDefault(AdminColumn.NAME.key(), "")))
                        .limit(request.limit())
                        .toList();
            default -> rows;
        };
    }

    /** Each partition has sorted and limited only its own rows. */
    private static List<Map<String, String>> limited(AdminRequest request, List<Map<String, String>> rows) {
        long limit = request.limit();
        String first = request.spec().columns().get(0);
        return rows.size() <= limit
                ? rows
                : rows.stream()
                        .sorted(Comparator.comparing(row -> row.getOrDefault(first, "")))
                        .limit(limit)
                        .toList();
    }

    /** Of the candidates for a deletion by idle time, those that are idle on all their partitions. */
    public static List<Map<String, String>> idle(AdminRequest request, List<Map<String, String>> rows) {
        long idleMs = request.durationMs(AdminArgument.IDLE).orElseThrow();
        return PartitionedRows.mergeBy(
                        rows,
                        AdminColumn.NAME,
                        AdminColumn.TOPIC,
                        AdminColumn.SUBSCRIPTION,
                        AdminColumn.CLIENT_ID,
                        AdminColumn.KIND)
                .stream()
                .filter(row -> PartitionedRows.number(row, AdminColumn.IDLE_MS) >= idleMs)
                .toList();
    }
}
