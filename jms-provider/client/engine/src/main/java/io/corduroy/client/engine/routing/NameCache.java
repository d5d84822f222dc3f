package io.corduroy.client.engine.routing;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A small map that threads share without a lock. Each change copies it, and a full one starts again empty. */
final class NameCache<K, V> {
    private final AtomicReference<Map<K, V>> entries = new AtomicReference<>(Map.of());
    private final int maxSize;

    NameCache(int maxSize) {
        this.maxSize = maxSize;
    }

    @Nullable
    V get(K key) {
        return current().get(key);
    }

    boolean isFull() {
        return current().size() >= maxSize;
    }

    /** Returns whether the key is new. */
    boolean add(K key, V value) {
        for (Map<K, V> old = current(); !old.containsKey(key); old = current()) {
            Map<K, V> copy = old.size() < maxSize ? new HashMap<>(old) : new HashMap<>();
            copy.put(key, value);
            if (entries.compareAndSet(old, copy)) {
                return true;
            }
        }
        return false;
    }

    private Map<K, V> current() {
        return Objects.requireNonNull(entries.get());
    }
}
