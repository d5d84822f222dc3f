package io.corduroy.broker.lane;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * The total length of a lane's waiting entries, overall and for each subscription's slot.
 *
 * <p>The totals cover exactly the entries in one range of sequences, so they are never too high. With
 * {@link ByteCounting#ALL} the range ends at the first entry that has yet to be {@linkplain #count counted}. Each
 * replica keeps its own totals, and stores them in its checkpoints.
 */
public final class LaneBytes {
    private final Lane lane;
    final ByteCounting counting;
    private long from;
    private long end;
    private long waiting;

    private long[] pending = {};
    private long[] taken = {};

    LaneBytes(Lane lane, ByteCounting counting) {
        this.lane = lane;
        this.counting = counting;
        restart();
    }

    /** Empties the counted range. */
    void restart() {
        from = counting == ByteCounting.ALL ? 0 : lane.nextSequence();
        end = lane.waitingCount() == 0 ? lane.nextSequence() : from;
        waiting = 0;
        Arrays.fill(pending, 0);
        Arrays.fill(taken, 0);
    }

    /** Whether the totals need no more {@link #count}. */
    public boolean isComplete() {
        return counting != ByteCounting.ALL || end == lane.nextSequence() || lane.waitingCount() == 0;
    }

    /** Whether the range starts with the lane, so that a checkpoint can hold the totals. */
    public boolean countsAll() {
        return counting == ByteCounting.ALL;
    }

    /** The end of the counted range. */
    long end() {
        return end;
    }

    /** Restores the range and its total from a checkpoint, after the lane's entries. */
    public void restore(long countedEnd, long waitingBytes) {
        end = countedEnd;
        waiting = waitingBytes;
    }

    /** Restores the total of a subscription, which has nothing taken yet. */
    public void restore(LaneProgress of, long pendingBytes) {
        makeRoom(of.slot());
        pending[of.slot()] = pendingBytes;
    }

    /** The bytes that any subscription needs. */
    public long waiting() {
        return waiting;
    }

    /** The bytes that one subscription needs. */
    public long pending(LaneProgress of) {
        return of.slot() < pending.length ? pending[of.slot()] : 0;
    }

    /** The part of {@link #pending} that is not taken. */
    public long untaken(LaneProgress of) {
        return of.slot() < pending.length ? pending[of.slot()] - taken[of.slot()] : 0;
    }

    /** What an entry contributes to the totals while it waits. */
    public long of(long sequence) {
        return covers(sequence) ? lane.knownLengthOf(sequence) : 0;
    }

    private boolean covers(long sequence) {
        return sequence >= from && sequence < end;
    }

    /** The lane has got its last {@code count} entries, which are alike and not yet offered to the subscriptions. */
    void onAppended(int count, boolean needed) {
        long first = lane.nextSequence() - count;
        if (end != first && counting == ByteCounting.ARRIVING) { // the lane was restored from a checkpoint
            restart();
            from = first;
            end = first;
        }
        long length = needed ? lane.knownLengthOf(first) : 0;
        if (end == first && (length > 0 || !needed || counting == ByteCounting.ARRIVING)) {
            end += count;
            waiting += count * length;
        }
    }

    /** Adds an entry to a slot's totals; a factor of −1 removes it. */
    void add(int slot, long sequence, int toPending, int toTaken) {
        makeRoom(slot);
        long length = of(sequence);
        pending[slot] += toPending * length;
        taken[slot] += toTaken * length;
    }

    private void makeRoom(int slot) {
        if (slot >= pending.length) {
            pending = Arrays.copyOf(pending, 2 * slot + 1);
            taken = Arrays.copyOf(taken, pending.length);
        }
    }

    /** A slot is about to release an entry. */
    void onAcknowledging(int slot, long sequence, boolean isTaken) {
        add(slot, sequence, -1, isTaken ? -1 : 0);
        waiting -= lane.needersOf(sequence) == 1 ? of(sequence) : 0;
    }

    /** A retained entry has become pending again for a slot. */
    void onRewound(int slot, long sequence) {
        if (covers(sequence) && of(sequence) == 0) {
            restart();
            return;
        }
        add(slot, sequence, 1, 0);
        waiting += lane.needersOf(sequence) == 1 ? of(sequence) : 0;
    }

    /** A retained entry is about to get its length. */
    void onMeasuring(long sequence) {
        if (covers(sequence) && lane.needersOf(sequence) > 0) {
            restart();
        }
    }

    /**
     * Extends the counted range, chunk by chunk. It stops before a chunk with a retained entry of unknown length, which only a record may change.
     *
     * @param subscriptions the progress of all subscriptions in this lane
     * @param atMost about how many entries and subscriptions to visit
     * @param lengths gives the length of an entry's record, or 0 to stop there
     * @return whether it has stopped only because of {@code atMost}
     */
    public boolean count(List<LaneProgress> subscriptions, int atMost, LongUnaryOperator lengths) {
        if ((end == 0 && lane.retainedCount() > 0) || lane.waitingCount() == 0) { // skips what only retention keeps
            end = subscriptions.stream()
                    .mapToLong(each -> each.pendingCount() == 0 ? -1 : each.nextPending(0))
                    .filter(first -> first >= 0)
                    .min()
                    .orElse(lane.nextSequence());
        }
        for (int left = atMost; left > 0; ) {
            long sequence = lane.nextLive(end);
            end = sequence < 0 ? lane.nextSequence() : sequence;
            LaneChunk chunk = sequence < 0 ? null : lane.chunkWith(sequence);
            if (chunk == null || !learnLengths(chunk, lengths)) {
                return false;
            }
            addUp(chunk, chunk.ceilingIndex(end), chunk.count, subscriptions);
            end = chunk.endSequence;
            left -= chunk.count + subscriptions.size();
        }
        return true;
    }

    /** Returns whether all uncounted waiting entries of a chunk have their lengths. */
    private boolean learnLengths(LaneChunk chunk, LongUnaryOperator lengths) {
        for (int i = chunk.ceilingIndex(end); i < chunk.count; i++) {
            if (chunk.lengthBytes(i) == 0 && isWaiting(chunk, i)) {
                long length = chunk.sequenceAt(i) < lane.retainedFrom() ? lengths.applyAsLong(chunk.sequenceAt(i)) : 0;
                if (length == 0) {
                    return false;
                }
                chunk.setLength(i, length);
            }
        }
        return true;
    }

    private boolean isWaiting(LaneChunk chunk, int i) {
        return chunk.references(i) > (chunk.sequenceAt(i) < lane.retainedFrom() ? 0 : 1);
    }

    /** Adds the entries between two indexes to the totals. A subscription costs one step for each run of its pending entries. */
    void addUp(LaneChunk chunk, int first, int last, List<LaneProgress> subscriptions) {
        long[] before = new long[chunk.count + 1];
        for (int i = first; i < chunk.count; i++) {
            before[i + 1] = before[i] + (i < last && isWaiting(chunk, i) ? chunk.lengthBytes(i) : 0);
        }
        waiting += before[chunk.count];
        for (LaneProgress each : subscriptions) {
            int slot = each.slot();
            makeRoom(slot);
            BitSet marked = each.markedIn(chunk, false);
            for (int i = marked.nextSetBit(first); i >= 0 && i < last; i = marked.nextSetBit(i)) {
                int runEnd = Math.min(marked.nextClearBit(i), last);
                pending[slot] += before[runEnd] - before[i];
                for (; each.takenCount() > 0 && i < runEnd; i++) {
                    taken[slot] += chunk.marks.isTaken(slot, i) ? before[i + 1] - before[i] : 0;
                }
                i = runEnd;
            }
        }
    }

    /** Whether other totals of the same range are the same. */
    boolean agreesWith(LaneBytes other, List<LaneProgress> subscriptions) {
        return waiting == other.waiting
                && subscriptions.stream().allMatch(each -> pending(each) == other.pending(each));
    }

    /**
     * Adds up the entries again.
     *
     * @throws IllegalStateException if the running totals disagree
     */
    public void assertInvariants(List<LaneProgress> subscriptions) {
        long total = 0;
        for (long s = lane.nextLive(0); s >= 0; s = lane.nextLive(s + 1)) {
            total += lane.needersOf(s) > 0 ? of(s) : 0;
        }
        require(total, waiting, "waiting");
        for (LaneProgress each : subscriptions) {
            long ofSlot = 0;
            long untaken = 0;
            for (long s = each.nextPending(0); s >= 0; s = each.nextPending(s + 1)) {
                ofSlot += of(s);
                untaken += each.isTaken(s) ? 0 : of(s);
            }
            require(ofSlot, pending(each), "pending");
            require(untaken, untaken(each), "untaken");
        }
    }

    private static void require(long counted, long expected, String what) {
        if (counted != expected) {
            throw new IllegalStateException("counted " + counted + " " + what + " bytes, expected " + expected);
        }
    }
}
