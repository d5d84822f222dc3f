package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.selector.MessageView;
import io.corduroy.selector.RequiredValue;
import io.corduroy.selector.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lets consumers with equality selectors skip the messages that earlier consumers have scanned. It indexes one identifier per
 * queue: the last one that two consecutive such consumers used. It is a cache of the leader; candidates are still evaluated.
 */
final class SelectorIndex {
    private static final int SEQUENCE_BITS = 40;
    private static final long SEQUENCE_MASK = (1L << SEQUENCE_BITS) - 1;

    /** The bucket of messages that came back after the scan had passed them. They are candidates for every value. */
    private static final long UNREAD = 0;

    /** How many more entries all indexes of a partition may have. */
    static final class Budget {
        private static final int ENTRY_BYTES = 64;
        private long limit;
        /** Negative after the limit was lowered. */
        private long free;

        Budget(long memoryBytes) {
            resize(memoryBytes);
        }

        void resize(long memoryBytes) {
            long used = limit - free;
            limit = memoryBytes / 32 / ENTRY_BYTES;
            free = limit - used;
        }
    }

    private final Budget budget;
    private final List<LaneIndex> lanes = new ArrayList<>(0);
    private String identifier = "";
    private String lastUsed = "";

    SelectorIndex(Budget budget) {
        this.budget = budget;
    }

    void onConsumerOpened(@Nullable Selector selector) {
        RequiredValue required = selector == null ? null : selector.requiredValue();
        if (required != null) {
            if (required.identifier().equals(lastUsed) && !lastUsed.equals(identifier)) {
                clear();
                identifier = lastUsed;
            }
            lastUsed = required.identifier();
        }
    }

    /** The first sequence, from an available one on, that may match. */
    long nextCandidate(@Nullable Selector selector, int lane, long from) {
        RequiredValue required = selector == null ? null : selector.requiredValue();
        LaneIndex index = required == null ? null : find(lane);
        if (required == null
                || index == null
                || from >= index.end
                || !required.identifier().equals(identifier)) {
            return from;
        }
        return Math.min(index.next(bucketOf(required.hash()), from), index.next(UNREAD, from));
    }

    /** A consumer has read an available message and left it. */
    void onPassed(int lane, LaneProgress progress, long sequence, MessageView message) {
        if (identifier.isEmpty() || budget.free <= 0 || sequence > SEQUENCE_MASK) {
            return;
        }
        LaneIndex index = find(lane);
        if (index == null) {
            index = new LaneIndex(lane, progress);
            lanes.add(index);
        }
        if (sequence < index.end ? index.remove(UNREAD | sequence) : progress.nextAvailable(index.end) == sequence) {
            index.add(bucketOf(RequiredValue.hashOf(message.value(identifier))) | sequence);
            index.end = Math.max(index.end, sequence + 1);
        }
    }

    void onReturned(int lane, long sequence) {
        LaneIndex index = find(lane);
        if (index != null && sequence < index.end) {
            if (budget.free > 0) {
                index.add(UNREAD | sequence);
            } else {
                drop(index);
            }
        }
    }

    /** Starts again when most entries are of consumed messages, so the rescan costs less than building them did. */
    void onSettled(int lane) {
        LaneIndex index = find(lane);
        if (index != null && index.entries.size() > 2 * index.progress.pendingCount()) {
            drop(index);
        }
    }

    void clear() {
        List.copyOf(lanes).forEach(this::drop);
    }

    private @Nullable LaneIndex find(int lane) {
        for (int i = 0; i < lanes.size(); i++) {
            LaneIndex index = lanes.get(i);
            if (index.lane == lane) {
                if (index.rewound == index.progress.rewoundCount()) {
                    return index;
                }
                drop(index);
                break;
            }
        }
        return null;
    }

    private void drop(LaneIndex index) {
        budget.free += index.entries.size();
        lanes.remove(index);
    }

    /** Never {@link #UNREAD}. */
    private static long bucketOf(int hash) {
        return ((hash * 0x9E3779B97F4A7C15L) & ~SEQUENCE_MASK) | (1L << SEQUENCE_BITS);
    }

    private final class LaneIndex {
        private final int lane;
        private final LaneProgress progress;
        private final long rewound;

        /** A bucket in the high bits and a sequence in the low ones. */
        private final TreeSet<Long> entries = new TreeSet<>();

        /** Every available message below this sequence has an entry. */
        private long end;

        LaneIndex(int lane, LaneProgress progress) {
            this.lane = lane;
            this.progress = progress;
            this.rewound = progress.rewoundCount();
        }

        long next(long bucket, long from) {
            for (Long entry = entries.ceiling(bucket | from);
                    entry != null && (entry & ~SEQUENCE_MASK) == bucket;
                    entry = entries.higher(entry)) {
                long sequence = entry & SEQUENCE_MASK;
                if (progress.isPending(sequence) && !progress.isTaken(sequence)) {
                    return sequence;
                }
                remove(entry);
            }
            return end;
        }

        void add(long entry) {
            budget.free -= entries.add(entry) ? 1 : 0;
        }

        boolean remove(long entry) {
            boolean removed = entries.remove(entry);
            budget.free += removed ? 1 : 0;
            return removed;
        }
    }
}
