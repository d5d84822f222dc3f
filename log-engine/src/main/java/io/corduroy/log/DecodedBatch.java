package io.corduroy.log;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Builds a batch with the header, addresses and record count of a stored one, but other records. It is never written. */
public final class DecodedBatch {
    private final RecordBatch stored;
    private final int[] offsets;
    private byte[] bytes;
    private int lengthBytes = BatchFormat.HEADER_BYTES;
    private int count;

    public DecodedBatch(RecordBatch stored, int expectedBytes) {
        this.stored = stored;
        this.offsets = new int[stored.recordCount()];
        this.bytes = new byte[BatchFormat.HEADER_BYTES + expectedBytes];
        System.arraycopy(stored.array(), 0, bytes, 0, BatchFormat.HEADER_BYTES);
    }

    /** Copies the next record from two parts, whose positions are unchanged. */
    public void add(ByteBuffer head, ByteBuffer body) {
        int recordBytes = head.remaining() + body.remaining();
        int end = lengthBytes + BatchFormat.varintBytes(recordBytes) + recordBytes;
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, end + end / 4);
        }
        offsets[count++] = lengthBytes;
        int at = BatchFormat.putVarint(bytes, lengthBytes, recordBytes);
        head.get(head.position(), bytes, at, head.remaining());
        body.get(body.position(), bytes, at + head.remaining(), body.remaining());
        lengthBytes = end;
    }

    /**
     * The batch. Its {@link RecordBatch#lengthBytes()} is the stored one's, and its {@link RecordBatch#bytes()} are meaningless.
     *
     * @throws IllegalStateException if records are missing
     */
    public RecordBatch build() {
        if (count != offsets.length) {
            throw new IllegalStateException(stored + " was decoded to " + count + " records");
        }
        return new RecordBatch(bytes, stored.lengthBytes(), offsets);
    }
}
