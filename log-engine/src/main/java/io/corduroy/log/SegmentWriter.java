package io.corduroy.log;

import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates and writes a log's segment files. A segment is {@linkplain SparseSegment sparse} if large, fsynced writes filled
 * most of the one before it. Belongs to the flush in flight, and to the owner's thread between flushes.
 */
final class SegmentWriter {

    private static final int PAGE_BYTES = 4 << 10;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    private final Storage storage;
    private final List<MaintenanceTask.Spare> returned = new ArrayList<>();
    private @Nullable SparseSegment sparse;
    /** The bytes of such writes in the last segment. */
    private long bulkBytes;

    SegmentWriter(Storage storage) {
        this.storage = storage;
    }

    void write(FlushTask.Part part, boolean fsynced) throws IOException {
        if (!part.file().isPlaced()) {
            place(part);
        }
        if (sparse == null) {
            part.file().open().write(part.offset(), fillingNewPage(part));
        } else {
            sparse.write(part);
        }
        long lengthBytes = part.lengthBytes();
        bulkBytes += fsynced && SparseSegment.isBulk(lengthBytes, part.limitOffset()) ? lengthBytes : 0;
    }

    /**
     * Adds zeros to the end of a page that the write enters. The kernel reads an uncached page from the disk before it changes a
     * part of it, and a spare's pages may have left the cache long ago. Holes need no read.
     */
    private static List<ByteBuffer> fillingNewPage(FlushTask.Part part) {
        List<ByteBuffer> sources = part.sources();
        long markEnd = part.offset() + part.lengthBytes() + EndMark.BYTES;
        long end = Math.min(part.limitOffset(), pageEnd(markEnd));
        if (end > Math.max(markEnd, pageEnd(part.offset() + EndMark.BYTES))) {
            sources.add(ByteBuffer.wrap(ZEROS, 0, (int) (end - markEnd)));
        }
        return sources;
    }

    private static long pageEnd(long offset) {
        return (offset + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
    }

    private void place(FlushTask.Part part) throws IOException {
        completeSparse();
        if (part.mayBeSparse() && 2 * bulkBytes > part.limitOffset() && storage.hasSparseFiles()) {
            sparse = SparseSegment.create(
                    storage, part.file(), new MaintenanceTask.Spare(part.placeFrom(), part.limitOffset()));
        }
        part.file().place(part.placeFrom());
        bulkBytes = 0;
    }

    /** Ensures that no segment has holes. */
    void completeSparse() throws IOException {
        MaintenanceTask.Spare unused = sparse == null ? null : sparse.complete();
        sparse = null;
        if (unused != null) {
            returned.add(unused);
        }
    }

    /** The file that a later flush has to complete; null if there is none. */
    @Nullable
    SegmentFile sparseFile() {
        return sparse == null ? null : sparse.file;
    }

    /** Hands over the spares that no longer stand by. */
    void returnSpares(SegmentSpace space) {
        while (!returned.isEmpty()) {
            space.add(returned.remove(0));
        }
    }
}
