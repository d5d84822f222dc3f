package io.corduroy.server.operation;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.frame.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Merges the rows that several partitions return about one object, by the {@link AdminColumn.Merge} rule of each column. */
final class PartitionedRows {
    private static final Comparator<String> NUMERICALLY = Comparator.comparingLong(Long::parseLong);
    private static final List<AdminColumn> MERGED = Stream.of(AdminColumn.values())
            .filter(column -> column.merge() != AdminColumn.Merge.FIRST)
            .toList();

    private PartitionedRows() {}

    /** Merges the rows about one object. The result has the columns of the first. */
    static Map<String, String> merge(List<Map<String, String>> rows) {
        if (rows.size() == 1) {
            return rows.get(0);
        }
        Map<String, String> whole = new LinkedHashMap<>(rows.get(0));
        for (AdminColumn column : MERGED) {
            whole.computeIfPresent(column.key(), (key, first) -> merge(column, rows));
        }
        return whole;
    }

    /** Merges one column of the rows about one object. */
    static String merge(AdminColumn column, List<Map<String, String>> rows) {
        List<String> cells = cells(column, rows);
        if (cells.isEmpty()) {
            return "";
        }
        boolean complete = cells.size() == rows.size();
        return switch (column.merge()) {
            case FIRST -> column.textIn(rows.get(0));
            case SUM -> Long.toString(column.sumOf(rows));
            case SUM_IF_COMPLETE -> complete ? Long.toString(column.sumOf(rows)) : "";
            case SUM_OF_RATES ->
                AdminColumn.formatRate(rows.stream().mapToDouble(column::rateIn).sum());
            case MAX -> Collections.max(cells, NUMERICALLY);
            case MIN_IF_COMPLETE -> complete ? Collections.min(cells, NUMERICALLY) : "";
            case OF_LEAST_IDLE ->
                column.textIn(Collections.min(rows, Comparator.comparingLong(AdminColumn.IDLE_MS::numberIn)));
            case ANY_TRUE -> Boolean.toString(cells.contains("true"));
            case ANY_TEXT -> Collections.max(cells);
            case LIST -> String.join(",", new LinkedHashSet<>(cells));
        };
    }

    /** Merges the rows that agree in some columns. */
    static List<Map<String, String>> mergeBy(List<Map<String, String>> rows, AdminColumn... columns) {
        return mergeBy(rows, row -> identity(row, columns));
    }

    /** Merges the rows that have equal identities, and keeps the order in which those first occur. */
    static List<Map<String, String>> mergeBy(
            List<Map<String, String>> rows, Function<Map<String, String>, Object> identity) {
        Map<Object, List<Map<String, String>>> groups = new LinkedHashMap<>();
        for (Map<String, String> row : rows) {
            groups.computeIfAbsent(identity.apply(row), any -> new ArrayList<>(1))
                    .add(row);
        }
        return groups.values().stream().map(PartitionedRows::merge).toList();
    }

    static List<String> identity(Map<String, String> row, AdminColumn... columns) {
        return Stream.of(columns).map(column -> column.textIn(row)).toList();
    }

    /** The cells of a column that are not empty. */
    static List<String> cells(AdminColumn column, List<Map<String, String>> rows) {
        return rows.stream().map(column::textIn).filter(text -> !text.isEmpty()).toList();
    }

    /** The first of those; empty if there is none. */
    static String firstCell(AdminColumn column, List<Map<String, String>> rows) {
        return cells(column, rows).stream().findFirst().orElse("");
    }

    /** The result of a purge or move, from the rows of any number of queue partitions. */
    static Map<String, String> affected(AdminVerb verb, List<Map<String, String>> rows) {
        return new Row(verb)
                .set(AdminColumn.AFFECTED, AdminColumn.AFFECTED.sumOf(rows))
                .set(AdminColumn.SKIPPED, AdminColumn.SKIPPED.sumOf(rows))
                .set(AdminColumn.DETAIL, firstCell(AdminColumn.DETAIL, rows));
    }

    /** The first row, with the most messages and the most bytes that any queue partition has. The bytes are empty if one lacks them. */
    static Map<String, String> fullest(List<Map<String, String>> rows) {
        Map<String, String> row = new LinkedHashMap<>(rows.get(0));
        for (AdminColumn column : List.of(AdminColumn.MESSAGES, AdminColumn.BYTES)) {
            List<String> cells = cells(column, rows);
            row.put(column.key(), cells.size() == rows.size() ? Collections.max(cells, NUMERICALLY) : "");
        }
        return row;
    }
}
