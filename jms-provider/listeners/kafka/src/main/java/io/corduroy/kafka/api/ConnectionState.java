package io.corduroy.kafka.api;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What handlers keep for the life of one connection. On the connection's loop only. */
public final class ConnectionState {

    private final Map<Class<?>, Object> byType = new HashMap<>();
    private final List<Runnable> afterResponse = new ArrayList<>();
    private final MemoryBudget budget;
    private long heldBytes;
    private boolean closed;
    private boolean librdkafka;
    private boolean javaClient;
    private boolean misrouted;
    private CompletableFuture<?> started = Futures.done();

    /**
     * The state of a new connection.
     *
     * @param budget for records in transit. Above it, requests stop overlapping and fetches shrink, but none waits
     */
    public ConnectionState(MemoryBudget budget) {
        this.budget = budget;
    }

    /** The connection's one object of a class, created at its first use. */
    public <T> T get(Class<T> type, Supplier<T> initial) {
        return type.cast(byType.computeIfAbsent(type, missing -> initial.get()));
    }

    /** Whether the client library's name (KIP-511) is that of librdkafka or of one of Confluent's bindings for it. */
    public boolean isLibrdkafka() {
        return librdkafka;
    }

    /** Whether the client library is Apache Kafka's own. */
    public boolean isJavaClient() {
        return javaClient;
    }

    public void onClientSoftware(String name) {
        javaClient = name.equals("apache-kafka-java");
        librdkafka = name.contains("rdkafka") || name.startsWith("confluent-kafka");
    }

    /** The client meant to reach another node. The connection closes instead of sending its next response. */
    public void onMisrouted() {
        misrouted = true;
    }

    public boolean isMisrouted() {
        return misrouted;
    }

    /** Defers a task until the current request's response has been written to the socket, or the connection has closed. */
    public void afterResponse(Runnable task) {
        afterResponse.add(task);
    }

    /** The current request takes effect in later turns, and the next one must not start before that. */
    public void startsUntil(CompletableFuture<?> allStarted) {
        started = allStarted;
    }

    /** Completes when all requests so far have taken effect. */
    public CompletableFuture<?> started() {
        return started;
    }

    /** Hands over the deferred tasks. */
    public void drainDeferred(Consumer<Runnable> whenWritten) {
        afterResponse.forEach(whenWritten);
        afterResponse.clear();
    }

    /** Counts memory that requests and responses hold, or releases it if negative. */
    public void hold(long bytes) {
        if (!closed) {
            heldBytes += bytes;
            budget.add(bytes);
        }
    }

    /** Whether all connections together hold too much. */
    public boolean isMemoryLow() {
        return memoryExcess() > 0;
    }

    /** How many times all connections together exceed their limit; 0 within it. */
    public long memoryExcess() {
        return budget.excess();
    }

    /** Releases what is still held. */
    public void close() {
        hold(-heldBytes);
        closed = true;
    }

    public long heldBytes() {
        return heldBytes;
    }
}
