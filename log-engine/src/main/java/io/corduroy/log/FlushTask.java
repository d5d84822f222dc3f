package io.corduroy.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sealed batches on their way to the disk. Immutable; run it once, on the thread that flushes this log, and hand what comes of it to
 * {@link PartitionLog#onFlushed} or {@link PartitionLog#onFlushFailed} on the owner's thread.
 */
public final class FlushTask {
    private final @Nullable Truncation truncation;
    private final List<Part> parts;
    private final List<SegmentFile> forces;
    private final long endPosition;
    private final int lengthBytes;
    private final int batchCount;
    private final int recordCount;

    /** Neighbouring batches of one segment, written with one gathering write. */
    record Part(SegmentFile file, String placeFrom, long offset, long limitOffset, List<RecordBatch> batches) {

        /** The batches, then an {@link EndMark}. */
        List<ByteBuffer> sources() {
            List<ByteBuffer> sources = new ArrayList<>(batches.size() + 1);
            long end = offset;
            for (RecordBatch batch : batches) {
                sources.add(batch.bytes());
                end += batch.lengthBytes();
            }
            sources.add(EndMark.at(batches.get(batches.size() - 1).endPosition(), limitOffset - end));
            return sources;
        }
    }

    /**
     * The batches up to a position are where they should be.
     *
     * @param endPosition position behind the last batch of the task
     * @param forced whether they are on the device, and everything before them
     */
    public record Result(long endPosition, boolean forced) {}

    FlushTask(
            @Nullable Truncation truncation,
            List<Part> parts,
            List<SegmentFile> forces,
            long endPosition,
            int lengthBytes,
            int batchCount,
            int recordCount) {
        this.truncation = truncation;
        this.parts = parts;
        this.forces = forces;
        this.endPosition = endPosition;
        this.lengthBytes = lengthBytes;
        this.batchCount = batchCount;
        this.recordCount = recordCount;
    }

    /** Position behind its last batch. */
    public long endPosition() {
        return endPosition;
    }

    /** Bytes that it writes. */
    public int lengthBytes() {
        return lengthBytes;
    }

    /** How many batches it writes. */
    public int batchCount() {
        return batchCount;
    }

    /** How many records are in them. */
    public int recordCount() {
        return recordCount;
    }

    /** Whether it will force. */
    public boolean forces() {
        return !forces.isEmpty();
    }

    boolean forces(SegmentFile file) {
        return forces.contains(file);
    }

    /**
     * Writes, and forces if a record asked for it. Blocks on the disk.
     *
     * @throws IOException if any of it failed; the task must not be run again
     */
    public Result run() throws IOException {
        if (truncation != null) {
            truncation.run();
        }
        for (Part part : parts) {
            part.file.place(part.placeFrom);
            part.file.open().write(part.offset, part.sources());
        }
        for (SegmentFile file : forces) { // in order of position, so that a crash in between leaves no gap
            file.open().force();
        }
        return new Result(endPosition, forces());
    }
}
