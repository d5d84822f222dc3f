package io.corduroy.broker.collection;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A map with unboxed {@code long} keys. It iterates in ascending key order, which is the same on all replicas.
 *
 * @param <V> the value type
 */
public final class NumberMap<V> extends LongKeyTable {
    public NumberMap() {
        super(false, new Object[8], NO_INTS, NO_LONGS);
    }

    /** The value of a key; null if there is none. */
    @SuppressWarnings("unchecked")
    public @Nullable V get(long key) {
        return (V) objects[slotOf(key)];
    }

    /** Adds or replaces. */
    public void put(long key, V value) {
        int slot = claimSlot(key);
        objects[slot] = value;
        if (size > keys.length / 2) {
            resize(2 * keys.length);
        }
    }

    /** Removes a key and returns its value; null if there was none. */
    @SuppressWarnings("unchecked")
    public @Nullable V remove(long key) {
        int slot = slotOf(key);
        V old = (V) objects[slot];
        if (old != null) {
            removeAt(slot);
        }
        return old;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Visits the values in ascending key order; the visitor may add and remove. */
    public void forEach(Consumer<? super V> visitor) {
        for (long key : sortedKeys()) {
            V value = get(key);
            if (value != null) {
                visitor.accept(value);
            }
        }
    }

    /** The matching values in ascending key order. Only the matches are sorted. */
    @SuppressWarnings("unchecked")
    public List<V> select(Predicate<? super V> filter) {
        TreeMap<Long, V> found = new TreeMap<>();
        for (int slot = 0; slot < keys.length; slot++) {
            V value = (V) objects[slot];
            if (value != null && filter.test(value)) {
                found.put(keys[slot], value);
            }
        }
        return List.copyOf(found.values());
    }
}
