package io.corduroy.broker.waiting;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.MessageView;
import io.corduroy.selector.RequiredValues;
import io.corduroy.selector.Selector;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lets a new selector with an equality or {@code IN} term skip the backlog that earlier ones have read, as in request and reply by
 * correlation ID. It indexes one identifier per queue: the last one that two consecutive new selectors began with.
 */
final class SelectorIndex {
    private static final int SEQUENCE_BITS = 40;
    private static final long SEQUENCE_MASK = (1L << SEQUENCE_BITS) - 1;
    private static final int ENTRY_BYTES = 64;

    private final ListMemory memory;
    private final @Nullable LaneIndex[] lanes = new LaneIndex[LaneRange.LANES];
    private String identifier = "";
    private String lastUsed = "";

    SelectorIndex(ListMemory memory) {
        this.memory = memory;
    }

    private @Nullable RequiredValues termOf(@Nullable Selector selector) {
        List<RequiredValues> terms = selector == null ? List.of() : selector.requiredValues();
        return terms.isEmpty() || terms.get(0).count() > memory.tuning.get(Threshold.MAX_INDEXED_VALUES)
                ? null
                : terms.get(0);
    }

    void onSelector(@Nullable Selector selector) {
        RequiredValues term = termOf(selector);
        if (term != null) {
            if (term.identifier().equals(lastUsed) && !lastUsed.equals(identifier)) {
                for (int lane = 0; lane < lanes.length; lane++) {
                    drop(lane);
                }
                identifier = lastUsed;
            }
            lastUsed = term.identifier();
        }
    }

    boolean has(int lane) {
        return lanes[lane] != null;
    }

    /** The sequence below which it knows a selector's candidates. */
    long end(@Nullable Selector selector, int lane) {
        RequiredValues term = termOf(selector);
        LaneIndex index = lanes[lane];
        return index == null || term == null || !term.identifier().equals(identifier) ? 0 : index.end;
    }

    /** The first candidate from a sequence below the {@link #end} on, or else the end. */
    long nextCandidate(@Nullable Selector selector, int lane, long from) {
        RequiredValues term = Objects.requireNonNull(termOf(selector));
        LaneIndex index = Objects.requireNonNull(lanes[lane]);
        long next = index.next(RequiredValues.ANY, from);
        for (int i = 0; i < term.count(); i++) {
            next = Math.min(next, index.next(term.hash(i), from));
        }
        return next;
    }

    /** A cursor has read the first available message from its position on. */
    void onRead(int lane, LaneProgress progress, long position, long sequence, MessageView message) {
        if (identifier.isEmpty() || memory.isFull() || sequence > SEQUENCE_MASK) {
            return;
        }
        if (position == 0 && lanes[lane] == null) {
            lanes[lane] = new LaneIndex(progress);
        }
        LaneIndex index = lanes[lane];
        if (index != null && position <= index.end && index.end <= sequence) {
            index.add(sequence, message);
            index.end = sequence + 1;
        }
    }

    /** A message that had been taken was read again. */
    void onReturned(int lane, long sequence, MessageView message) {
        LaneIndex index = lanes[lane];
        if (index != null && sequence < index.end) {
            if (memory.isFull()) {
                drop(lane);
            } else {
                index.add(sequence, message);
            }
        }
    }

    /** Starts again when most entries are of consumed messages, so the rescan costs less than building them did. */
    void onSettled(int lane) {
        LaneIndex index = lanes[lane];
        if (index != null && index.entries.size() >= 2 * index.progress.pendingCount()) {
            drop(lane);
        }
    }

    void drop(int lane) {
        LaneIndex index = lanes[lane];
        if (index != null) {
            memory.use((long) -ENTRY_BYTES * index.entries.size());
            lanes[lane] = null;
        }
    }

    private static long bucketOf(int hash) {
        return (hash * 0x9E3779B97F4A7C15L) & ~SEQUENCE_MASK;
    }

    private final class LaneIndex {
        private final LaneProgress progress;

        /** A bucket in the high bits and a sequence in the low ones. */
        private final TreeSet<Long> entries = new TreeSet<>();

        /** Every available message below this sequence has an entry, or has returned and is unread since. */
        private long end;

        LaneIndex(LaneProgress progress) {
            this.progress = progress;
        }

        long next(int hash, long from) {
            long bucket = bucketOf(hash);
            for (Long entry = entries.ceiling(bucket | from);
                    entry != null && (entry & ~SEQUENCE_MASK) == bucket;
                    entry = entries.higher(entry)) {
                long sequence = entry & SEQUENCE_MASK;
                if (progress.isPending(sequence) && !progress.isTaken(sequence)) {
                    return sequence;
                }
                entries.remove(entry);
                memory.use(-ENTRY_BYTES);
            }
            return end;
        }

        void add(long sequence, MessageView message) {
            boolean added = entries.add(bucketOf(RequiredValues.hashOf(message.value(identifier))) | sequence);
            memory.use(added ? ENTRY_BYTES : 0);
        }
    }
}
