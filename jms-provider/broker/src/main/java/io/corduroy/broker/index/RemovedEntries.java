package io.corduroy.broker.index;

import io.corduroy.broker.record.Varints;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The most recently removed lane entries. Records hold no lane sequence, so only this links them to an entry. */
public final class RemovedEntries {
    private static final int FIELDS = 3;

    /** Upper bound of the bytes that {@link #write} uses per entry. */
    public static final int ENTRY_BYTES = FIELDS * Varints.MAX_BYTES;

    private final int capacity;
    /** A ring of address, destination with lane, and sequence. */
    private long[] ring = {};

    private int size;
    private int next;

    /** Each entry takes 24 bytes. */
    public RemovedEntries(int capacity) {
        this.capacity = capacity;
    }

    /** Adds an entry, replacing the oldest if the ring is full. */
    public void add(long address, int destination, int lane, long sequence) {
        put(address, (long) destination * LaneRange.LANES + lane, sequence);
    }

    private void put(long address, long place, long sequence) {
        int at = FIELDS * next;
        if (at == ring.length) {
            ring = Arrays.copyOf(ring, FIELDS * Math.min(capacity, 2 * next + 16));
        }
        ring[at] = address;
        ring[at + 1] = place;
        ring[at + 2] = sequence;
        size = Math.max(size, next + 1);
        next = next + 1 == capacity ? 0 : next + 1;
    }

    public int size() {
        return size;
    }

    /** The entries that referred to the record at an address. */
    public List<LaneEntry> find(long address) {
        List<LaneEntry> found = new ArrayList<>();
        for (int at = 0; at < FIELDS * size; at += FIELDS) {
            if (ring[at] == address) {
                found.add(new LaneEntry(
                        (int) (ring[at + 1] / LaneRange.LANES), (int) (ring[at + 1] % LaneRange.LANES), ring[at + 2]));
            }
        }
        return found;
    }

    /** Writes the entries from one index to another, exclusive; index 0 is the oldest. */
    public void write(ByteBuffer out, int from, int end) {
        Varints.put(out, end - from);
        long[] before = new long[FIELDS];
        for (int i = from; i < end; i++) {
            int at = FIELDS * ((next + i) % size);
            for (int field = 0; field < FIELDS; field++) {
                Varints.putZigzag(out, ring[at + field] - before[field]);
                before[field] = ring[at + field];
            }
        }
    }

    /** Appends what {@link #write} wrote. */
    public void read(ByteBuffer in) {
        long[] fields = new long[FIELDS];
        for (int left = Varints.getInt(in); left > 0; left--) {
            for (int field = 0; field < FIELDS; field++) {
                fields[field] += Varints.getZigzag(in);
            }
            put(fields[0], fields[1], fields[2]);
        }
    }
}
