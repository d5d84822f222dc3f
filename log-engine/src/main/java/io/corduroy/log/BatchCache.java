package io.corduroy.log;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Bounded caches of the most recently appended batches (the tail) and the most recently read ones.
 *
 * <p>A batch counts as passed when its successor is requested next. Sequential readers rarely return, so passed batches
 * get only a small part of the cache, for readers close behind. Keeping more would only cost GC time.
 */
final class BatchCache {
    private static final int PASSED_PART = 8;
    private static final int AWAITED_PART = 4;

    private final long tailLimitBytes;
    private final long readLimitBytes;
    private final TailRing tail = new TailRing();
    private final RecentlyUsed read = new RecentlyUsed();
    private final RecentlyUsed passed = new RecentlyUsed();

    /** Requested and not yet used. Another reader's read-ahead must not evict them, or their readers could starve. */
    private final RecentlyUsed awaited = new RecentlyUsed();
    /** The batch requested last. Records are read in order, so the next lookup usually hits it. */
    private @Nullable RecordBatch latest;

    BatchCache(long tailLimitBytes, long readLimitBytes) {
        this.tailLimitBytes = tailLimitBytes;
        this.readLimitBytes = readLimitBytes;
    }

    void appended(RecordBatch batch) {
        tail.addLast(batch);
    }

    /** Evicts the oldest tail batches while over the limit, except those that end after the position. */
    void trimTail(long expendableBelow) {
        while (tail.footprintBytes() > tailLimitBytes && tail.firstEndPosition() <= expendableBelow) {
            tail.removeFirst();
        }
    }

    /**
     * Caches the result of a read. The first batch is the requested one: it is evicted last, and kept even if it
     * exceeds the limit, because its reader would otherwise request it again forever.
     */
    void addRead(List<RecordBatch> batches) {
        for (int i = batches.size() - 1; i >= 0; i--) {
            passed.remove(batches.get(i).position());
            if (i == 0) {
                read.remove(batches.get(i).position());
                awaited.add(batches.get(i));
            } else if (!awaited.has(batches.get(i).position())) {
                read.add(batches.get(i));
            }
        }
        awaited.trim(readLimitBytes / AWAITED_PART, 1, read::add);
        read.trim(readLimitBytes - passed.footprintBytes() - awaited.footprintBytes(), 0, dropped -> {});
    }

    private @Nullable RecordBatch takeAwaited(long position) {
        RecordBatch batch = awaited.remove(position);
        if (batch != null) {
            read.add(batch);
        }
        return batch;
    }

    @Nullable
    RecordBatch get(long position) {
        RecordBatch before = latest;
        if (before != null && before.position() == position) {
            return before;
        }
        RecordBatch found = tail.get(position);
        found = found != null ? found : read.get(position);
        found = found != null ? found : passed.get(position);
        found = found != null ? found : takeAwaited(position);
        if (found != null) {
            latest = found;
            if (before != null && before.endPosition() == position) {
                pass(before.position());
            }
        }
        return found;
    }

    void pass(long position) {
        RecordBatch batch = read.remove(position);
        if (batch != null) {
            passed.add(batch);
            passed.trim(readLimitBytes / PASSED_PART, 1, dropped -> {});
        }
    }

    /** As {@link #get}, but the batch does not count as used or its predecessor as passed. */
    @Nullable
    RecordBatch peek(long position) {
        RecordBatch found = tail.get(position);
        found = found != null ? found : read.get(position);
        found = found != null ? found : passed.get(position);
        return found != null ? found : awaited.get(position);
    }

    /** Whether a batch is cached. Does not affect the eviction order. */
    boolean has(long position) {
        return tail.get(position) != null || read.has(position) || passed.has(position) || awaited.has(position);
    }

    /** Visits the tail batches that lie entirely between the two positions. */
    void forEachInTail(long fromPosition, long endPosition, Consumer<RecordBatch> action) {
        tail.forEachBetween(fromPosition, endPosition, action);
    }

    /** Drops all batches from a batch boundary on. */
    void truncate(long position) {
        tail.truncate(position);
        forget(position, Long.MAX_VALUE);
    }

    /** Drops the read batches of a deleted segment. Its tail batches age out. */
    void forget(long fromPosition, long endPosition) {
        latest = null;
        read.removeBetween(fromPosition, endPosition);
        awaited.removeBetween(fromPosition, endPosition);
        passed.removeBetween(fromPosition, endPosition);
    }

    /** Batches by position, in LRU order. */
    private static final class RecentlyUsed {
        private final Map<Long, RecordBatch> batches = new LinkedHashMap<>(16, 0.75f, true);
        private long footprint;

        long footprintBytes() {
            return footprint;
        }

        @Nullable
        RecordBatch get(long position) {
            return batches.get(position);
        }

        boolean has(long position) {
            return batches.containsKey(position);
        }

        void add(RecordBatch batch) {
            remove(batch.position());
            batches.put(batch.position(), batch);
            footprint += batch.footprintBytes();
        }

        @Nullable
        RecordBatch remove(long position) {
            RecordBatch removed = batches.remove(position);
            footprint -= removed == null ? 0 : removed.footprintBytes();
            return removed;
        }

        /** Evicts the least recently used batches, but keeps a minimum number. */
        void trim(long limitBytes, int least, Consumer<RecordBatch> dropped) {
            var oldest = batches.values().iterator();
            while (footprint > limitBytes && batches.size() > least) {
                RecordBatch batch = oldest.next();
                footprint -= batch.footprintBytes();
                oldest.remove();
                dropped.accept(batch);
            }
        }

        void removeBetween(long fromPosition, long endPosition) {
            for (var i = batches.values().iterator(); i.hasNext(); ) {
                RecordBatch batch = i.next();
                if (batch.position() >= fromPosition && batch.position() < endPosition) {
                    footprint -= batch.footprintBytes();
                    i.remove();
                }
            }
        }
    }

    /**
     * A deque of consecutive batches, searchable by position. Positions and sizes are in parallel arrays to avoid CPU
     * cache misses on old batches.
     */
    private static final class TailRing {
        private RecordBatch[] ring = new RecordBatch[64];
        private long[] positions = new long[64];
        private int[] footprints = new int[64];
        private int head;
        private int count;
        private long endPosition;
        private long footprint;

        long footprintBytes() {
            return footprint;
        }

        long firstEndPosition() {
            return count > 1 ? positionAt(1) : endPosition;
        }

        void addLast(RecordBatch batch) {
            if (count == ring.length) {
                grow();
            }
            int slot = slot(count);
            ring[slot] = batch;
            positions[slot] = batch.position();
            footprints[slot] = batch.footprintBytes();
            endPosition = batch.endPosition();
            count++;
            footprint += footprints[slot];
        }

        private void grow() {
            RecordBatch[] batches = new RecordBatch[2 * count];
            long[] newPositions = new long[2 * count];
            int[] newFootprints = new int[2 * count];
            for (int i = 0; i < count; i++) {
                batches[i] = ring[slot(i)];
                newPositions[i] = positions[slot(i)];
                newFootprints[i] = footprints[slot(i)];
            }
            ring = batches;
            positions = newPositions;
            footprints = newFootprints;
            head = 0;
        }

        @SuppressWarnings("NullAway") // empty slots are never read
        void removeFirst() {
            footprint -= footprints[head];
            ring[head] = null;
            head = slot(1);
            count--;
        }

        @SuppressWarnings("NullAway") // empty slots are never read
        void truncate(long position) {
            while (count > 0 && positionAt(count - 1) >= position) {
                int slot = slot(--count);
                footprint -= footprints[slot];
                ring[slot] = null;
                endPosition = positions[slot];
            }
        }

        @Nullable
        RecordBatch get(long position) {
            int index = indexOf(position);
            return index < count && positionAt(index) == position ? ring[slot(index)] : null;
        }

        void forEachBetween(long fromPosition, long toPosition, Consumer<RecordBatch> action) {
            for (int i = indexOf(fromPosition); i < count; i++) {
                RecordBatch batch = ring[slot(i)];
                if (batch.endPosition() > toPosition) {
                    return;
                }
                action.accept(batch);
            }
        }

        /**
         * Index of the first batch at or after the position, or the count. Searches from the end, where most hits are.
         */
        private int indexOf(long position) {
            int low = 0;
            int high = count;
            for (int back = 1; high > 0; back *= 2) {
                int probe = Math.max(0, count - back);
                if (positionAt(probe) < position) {
                    low = probe + 1;
                    break;
                }
                high = probe;
            }
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (positionAt(middle) < position) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        private long positionAt(int index) {
            return positions[slot(index)];
        }

        private int slot(int index) {
            return (head + index) & (ring.length - 1);
        }
    }
}
