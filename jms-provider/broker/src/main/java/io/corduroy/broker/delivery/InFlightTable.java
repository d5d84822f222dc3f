package io.corduroy.broker.delivery;

import io.corduroy.broker.collection.LongKeyTable;
import org.jspecify.annotations.Nullable;

/**
 * Maps a subscription's in-flight messages, by {@link io.corduroy.broker.collection.MessageKey#of}, to their holder and
 * group, which are stored in {@code objects} and {@code longs}.
 */
final class InFlightTable extends LongKeyTable {
    /** A table of this size does not shrink. */
    private static final int KEPT_SLOTS = 128;

    private int unknownGroups;

    /** Visits one message. */
    interface Visitor {
        void visit(long key, MessageHolder holder, long group);
    }

    InFlightTable() {
        super(true, new Object[1], NO_INTS, new long[1]);
    }

    /** The holder, or null if the message is not in flight. */
    @Nullable
    MessageHolder holder(long key) {
        return size == 0 ? null : (MessageHolder) objects[slotOf(key)];
    }

    /** The group, or {@link MessageGroupTable#NONE} if the message is not in flight. */
    long group(long key) {
        return holder(key) == null ? MessageGroupTable.NONE : longs[slotOf(key)];
    }

    /** Adds or updates a message. */
    void put(long key, MessageHolder holder, long group) {
        if (8L * (size + 1) > 5L * keys.length) {
            resize(Math.max(8, 2 * keys.length));
        }
        int slot = claimSlot(key);
        if (objects[slot] != null && longs[slot] == MessageGroupTable.UNKNOWN) {
            unknownGroups--;
        }
        unknownGroups += group == MessageGroupTable.UNKNOWN ? 1 : 0;
        objects[slot] = holder;
        longs[slot] = group;
    }

    /** Removes a message, which must be present. */
    void remove(long key) {
        int slot = slotOf(key);
        if (objects[slot] == null) {
            throw new IllegalStateException("message " + key + " is not dispatched");
        }
        unknownGroups -= longs[slot] == MessageGroupTable.UNKNOWN ? 1 : 0;
        removeAt(slot);
        shrinkIfSparse(KEPT_SLOTS);
    }

    /** The number of messages whose group is not read yet. */
    int unknownGroups() {
        return unknownGroups;
    }

    /** The keys of a group's messages, ascending, in a new array. */
    long[] keysOf(long group) {
        return sortedKeys(slot -> longs[slot] == group);
    }

    /** Visits all messages in unspecified order. */
    void forEach(Visitor visitor) {
        for (int slot = 0; slot < keys.length; slot++) {
            MessageHolder holder = (MessageHolder) objects[slot];
            if (holder != null) {
                visitor.visit(keys[slot], holder, longs[slot]);
            }
        }
    }
}
