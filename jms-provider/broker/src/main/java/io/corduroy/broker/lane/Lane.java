package io.corduroy.broker.lane;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one destination, one priority and one delivery mode, in order. Each has a dense sequence and the
 * address of its record; how many subscriptions still need it is counted per entry.
 *
 * <p>Entries lie in chunks. Those in which nothing is needed any more are dropped, wherever they are; an entry of a dropped chunk is
 * nobody's. Full ones may be on pages, from where they are read again when somebody asks for their entries.
 *
 * <p>A lane may retain: then each entry from {@link #retainedFrom} on has one reference more, which {@link #letGo} takes back,
 * oldest first. What only that reference keeps is counted: the retained entries.
 */
public final class Lane {
    /** Address of entries that are gone. */
    public static final long NONE = -1;

    /** Where retention begins in a lane that does not retain. */
    public static final long NEVER = Long.MAX_VALUE;

    final ChunkTable chunks;
    private final RetainedTotals totals = new RetainedTotals();
    private long nextSequence;
    private long liveCount;
    private long retainedFrom = NEVER;

    /** An empty lane that is in memory as a whole. */
    public Lane() {
        this(LaneMemory.unlimited());
    }

    /** An empty lane that shares its memory with others. */
    public Lane(LaneMemory memory) {
        this(new ChunkTable(memory));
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
     * Appends an entry, which is retained if the lane does that.
     *
     * @param needers how many subscriptions need it
     * @param lengthBytes of its record and pieces, 0 if that is not known; used if it is retained
     * @param cameMs milliseconds since 1970; used if it is retained
     * @return its sequence
     */
    public long append(long position, int recordIndex, int needers, long expirationMs, long lengthBytes, long cameMs) {
        if (nextSequence < retainedFrom) {
            return appendUnretained(position, recordIndex, needers, expirationMs);
        }
        long sequence = appendUnretained(position, recordIndex, needers + 1, expirationMs);
        Chunk chunk = chunkWith(sequence);
        if (chunk != null) {
            chunk.setArrival(lengthBytes, cameMs);
            totals.onAppended(chunk.lengthBytes((int) (sequence - chunk.firstSequence)), needers);
        }
        return sequence;
    }

    private long appendUnretained(long position, int recordIndex, int needers, long expirationMs) {
        long sequence = nextSequence++;
        if (needers == 0 && liveCount == 0) {
            chunks.clear();
            return sequence;
        }
        chunks.append(sequence, position, recordIndex, needers, expirationMs);
        if (needers > 0) {
            liveCount++;
        } else {
            chunks.dropIfDead(sequence);
        }
        return sequence;
    }

    /**
     * Uses up sequences without entries, when a state is restored.
     *
     * @param sequence the next one to be given
     * @param nearPosition a position like those that follow, so that the addresses stay small
     */
    public void skipTo(long sequence, long nearPosition) {
        while (liveCount > 0 && nextSequence < sequence) {
            long from = nextSequence;
            append(nearPosition, 0, 0, 0);
            if (chunk(from) == null) { // the chunk was full and dead: nothing between here and the next one matters
                nextSequence = Math.min(sequence, endOfChunk(from));
            }
        }
        nextSequence = Math.max(nextSequence, sequence);
    }

    /** The first sequence of the next chunk. */
    long endOfChunk(long sequence) {
        return chunks.endOfChunk(sequence);
    }

    /** The chunk of a sequence, null if it is gone or not yet there. */
    @Nullable
    Chunk chunk(long sequence) {
        return chunks.chunk(sequence);
    }

    /** The same, or null if the subscription of a slot surely needs nothing in it. */
    @Nullable
    Chunk chunkFor(int slot, long sequence) {
        return chunks.summary(sequence) instanceof Page page && page.isFinished(slot) ? null : chunk(sequence);
    }

    /** The chunk that holds an entry, or null if it is gone or not yet there. */
    @Nullable
    Chunk chunkWith(long sequence) {
        return chunks.chunkWith(sequence);
    }

    /**
     * One subscription less needs the entry.
     *
     * @return the position of its batch if nobody needs it now, else {@link #NONE}
     */
    long release(long sequence) {
        Chunk chunk = chunkWith(sequence);
        if (chunk == null) {
            throw new IllegalStateException("entry " + sequence + " is released but missing");
        }
        int i = (int) (sequence - chunk.firstSequence);
        if (!chunk.release(i)) {
            if (sequence >= retainedFrom && chunk.references(i) == 1) {
                totals.onRetained(chunk.lengthBytes(i));
            }
            return NONE;
        }
        if (sequence >= retainedFrom) {
            throw new IllegalStateException("entry " + sequence + " is retained and was released by all");
        }
        liveCount--;
        long position = chunk.position(i);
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
    }

    // Retaining

    /** The subscription of a slot needs a retained entry again. */
    void unacknowledge(int slot, long sequence) {
        Chunk chunk = Objects.requireNonNull(chunkWith(sequence));
        int i = (int) (sequence - chunk.firstSequence);
        if (chunk.references(i) == 1) {
            totals.retainedCount--;
            totals.retainedBytes -= chunk.lengthBytes(i);
        }
        chunk.unacknowledge(slot, i);
    }

    /** Retains what comes from now on; what is retained already stays. */
    public void retain() {
        retainedFrom = Math.min(retainedFrom, nextSequence);
    }

    /** Restores where retention begins, before the first entry from there on. */
    public void restoreRetainedFrom(long sequence) {
        retainedFrom = sequence;
    }

    /**
     * Lets go of the oldest entry that it retains, and retains from the next one on.
     *
     * @return the position of the entry's batch if nobody needs it now, {@link #NONE} if a subscription does
     * @throws IllegalStateException if there is none
     */
    public long letGo() {
        long sequence = retainedFrom;
        Chunk chunk = chunkWith(sequence);
        if (chunk == null) {
            throw new IllegalStateException("entry " + sequence + " is discarded but was not retained");
        }
        int i = (int) (sequence - chunk.firstSequence);
        totals.onLetGo(chunk.lengthBytes(i), chunk.references(i));
        retainedFrom++;
        return release(sequence);
    }

    /** Does not retain any more; everything must have been let go. */
    public void endRetention() {
        if (hasRetained()) {
            throw new IllegalStateException("entries from " + retainedFrom + " on are still retained");
        }
        retainedFrom = NEVER;
    }

    /** Whether there is something to let go, be it needed by a subscription as well or not. */
    public boolean hasRetained() {
        return retainedFrom < nextSequence;
    }

    /** Whether an entry is there and would be without any subscription. */
    public boolean isRetained(long sequence) {
        return sequence >= retainedFrom && sequence < nextSequence;
    }

    /** The first entry that it retains, or the next one to come; {@link #NEVER} if it does not retain. */
    public long retainedFrom() {
        return retainedFrom;
    }

    /** How many entries are there only because they are retained. */
    public long retainedCount() {
        return totals.retainedCount;
    }

    /** How long the records of these are together, as far as that is known. */
    public long retainedBytes() {
        return totals.retainedBytes;
    }

    /** How many entries subscriptions need. */
    public long waitingCount() {
        return liveCount - totals.retainedCount;
    }

    /** How long the record of a retained entry is, with its pieces; 0 if that is not known, or it is not retained. */
    public long lengthOf(long sequence) {
        Chunk chunk = isRetained(sequence) ? chunkWith(sequence) : null;
        return chunk == null ? 0 : chunk.lengthBytes((int) (sequence - chunk.firstSequence));
    }

    /** When a retained entry came: milliseconds since 1970, rounded up to seconds; 0 if it is not retained. */
    public long cameMs(long sequence) {
        Chunk chunk = isRetained(sequence) ? chunkWith(sequence) : null;
        return chunk == null ? 0 : chunk.cameMs((int) (sequence - chunk.firstSequence));
    }

    /** How many retained entries came without their length. */
    public long unmeasuredCount() {
        return totals.unmeasuredCount;
    }

    /**
     * The first retained entry from a sequence on that came without its length.
     *
     * @return its sequence, or −1
     */
    public long nextUnmeasured(long from) {
        return totals.nextUnmeasured(this, from);
    }

    /** Tells the length of a retained entry that came without; nothing happens if it is not retained, or known. */
    public void measure(long sequence, long lengthBytes) {
        totals.measure(this, sequence, lengthBytes);
    }

    // Paging

    /** Whether an entry lies on a page, and so is needed for good: by a durable subscription, or because it is retained. */
    public boolean isOnPage(long sequence) {
        return chunks.summary(sequence) instanceof Page;
    }

    /** Whether a checkpoint is to keep its full chunks: some are on pages, or there is too much in memory. */
    public boolean isToBePaged() {
        return chunks.isToBePaged();
    }

    /**
     * How the lane is now, for a checkpoint that keeps its full chunks.
     *
     * @param volatileNeeds progress of subscriptions that will be gone after a restart
     */
    public LaneImage image(List<LaneProgress> volatileNeeds) {
        LaneImage image = new LaneImage(this, volatileNeeds, chunks.span());
        chunks.forEach(each -> {
            if (each instanceof Chunk chunk) {
                image.add(chunk, chunks.isFull(chunk));
            } else {
                image.add((Page) each);
            }
        });
        return image;
    }

    /** Restores the next chunk from what a {@link LaneImage} wrote of it. */
    public void restore(boolean onPage, ByteBuffer in) {
        ChunkSummary chunk = onPage ? Page.read(in) : ChunkCodec.read(in);
        chunks.restore(chunk);
        liveCount += chunk.live;
        nextSequence = chunk.firstSequence + chunk.count;
    }

    /** Restores what is counted of retained entries, after the chunks. */
    public void restoreRetained(long count, long bytes, long unmeasured) {
        totals.retainedCount = count;
        totals.retainedBytes = bytes;
        totals.unmeasuredCount = unmeasured;
    }

    /**
     * The sequence that the next message will get.
     *
     * @return 0 or more
     */
    public long nextSequence() {
        return nextSequence;
    }

    /**
     * How many entries somebody needs.
     *
     * @return 0 or more
     */
    public long liveCount() {
        return liveCount;
    }

    /** The lowest entry that may still be needed, or the next sequence. */
    long firstSequence() {
        ChunkSummary first = chunks.first();
        return first == null ? nextSequence : first.firstSequence;
    }

    /**
     * Lowest entry from a sequence on that somebody needs.
     *
     * @return its sequence, or −1
     */
    public long nextLive(long from) {
        return LaneSearch.nextLive(this, from);
    }

    /** Told where entries are that somebody needs. */
    @FunctionalInterface
    public interface NeedVisitor {
        /**
         * So many lie between two positions, both inside.
         *
         * @return false to be told of each of them
         */
        boolean visit(long lowestPosition, long highestPosition, long count);
    }

    /** Visits where everything is that somebody needs, chunk by chunk. */
    public void visitNeeds(NeedVisitor visitor) {
        LaneSearch.visitNeeds(chunks, visitor);
    }

    /**
     * Where an entry's record is.
     *
     * @return position of its batch, {@link #NONE} if the entry is gone
     */
    public long positionOf(long sequence) {
        Chunk chunk = chunkWith(sequence);
        return chunk == null ? NONE : chunk.position((int) (sequence - chunk.firstSequence));
    }

    /**
     * Which record of its batch an entry is.
     *
     * @return its index, −1 if the entry is gone
     */
    public int recordIndexOf(long sequence) {
        Chunk chunk = chunkWith(sequence);
        return chunk == null ? -1 : chunk.recordIndex((int) (sequence - chunk.firstSequence));
    }

    /**
     * When an entry expires.
     *
     * @return milliseconds since 1970, 0 for never or if it is gone
     */
    public long expirationOf(long sequence) {
        Chunk chunk = chunkWith(sequence);
        return chunk == null ? 0 : chunk.expirationMs((int) (sequence - chunk.firstSequence));
    }

    /**
     * Says why the entry that was appended last was moved here.
     *
     * @param number 1 or more
     */
    public void setMoveReasonOfLast(int number) {
        Chunk chunk = chunkWith(nextSequence - 1);
        if (chunk != null) {
            chunk.setMoveReason((int) (nextSequence - 1 - chunk.firstSequence), number);
        }
    }

    /**
     * Why an entry was moved here.
     *
     * @return as {@link #setMoveReasonOfLast} said; 0 if it was sent here, or is gone
     */
    public int moveReasonOf(long sequence) {
        Chunk chunk = chunkWith(sequence);
        return chunk == null ? 0 : chunk.moveReason((int) (sequence - chunk.firstSequence));
    }

    /**
     * Lowest entry from a sequence on that a subscription needs and that has expired.
     *
     * @return its sequence, or −1
     */
    public long nextExpired(long from, long nowMs) {
        return LaneSearch.nextExpired(this, from, nowMs);
    }

    /**
     * How many subscriptions need an entry, and one more if it is retained.
     *
     * @return 0 if it is gone
     */
    public int referencesOf(long sequence) {
        Chunk chunk = chunkWith(sequence);
        return chunk == null ? 0 : chunk.references((int) (sequence - chunk.firstSequence));
    }

    /**
     * Says that an entry's record was appended again somewhere else.
     *
     * @param sequence an entry that is there
     */
    public void relocate(long sequence, long position, int recordIndex) {
        Chunk chunk = chunkWith(sequence);
        if (chunk == null) {
            throw new IllegalStateException("entry " + sequence + " is relocated but missing");
        }
        chunk.setAddress((int) (sequence - chunk.firstSequence), position, recordIndex);
    }

    /**
     * A copy of how the lane is now, that another thread may read while this one changes. It costs about as much as the
     * lane has chunks, not entries.
     *
     * @return a lane that nobody changes
     */
    public Lane frozen() {
        Lane copy = new Lane(chunks.frozen());
        copy.nextSequence = nextSequence;
        copy.liveCount = liveCount;
        copy.retainedFrom = retainedFrom;
        return copy;
    }

    /** Told of entries that were looked for. */
    @FunctionalInterface
    public interface EntryVisitor {
        /** An entry that somebody needs. */
        void visit(long sequence, long position, int recordIndex);
    }

    /**
     * Looks for needed entries whose batches lie in a range of positions. Goes on until one chunk was searched, or some
     * hundred were passed over because they have nothing there, so that a long lane takes several calls.
     *
     * @param fromSequence 0, or where the call before left off
     * @param lowPosition first position, inside
     * @param highPosition first position behind
     * @return where to go on, −1 at the end
     */
    public long visitBetween(long fromSequence, long lowPosition, long highPosition, EntryVisitor visitor) {
        return LaneSearch.visitBetween(this, fromSequence, lowPosition, highPosition, visitor);
    }

    /** Forgets what a subscription did here, when it is deleted. */
    void clearMarks(int slot) {
        chunks.forEach(each -> {
            if (each instanceof Chunk chunk) {
                chunk.clearMarks(slot); // what stays on pages lies before the next subscription that gets the slot
            }
        });
    }

    /**
     * Counts what is retained the long way.
     *
     * @throws IllegalStateException if the running counts disagree
     */
    public void assertInvariants() {
        totals.assertInvariants(this);
    }

    /**
     * Bytes on the heap, about.
     *
     * @return an estimate that counts arrays and headers
     */
    public long footprintBytes() {
        return chunks.footprintBytes();
    }

    /** The part of that which the chunks from the one with a sequence on take. */
    public long footprintBytesFrom(long sequence) {
        return chunks.footprintBytesFrom(sequence);
    }
}
