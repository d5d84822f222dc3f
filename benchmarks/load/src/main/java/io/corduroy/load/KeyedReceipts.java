package io.corduroy.load;

import java.util.BitSet;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** Checks that the messages of each key arrive once and in order. A message's key is its number modulo the number of keys. Thread-safe. */
final class KeyedReceipts {

    /** The number that each key expects next. */
    private final int[] next;
    /** The messages that a later one of their key has passed. */
    private final BitSet missing = new BitSet();

    private Histogram latencies = new Histogram(3);
    private long count;
    private long duplicates;
    private long disordered;

    KeyedReceipts(int keys) {
        next = IntStream.range(0, keys).toArray();
    }

    int keyOf(long number) {
        return (int) (number % next.length);
    }

    /** Records an arrival at a consumer that selects a key, where a message of another key is a duplicate. */
    synchronized void addSelected(int key, long number, long latencyNs) {
        if (keyOf(number) == key) {
            add(number, latencyNs);
        } else {
            duplicates++;
        }
    }

    synchronized void add(long number, long latencyNs) {
        int key = keyOf(number);
        int arrived = Math.toIntExact(number);
        if (arrived >= next[key]) {
            for (int passed = next[key]; passed < arrived; passed += next.length) {
                missing.set(passed);
            }
            next[key] = arrived + next.length;
        } else if (missing.get(arrived)) {
            missing.clear(arrived);
            disordered++;
        } else {
            duplicates++;
            return;
        }
        count++;
        latencies.recordValue(latencyNs);
    }

    /** The number of distinct messages so far. */
    synchronized long count() {
        return count;
    }

    /** Starts a pass. */
    synchronized void begin() {
        latencies = new Histogram(3);
    }

    /**
     * The arrivals of this pass, and all faults so far.
     *
     * @param due how many messages must have arrived by now
     */
    synchronized Result result(double seconds, long due) {
        long lost = Math.max(missing.cardinality(), due - count);
        return new Result(latencies.getTotalCount(), seconds, lost, duplicates, disordered, latencies.copy());
    }
}
