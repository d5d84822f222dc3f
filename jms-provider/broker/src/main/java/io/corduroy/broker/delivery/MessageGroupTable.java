package io.corduroy.broker.delivery;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.waiting.WaitingLists;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Assigns a subscription's message groups to consumers (JMSXGroupID; Jakarta Messaging 3.1, 3.5.6).
 *
 * <p>A group stays with its holders until all its in-flight messages are settled, so they are processed sequentially.
 * After that it sticks to its last consumer while that is open: see {@link GroupOwners}.
 */
final class MessageGroupTable {
    /** The message has no group. */
    static final long NONE = WaitingLists.NO_GROUP;
    /** The message was dispatched in an earlier epoch, and its group is not read yet. */
    static final long UNKNOWN = 1;

    private static final long MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;

    /** Groups with in-flight messages. */
    private NumberMap<HolderCounts> custodies = new NumberMap<>();

    private final GroupOwners owners;
    private final InFlightTracker.Listener listener;
    /** Keeps the groups of different subscriptions apart in {@link #owners}. */
    private final long salt;

    private boolean used;
    private int peak;

    MessageGroupTable(GroupOwners owners, int subscription, InFlightTracker.Listener listener) {
        this.owners = owners;
        this.listener = listener;
        this.salt = subscription * MULTIPLIER;
    }

    /** A 64-bit fingerprint of a group's name; two groups with the same one are treated as one. */
    static long of(String name) {
        if (name.isEmpty()) {
            return NONE;
        }
        long group = name.length() * MULTIPLIER;
        for (int i = 0; i < name.length(); i++) {
            group = (group ^ name.charAt(i)) * MULTIPLIER;
            group ^= group >>> 32;
        }
        return isGroup(group) ? group : group + 2;
    }

    /** Whether a message ends its group with a negative JMSXGroupSeq, as in Artemis and ActiveMQ Classic. */
    static boolean isClosedBy(MessageRecord message) {
        try {
            return !message.groupId().isEmpty()
                    && EncodedMessage.of(message.message()).groupSeq().orElse(0) < 0;
        } catch (MalformedMessageException e) {
            return false; // its consumer reports that
        }
    }

    private static boolean isGroup(long group) {
        return group != NONE && group != UNKNOWN;
    }

    /** Whether any group was ever seen here. */
    boolean areUsed() {
        return used;
    }

    /** Whether a consumer may get the next message of a group. */
    boolean mayTake(Consumer consumer, long group) {
        if (group == NONE || !areUsed()) {
            return true;
        }
        HolderCounts custody = custodies.get(group);
        Consumer favourite = owners.of(group ^ salt);
        boolean exclusive = consumer.mode() == Mode.EXCLUSIVE; // overrides the standby consumers' groups
        boolean waitsForFavourite = !exclusive && favourite != null && favourite != consumer;
        if (waitsForFavourite && (custody == null || !custody.includes(consumer))) {

            return false; // until that one is closed
        }
        return custody == null || custody.isFreeFor(consumer);
    }

    /**
     * The only consumer that may get the next message of a group; null if there may be several.
     *
     * @param exclusive whether the subscription has an exclusive consumer
     */
    @Nullable
    Consumer takerOf(long group, boolean exclusive) {
        HolderCounts custody = custodies.get(group);
        Consumer holder = custody == null ? null : custody.firstOpenConsumer();
        Consumer favourite = holder != null ? null : owners.of(group ^ salt);
        if (favourite != null) {
            owners.onFiled(listener);
        }
        return favourite == null || exclusive ? holder : favourite;
    }

    /** One of a group's holders; null if it has none, or if it is being rolled back. */
    @Nullable
    MessageHolder holderOf(long group) {
        HolderCounts custody = custodies.get(group);
        return custody == null || custody.includes(MessageHolder.Nobody.RETURNING) ? null : custody.first();
    }

    /** Whether a group waits for a redelivery delay, and for no rollback. */
    boolean isDelayed(long group) {
        HolderCounts custody = custodies.get(group);
        return custody != null
                && custody.includes(MessageHolder.Nobody.DELAYED)
                && !custody.includes(MessageHolder.Nobody.RETURNING);
    }

    /** Whether a group has a message in flight, or sticks to an open consumer. */
    boolean isAssigned(long group) {
        return custodies.get(group) != null || owners.of(group ^ salt) != null;
    }

    /** Whether a message of the group waits only for the record of its rollback. */
    boolean isReturning(long group) {
        HolderCounts custody = isGroup(group) ? custodies.get(group) : null;
        return custody != null && custody.includes(MessageHolder.Nobody.RETURNING);
    }

    /** A consumer has processed a message of a group, which sticks to it from now on. */
    void prefer(long group, Consumer consumer) {
        if (!isGroup(group) || consumer.isClosed()) {
            return;
        }
        used = true;
        Consumer before = owners.of(group ^ salt);
        owners.assign(group ^ salt, consumer);
        if (before != consumer) {
            listener.onGroupChanged(group);
        }
        if (before != null && before != consumer) {
            listener.onFreed();
        }
    }

    /** A consumer has processed the message that ends a group: once that is settled, any consumer may get the next one. */
    void close(long group) {
        if (isGroup(group) && owners.remove(group ^ salt)) {
            listener.onGroupChanged(group);
            listener.onFreed();
        }
    }

    /** Counts a group's message for a holder. */
    void add(long group, MessageHolder holder) {
        if (!isGroup(group)) {
            return;
        }
        used = true;
        HolderCounts custody = custodies.get(group);
        if (custody == null) {
            custody = new HolderCounts();
            custodies.put(group, custody);
            peak = Math.max(peak, custodies.size());
        }
        custody.add(holder);
        listener.onGroupChanged(group);
    }

    /** Removes a group's message from a holder's count. */
    void remove(long group, MessageHolder holder) {
        HolderCounts custody = isGroup(group) ? custodies.get(group) : null;
        if (custody == null) {
            return;
        }
        boolean freed = custody.remove(holder);
        if (custody.isEmpty()) {
            custodies.remove(group);
            if (custodies.size() < peak / 16) {
                compact();
            }
        }
        listener.onGroupChanged(group);
        if (freed) {
            listener.onGroupFreed();
        }
    }

    /** The consumers that hold something of a group. */
    List<Consumer> holders(long group) {
        HolderCounts custody = isGroup(group) ? custodies.get(group) : null;
        return custody == null ? List.of() : custody.consumers();
    }

    /** A {@link NumberMap} does not shrink by itself. */
    private void compact() {
        NumberMap<HolderCounts> smaller = new NumberMap<>();
        for (long group : custodies.sortedKeys()) {
            smaller.put(group, Objects.requireNonNull(custodies.get(group)));
        }
        custodies = smaller;
        peak = smaller.size();
    }

    /** How many groups have a message in flight. */
    int inFlightCount() {
        return custodies.size();
    }
}
