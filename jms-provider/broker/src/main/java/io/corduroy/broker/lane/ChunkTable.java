package io.corduroy.broker.lane;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The existing chunks of one lane, sorted by sequence: adds them, drops the dead ones, merges those with many gaps, and
 * pages them in and out. Its size depends on the live entries, not on the sequences that were used.
 */
final class ChunkTable {
    private static final int KEPT_SLOTS = 16;

    final LaneMemory memory;
    private final int chunkShift;
    /** The chunks are from {@link #start} to {@link #length}. */
    private @Nullable ChunkSummary[] chunks = {};

    private int start;
    private int length;
    /** The result of the latest search. */
    private int hint;
    /** The last chunk, while it takes more entries. All others are full. */
    private @Nullable LaneChunk open;

    private boolean paged;

    /** Null if the lane has no owner. */
    @Nullable
    PageCheck check;

    ChunkTable(LaneMemory memory) {
        this.memory = memory;
        this.chunkShift = memory.chunkShift();
    }

    // Searching

    private ChunkSummary at(int index) {
        return Objects.requireNonNull(chunks[index]);
    }

    private boolean covers(long index, long sequence) {
        return index >= start
                && index < length
                && at((int) index).firstSequence <= sequence
                && sequence < at((int) index).endSequence;
    }

    /** The index of the first chunk that ends after a sequence; {@link #length} if there is none. */
    private int find(long sequence) {
        if (covers(hint, sequence)) {
            return hint;
        }
        if (start == length || sequence >= at(length - 1).endSequence) {
            return length;
        }
        long withoutGaps = start + (sequence >> chunkShift) - (at(start).firstSequence >> chunkShift);
        hint = covers(withoutGaps, sequence) ? (int) withoutGaps : bisect(sequence);
        return hint;
    }

    private int bisect(long sequence) {
        int low = start;
        int high = length - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (at(middle).endSequence <= sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The chunk that covers a sequence, else the next one; null if there is none. */
    @Nullable
    ChunkSummary ceiling(long sequence) {
        int index = find(sequence);
        return index < length ? chunks[index] : null;
    }

    /** The last chunk that starts below a sequence; null if there is none. */
    @Nullable
    ChunkSummary lower(long sequence) {
        int index = find(sequence);
        index -= index < length && at(index).firstSequence < sequence ? 0 : 1;
        return index >= start ? chunks[index] : null;
    }

    /** The chunk that covers a sequence; null if there is none. */
    @Nullable
    ChunkSummary summary(long sequence) {
        ChunkSummary found = ceiling(sequence);
        return found != null && found.firstSequence <= sequence ? found : null;
    }

    /** A chunk of this table, paged in if necessary. */
    LaneChunk load(ChunkSummary summary) {
        return summary instanceof LanePage page ? pageIn(page) : (LaneChunk) summary;
    }

    /** Reads a chunk without caching it. */
    LaneChunk peek(ChunkSummary summary) {
        return summary instanceof LanePage page ? memory.read(page) : (LaneChunk) summary;
    }

    /** The chunk that holds an entry, paged in if necessary; null if there is none. */
    @Nullable
    LaneChunk chunkWith(long sequence) {
        ChunkSummary found = summary(sequence);
        LaneChunk chunk = found == null ? null : load(found);
        return chunk == null || (chunk.isSparse() && chunk.indexOf(sequence) < 0) ? null : chunk;
    }

    int slotCount() {
        return check == null ? 0 : check.owner.slotCount();
    }

    /** The number of chunks. */
    int size() {
        return length - start;
    }

    void forEach(Consumer<ChunkSummary> visitor) {
        for (int index = start; index < length; index++) {
            visitor.accept(at(index));
        }
    }

    // Adding

    boolean isFull(ChunkSummary chunk) {
        return chunk != open;
    }

    /** Whether the next entry joins the last chunk. */
    boolean hasOpenChunk() {
        return open != null;
    }

    /** Appends an entry after the last one. If their sequences are not consecutive, the chunk becomes sparse. */
    void append(long sequence, long position, int recordIndex, int needers, long expirationMs) {
        if (open != null && !open.reaches(sequence)) {
            close();
        }
        LaneChunk chunk = open;
        if (chunk == null) {
            chunk = new LaneChunk(sequence);
            open = chunk;
            add(chunk);
        }
        chunk.add(sequence, position, recordIndex, needers, expirationMs);
        if (chunk.isSparse() ? chunk.count == memory.entriesPerChunk() : isAligned(chunk.endSequence)) {
            close();
        }
    }

    /** Repeats the last entry as far as its chunk allows, and returns how often. See {@link LaneChunk#repeatLast}. */
    int repeatLast(int atMost) {
        LaneChunk chunk = open;
        if (chunk == null || !chunk.isRegular()) {
            return 0;
        }
        int times = Math.min(atMost, (int) (-chunk.endSequence & (memory.entriesPerChunk() - 1)));
        chunk.repeatLast(times);
        if (isAligned(chunk.endSequence)) {
            close();
        }
        return times;
    }

    private boolean isAligned(long sequence) {
        return (sequence & (memory.entriesPerChunk() - 1)) == 0;
    }

    private void close() {
        LaneChunk chunk = open;
        if (chunk != null) {
            open = null;
            memory.onFull(chunk);
            dropIfDead(chunk.firstSequence);
        }
    }

    void restore(ChunkSummary summary) {
        close();
        paged = true;
        add(summary);
        if (summary instanceof LaneChunk chunk) {
            open = chunk;
            if (chunk.isSparse() || isAligned(chunk.endSequence)) {
                close();
            }
        }
    }

    private void add(ChunkSummary chunk) {
        if (length == chunks.length) {
            resize();
        }
        chunks[length++] = chunk;
    }

    private void resize() {
        chunks = Arrays.copyOfRange(chunks, start, start + Math.max(1, 2 * size()));
        length -= start;
        start = 0;
    }

    // Removing

    /** Drops the chunk that covers a sequence, if it is full and has no live entry. */
    void dropIfDead(long sequence) {
        if (summary(sequence) instanceof LaneChunk chunk && chunk.live == 0 && isFull(chunk)) {
            memory.onGone(chunk);
            remove(find(sequence));
        }
    }

    /** Moves the shorter side, so that removing the oldest chunk moves none. */
    private void remove(int index) {
        if (index - start < length - index) {
            System.arraycopy(chunks, start, chunks, start + 1, index - start);
            chunks[start++] = null;
        } else {
            System.arraycopy(chunks, index + 1, chunks, index, length - index - 1);
            chunks[--length] = null;
        }
        if (chunks.length > KEPT_SLOTS && size() < chunks.length / 4) {
            resize();
        }
    }

    /**
     * Replaces a full chunk, once half of its entries are dead, by a sparse one with its live entries and those of the
     * neighbours that fit. An entry is thus copied a constant number of times per discarded one, and chunks stay about a
     * quarter full or more.
     */
    void shrinkIfHalfDead(ChunkSummary summary) {
        if (2 * summary.live > summary.count || !isFull(summary)) {
            return;
        }
        int first = find(summary.firstSequence);
        int last = first;
        int live = summary.live;
        if (first > start && fits(first - 1, last, live + at(first - 1).live)) {
            live += at(--first).live;
        }
        if (last + 1 < length && fits(first, last + 1, live + at(last + 1).live)) {
            live += at(++last).live;
        }
        LaneChunk oldest = peek(at(first));
        LaneChunk merged = new LaneChunk(oldest.firstLive(), live);
        merged.makeSparse();
        for (int index = first; index <= last; index++) {
            LaneChunk each = index == first ? oldest : peek(at(index));
            merged.addLive(each);
            memory.onGone(each);
        }
        memory.onFull(merged);
        chunks[last] = merged;
        System.arraycopy(chunks, last, chunks, first, length - last);
        Arrays.fill(chunks, length - (last - first), length, null);
        length -= last - first;
    }

    private boolean fits(int first, int last, int live) {
        return live <= memory.entriesPerChunk()
                && isFull(at(last))
                && at(last).endSequence - at(first).firstSequence < Integer.MAX_VALUE;
    }

    /** Drops all chunks, so that an idle lane takes almost no memory. */
    void clear() {
        for (int index = start; index < length; index++) {
            if (chunks[index] instanceof LaneChunk chunk) {
                memory.onGone(chunk);
            }
            chunks[index] = null;
        }
        start = 0;
        length = 0;
        open = null;
        paged = false;
        if (chunks.length > KEPT_SLOTS) {
            chunks = new ChunkSummary[0];
        }
    }

    // Paging

    private LaneChunk pageIn(LanePage page) {
        LaneChunk chunk = memory.read(page);
        if (check != null && !check.passes(page, chunk)) {
            memory.onSuspicion();
        }
        chunk.lowestExpirationMs = page.lowestExpirationMs;
        chunk.onPageStored(page, chunk.changes());
        chunks[find(page.firstSequence)] = chunk;
        memory.onFull(chunk);
        memory.onPaged(this, chunk);
        return chunk;
    }

    /** Whether a chunk is in memory and also has an up-to-date page. */
    boolean isPagedChunkInMemory(long sequence) {
        return summary(sequence) instanceof LaneChunk chunk && chunk.page() != null;
    }

    /** Evicts such a chunk; returns false if it has taken entries and must stay. */
    boolean pageOut(long sequence) {
        if (!(summary(sequence) instanceof LaneChunk chunk) || chunk.hasTaken()) {
            return false;
        }
        memory.onGone(chunk);
        chunks[find(sequence)] = chunk.page();
        return true;
    }

    /** See {@link Lane#isToBePaged}. */
    boolean isToBePaged(boolean isLong) {
        paged |= isLong || (memory.isExceeded() && size() > 1);
        return paged;
    }

    /** A checkpoint has stored a chunk as of the given modification count. */
    void onPageStored(LaneChunk chunk, LanePage page, int afterChanges) {
        chunk.onPageStored(page, afterChanges);
        if (chunk.page() == page && summary(chunk.firstSequence) == chunk) {
            memory.onPaged(this, chunk);
        }
    }

    long footprintBytes() {
        return 176 + 4L * chunks.length + footprintBytesFrom(0);
    }

    long footprintBytesFrom(long sequence) {
        long bytes = 0;
        for (int index = find(sequence); index < length; index++) {
            bytes += chunks[index] instanceof LaneChunk chunk ? chunk.footprintBytes() : LanePage.FOOTPRINT_BYTES;
        }
        return bytes;
    }

    /** A copy that another thread may read while this one changes. */
    ChunkTable frozen() {
        ChunkTable copy = new ChunkTable(memory.withoutBound());
        copy.chunks = new ChunkSummary[size()];
        forEach(each -> copy.add(each instanceof LaneChunk chunk ? chunk.frozen() : each));
        return copy;
    }
}
