package io.corduroy.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Cuts consecutive ranges of another log into verified batches. It holds at most one incomplete batch. Not thread-safe. */
public final class BatchAssembler {

    /** The bytes at the start of a batch that identify it: they include its checksum, length, epoch and position. */
    public static final int HEADER_BYTES = BatchFormat.HEADER_BYTES;

    private long position;
    private ByteBuffer partial = ByteBuffer.allocate(HEADER_BYTES);
    private boolean hasHeader;

    /** Begins at the position of a batch. */
    public BatchAssembler(long position) {
        this.position = position;
    }

    /**
     * Consumes the next bytes and returns the batches that they complete.
     *
     * @throws BadBatch if they are not the log's next batches; the assembler is unusable then
     */
    public List<RecordBatch> add(ByteBuffer bytes) throws BadBatch {
        List<RecordBatch> complete = new ArrayList<>();
        while (bytes.hasRemaining()) {
            int taken = Math.min(bytes.remaining(), partial.remaining());
            partial.put(bytes.slice(bytes.position(), taken));
            bytes.position(bytes.position() + taken);
            if (!partial.hasRemaining() && !hasHeader) {
                int length = BatchFormat.checkHeader(partial.array(), 0, Integer.MAX_VALUE, position);
                partial = ByteBuffer.allocate(length).put(partial.flip());
                hasHeader = true;
            }
            if (!partial.hasRemaining()) {
                complete.add(finish());
            }
        }
        return complete;
    }

    private RecordBatch finish() throws BadBatch {
        byte[] batch = partial.array();
        BatchFormat.checkBody(batch, 0, batch.length);
        position += batch.length;
        partial = ByteBuffer.allocate(HEADER_BYTES);
        hasHeader = false;
        return new RecordBatch(batch, batch.length, BatchFormat.recordOffsets(batch, 0, batch.length));
    }
}
