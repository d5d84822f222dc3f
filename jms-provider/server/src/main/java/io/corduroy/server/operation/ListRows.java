package io.corduroy.server.operation;

import static io.corduroy.protocol.admin.AdminColumn.CLIENT_ID;
import static io.corduroy.protocol.admin.AdminColumn.CONNECTION;
import static io.corduroy.protocol.admin.AdminColumn.KIND;
import static io.corduroy.protocol.admin.AdminColumn.NAME;
import static io.corduroy.protocol.admin.AdminColumn.PEER;
import static io.corduroy.protocol.admin.AdminColumn.SUBSCRIPTION;
import static io.corduroy.protocol.admin.AdminColumn.TOPIC;
import static io.corduroy.protocol.admin.AdminColumn.USER;
import static io.corduroy.server.operation.PartitionedRows.mergeBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.routing.NamePattern;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Merges, sorts and limits the rows that the partitions return for a list. It needs no engine, so it can run outside the event loops. */
public final class ListRows {

    private ListRows() {}

    /** The result of a request; the rows of other verbs are returned as they are. */
    public static List<Map<String, String>> merge(AdminRequest request, List<Map<String, String>> rows) {
        return switch (request.verb()) {
            case QUEUE_LIST, TOPIC_LIST -> limited(request, mergeBy(rows, KIND, NAME));
            case SUBSCRIPTION_LIST -> limited(request, mergeBy(rows, ListRows::subscriptionOf));
            case TOPIC_BINDINGS -> limited(request, mergeBy(rows, TOPIC, AdminColumn.QUEUE));
            case TRANSACTION_LIST -> limited(request, rows);
            case CONNECTION_LIST -> connections(request, rows);
            case PRODUCER_LIST -> producers(request, rows);
            case CONNECTION_RATES -> sorted(request, mergeBy(rows, USER), Comparator.comparing(USER::textIn));
            case CONSUMER_LIST -> sorted(request, rows, Comparator.comparing(NAME::textIn));
            default -> rows;
        };
    }

    /** Of the candidates for a deletion by idle time, those that are idle on all their partitions. */
    public static List<Map<String, String>> idle(AdminRequest request, List<Map<String, String>> rows) {
        long idleMs = request.durationMs(AdminArgument.IDLE).orElseThrow();
        return mergeBy(rows, NAME, TOPIC, SUBSCRIPTION, CLIENT_ID, KIND).stream()
                .filter(row -> AdminColumn.IDLE_MS.numberIn(row) >= idleMs)
                .toList();
    }

    /** Each partition has limited only its own rows. If there are too many in all, keeps those that sort first. */
    private static List<Map<String, String>> limited(AdminRequest request, List<Map<String, String>> rows) {
        String first = request.spec().columns().get(0);
        return rows.size() <= request.limit()
                ? rows
                : sorted(request, rows, Comparator.comparing(row -> row.getOrDefault(first, "")));
    }

    private static List<Map<String, String>> sorted(
            AdminRequest request, List<Map<String, String>> rows, Comparator<Map<String, String>> order) {
        return rows.stream().sorted(order).limit(request.limit()).toList();
    }

    /** Only one partition lists an unnamed subscription, so its row is merged with no other. */
    private static Object subscriptionOf(Map<String, String> row) {
        return SUBSCRIPTION.textIn(row).isEmpty()
                ? new Object()
                : PartitionedRows.identity(row, SUBSCRIPTION, TOPIC, CLIENT_ID, KIND);
    }

    /** A connection has a row from each node that it is connected to, and from each partition that it is attached to. */
    private static List<Map<String, String>> connections(AdminRequest request, List<Map<String, String>> rows) {
        Map<String, List<Map<String, String>>> byId = new TreeMap<>();
        rows.forEach(row -> byId.computeIfAbsent(CONNECTION.textIn(row), id -> new ArrayList<>())
                .add(row));
        NamePattern wanted =
                NamePattern.containing(request.text(AdminArgument.CLIENT).orElse(""));
        return byId.values().stream()
                .filter(parts -> Stream.of(CONNECTION, CLIENT_ID, USER, PEER)
                        .flatMap(column -> PartitionedRows.cells(column, parts).stream())
                        .anyMatch(wanted::matches))
                .limit(request.limit())
                .map(ListRows::connection)
                .toList();
    }

    /** Nodes and partitions fill different columns, and a connection without traffic has no counters. */
    private static Map<String, String> connection(List<Map<String, String>> parts) {
        Row row = new Row(AdminVerb.CONNECTION_LIST);
        for (AdminColumn column : AdminColumn.values()) {
            if (row.containsKey(column.key())) {
                row.set(
                        column,
                        switch (column.merge()) {
                            case FIRST -> PartitionedRows.firstCell(column, parts);
                            case SUM -> Long.toString(column.sumOf(parts));
                            case SUM_OF_RATES ->
                                AdminColumn.formatRate(parts.stream()
                                        .mapToDouble(column::rateIn)
                                        .sum());
                            default -> PartitionedRows.merge(column, parts);
                        });
            }
        }
        long consumers = PartitionedRows.cells(AdminColumn.CONSUMER, parts).stream()
                .flatMap(ids -> Stream.of(ids.split(",", -1)))
                .distinct()
                .count();
        return row.set(AdminColumn.CONSUMERS, consumers);
    }

    /** The rows without a name are the nodes' connections, which supply each producer's address and protocol. */
    private static List<Map<String, String>> producers(AdminRequest request, List<Map<String, String>> rows) {
        Map<String, Map<String, String>> connections = new HashMap<>();
        List<Map<String, String>> producers = new ArrayList<>();
        for (Map<String, String> row : rows) {
            if (NAME.textIn(row).isEmpty()) {
                connections.putIfAbsent(CONNECTION.textIn(row), row);
            } else {
                producers.add(row);
            }
        }
        Comparator<Map<String, String>> order =
                Comparator.comparing(NAME::textIn).thenComparingDouble(row -> -AdminColumn.SEND_RATE.rateIn(row));
        return sorted(request, mergeBy(producers, NAME, KIND, CONNECTION, USER), order).stream()
                .map(row -> withOrigin(row, connections.getOrDefault(CONNECTION.textIn(row), Map.of())))
                .toList();
    }

    private static Map<String, String> withOrigin(Map<String, String> producer, Map<String, String> connection) {
        Map<String, String> row = new LinkedHashMap<>(producer);
        row.put(CLIENT_ID.key(), connection.getOrDefault(CLIENT_ID.key(), CLIENT_ID.textIn(producer)));
        row.put(PEER.key(), PEER.textIn(connection));
        row.put(AdminColumn.PROTOCOL.key(), AdminColumn.PROTOCOL.textIn(connection));
        return row;
    }
}
