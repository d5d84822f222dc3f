package io.corduroy.kafka.wire;

import java.util.BitSet;

/**
 * Finds the replica assignments of a CreateTopics request while it is parsed. They are
 * {@linkplain io.corduroy.kafka.api.KeyedLists keyed} by partition number, so a long list is cheap only if its numbers cannot
 * collide.
 *
 * <p>Their list follows the replication factor, the only 16-bit field before a list. Each is a partition number, a list of
 * nodes and, where lengths are varints, a list of tagged fields.
 */
final class AssignmentLists {
    enum Field {
        SHORT,
        INT,
        VARINT
    }

    private final int maxUnchecked;
    private final BitSet partitions = new BitSet(0);
    private Field last = Field.INT;
    private Field preceding = Field.INT;
    private int lastValue;
    private int precedingValue;
    private int count;
    private int listsLeft;

    AssignmentLists(int maxUnchecked) {
        this.maxUnchecked = maxUnchecked;
    }

    void onField(Field field, int value) {
        preceding = last;
        precedingValue = lastValue;
        last = field;
        lastValue = value;
    }

    /** The last field was the length of a list within a topic. Returns whether it is a long list of assignments. */
    boolean onList(int length) {
        int listsOfEach = last == Field.VARINT ? 2 : 1;
        if (preceding == Field.SHORT && length > maxUnchecked) {
            count = length;
            listsLeft = length * listsOfEach;
            partitions.clear();
            return true;
        }
        if (listsLeft > 0 && listsLeft-- % listsOfEach == 0) {
            if (precedingValue < 0 || precedingValue >= count || partitions.get(precedingValue)) {
                throw new IllegalArgumentException("its replica assignments do not number the partitions from 0");
            }
            partitions.set(precedingValue);
        }
        return false;
    }
}
