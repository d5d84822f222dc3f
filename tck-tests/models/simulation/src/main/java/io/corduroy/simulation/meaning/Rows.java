package io.corduroy.simulation.meaning;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Rows of values under named subjects, in the order in which they were read. */
final class Rows {
    private final Map<String, List<Object[]>> bySubject = new LinkedHashMap<>();
    private int size;

    /** The values must be immutable. */
    void add(String subject, Object... values) {
        bySubject.computeIfAbsent(subject, any -> new ArrayList<>()).add(values);
        size += values.length;
    }

    int size() {
        return size;
    }

    /** The first row that is not the same in both. */
    Optional<String> differenceFrom(Rows other) {
        for (Rows either : List.of(this, other)) {
            for (String subject : either.bySubject.keySet()) {
                List<Object[]> own = bySubject.getOrDefault(subject, List.of());
                List<Object[]> others = other.bySubject.getOrDefault(subject, List.of());
                for (int i = 0; i < Math.max(own.size(), others.size()); i++) {
                    if (i >= own.size() || i >= others.size() || !Arrays.equals(own.get(i), others.get(i))) {
                        return Optional.of(
                                subject + ": row " + i + " was " + text(own, i) + ", and is " + text(others, i));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static String text(List<Object[]> rows, int index) {
        return index < rows.size() ? Arrays.toString(rows.get(index)) : "missing";
    }
}
