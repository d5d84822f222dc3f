package io.corduroy.broker.lane;

import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The ordered messages of one destination, priority and delivery mode. Each entry has a dense sequence, the address of
 * its record and a reference count of the subscriptions that still need it.
 *
 * <p>Entries are stored in chunks. A chunk without referenced entries is dropped, wherever it is in the lane. Full
 * chunks may be paged out and are read back on access. Chunks with many gaps are merged, which is not visible from outside.
 *
 * <p>In a retaining lane, each entry from {@link #retainedFrom} on has one extra reference, which {@link #letGo}
 * releases, oldest first. The retained totals cover the entries that have only that reference. {@link #discard}
 * releases it out of order and leaves a <em>gap</em>: a sequence in the retained range that has no entry.
 */
public final class Lane {
    /** The position of a removed entry. */
    public static final long NONE = -1;

    /** The {@link #retainedFrom} of a lane without retention. */
    public static final long NEVER = Long.MAX_VALUE;

    final ChunkTable chunks;
    private final RetainedTotals totals = new RetainedTotals();
    private long nextSequence;
    private long liveCount;
    private long retainedFrom = NEVER;
    private long withheldFrom = NEVER;
    private @Nullable LaneBytes bytes;

    /** An empty lane that is never paged. */
    public Lane() {
        this(LaneMemory.unlimited());
    }

    /** An empty lane with a shared memory budget. */
    public Lane(LaneMemory memory) {
        this(new ChunkTable(memory));
    }

    /** An empty lane whose pages are checked against its owner's subscriptions when they are read. */
    public Lane(LaneMemory memory, LaneOwner owner) {
        this(memory);
        chunks.check = new PageCheck(this, owner);
    }

    private Lane(ChunkTable chunks) {
        this.chunks = chunks;
    }

    /**
     * Appends an entry.
     *
     * @param position of the batch that holds the record
     * @param recordIndex index in the batch
     * @param needers how many subscriptions need it; with 0 it only uses up a sequence
     * @param expirationMs 0 for never
     * @return its sequence
     */
    public long append(long position, int recordIndex, int needers, long expirationMs) {
        return append(position, recordIndex, needers, expirationMs, 0, 0);
    }

    /**
     * Appends an entry, and retains it if the lane has retention.
     *
     * @param needers how many subscriptions need it
     * @param lengthBytes of its record and large-message chunks, 0 if unknown; stored if the lane retains or counts bytes
     * @param cameMs arrival time in milliseconds since 1970; for retention only
     * @return its sequence
     */
    public long append(long position, int recordIndex, int needers, long expirationMs, long lengthBytes, long cameMs) {
        boolean retained = nextSequence >= retainedFrom;
        long sequence = appendUnretained(position, recordIndex, retained ? needers + 1 : needers, expirationMs);
        LaneChunk chunk = retained || (bytes != null && needers > 0 && lengthBytes > 0) ? chunkWith(sequence) : null;
        if (chunk != null) {
            chunk.setArrival(lengthBytes, retained ? cameMs : 0);
        }
        if (chunk != null && retained) {
            totals.onAppended(chunk.lengthBytes(chunk.indexOf(sequence)), needers, 1);
        }
        if (bytes != null) {
            bytes.onAppended(1, needers > 0);
        }
        return sequence;
    }

    /**
     * Appends entries that never expire for neighbouring records of one batch, as {@code count} calls of {@link #append} would.
     *
     * @return the sequence of the first
     */
    public long appendRun(long position, int firstIndex, int count, int needers, int lengthBytes, long cameMs) {
        long first = nextSequence;
        while (nextSequence < first + count) {
            long sequence =
                    append(position, firstIndex + (int) (nextSequence - first), needers, 0, lengthBytes, cameMs);
            if (sequence >= retainedFrom) {
                int repeated = chunks.repeatLast((int) (first + count - nextSequence));
                nextSequence += repeated;
                liveCount += repeated;
                totals.onAppended(lengthBytes, needers, repeated);
                if (bytes != null && repeated > 0) {
                    bytes.onAppended(repeated, needers > 0);
                }
            }
        }
        return first;
    }

    /**
     * Makes an entry that was just appended acknowledged for all subscriptions. {@link LaneProgress#onWanted} then names those that
     * want it.
     *
     * @param slotCount exclusive upper bound of the subscriptions' slots
     */
    public void exclude(long sequence, int slotCount) {
        LaneChunk chunk = chunkWith(sequence);
        if (chunk != null) {
            chunk.exclude(chunk.indexOf(sequence), slotCount);
        }
    }

    private long appendUnretained(long position, int recordIndex, int needers, long expirationMs) {
        long sequence = nextSequence++;
        if (needers == 0 && liveCount == 0) {
            chunks.clear();
            return sequence;
        }
        if (!chunks.hasOpenChunk()) {
            shrinkLastChunk();
        }
        chunks.append(sequence, position, recordIndex, needers, expirationMs);
        liveCount += needers > 0 ? 1 : 0;
        return sequence;
    }

    /** The gaps in a chunk that was still open have not shrunk it. */
    private void shrinkLastChunk() {
        ChunkSummary last = chunks.lower(nextSequence);
        if (last != null && last.firstSequence >= retainedFrom) {
            chunks.shrinkIfHalfDead(last);
        }
    }

    /**
     * Skips sequences without adding live entries, while a checkpoint is restored.
     *
     * @param sequence the next sequence to assign
     * @param nearPosition a position close to those that follow, to keep the deltas small
     */
    public void skipTo(long sequence, long nearPosition) {
        // Only gaps may make a chunk sparse: checkpoints below cluster level 3 cannot hold such a chunk.
        while (sequence <= retainedFrom && nextSequence < sequence && chunks.hasOpenChunk()) {
            appendUnretained(nearPosition, 0, 0, 0);
        }
        nextSequence = Math.max(nextSequence, sequence);
    }

    /** The chunk that holds an entry; null if there is none. */
    @Nullable
    LaneChunk chunkWith(long sequence) {
        return chunks.chunkWith(sequence);
    }

    /**
     * Drops one reference to an entry.
     *
     * @return the position of its batch if that was the last reference, else {@link #NONE}
     */
    long release(long sequence) {
        LaneChunk chunk = chunkWith(sequence);
        if (chunk == null) {
            throw new IllegalStateException("entry " + sequence + " is released but missing");
        }
        int i = chunk.indexOf(sequence);
        if (!chunk.release(i)) {
            if (sequence >= retainedFrom && chunk.references(i) == 1) {
                totals.onRetained(chunk.lengthBytes(i));
            }
            return NONE;
        }
        if (sequence >= retainedFrom) {
            throw new IllegalStateException("entry " + sequence + " is retained and was released by all");
        }
        return onDead(sequence, chunk.position(i));
    }

    private long onDead(long sequence, long position) {
        liveCount--;
        if (liveCount == 0) {
            chunks.clear();
        } else {
            chunks.dropIfDead(sequence);
        }
        return position;
    }

    /** Forgets all entries without reading a page; every subscription must {@link LaneProgress#onLaneCleared follow}. */
    public void clear() {
        chunks.clear();
        liveCount = 0;
        restoreRetained(0, 0, 0);
        retainedFrom = retainedFrom == NEVER ? NEVER : nextSequence;
        if (bytes != null) {
            bytes.restart();
        }
    }

    // Bytes

    /** Starts, changes or stops the counting of bytes. */
    public void countBytes(ByteCounting counting) {
        if (bytes == null || bytes.counting != counting) {
            bytes = counting == ByteCounting.OFF ? null : new LaneBytes(this, counting);
        }
    }

    /** Null if the lane counts no bytes. */
    public @Nullable LaneBytes bytes() {
        return bytes;
    }

    /** Length of any entry; 0 if it is unknown. Unless the entry is retained, another replica may know it or not. */
    public long knownLengthOf(long sequence) {
        LaneChunk chunk = chunkWith(sequence);
        return chunk == null ? 0 : chunk.lengthBytes(chunk.indexOf(sequence));
    }

    // Retention

    /** Adds a reference to a live entry. */
    void addReference(long sequence) {
        LaneChunk chunk = Objects.requireNonNull(chunkWith(sequence));
        int i = chunk.indexOf(sequence);
        if (sequence >= retainedFrom && chunk.references(i) == 1) {
            totals.retainedCount--;
            totals.retainedBytes -= chunk.lengthBytes(i);
        }
        chunk.addReference(i);
    }

    /** Starts retention at the next entry, unless it is already on. */
    public void retain() {
        retainedFrom = Math.min(retainedFrom, nextSequence);
    }

    /** Restores the start of retention; call it before adding the entries from there on. */
    public void restoreRetainedFrom(long sequence) {
        retainedFrom = sequence;
    }

    /**
     * Ends the retention of the entry at {@link #retainedFrom}.
     *
     * @return the position of the entry's batch, or {@link #NONE} if a subscription still needs it
     * @throws IllegalStateException if no entry is retained there
     */
    public long letGo() {
        long sequence = retainedFrom;
        LaneChunk chunk = isRetained(sequence) ? chunkWith(sequence) : null;
        if (chunk == null) {
            throw new IllegalStateException("entry " + sequence + " is discarded but was not retained");
        }
        int i = chunk.indexOf(sequence);
        totals.onDiscarded(chunk.lengthBytes(i), chunk.references(i));
        retainedFrom++;
        return release(sequence);
    }

    /** Advances the start of retention over gaps, up to a sequence; returns whether it is now at an entry below that. */
    public boolean skipGaps(long end) {
        if (hasRetained() && retainedFrom < end) {
            long next = nextLive(retainedFrom);
            retainedFrom = Math.min(end, next < 0 ? nextSequence : next);
        }
        return hasRetained() && retainedFrom < end;
    }

    /**
     * Turns a retained entry that no subscription needs into a gap.
     *
     * @return the position of the entry's batch
     */
    public long discard(long sequence) {
        if (!isRetained(sequence) || referencesOf(sequence) != 1) {
            throw new IllegalStateException("entry " + sequence + " is discarded but is needed or not retained");
        }
        LaneChunk chunk = Objects.requireNonNull(chunkWith(sequence));
        int i = chunk.indexOf(sequence);
        totals.onDiscarded(chunk.lengthBytes(i), 1);
        chunk.release(i);
        long position = onDead(sequence, chunk.position(i));
        if (chunk.live > 0) {
            chunks.shrinkIfHalfDead(chunk);
        }
        return position;
    }

    /** Turns retention off; {@link #letGo} must have released every entry. */
    public void endRetention() {
        if (hasRetained()) {
            throw new IllegalStateException("entries from " + retainedFrom + " on are still retained");
        }
        retainedFrom = NEVER;
    }

    /** Whether the retained range is not empty. It may hold only gaps. */
    public boolean hasRetained() {
        return retainedFrom < nextSequence;
    }

    /** Whether an entry has a retention reference. */
    public boolean isRetained(long sequence) {
        return sequence >= retainedFrom && referencesOf(sequence) > 0;
    }

    /** The first retained entry at or after a sequence; −1 if there is none. */
    public long nextRetained(long from) {
        return nextLive(Math.max(from, retainedFrom));
    }

    /** The start of the retained range, which may be a gap or the next sequence; {@link #NEVER} without retention. */
    public long retainedFrom() {
        return retainedFrom;
    }

    /** Number of entries that only retention keeps. */
    public long retainedCount() {
        return totals.retainedCount;
    }

    /** Total known length of the entries that only retention keeps. */
    public long retainedBytes() {
        return totals.retainedBytes;
    }

    /** How many entries subscriptions need. */
    public long waitingCount() {
        return liveCount - totals.retainedCount;
    }

    /** Length of a retained entry, including large-message chunks; 0 if unknown or not retained. */
    public long lengthOf(long sequence) {
        return isRetained(sequence) ? knownLengthOf(sequence) : 0;
    }

    /** Arrival time in milliseconds since 1970, rounded up to seconds; 0 if the entry is not retained. */
    public long cameMs(long sequence) {
        LaneChunk chunk = isRetained(sequence) ? chunkWith(sequence) : null;
        return chunk == null ? 0 : chunk.arrivalMs(chunk.indexOf(sequence));
    }

    /** Number of retained entries of unknown length. */
    public long unmeasuredCount() {
        return totals.unmeasuredCount;
    }

    /** The first retained entry of unknown length at or after a sequence; −1 if there is none. */
    public long nextUnmeasured(long from) {
        return totals.nextUnmeasured(this, from);
    }

    /** Sets the length of a retained entry, unless it is already known. */
    public void measure(long sequence, long lengthBytes) {
        if (bytes != null && isRetained(sequence) && lengthOf(sequence) == 0) {
            bytes.onMeasuring(sequence);
        }
        totals.measure(this, sequence, lengthBytes);
    }

    // Paging

    /** Whether an entry is paged out, which implies that a durable subscription or retention needs it. */
    public boolean isOnPage(long sequence) {
        return chunks.summary(sequence) instanceof LanePage;
    }

    /**
     * Whether the next checkpoint should page the full chunks: some are paged already, memory is exceeded, or much is retained.
     * A lane that counts all bytes is paged too, because only that form holds the lengths of entries that are not retained.
     */
    public boolean isToBePaged() {
        boolean hasLengths = bytes != null && bytes.counting == ByteCounting.ALL && waitingCount() > 0;
        return chunks.isToBePaged(hasLengths || totals.retainedCount >= tuning().get(Threshold.PAGED_FROM_RETAINED));
    }

    /**
     * Captures the lane for a checkpoint that pages its full chunks.
     *
     * @param transientNeeds progress of the non-durable subscriptions
     */
    public LaneImage image(List<LaneProgress> transientNeeds) {
        LaneImage image = new LaneImage(this, transientNeeds, chunks.slotCount(), chunks.size());
        chunks.forEach(each -> {
            if (each instanceof LaneChunk chunk) {
                image.add(chunk, chunks.isFull(chunk));
            } else {
                image.add((LanePage) each);
            }
        });
        return image;
    }

    /** Restores the next chunk from an item that {@link LaneImage} wrote. */
    public void restore(boolean onPage, ByteBuffer in) {
        ChunkSummary chunk = onPage ? LanePage.read(in) : ChunkCodec.read(in);
        chunks.restore(chunk);
        liveCount += chunk.live;
        nextSequence = chunk.endSequence;
    }

    /** Restores the retained totals; call it after the chunks. */
    public void restoreRetained(long count, long bytes, long unmeasured) {
        totals.retainedCount = count;
        totals.retainedBytes = bytes;
        totals.unmeasuredCount = unmeasured;
    }

    void restoreLiveCount(long count) {
        liveCount = count;
    }

    /** Whether a page has failed its check, so that the lane needs a {@link LaneAudit}. */
    public boolean isSuspect() {
        return chunks.check != null && chunks.check.hasFailed;
    }

    public void clearSuspicion() {
        if (chunks.check != null) {
            chunks.check.hasFailed = false;
        }
    }

    /** The sequence that the next message will get. */
    public long nextSequence() {
        return nextSequence;
    }

    /** The end of what consumers may get: the first entry of an unsettled Kafka transaction, or the next sequence. */
    public long stableSequence() {
        return Math.min(withheldFrom, nextSequence);
    }

    /** Withholds the entries from a sequence on; {@link #NEVER} withholds none. */
    public void withholdFrom(long sequence) {
        withheldFrom = sequence;
    }

    /** Number of referenced entries. */
    public long liveCount() {
        return liveCount;
    }

    /** The first referenced entry at or after a sequence; −1 if there is none. */
    public long nextLive(long from) {
        return LaneSearch.nextLive(this, from);
    }

    /**
     * How many entries from a live one on have consecutive sequences and neighbouring records in one batch. The result is
     * at least 1, and the next entry may continue the run.
     */
    public int runLength(long sequence) {
        return LaneSearch.runLength(Objects.requireNonNull(chunkWith(sequence)), sequence);
    }

    /** Whether so many entries from a sequence on are all live, and have the records of one batch from an index on. */
    public boolean holdsRecords(long sequence, int count, long position, int recordIndex) {
        for (int i = 0; i < count; i += runLength(sequence + i)) {
            long next = sequence + i;
            if (referencesOf(next) == 0 || positionOf(next) != position || recordIndexOf(next) != recordIndex + i) {
                return false;
            }
        }
        return true;
    }

    /** The first live entry at or after a sequence whose record is not in a given batch; −1 if there is none. */
    public long nextOutside(long from, long position) {
        return LaneSearch.nextOutside(this, from, position);
    }

    /** Receives the positions of live entries. */
    @FunctionalInterface
    public interface NeedVisitor {
        /**
         * Reports {@code count} entries between two positions, inclusive.
         *
         * @return false to receive them one by one
         */
        boolean visit(long lowestPosition, long highestPosition, long count);
    }

    /** Visits the positions of all live entries, chunk by chunk. */
    public void visitNeeds(NeedVisitor visitor) {
        LaneSearch.visitNeeds(chunks, visitor);
    }

    /** The position of an entry's batch; {@link #NONE} if the entry is gone. */
    public long positionOf(long sequence) {
        LaneChunk chunk = chunkWith(sequence);
        return chunk == null ? NONE : chunk.position(chunk.indexOf(sequence));
    }

    /** The index of an entry's record in its batch; −1 if the entry is gone. */
    public int recordIndexOf(long sequence) {
        LaneChunk chunk = chunkWith(sequence);
        return chunk == null ? -1 : chunk.recordIndex(chunk.indexOf(sequence));
    }

    /** Expiration time in milliseconds since 1970; 0 for never or if the entry is gone. */
    public long expirationOf(long sequence) {
        LaneChunk chunk = chunkWith(sequence);
        return chunk == null ? 0 : chunk.expirationMs(chunk.indexOf(sequence));
    }

    /** Sets the move reason of the last entry; the number must be positive. */
    public void setMoveReasonOfLast(int number) {
        LaneChunk chunk = chunkWith(nextSequence - 1);
        if (chunk != null) {
            chunk.setMoveReason(chunk.indexOf(nextSequence - 1), number);
        }
    }

    /** The number set by {@link #setMoveReasonOfLast}; 0 if the entry was not moved or is gone. */
    public int moveReasonOf(long sequence) {
        LaneChunk chunk = chunkWith(sequence);
        return chunk == null ? 0 : chunk.moveReason(chunk.indexOf(sequence));
    }

    /** The first expired entry at or after a sequence that a subscription needs; −1 if there is none. */
    public long nextExpired(long from, long nowMs) {
        return LaneSearch.nextExpired(this, from, nowMs);
    }

    /** How many subscriptions need an entry, plus one if it is retained; 0 if it is gone. */
    public int referencesOf(long sequence) {
        LaneChunk chunk = chunkWith(sequence);
        return chunk == null ? 0 : chunk.references(chunk.indexOf(sequence));
    }

    /** How many subscriptions need an entry. */
    public int needersOf(long sequence) {
        return Math.max(0, referencesOf(sequence) - (sequence >= retainedFrom ? 1 : 0));
    }

    /** Points an existing entry to its relocated record. */
    public void relocate(long sequence, long position, int recordIndex) {
        LaneChunk chunk = chunkWith(sequence);
        if (chunk == null) {
            throw new IllegalStateException("entry " + sequence + " is relocated but missing");
        }
        chunk.setAddress(chunk.indexOf(sequence), position, recordIndex);
    }

    /** A read-only snapshot for another thread. Its cost depends on the number of chunks, not entries. */
    public Lane frozen() {
        Lane copy = new Lane(chunks.frozen());
        copy.nextSequence = nextSequence;
        copy.liveCount = liveCount;
        copy.retainedFrom = retainedFrom;
        return copy;
    }

    /** Receives the results of {@link #visitBetween}. */
    @FunctionalInterface
    public interface EntryVisitor {
        void visit(long sequence, long position, int recordIndex);
    }

    public Tuning tuning() {
        return chunks.memory.tuning();
    }

    /**
     * Visits live entries whose batches lie in a range of positions. A call searches one chunk or skips a few hundred,
     * so a long lane takes several calls.
     *
     * @param fromSequence 0, or the result of the previous call
     * @param lowPosition inclusive
     * @param highPosition exclusive
     * @return the sequence to resume at, −1 at the end
     */
    public long visitBetween(long fromSequence, long lowPosition, long highPosition, EntryVisitor visitor) {
        return LaneSearch.visitBetween(this, fromSequence, lowPosition, highPosition, visitor);
    }

    /** Receives the results of {@link #visitLengths}. */
    @FunctionalInterface
    public interface LengthVisitor {
        void visit(long position, long lengthBytes);
    }

    /**
     * Visits the live entries of known length in one chunk, without keeping its page in memory.
     *
     * @param fromSequence 0, or the result of the previous call
     * @param untouchedFrom from this sequence on, chunks without gaps are skipped
     * @return the sequence to resume at, −1 at the end
     */
    public long visitLengths(long fromSequence, long untouchedFrom, LengthVisitor visitor) {
        return LaneSearch.visitLengths(this, fromSequence, untouchedFrom, visitor);
    }

    /** Clears the marks of a deleted subscription. */
    void clearMarks(int slot) {
        chunks.forEach(each -> {
            if (each instanceof LaneChunk chunk) {
                chunk.marks.clear(slot); // marks on pages precede the slot's next subscription
            }
        });
    }

    /**
     * Recounts the retained entries.
     *
     * @throws IllegalStateException if the running counts disagree
     */
    public void assertInvariants() {
        totals.assertInvariants(this);
    }

    /** Estimated heap size, including arrays and object headers. */
    public long footprintBytes() {
        return chunks.footprintBytes();
    }

    /** Estimated heap size of the chunks from a sequence on. */
    public long footprintBytesFrom(long sequence) {
        return chunks.footprintBytesFrom(sequence);
    }
}
