package io.corduroy.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Reads a range of the log as it is stored, across segments and without regard to batches. The receiver verifies it with
 * a {@link BatchAssembler}. Immutable. Run it on a reader thread, then call {@link LogReader#onRangeRead} on the
 * owner's thread, whatever the outcome.
 */
public final class RangeRead {

    final List<ReadTask> parts;
    private final UnwrittenBatches unwritten;
    private final long position;
    private final int lengthBytes;

    RangeRead(List<ReadTask> parts, UnwrittenBatches unwritten, long position, int lengthBytes) {
        this.parts = List.copyOf(parts);
        this.unwritten = unwritten;
        this.position = position;
        this.lengthBytes = lengthBytes;
    }

    /** Returns the whole range. Blocks on the disk. */
    public ByteBuffer run() throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(lengthBytes);
        for (ReadTask part : parts) {
            part.readInto(bytes);
        }
        unwritten.complete(bytes, position);
        return bytes.flip();
    }
}
