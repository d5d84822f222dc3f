package io.corduroy.broker.state.kafka;

import io.corduroy.broker.collection.RangesByKey;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The unsettled offsets of one Kafka transaction in one stream partition, in rising order. */
public final class OffsetRanges {

    public final int stream;

    /** The first and the end offset of each range. */
    private long[] bounds = new long[2];

    private int head;
    private int tail;

    public OffsetRanges(int stream) {
        this.stream = stream;
    }

    /** Adds the offsets from {@code first} up to, but not including, {@code end}. */
    public void add(long first, long end) {
        if (!isEmpty() && bounds[tail - 1] == first) {
            bounds[tail - 1] = end;
            return;
        }
        if (tail == bounds.length) {
            bounds = Arrays.copyOf(bounds, 2 * tail);
        }
        bounds[tail++] = first;
        bounds[tail++] = end;
    }

    public boolean isEmpty() {
        return head == tail;
    }

    public int count() {
        return (tail - head) / 2;
    }

    public long first() {
        return bounds[head];
    }

    public long endOfFirstRange() {
        return bounds[head + 1];
    }

    /** Removes the offsets of the first range that are below {@code end}. */
    public void removeBelow(long end) {
        bounds[head] = end;
        head += end == bounds[head + 1] ? 2 : 0;
    }

    public void addTo(RangesByKey offsets) {
        for (int i = head; i < tail; i += 2) {
            offsets.add(stream, bounds[i], bounds[i + 1] - 1);
        }
    }

    public void clear() {
        head = tail;
    }

    /** Writes the items that follow the one which begins these ranges. */
    public void write(ItemWriter items) {
        for (int from = head; from < tail; from += 2 * items.elementsPerItem()) {
            int end = Math.min(tail, from + 2 * items.elementsPerItem());
            items.begin(ItemType.OFFSET_RANGES, Varints.MAX_BYTES * (end - from));
            Varints.put(items.out, (end - from) / 2);
            for (int i = from; i < end; i++) {
                Varints.put(items.out, bounds[i] - (i == from ? 0 : bounds[i - 1]));
            }
        }
    }

    public void read(ByteBuffer in) {
        long end = 0;
        for (int left = Varints.getInt(in); left > 0; left--) {
            long first = end + Varints.get(in);
            end = first + Varints.get(in);
            add(first, end);
        }
    }
}
