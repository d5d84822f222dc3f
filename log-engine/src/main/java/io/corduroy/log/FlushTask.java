package io.corduroy.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes sealed batches. Immutable. Run it once on the flush thread and pass the outcome to
 * {@link PartitionLog#onFlushed} or {@link PartitionLog#onFlushFailed} on the owner's thread.
 */
public final class FlushTask {
    private final SegmentWriter writer;
    private final @Nullable Truncation truncation;
    private final List<Part> parts;
    private final List<SegmentFile> fsyncs;
    private final long endPosition;
    private final int lengthBytes;
    private final int batchCount;
    private final int recordCount;

    /** Consecutive batches of one segment, written with one gathering write. */
    record Part(
            SegmentFile file,
            String placeFrom,
            boolean mayBeSparse,
            long offset,
            long limitOffset,
            List<RecordBatch> batches) {

        long lengthBytes() {
            return batches.get(batches.size() - 1).endPosition()
                    - batches.get(0).position();
        }

        /** The batches, then an {@link EndMark}. */
        List<ByteBuffer> sources() {
            List<ByteBuffer> sources = new ArrayList<>(batches.size() + 2);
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
     * A completed flush.
     *
     * @param endPosition position after the task's last batch
     * @param fsynced whether everything below that position is fsynced
     */
    public record Result(long endPosition, boolean fsynced) {}

    FlushTask(
            SegmentWriter writer,
            @Nullable Truncation truncation,
            List<Part> parts,
            List<SegmentFile> fsyncs,
            long endPosition,
            int lengthBytes,
            int batchCount,
            int recordCount) {
        this.writer = writer;
        this.truncation = truncation;
        this.parts = parts;
        this.fsyncs = fsyncs;
        this.endPosition = endPosition;
        this.lengthBytes = lengthBytes;
        this.batchCount = batchCount;
        this.recordCount = recordCount;
    }

    /** Position after the last batch. */
    public long endPosition() {
        return endPosition;
    }

    /** Bytes to write. */
    public int lengthBytes() {
        return lengthBytes;
    }

    /** Number of batches to write. */
    public int batchCount() {
        return batchCount;
    }

    /** Number of records in the batches. */
    public int recordCount() {
        return recordCount;
    }

    /** Whether the task fsyncs. */
    public boolean fsyncs() {
        return !fsyncs.isEmpty();
    }

    boolean fsyncs(SegmentFile file) {
        return fsyncs.contains(file);
    }

    /**
     * Writes the batches and fsyncs if required. Blocks on the disk.
     *
     * @throws IOException if any step failed; the task must not be run again
     */
    public Result run() throws IOException {
        if (truncation != null) {
            writer.completeSparse();
            truncation.run();
        }
        for (Part part : parts) {
            writer.write(part, fsyncs());
        }
        for (SegmentFile file : fsyncs) { // in order of position, so that a crash in between leaves no gap
            file.open().fsync();
        }
        return new Result(endPosition, fsyncs());
    }
}
