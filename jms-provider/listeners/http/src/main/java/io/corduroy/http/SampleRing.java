package io.corduroy.http;

import io.corduroy.http.RequestFields.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The latest samples of one chart. Not thread-safe. */
final class SampleRing {
    static final int CAPACITY = 360;
    static final List<Field> COLUMNS = List.of(
            new Field("age-ms", "string", "How long ago the sample was taken."),
            new Field("messages", "string", "Unacknowledged messages."),
            new Field("sent", "string", "A counter of sent messages, which restarts with a leader."),
            new Field("acknowledged", "string", "The same for acknowledged messages."));

    /** By column. The first holds monotonic times. */
    private final long[][] values = new long[COLUMNS.size()][CAPACITY];

    private int added;

    /** Adds the sums of some rows. */
    void add(long nowMs, List<Map<String, String>> rows) {
        values[0][added % CAPACITY] = nowMs;
        for (int column = 1; column < values.length; column++) {
            String key = COLUMNS.get(column).name();
            values[column][added % CAPACITY] =
                    rows.stream().mapToLong(row -> number(row, key)).sum();
        }
        added++;
    }

    static long number(Map<String, String> row, String key) {
        String text = row.getOrDefault(key, "");
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    long peakMessages() {
        return Arrays.stream(values[1]).max().orElse(0);
    }

    /** Oldest first. */
    List<Map<String, String>> rows(long nowMs) {
        List<Map<String, String>> rows = new ArrayList<>();
        for (int i = Math.max(0, added - CAPACITY); i < added; i++) {
            Map<String, String> row = new LinkedHashMap<>();
            for (int column = 0; column < values.length; column++) {
                long value = values[column][i % CAPACITY];
                row.put(COLUMNS.get(column).name(), Long.toString(column == 0 ? nowMs - value : value));
            }
            rows.add(row);
        }
        return rows;
    }
}
