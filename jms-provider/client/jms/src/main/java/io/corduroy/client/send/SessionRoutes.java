package io.corduroy.client.send;

import io.corduroy.client.engine.Route;
import io.corduroy.protocol.DestinationName;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The destinations that a session has sent to recently. Bounded, because a service may reply to millions of temporary queues. */
public final class SessionRoutes {
    private static final int MAX_TEMPORARY = 256;
    private static final int MAX_NAMED = 10_000;

    private final Map<DestinationName, Route> temporary = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<DestinationName, Route> named = new LinkedHashMap<>(16, 0.75f, true);

    /** Destinations that accepted the latest NON_PERSISTENT send with room to spare; a subset of those with a route. */
    private final Set<DestinationName> acceptingGrouped = new HashSet<>();

    /** The same for messages without a group, which a compacted stream rejects. */
    private final Set<DestinationName> acceptingUngrouped = new HashSet<>();

    /** The session's queue partition in routes that were removed. */
    private final Map<DestinationName, Integer> formerQueuePartitions = new LinkedHashMap<>();

    private long invalidations;
    private final AtomicLong removals = new AtomicLong();

    private Map<DestinationName, Route> tableOf(DestinationName name) {
        return name.kind().isTemporary() ? temporary : named;
    }

    public synchronized @Nullable Route get(DestinationName name) {
        return tableOf(name).get(name);
    }

    public synchronized int size() {
        return temporary.size() + named.size();
    }

    /** The route of a partitioned queue is never evicted: it keeps the session's messages in order. */
    public synchronized void put(DestinationName name, Route route) {
        Map<DestinationName, Route> table = tableOf(name);
        table.put(name, route);
        if (name.kind().isTemporary()) {
            // A reply neither waits nor fails because its requester has left.
            acceptingGrouped.add(name);
            acceptingUngrouped.add(name);
        }
        if (table.size() > (name.kind().isTemporary() ? MAX_TEMPORARY : MAX_NAMED)) {
            table.entrySet().stream()
                    .filter(each -> !each.getValue().isPartitioned())
                    .findFirst()
                    .map(Map.Entry::getKey)
                    .ifPresent(this::remove);
        }
    }

    /**
     * Keeps the session on its former queue partition if the destination still has it: messages may have been accepted
     * there already.
     */
    public synchronized Route continuing(DestinationName name, Route resolved) {
        Integer former = formerQueuePartitions.remove(name);
        return former != null && former < resolved.partitionSet().size()
                ? resolved.withOwnQueuePartition(former)
                : resolved;
    }

    /** The broker has announced another layout. */
    public synchronized void invalidate(DestinationName name) {
        invalidations++;
        remove(name);
    }

    /** The topics on a log partition may be about to leave it. */
    public synchronized void invalidateTopicsOn(int partition) {
        invalidations++;
        named.entrySet().stream()
                .filter(each -> each.getValue().mayLeave(each.getKey(), partition))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::remove);
    }

    /** A route that was resolved while this number changed may be outdated already. */
    public synchronized long invalidations() {
        return invalidations;
    }

    /** Until this number changes, {@link #get} returns the routes that it has returned. */
    public long removals() {
        return removals.get();
    }

    public synchronized void remove(DestinationName name) {
        removals.incrementAndGet();
        Route removed = tableOf(name).remove(name);
        if (removed != null && !name.kind().isTemporary()) {
            formerQueuePartitions.put(name, removed.ownQueuePartition());
            if (formerQueuePartitions.size() > MAX_NAMED) {
                formerQueuePartitions.remove(
                        formerQueuePartitions.keySet().iterator().next());
            }
        }
        onRejected(name);
    }

    /** The destination has rejected a send, or is about to. */
    public synchronized void onRejected(DestinationName name) {
        acceptingGrouped.remove(name);
        acceptingUngrouped.remove(name);
    }

    public synchronized void onAccepted(DestinationName name, boolean grouped) {
        if (tableOf(name).containsKey(name)) {
            (grouped ? acceptingGrouped : acceptingUngrouped).add(name);
        }
    }

    /** Until this is true, a NON_PERSISTENT send waits for its response, so that a lasting cause reaches the application. */
    public synchronized boolean isAccepting(DestinationName name, boolean grouped) {
        return (grouped ? acceptingGrouped : acceptingUngrouped).contains(name);
    }
}
