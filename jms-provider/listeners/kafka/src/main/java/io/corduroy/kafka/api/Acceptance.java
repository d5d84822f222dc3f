package io.corduroy.kafka.api;

import java.util.concurrent.atomic.AtomicLong;

/**
 * When a connection was accepted. A client sends its first request only after ApiVersions is answered, so this is the order
 * in which it has used its connections.
 *
 * @param number rises with each connection
 * @param timeMs by the monotonic clock of the node's partitions
 */
public record Acceptance(long number, long timeMs) {
    private static final AtomicLong CONNECTIONS = new AtomicLong();

    /** A connection is accepted now. */
    public static Acceptance at(long timeMs) {
        return new Acceptance(CONNECTIONS.incrementAndGet(), timeMs);
    }

    /** The arrival of a request's connection. */
    public static Acceptance of(Call call) {
        return call.connection().get(Acceptance.class, () -> {
            throw new IllegalStateException("the connection has not recorded its arrival");
        });
    }
}
