package io.corduroy.protocol.codec;

import io.corduroy.protocol.value.LaneRange;
import java.util.AbstractList;
import java.util.RandomAccess;

/** A long list of ranges in arrays. As objects, they would lengthen every garbage collection until the list is handled. */
final class PackedRanges extends AbstractList<LaneRange> implements RandomAccess {
    private final byte[] lanes;
    private final long[] firsts;
    private final long[] lasts;

    PackedRanges(int size) {
        lanes = new byte[size];
        firsts = new long[size];
        lasts = new long[size];
    }

    void put(int index, LaneRange range) {
        lanes[index] = (byte) range.lane();
        firsts[index] = range.firstSequence();
        lasts[index] = range.lastSequence();
    }

    @Override
    public LaneRange get(int index) {
        return new LaneRange(lanes[index], firsts[index], lasts[index]);
    }

    @Override
    public int size() {
        return lanes.length;
    }
}
