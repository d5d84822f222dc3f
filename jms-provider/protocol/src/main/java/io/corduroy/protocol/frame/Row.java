package io.corduroy.protocol.frame;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.VerbSpec;
import java.io.Serializable;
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
 * A row of a table, whose cells start empty. It takes a tenth of the memory of a hash map, and the garbage collector has to
 * copy every row of a list in progress. Internal; as a map it is unmodifiable.
 */
public final class Row extends AbstractMap<String, String> implements Serializable {
    private static final long serialVersionUID = 1;

    private final transient Columns columns;
    private final transient String[] cells;

    /** The column names that the rows of a table share. */
    public static final class Columns {
        private final List<String> keys;
        private final Map<String, Integer> indexes;

        /** In order; a repeated name counts once. */
        public Columns(Collection<String> names) {
            Map<String, Integer> byName = new LinkedHashMap<>();
            for (String name : names) {
                byName.putIfAbsent(name, byName.size());
            }
            keys = List.copyOf(byName.keySet());
            indexes = Collections.unmodifiableMap(byName);
        }
    }

    /** With the columns of a verb. */
    public Row(AdminVerb verb) {
        this(Objects.requireNonNull(OfVerbs.COLUMNS.get(verb)));
    }

    /** With any columns. */
    public Row(Columns columns) {
        this.columns = columns;
        cells = new String[columns.keys.size()];
        Arrays.fill(cells, "");
    }

    /** Applications get rows from administrative calls, and may serialize them. */
    private Object writeReplace() {
        return Collections.unmodifiableMap(new LinkedHashMap<>(this));
    }

    /** Not initialized by a client that only decodes rows. */
    private static final class OfVerbs {
        static final Map<AdminVerb, Columns> COLUMNS = new EnumMap<>(AdminVerb.class);

        static {
            for (AdminVerb verb : AdminVerb.values()) {
                COLUMNS.put(verb, new Columns(VerbSpec.of(verb).columns()));
            }
        }
    }

    /** Sets a cell, if the row has that column. */
    public Row set(AdminColumn column, String text) {
        set(column.key(), text);
        return this;
    }

    /** The same for a number. Most cells of a long list are zero, and share one string. */
    public Row set(AdminColumn column, long number) {
        return set(column, number == 0 ? "0" : Long.toString(number));
    }

    /** The same for a flag. */
    public Row set(AdminColumn column, boolean flag) {
        return set(column, Boolean.toString(flag));
    }

    /** The same for a column by its key, such as a destination setting. */
    public void set(String column, String text) {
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
