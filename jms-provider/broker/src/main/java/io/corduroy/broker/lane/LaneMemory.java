package io.corduroy.broker.lane;

import io.corduroy.log.KeptEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * What the full chunks of a partition's lanes take of the memory. When it is more than allowed, those leave that the
 * newest checkpoint keeps as they are and of which nothing is taken; who asks for one of their entries has them read again.
 *
 * <p>Chunks only leave within {@link #trim}: in between whoever has one at hand may change it.
 */
public final class LaneMemory {
    private static final long UNBOUNDED = Long.MAX_VALUE;
    /** Looked at in a {@link #trim} at most. */
    private static final int LOOKS = 1_024;

    private final int chunkShift;
    private final Reader reader;
    private final LaneMemory withoutBound;
    private final ArrayDeque<Candidate> candidates = new ArrayDeque<>();
    private long allowedBytes;
    private long reads;
    private long usedBytes;
    /** After the last checkpoint. */
    private long keptBytes;

    /** Reads what checkpoints keep. */
    @FunctionalInterface
    public interface Reader {
        /** Blocks on the disk, if the system does not have it in memory. */
        ByteBuffer read(KeptEntry entry) throws IOException;
    }

    /** A chunk that was kept once, or read again; by now it may have changed or gone. */
    private record Candidate(ChunkTable chunks, long firstSequence) {}

    /**
     * A bound for the lanes of a partition.
     *
     * @param allowedBytes for full chunks, about; while a checkpoint is written they grow beyond it
     * @param entriesPerChunk a power of two up to 4,096
     */
    public LaneMemory(long allowedBytes, int entriesPerChunk, Reader reader) {
        if (Integer.bitCount(entriesPerChunk) != 1 || entriesPerChunk > Chunk.CAPACITY) {
            throw new IllegalArgumentException(
                    "chunks of " + entriesPerChunk + " entries; allowed: powers of two up to " + Chunk.CAPACITY);
        }
        this.allowedBytes = allowedBytes;
        this.chunkShift = Integer.numberOfTrailingZeros(entriesPerChunk);
        this.reader = reader;
        this.withoutBound = allowedBytes == UNBOUNDED ? this : new LaneMemory(UNBOUNDED, entriesPerChunk, reader);
    }

    /** For lanes that nobody pages. */
    public static LaneMemory unlimited() {
        return new LaneMemory(UNBOUNDED, Chunk.CAPACITY, entry -> {
            throw new IOException("nothing was kept");
        });
    }

    /** Without a bound, for lanes that no checkpoint holds and for copies. */
    public LaneMemory withoutBound() {
        return withoutBound;
    }

    /** Reads what checkpoints keep. */
    public Reader reader() {
        return reader;
    }

    /** How many entries a full chunk has. */
    public int entriesPerChunk() {
        return 1 << chunkShift;
    }

    /** What full chunks may take before they are paged out. */
    public long allowedBytes() {
        return allowedBytes;
    }

    /** Changes the bound of lanes that have one; the excess is paged out in time. */
    public void setAllowedBytes(long value) {
        allowedBytes = value;
    }

    int chunkShift() {
        return chunkShift;
    }

    /** Whether full chunks take more than they are allowed. */
    public boolean isExceeded() {
        return usedBytes > allowedBytes;
    }

    /** Whether there is so much more since the last checkpoint that it is time for another, after which chunks can leave. */
    public boolean wantsCheckpoint() {
        long before = Math.max(allowedBytes, keptBytes);
        return usedBytes > before && usedBytes - before > before / 2;
    }

    /** What full chunks take now, about. */
    public long usedBytes() {
        return usedBytes;
    }

    void onFull(Chunk chunk) {
        chunk.countedBytes = chunk.footprintBytes();
        usedBytes += chunk.countedBytes;
    }

    void onGone(Chunk chunk) {
        usedBytes -= chunk.countedBytes;
        chunk.countedBytes = 0;
    }

    /** How often a chunk was read again. */
    public long reads() {
        return reads;
    }

    /** The chunk on a page, for looking at it. */
    Chunk read(Page page) {
        reads++;
        try {
            return ChunkCodec.read(reader.read(page.place));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A chunk is in memory and on a page. */
    void onPaged(ChunkTable chunks, Chunk chunk) {
        if (allowedBytes != UNBOUNDED) {
            candidates.add(new Candidate(chunks, chunk.firstSequence));
        }
    }

    /** A checkpoint has succeeded, and all that it kept was told. */
    public void onCheckpointed() {
        candidates.removeIf(each -> !each.chunks.isPagedChunkInMemory(each.firstSequence));
        trim();
        keptBytes = usedBytes;
    }

    /** Lets chunks leave if there is too much in memory. Call it when nobody is in the middle of something. */
    public void trim() {
        for (int left = Math.min(LOOKS, candidates.size()); left > 0 && isExceeded(); left--) {
            Candidate next = candidates.remove();
            if (next.chunks.isPagedChunkInMemory(next.firstSequence) && !next.chunks.pageOut(next.firstSequence)) {
                candidates.add(next); // something of it is taken
            }
        }
    }
}
