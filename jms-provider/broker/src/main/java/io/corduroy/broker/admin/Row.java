package io.corduroy.broker.admin;

import io.corduroy.protocol.AdminVerb;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A row with exactly the columns of a verb, which start empty. It takes a tenth of the memory of a hash map, and the
 * garbage collector has to copy every row of a list in progress.
 */
final class Row extends AbstractMap<String, String> {
    private static final Map<AdminVerb, Columns> COLUMNS = columnsByVerb();

    private final Columns columns;
    private final String[] cells;

    private record Columns(List<String> keys, Map<String, Integer> indexes) {}

    Row(AdminVerb verb) {
        columns = Objects.requireNonNull(COLUMNS.get(verb));
        cells = new String[columns.keys.size()];
        Arrays.fill(cells, "");
    }

    private static Map<AdminVerb, Columns> columnsByVerb() {
        Map<AdminVerb, Columns> all = new EnumMap<>(AdminVerb.class);
        for (AdminVerb verb : AdminVerb.values()) {
            Map<String, Integer> indexes = new LinkedHashMap<>();
            verb.columns().forEach(key -> indexes.putIfAbsent(key, indexes.size()));
            all.put(verb, new Columns(List.copyOf(indexes.keySet()), Collections.unmodifiableMap(indexes)));
        }
        return all;
    }

    /** Sets a cell, if the verb has that column. */
    void set(String column, String text) {
        Integer index = columns.indexes.get(column);
        if (index != null) {
            cells[index] = text;
        }
    }

    @Override
    public @Nullable String get(@Nullable Object column) {
        Integer index = columns.indexes.get(column);
        return index == null ? null : cells[index];
    }

    @Override
    public boolean containsKey(@Nullable Object column) {
        return columns.indexes.containsKey(column);
    }

    @Override
    public Set<String> keySet() {
        return columns.indexes.keySet();
    }

    @Override
    public Collection<String> values() {
        return Collections.unmodifiableList(Arrays.asList(cells));
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        List<Entry<String, String>> entries = new AbstractList<>() {
            @Override
            public Entry<String, String> get(int index) {
                return Map.entry(columns.keys.get(index), cells[index]);
            }

            @Override
            public int size() {
                return cells.length;
            }
        };
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<String, String>> iterator() {
                return entries.iterator();
            }

            @Override
            public int size() {
                return cells.length;
            }
        };
    }
}
