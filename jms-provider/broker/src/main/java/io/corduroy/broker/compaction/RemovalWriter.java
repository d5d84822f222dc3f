package io.corduroy.broker.compaction;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Collects offsets to remove, and logs them in order. At most one record is unapplied. */
final class RemovalWriter {
    /** Bounds a range in a DISCARDED record. */
    static final int RANGE_BYTES = 1 + 2 * Varints.MAX_BYTES;

    private final CompactionWorkspace workspace;
    private final Destination stream;
    private final Lane lane;
    private final long[] offsets;
    private int count;
    /** The index of the next offset to log; −1 while offsets are collected. */
    private int next = -1;

    private boolean appending;
    private boolean overtaken;
    private long removedBytes;

    RemovalWriter(CompactionWorkspace workspace, Destination stream, Lane lane, long messages) {
        this.workspace = workspace;
        this.stream = stream;
        this.lane = lane;
        offsets = new long[(int) Math.min(workspace.maxSorted(), messages + 1)];
    }

    void add(long offset) {
        offsets[count++] = offset;
    }

    /** Whether {@link #flush} must finish before the next {@link #add}. */
    boolean isFull() {
        return count == offsets.length || next >= 0;
    }

    /** Whether a subscription needs a message again, after a rewind or because it started in the past. */
    boolean isOvertaken() {
        return overtaken;
    }

    long removedBytes() {
        return removedBytes;
    }

    /** Logs some offsets, in a record of about the given size at most. It is done when all are applied. */
    StepResult flush(long roomBytes) {
        if (appending) {
            return StepResult.WAITING;
        }
        if (next < 0) {
            Arrays.sort(offsets, 0, count);
            next = 0;
        } else if (next < count) {
            append(roomBytes / RANGE_BYTES);
        }
        if (next < count || appending) {
            return StepResult.MORE;
        }
        count = 0;
        next = -1;
        return StepResult.DONE;
    }

    private void append(long maxRanges) {
        List<LaneRange> ranges = new ArrayList<>();
        int messages = 0;
        long last = -1;
        for (int work = 0; next < count && work < 2 * workspace.perStep() && ranges.size() < maxRanges; next++) {
            long offset = offsets[next];
            work += CompactionWorkspace.workOf(offset, offsets[Math.max(0, next - 1)]);
            if (offset == last || !lane.isRetained(offset)) {
                continue;
            }
            if (lane.referencesOf(offset) > 1) {
                overtaken = true;
                return;
            }
            boolean continues = last >= 0 && lane.nextLive(last + 1) == offset;
            long first = continues ? ranges.remove(ranges.size() - 1).firstSequence() : offset;
            ranges.add(new LaneRange(Streams.LANE, first, offset));
            removedBytes += lane.lengthOf(offset);
            messages++;
            last = offset;
        }
        if (messages > 0) {
            Journal journal = workspace.journal();
            journal.append(ranges, part -> journal.write.discarded(stream.id(), part));
            appending = true;
            int removed = messages;
            journal.whenApplied(() -> {
                appending = false;
                stream.traffic().onCompacted(removed);
            });
        }
    }
}
