package io.corduroy.broker.state.client;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Numbers clients or producers. From cluster level 4, a leader may give out a number before its record is committed, so each
 * epoch skips those that its predecessor could have given out. A skipped number proves that the log has nothing of its holder.
 */
public final class NumberAllocator {

    /** Part of the format: how many numbers an epoch skips. */
    private static final int MAX_EARLY = 128;

    private static final int MAX_REMEMBERED = 16 * MAX_EARLY;

    public long next = 1;

    /** Exclusive ends by first number. */
    private final NavigableMap<Long, Long> skipped = new TreeMap<>();

    /** The leader's records that will each take a number. */
    private int unapplied;

    /** The number that a record appended now will take. */
    public long nextAppended() {
        return next + unapplied;
    }

    boolean canAllocateEarly() {
        return unapplied < MAX_EARLY;
    }

    void onAppended() {
        unapplied++;
    }

    /** Returns the number of a record that is being applied, and uses it up if asked to. */
    public long onApplied(boolean takesNumber) {
        unapplied = Math.max(0, unapplied - 1);
        return takesNumber ? next++ : next;
    }

    public void skipEarly() {
        skipped.put(next, next + MAX_EARLY);
        next += MAX_EARLY;
        while (skipped().count() > MAX_REMEMBERED) {
            skipped.pollFirstEntry();
        }
    }

    public void restartAt(long number) {
        next = number;
        skipped.clear();
    }

    public LongStream skipped() {
        return skipped.entrySet().stream().flatMapToLong(range -> LongStream.range(range.getKey(), range.getValue()));
    }

    boolean isSkipped(long number) {
        Map.Entry<Long, Long> range = skipped.floorEntry(number);
        return range != null && number < range.getValue();
    }

    /** Puts a skipped number to use, once; returns false for any other. */
    public boolean reclaim(long number) {
        Map.Entry<Long, Long> range = skipped.floorEntry(number);
        if (range == null || number >= range.getValue()) {
            return false;
        }
        skipped.remove(range.getKey());
        remember(range.getKey(), number);
        remember(number + 1, range.getValue());
        return true;
    }

    private void remember(long first, long end) {
        if (first < end) {
            skipped.put(first, end);
        }
    }

    /**
     * Writes the skipped numbers to a checkpoint.
     *
     * @param type {@link ItemType#SKIPPED_CLIENTS} or {@link ItemType#SKIPPED_PRODUCERS}
     */
    public void write(ItemWriter writer, int type) {
        skipped.forEach((first, end) -> writer.item(type, first, end));
    }

    public void readSkipped(ByteBuffer in) {
        remember(Varints.get(in), Varints.get(in));
    }
}
