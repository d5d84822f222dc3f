package io.corduroy.broker.lane;

import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one subscription in one lane. Acknowledgments are durable. The taken state (in flight or otherwise
 * withheld) is transient.
 *
 * <p>The bitmaps are stored in the lane's chunks, under the subscription's slot, and are dropped with them.
 */
public final class LaneProgress {
    private final Lane lane;
    private final int slot;
    private long startSequence;

    private long pendingCount;
    private long takenCount;
    private long lowestRewound = Long.MAX_VALUE;
    /** Nothing below is available. */
    private long lowestAvailable;

    private long dispatchMark;
    private long redeliveredBelow;
    private long allFlaggedBelow;

    /** Flagged entries from {@link #allFlaggedBelow} on, as those of lane 0. */
    private @Nullable LaneRangeSet flagged;

    /** No record lowers {@link #redeliveredBelow} below this: its writer did not know of the doubt. */
    private long doubtedBelow;

    private ReplayCursor replay = ReplayCursor.NONE;
    private boolean suspended;

    /**
     * Progress of a new subscription.
     *
     * @param slot index of the subscription within its destination
     * @param startSequence the first sequence that the subscription covers
     */
    public LaneProgress(Lane lane, int slot, long startSequence) {
        this.lane = lane;
        this.slot = slot;
        this.startSequence = startSequence;
        this.lowestAvailable = startSequence;
    }

    public Lane lane() {
        return lane;
    }

    /**
     * Accounts for an entry that was just appended.
     *
     * @param excluded whether the lane has {@linkplain Lane#exclude excluded} it
     */
    public void onWanted(long sequence, boolean excluded) {
        if (pendingCount == takenCount) {
            lowestAvailable = sequence; // saves searching what other subscriptions have got meanwhile
        }
        pendingCount++;
        addBytes(sequence, 1, 0);
        if (excluded) {
            setAcknowledged(sequence, false);
        }
    }

    /**
     * Accounts for an entry that was just appended, and is not excluded.
     *
     * @param wanted false if the selector does not match; the entry then counts as acknowledged
     */
    public void onAppended(long sequence, boolean wanted) {
        if (wanted) {
            onWanted(sequence, false);
        } else {
            setAcknowledged(sequence, true);
        }
    }

    private void setAcknowledged(long sequence, boolean value) {
        LaneChunk chunk = lane.chunkWith(sequence);
        if (chunk != null) {
            chunk.setAcknowledged(slot, chunk.indexOf(sequence), value);
        }
    }

    /** Whether an entry exists, is covered by the subscription and is not acknowledged. */
    public boolean isPending(long sequence) {
        LaneChunk chunk = sequence < startSequence || replay.isUnmarked(sequence) ? null : lane.chunkWith(sequence);
        if (chunk == null) {
            return false;
        }
        int i = chunk.indexOf(sequence);
        return chunk.references(i) > 0 && !chunk.marks.isAcknowledged(slot, i);
    }

    /** Whether an entry is pending and taken. */
    public boolean isTaken(long sequence) {
        LaneChunk chunk = lane.chunkWith(sequence);
        return chunk != null && chunk.marks.isTaken(slot, chunk.indexOf(sequence));
    }

    /** Takes a pending entry that is not taken. */
    public void take(long sequence) {
        LaneChunk chunk = pendingChunk(sequence);
        int i = chunk.indexOf(sequence);
        if (chunk.marks.isTaken(slot, i)) {
            throw new IllegalStateException("entry " + sequence + " is taken twice");
        }
        chunk.marks.setTaken(slot, i, true);
        takenCount++;
        addBytes(sequence, 0, 1);
        if (sequence == lowestAvailable) {
            lowestAvailable++;
        }
    }

    /**
     * Makes a taken entry available again.
     *
     * @return false if it was not taken, or is not pending any more
     */
    public boolean giveBack(long sequence) {
        if (!isPending(sequence) || !isTaken(sequence)) {
            return false;
        }
        LaneChunk chunk = pendingChunk(sequence);
        chunk.marks.setTaken(slot, chunk.indexOf(sequence), false);
        takenCount--;
        addBytes(sequence, 0, -1);
        lowestAvailable = Math.min(lowestAvailable, sequence);
        return true;
    }

    /**
     * Acknowledges a pending entry, taken or not.
     *
     * @return the position of its batch if that was the last reference, else {@link Lane#NONE}
     */
    public long acknowledge(long sequence) {
        LaneChunk chunk = pendingChunk(sequence);
        int i = chunk.indexOf(sequence);
        boolean taken = chunk.marks.isTaken(slot, i);
        LaneBytes bytes = lane.bytes();
        if (bytes != null) {
            bytes.onAcknowledging(slot, sequence, taken);
        }
        if (taken) {
            chunk.marks.setTaken(slot, i, false);
            takenCount--;
        }
        chunk.setAcknowledged(slot, i, true);
        pendingCount--;
        return lane.release(sequence);
    }

    private void addBytes(long sequence, int toPending, int toTaken) {
        LaneBytes bytes = lane.bytes();
        if (bytes != null) {
            bytes.add(slot, sequence, toPending, toTaken);
        }
    }

    private LaneChunk pendingChunk(long sequence) {
        LaneChunk chunk = lane.chunkWith(sequence);
        if (chunk == null || !isPending(sequence)) {
            throw new IllegalStateException("entry " + sequence + " is not pending");
        }
        return chunk;
    }

    /**
     * Lowest entry from a sequence on that is pending, not taken and below the stable sequence.
     *
     * @return its sequence, or −1
     */
    public long nextAvailable(long from) {
        long found = nextUntaken(from);
        return found < lane.stableSequence() ? found : -1;
    }

    /** The same without the bound; what it finds must not reach a consumer. */
    public long nextUntaken(long from) {
        if (pendingCount == takenCount) {
            return -1;
        }
        long wanted = Math.max(from, lowestAvailable);
        long found = next(wanted, true);
        if (wanted == lowestAvailable) {
            lowestAvailable = found < 0 ? lane.nextSequence() : found;
        }
        return found;
    }

    /**
     * Lowest entry from a sequence on that is pending, taken or not.
     *
     * @return its sequence, or −1
     */
    public long nextPending(long from) {
        return next(from, false);
    }

    private long next(long from, boolean untaken) {
        if (replay.next() < replay.joinedAt() && from < replay.joinedAt()) {
            long found = next(from, replay.next(), untaken);
            return found >= 0 && found < replay.next() ? found : next(replay.joinedAt(), lane.nextSequence(), untaken);
        }
        return next(from, lane.nextSequence(), untaken);
    }

    /** Searches the chunks that start before {@code end}. */
    private long next(long from, long end, boolean untaken) {
        long sequence = Math.max(from, startSequence);
        for (ChunkSummary each = lane.chunks.ceiling(sequence);
                each != null && Math.max(sequence, each.firstSequence) < end;
                each = lane.chunks.ceiling(each.endSequence)) {
            if (each instanceof LanePage page && page.isFinished(slot)) {
                continue;
            }
            LaneChunk chunk = lane.chunks.load(each);
            int i = chunk.next(slot, chunk.ceilingIndex(sequence), untaken);
            if (i < chunk.count) {
                return chunk.sequenceAt(i);
            }
        }
        return -1;
    }

    /** The subscription's depth in this lane. */
    public long pendingCount() {
        return pendingCount;
    }

    /** The counted length of the pending entries; see {@link LaneBytes}. */
    public long pendingBytes() {
        LaneBytes bytes = lane.bytes();
        return bytes == null ? 0 : bytes.pending(this);
    }

    /** The part of {@link #pendingBytes} that is not taken. */
    public long untakenBytes() {
        LaneBytes bytes = lane.bytes();
        return bytes == null ? 0 : bytes.untaken(this);
    }

    /** How many of the pending entries are taken. */
    public long takenCount() {
        return takenCount;
    }

    /** The logged sequence below which messages may have been delivered. Dispatch stops at it. */
    public long dispatchMark() {
        return dispatchMark;
    }

    /** Lowers the dispatch mark to what is really in flight. */
    public void lowerDispatchMark(long sequence) {
        dispatchMark = Math.min(dispatchMark, sequence);
    }

    /** Deliveries of earlier epochs from a sequence on are accounted for. */
    public void lowerRedeliveredBelow(long sequence) {
        redeliveredBelow = Math.min(redeliveredBelow, Math.max(sequence, doubtedBelow));
    }

    /** The entries below a sequence may have been delivered, although they have no delivery count. */
    public void raiseRedeliveredBelow(long sequence) {
        redeliveredBelow = Math.max(redeliveredBelow, Math.min(sequence, lane.nextSequence()));
    }

    public void raiseDispatchMark(long sequence) {
        dispatchMark = Math.max(dispatchMark, sequence);
    }

    /** Pending entries below this sequence may have been delivered in an earlier epoch. */
    public long redeliveredBelow() {
        return redeliveredBelow;
    }

    /**
     * Entries below may have been returned without a delivery count; transient. The dispatch mark covers them after a
     * crash.
     */
    public long flaggedBelow() {
        return flagged == null ? allFlaggedBelow : Math.max(allFlaggedBelow, flagged.end(0));
    }

    public boolean isFlagged(long sequence) {
        return sequence < allFlaggedBelow || (flagged != null && flagged.contains(0, sequence));
    }

    /** Flags some entries. A selector may have passed over earlier ones, which are flagged too only if there are too many to remember. */
    public void flag(long first, long last, int mostApart) {
        LaneRangeSet apart = flagged == null ? new LaneRangeSet() : flagged;
        long oldest = nextPending(0);
        if (oldest > 0) {
            apart.remove(0, 0, oldest - 1);
        }
        apart.add(new LaneRange(0, first, last));
        flagged = apart;
        if (apart.count() > mostApart) {
            allFlaggedBelow = flaggedBelow();
            flagged = null;
        }
    }

    /** Flags all entries below a sequence. */
    public void flagBelow(long sequence) {
        allFlaggedBelow = Math.max(allFlaggedBelow, sequence);
    }

    /** Flags the entries below the dispatch mark as redelivered. */
    public void onEpochStarted() {
        redeliveredBelow = Math.max(redeliveredBelow, Math.min(dispatchMark, lane.nextSequence()));
    }

    /** Starts a rewind or fork that visits the entries from a sequence to the present end of the lane. */
    public void startReplay(long from) {
        if (from < lane.nextSequence()) {
            replay = new ReplayCursor(from, lane.nextSequence(), startSequence);
            startSequence = Math.min(startSequence, from);
        }
    }

    /** Moves the replay cursor. Entries from before the subscription become acknowledged ones. */
    public void advanceReplay(long next) {
        long end = Math.min(next, replay.joinedAt());
        for (long s = lane.nextLive(replay.next()); s >= 0 && s < end; s = lane.nextLive(s + 1)) {
            onAppended(s, false);
        }
        replay = next < replay.end() ? new ReplayCursor(next, replay.end(), replay.joinedAt()) : ReplayCursor.NONE;
    }

    /**
     * Makes an entry that the replay cursor has passed pending again.
     *
     * @param redelivered whether it, and with it all pending entries before it, will be flagged as redelivered
     * @return false if it is pending already, or not retained
     */
    public boolean unacknowledge(long sequence, boolean redelivered) {
        if (!lane.isRetained(sequence) || isPending(sequence)) {
            return false;
        }
        lane.addReference(sequence);
        setAcknowledged(sequence, false);
        LaneBytes bytes = lane.bytes();
        if (bytes != null) {
            bytes.onRewound(slot, sequence);
        }
        onPendingAgain(sequence);
        redeliveredBelow = Math.max(redeliveredBelow, redelivered ? sequence + 1 : 0);
        return true;
    }

    private void onPendingAgain(long sequence) {
        lowestRewound = Math.min(lowestRewound, sequence);
        pendingCount++;
        lowestAvailable = Math.min(lowestAvailable, sequence);
    }

    /** The entries of a chunk, live or not, that the subscription covers and that have or lack the mark of an acknowledgment. */
    BitSet markedIn(LaneChunk chunk, boolean acknowledged) {
        BitSet found = BitSet.valueOf(chunk.marks.acknowledgedWords(slot));
        if (!acknowledged) {
            found.flip(0, chunk.count);
        }
        found.clear(0, chunk.ceilingIndex(startSequence));
        if (replay.next() < replay.joinedAt()) {
            found.clear(chunk.ceilingIndex(replay.next()), chunk.ceilingIndex(replay.joinedAt()));
        }
        return found;
    }

    /** For a {@link LaneAudit}: removes a mark that may be wrong, and leaves the entry's references as they are. */
    void restorePending(LaneChunk chunk, int i) {
        chunk.setAcknowledged(slot, i, false);
        onPendingAgain(chunk.sequenceAt(i));
        doubtUpTo(chunk.sequenceAt(i));
    }

    /** Flags the entries up to a sequence as redelivered, because it is not known whether they were delivered. */
    void doubtUpTo(long sequence) {
        doubtedBelow = Math.max(doubtedBelow, sequence + 1);
        redeliveredBelow = Math.max(redeliveredBelow, doubtedBelow);
    }

    /** The lowest entry that {@link #unacknowledge} has restored since the last call; {@link Long#MAX_VALUE} if there is none. */
    public long takeLowestRewound() {
        long lowest = lowestRewound;
        lowestRewound = Long.MAX_VALUE;
        return lowest;
    }

    public ReplayCursor replayCursor() {
        return replay;
    }

    /** Sets the replay cursor without touching any entry. */
    public void restoreReplay(ReplayCursor cursor) {
        replay = cursor;
    }

    /** How many entries the replay in progress has yet to visit. */
    public long replayBacklog() {
        return replay.end() - replay.next();
    }

    /** Stops or resumes dispatch while the record that starts a replay is not yet applied; transient. */
    public void suspend(boolean value) {
        suspended = value;
    }

    /** Whether dispatch has to wait for a replay, given the next available entry or -1. */
    public boolean awaitsReplay(long sequence) {
        return suspended || (replay.isActive() && (sequence < 0 || sequence >= replay.next()));
    }

    /** Restores the progress from a checkpoint; call it after the entries. */
    public void restore(long start, long mark, long redelivered) {
        startSequence = start;
        lowestAvailable = start;
        dispatchMark = mark;
        redeliveredBelow = redelivered;
    }

    /** Restores the pending count of a paged lane, whose entries are not added one by one. */
    public void restorePendingCount(long count) {
        pendingCount = count;
    }

    int slot() {
        return slot;
    }

    /**
     * A snapshot for another thread, without the taken state.
     *
     * @param frozenLane a {@link Lane#frozen} copy of this lane from the same moment
     */
    public LaneProgress frozen(Lane frozenLane) {
        LaneProgress copy = new LaneProgress(frozenLane, slot, startSequence);
        copy.pendingCount = pendingCount;
        copy.replay = replay;
        copy.dispatchMark = dispatchMark;
        copy.redeliveredBelow = redeliveredBelow;
        return copy;
    }

    /** The first sequence that the subscription covers. */
    public long startSequence() {
        return startSequence;
    }

    /** The taken entries, in order. Reads no page, because a chunk with one stays in memory. */
    public long[] takenSequences() {
        LongStream.Builder found = LongStream.builder();
        lane.chunks.forEach(each -> {
            if (each instanceof LaneChunk chunk && chunk.hasTaken()) {
                IntStream.range(0, chunk.count)
                        .mapToLong(chunk::sequenceAt)
                        .filter(this::isTaken)
                        .forEach(found);
            }
        });
        return found.build().toArray();
    }

    /** Resets the counts after {@link Lane#clear}. */
    public void onLaneCleared() {
        pendingCount = 0;
        takenCount = 0;
    }

    /** Clears the bitmaps of a deleted subscription; all its entries must be acknowledged. */
    public void clear() {
        lane.clearMarks(slot);
    }

    /**
     * Recounts the pending and taken entries.
     *
     * @throws IllegalStateException if the running counts disagree
     */
    public void assertInvariants() {
        long pending = 0;
        long taken = 0;
        for (long s = nextPending(0); s >= 0; s = nextPending(s + 1)) {
            pending++;
            if (isTaken(s)) {
                taken++;
            } else if (s < lowestAvailable) {
                throw new IllegalStateException("entry " + s + " is available below " + lowestAvailable);
            }
        }
        if (pending != pendingCount || taken != takenCount) {
            throw new IllegalStateException("counted " + pending + " pending and " + taken + " taken entries, expected "
                    + pendingCount + " and " + takenCount);
        }
    }

    @Override
    public String toString() {
        return "LaneProgress[pending " + pendingCount + ", taken " + takenCount + ", mark " + dispatchMark + "]";
    }
}
