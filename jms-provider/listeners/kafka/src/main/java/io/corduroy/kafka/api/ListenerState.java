package io.corduroy.kafka.api;

import io.corduroy.server.heap.Heap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** What handlers keep for the life of the listener, across its connections. Any thread. */
public final class ListenerState {

    private final Map<Class<?>, Object> byType = new ConcurrentHashMap<>();

    private final Heap heap;

    ListenerState(Heap heap) {
        this.heap = heap;
    }

    public Heap heap() {
        return heap;
    }

    /** The listener's one object of a class, created at its first use. */
    public <T> T get(Class<T> type, Supplier<T> initial) {
        return type.cast(byType.computeIfAbsent(type, missing -> initial.get()));
    }
}
