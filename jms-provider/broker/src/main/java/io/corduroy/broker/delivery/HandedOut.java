package io.corduroy.broker.delivery;

import io.corduroy.broker.state.KeyHash;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Maps a subscription's in-flight messages, by {@link io.corduroy.broker.state.Subscription#key}, to their holder and
 * group. Uses open addressing, with no object per message.
 */
final class HandedOut {
    /** A table of this size does not shrink. */
    private static final int KEPT_SLOTS = 128;

    private long[] keys = {};
    private @Nullable Holder[] holders = {};
    private long[] groups = {};
    private int size;
    private int unknownGroups;

    /** Visits one message. */
    interface Visitor {
        void visit(long key, Holder holder, long group);
    }

    /** The holder, or null if the message is not in flight. */
    @Nullable
    Holder holder(long key) {
        return size == 0 ? null : holders[slotOf(key)];
    }

    /** The group, or {@link Groups#NONE} if the message is not in flight. */
    long group(long key) {
        return holder(key) == null ? Groups.NONE : groups[slotOf(key)];
    }

    /** Adds or updates a message. */
    void put(long key, Holder holder, long group) {
        if (8L * (size + 1) > 5L * keys.length) {
            resize(Math.max(8, 2 * keys.length));
        }
        int slot = slotOf(key);
        if (holders[slot] == null) {
            size++;
        } else if (groups[slot] == Groups.UNKNOWN) {
            unknownGroups--;
        }
        unknownGroups += group == Groups.UNKNOWN ? 1 : 0;
        keys[slot] = key;
        holders[slot] = holder;
        groups[slot] = group;
    }

    /** Removes a message, which must be present. */
    void remove(long key) {
        int slot = slotOf(key);
        if (holders[slot] == null) {
            throw new IllegalStateException("message " + key + " is not dispatched");
        }
        unknownGroups -= groups[slot] == Groups.UNKNOWN ? 1 : 0;
        size--;
        int mask = keys.length - 1;
        int hole = slot;
        for (int next = hole + 1 & mask; holders[next] != null; next = next + 1 & mask) {
            int home = KeyHash.home(keys[next], mask);
            if ((next - home & mask) >= (next - hole & mask)) {
                copy(next, keys, holders, groups, hole);
                hole = next;
            }
        }
        holders[hole] = null;
        if (keys.length > KEPT_SLOTS && size < keys.length / 16) {
            resize(keys.length / 4);
        }
    }

    int size() {
        return size;
    }

    private void copy(int from, long[] fromKeys, @Nullable Holder[] fromHolders, long[] fromGroups, int to) {
        keys[to] = fromKeys[from];
        holders[to] = fromHolders[from];
        groups[to] = fromGroups[from];
    }

    /** The number of messages whose group is not read yet. */
    int unknownGroups() {
        return unknownGroups;
    }

    /** The keys of a group's messages, ascending, in a new array. */
    long[] keysOf(long group) {
        long[] found = new long[size];
        int count = 0;
        for (int slot = 0; slot < keys.length; slot++) {
            if (holders[slot] != null && groups[slot] == group) {
                found[count++] = keys[slot];
            }
        }
        long[] sorted = Arrays.copyOf(found, count);
        Arrays.sort(sorted);
        return sorted;
    }

    /** Visits all messages in unspecified order. */
    void forEach(Visitor visitor) {
        for (int slot = 0; slot < keys.length; slot++) {
            Holder holder = holders[slot];
            if (holder != null) {
                visitor.visit(keys[slot], holder, groups[slot]);
            }
        }
    }

    private int slotOf(long key) {
        int mask = keys.length - 1;
        int slot = KeyHash.home(key, mask);
        while (holders[slot] != null && keys[slot] != key) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    private void resize(int length) {
        long[] oldKeys = keys;
        @Nullable Holder[] oldHolders = holders;
        long[] oldGroups = groups;

        keys = new long[length];
        holders = new Holder[length];
        groups = new long[length];
        for (int slot = 0; slot < oldKeys.length; slot++) {
            if (oldHolders[slot] != null) {
                copy(slot, oldKeys, oldHolders, oldGroups, slotOf(oldKeys[slot]));
            }
        }
    }
}
