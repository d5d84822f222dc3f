package io.corduroy.broker.delivery;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which consumer each recently used message group of a partition sticks to.
 *
 * <p>Two generations bound the table: when the current one is full, groups that were not used during it are dropped. Order does
 * not depend on this table, because {@link MessageGroupTable} keeps a group in place while any of its messages is in flight.
 */
final class GroupOwners {
    /** A consumer across reconnections; empty once it is closed. */
    static final class Owner {
        @Nullable
        Consumer consumer;
    }

    private final int perMib;
    private long generationSize;
    private NumberMap<Owner> current = new NumberMap<>();
    private NumberMap<Owner> previous = new NumberMap<>();
    /** The subscriptions that have filed a waiting list by an entry. */
    private final Set<InFlightTracker.Listener> filing = new LinkedHashSet<>();

    /** @param memoryBytes the partition's heap budget */
    GroupOwners(long memoryBytes, Tuning tuning) {
        perMib = tuning.get(Threshold.GROUP_OWNERS_PER_MIB);
        resize(memoryBytes);
    }

    void resize(long memoryBytes) {
        generationSize = Math.max(1, (long) (memoryBytes / 1_048_576.0 * perMib));
    }

    /** The open consumer that a group sticks to, if any. */
    @Nullable
    Consumer of(long key) {
        Owner owner = current.get(key);
        owner = owner == null ? previous.get(key) : owner;
        return owner == null ? null : owner.consumer;
    }

    void assign(long key, Consumer consumer) {
        current.put(key, consumer.owner);
        if (current.size() >= generationSize) {
            previous = current;
            current = new NumberMap<>();
            List<InFlightTracker.Listener> affected = List.copyOf(filing);
            filing.clear();
            affected.forEach(InFlightTracker.Listener::onOwnersDropped);
        }
    }

    /** Returns whether the group had an owner. */
    boolean remove(long key) {
        boolean wasCurrent = current.remove(key) != null;
        return previous.remove(key) != null || wasCurrent;
    }

    void onFiled(InFlightTracker.Listener subscription) {
        filing.add(subscription);
    }

    void onDeleted(InFlightTracker.Listener subscription) {
        filing.remove(subscription);
    }
}
