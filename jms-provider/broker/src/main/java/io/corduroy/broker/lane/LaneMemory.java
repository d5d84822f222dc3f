package io.corduroy.broker.lane;

import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.KeptEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * The memory budget for the full chunks of a partition's lanes. When it is exceeded, chunks that have an up-to-date
 * page and no taken entries are evicted. They are read back on access.
 *
 * <p>Only {@link #trim} evicts, so between trims a caller may hold and change a chunk.
 */
public final class LaneMemory {
    private static final long UNBOUNDED = Long.MAX_VALUE;

    private final int chunkShift;
    private final Tuning tuning;
    private final Reader reader;
    private final LaneMemory withoutBound;
    private final ArrayDeque<Candidate> candidates = new ArrayDeque<>();
    private long allowedBytes;
    private long reads;
    private long usedBytes;
    /** Bytes in use after the last checkpoint. */
    private long keptBytes;

    private boolean hasSuspects;

    /** Reads pages from checkpoints. */
    @FunctionalInterface
    public interface Reader {
        /** May block on disk I/O. */
        ByteBuffer read(KeptEntry entry) throws IOException;
    }

    /** An eviction candidate; the chunk may have changed or been dropped since. */
    private record Candidate(ChunkTable chunks, long firstSequence) {}

    /**
     * A budget for the lanes of a partition.
     *
     * @param allowedBytes approximate limit for full chunks; exceeded while a checkpoint is written
     * @param entriesPerChunk a power of two up to 4,096
     * @param tuning the thresholds for the lanes and for the state that holds them
     */
    public LaneMemory(long allowedBytes, int entriesPerChunk, Tuning tuning, Reader reader) {
        if (Integer.bitCount(entriesPerChunk) != 1 || entriesPerChunk > LaneChunk.CAPACITY) {
            throw new IllegalArgumentException(
                    "chunks of " + entriesPerChunk + " entries; allowed: powers of two up to " + LaneChunk.CAPACITY);
        }
        this.allowedBytes = allowedBytes;
        this.chunkShift = Integer.numberOfTrailingZeros(entriesPerChunk);
        this.tuning = tuning;
        this.reader = reader;
        this.withoutBound =
                allowedBytes == UNBOUNDED ? this : new LaneMemory(UNBOUNDED, entriesPerChunk, tuning, reader);
    }

    /** For lanes that are never paged. */
    public static LaneMemory unlimited() {
        return new LaneMemory(UNBOUNDED, LaneChunk.CAPACITY, Tuning.DEFAULTS, entry -> {
            throw new IOException("nothing was kept");
        });
    }

    /** An unbounded variant, for transient lanes and frozen copies. */
    public LaneMemory withoutBound() {
        return withoutBound;
    }

    public Tuning tuning() {
        return tuning;
    }

    public Reader reader() {
        return reader;
    }

    /** How many entries a full chunk has. */
    public int entriesPerChunk() {
        return 1 << chunkShift;
    }

    /** The limit above which full chunks are paged out. */
    public long allowedBytes() {
        return allowedBytes;
    }

    /** Changes the limit of a bounded budget; later trims evict the excess. */
    public void setAllowedBytes(long value) {
        allowedBytes = value;
    }

    int chunkShift() {
        return chunkShift;
    }

    public boolean isExceeded() {
        return usedBytes > allowedBytes;
    }

    /** Whether usage has grown enough since the last checkpoint to need another, which makes chunks evictable. */
    public boolean wantsCheckpoint() {
        long before = Math.max(allowedBytes, keptBytes);
        return usedBytes > before && usedBytes - before > before / 2;
    }

    /** Estimated heap size of the full chunks in memory. */
    public long usedBytes() {
        return usedBytes;
    }

    void onFull(LaneChunk chunk) {
        chunk.countedBytes = chunk.footprintBytes();
        usedBytes += chunk.countedBytes;
    }

    void onGone(LaneChunk chunk) {
        usedBytes -= chunk.countedBytes;
        chunk.countedBytes = 0;
    }

    /** Number of page reads. */
    public long reads() {
        return reads;
    }

    /** Reads the chunk on a page. */
    LaneChunk read(LanePage page) {
        reads++;
        try {
            return ChunkCodec.read(reader.read(page.place));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void onSuspicion() {
        hasSuspects = true;
    }

    /** Whether one of its lanes may be {@linkplain Lane#isSuspect suspect}. */
    public boolean hasSuspects() {
        return hasSuspects;
    }

    public void clearSuspicion() {
        hasSuspects = false;
    }

    /** Registers a chunk that is in memory and has a page as an eviction candidate. */
    void onPaged(ChunkTable chunks, LaneChunk chunk) {
        if (allowedBytes != UNBOUNDED) {
            candidates.add(new Candidate(chunks, chunk.firstSequence));
        }
    }

    /** Call it after a checkpoint has succeeded and all its lane images are settled. */
    public void onCheckpointed() {
        candidates.removeIf(each -> !each.chunks.isPagedChunkInMemory(each.firstSequence));
        trim();
        keptBytes = usedBytes;
    }

    /** Evicts chunks while the budget is exceeded. The caller must not hold a chunk. */
    public void trim() {
        for (int left = Math.min(tuning.get(Threshold.EVICTIONS_AT_ONCE), candidates.size());
                left > 0 && isExceeded();
                left--) {
            Candidate next = candidates.remove();
            if (next.chunks.isPagedChunkInMemory(next.firstSequence) && !next.chunks.pageOut(next.firstSequence)) {
                candidates.add(next); // it has taken entries
            }
        }
    }
}
