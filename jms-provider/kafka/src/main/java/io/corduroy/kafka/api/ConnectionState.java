package io.corduroy.kafka.api;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** What handlers keep for the life of one connection. On the connection's loop only. */
public final class ConnectionState {

    private final Map<Class<?>, Object> byType = new HashMap<>();
    private long heldBytes;

    /** The connection's one object of a class, created at its first use. */
    public <T> T get(Class<T> type, Supplier<T> initial) {
        return type.cast(byType.computeIfAbsent(type, missing -> initial.get()));
    }

    /** Counts memory that pipelined requests hold, or releases it if negative. */
    public void hold(long bytes) {
        heldBytes += bytes;
    }

    public long heldBytes() {
        return heldBytes;
    }
}
