package io.corduroy.broker.kafka;

import io.corduroy.protocol.transaction.Caller;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Recognizes requests that their client may have given up. Kafka's requests do not name their transaction, so a late one would
 * act on the next. A client has then used a newer connection: to this leader, or to an earlier one.
 */
final class ConnectionOrder {
    private static final int MIN_PRODUCERS = 4_096;
    private static final int HEAP_BYTES_PER_PRODUCER = 256 * 120;
    private static final long NONE = Long.MIN_VALUE;

    /** What is known of a producer's connections. */
    private static final class Bound {
        /** Older connections are outdated. */
        long connection = NONE;

        /** When that connection was last used. One that was accepted later is newer, even if the number above is forged. */
        long usedMs = NONE;

        /** Connections from before this time are outdated too. */
        long connectedMs = NONE;

        /** Connections from before this time must show that they are in use. */
        long abortedMs = NONE;

        /** The connection that has been told to repeat a request since then. */
        long challenged = NONE;
    }

    /** By producer ID, the least recently used first. */
    private final Map<Long, Bound> bounds = new LinkedHashMap<>();

    private final long maxProducers;

    /** For the producers that have no bound of their own. */
    private final Bound common = new Bound();

    ConnectionOrder(long memoryBytes) {
        maxProducers = Math.max(MIN_PRODUCERS, memoryBytes / HEAP_BYTES_PER_PRODUCER);
    }

    void onEpochStarted(long nowMs) {
        common.connectedMs = nowMs;
    }

    /** Whether a request may take effect. If so, its connection is the producer's newest from now on. */
    boolean admits(long producerId, Caller caller, long nowMs) {
        Bound bound = bounds.getOrDefault(producerId, common);
        boolean older = caller.connection() < bound.connection && caller.connectedMs() <= bound.usedMs;
        if (older || caller.connectedMs() < bound.connectedMs) {
            return false;
        }
        Bound own = use(producerId);
        own.connection = caller.connection();
        own.usedMs = nowMs;
        return true;
    }

    /** A producer may abort instead of repeating a request, so that no newer connection shows up here. */
    void onAborted(long producerId, long nowMs) {
        Bound bound = use(producerId);
        bound.abortedMs = nowMs;
        bound.challenged = NONE;
    }

    /**
     * Whether an admitted request must be repeated, because it is the first since an abort on a connection from before it. A
     * client has one such request in flight, so a second one proves that it has not abandoned the connection.
     */
    boolean mustRepeat(Caller caller) {
        Bound bound = use(caller.producerId());
        boolean doubtful = caller.connectedMs() < bound.abortedMs && caller.connection() != bound.challenged;
        bound.challenged = caller.connection();
        return doubtful;
    }

    /** The producer's own bound, which is now the most recently used. */
    private Bound use(long producerId) {
        Bound bound = bounds.remove(producerId);
        if (bound == null) {
            bound = new Bound();
            bound.connection = common.connection;
            bound.usedMs = common.usedMs;
            bound.connectedMs = common.connectedMs;
        }
        bounds.put(producerId, bound);
        if (bounds.size() > maxProducers) {
            Iterator<Bound> all = bounds.values().iterator();
            Bound oldest = all.next();
            all.remove();
            common.connection = Math.max(common.connection, oldest.connection);
            common.usedMs = Math.max(common.usedMs, oldest.usedMs);
            common.connectedMs = Math.max(common.connectedMs, Math.max(oldest.connectedMs, oldest.abortedMs));
        }
        return bound;
    }
}
