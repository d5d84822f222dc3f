package io.corduroy.http;

import io.corduroy.http.RequestFields.Field;
import io.corduroy.protocol.routing.NamePattern;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Searches, sorts and pages the rows of a command. */
record RowPager(NamePattern search, String sort, long offset, long count) {
    static final List<Field> FIELDS = List.of(
            new Field(
                    "search",
                    "string",
                    "Only rows that contain this text, ignoring case. In a list with a name column, counts and states are not searched."),
            new Field("sort", "string", "Column to sort by; with a leading minus, descending."),
            new Field("offset", "integer", "Rows to skip."),
            new Field("count", "integer", "Rows to return, up to 10000. Default: 1000."));
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}(\\.\\d)?");

    /** What is searched in a list with a name column, where a digit must not match every count. */
    private static final List<String> NAMING =
            List.of("name", "subscription", "client-id", "connection", "user", "peer", "selector");

    private record Keyed(double number, String text, String name, Map<String, String> row) {}

    static RowPager of(RequestFields query, List<String> columns) {
        RowPager paging = new RowPager(
                NamePattern.containing(query.text("search").orElse("").toLowerCase(Locale.ROOT)),
                query.text("sort").orElse(""),
                query.number("offset", 0, Integer.MAX_VALUE, 0),
                query.number("count", 1, 10_000, 1_000));
        if (!paging.sort.isEmpty() && !columns.contains(paging.column())) {
            throw ApiException.invalid("\"sort\" must be one of " + columns);
        }
        return paging;
    }

    private String column() {
        return sort.startsWith("-") ? sort.substring(1) : sort;
    }

    boolean matches(Map<String, String> row) {
        return (row.containsKey("name") ? NAMING.stream().map(key -> row.getOrDefault(key, "")) : row.values().stream())
                .anyMatch(cell -> search.matches(cell.toLowerCase(Locale.ROOT)));
    }

    List<Map<String, String>> page(List<Map<String, String>> rows) {
        String column = column();
        Comparator<Keyed> order = Comparator.comparingDouble(Keyed::number).thenComparing(Keyed::text);
        return rows.stream()
                .map(row -> {
                    String cell = row.getOrDefault(column, "");
                    return new Keyed(
                            NUMBER.matcher(cell).matches() ? Double.parseDouble(cell) : -1,
                            cell,
                            row.getOrDefault("name", ""),
                            row);
                })
                .sorted((sort.startsWith("-") ? order.reversed() : order).thenComparing(Keyed::name))
                .skip(offset)
                .limit(count)
                .map(Keyed::row)
                .toList();
    }
}
