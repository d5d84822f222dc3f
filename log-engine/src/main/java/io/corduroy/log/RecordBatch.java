package io.corduroy.log;

import java.nio.ByteBuffer;

/**
 * A validated batch in memory. Immutable, so any thread may read it.
 *
 * <p>The bytes are shared with the caches and the flush. They are exposed without a copy or a read-only wrapper, which
 * would hide the array from decoders. Writing to them corrupts the log.
 */
public final class RecordBatch {
    private final byte[] bytes;
    private final int lengthBytes;
    private final int[] offsets;

    /** Takes ownership of the array. */
    RecordBatch(byte[] bytes, int lengthBytes, int[] offsets) {
        this.bytes = bytes;
        this.lengthBytes = lengthBytes;
        this.offsets = offsets;
    }

    /**
     * Validates and copies a batch from an untrusted source.
     *
     * @param bytes exactly one batch; its position is unchanged
     * @throws BadBatch if the bytes are not a valid batch
     */
    public static RecordBatch copyOf(ByteBuffer bytes) throws BadBatch {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(bytes.position(), copy);
        if (copy.length < BatchFormat.HEADER_BYTES) {
            throw new BadBatch(copy.length + " bytes", "a batch");
        }
        int length = BatchFormat.checkHeader(copy, 0, copy.length, BatchFormat.position(copy, 0));
        if (length != copy.length) {
            throw new BadBatch("a batch of " + length + " bytes", "one of " + copy.length);
        }
        BatchFormat.checkBody(copy, 0, length);
        return new RecordBatch(copy, length, BatchFormat.recordOffsets(copy, 0, length));
    }

    /** Log position of the first byte. With a record's index, it is that record's permanent address. */
    public long position() {
        return BatchFormat.position(bytes, 0);
    }

    /** Position of the next batch. */
    public long endPosition() {
        return position() + lengthBytes;
    }

    public int lengthBytes() {
        return lengthBytes;
    }

    public long epoch() {
        return BatchFormat.epoch(bytes, 0);
    }

    /** When its first record was appended, milliseconds since 1970. */
    public long baseTimestampMs() {
        return BatchFormat.baseTimestampMs(bytes, 0);
    }

    /** The fsynced position when the batch was sealed, or 0 if unknown. */
    public long fsyncedPosition() {
        return BatchFormat.fsyncedPosition(bytes, 0);
    }

    /** Whether one of its records requires an fsync. */
    public boolean fsynced() {
        return (BatchFormat.flags(bytes, 0) & BatchFormat.FLAG_FSYNCED) != 0;
    }

    public int recordCount() {
        return offsets.length;
    }

    /**
     * The bytes of one record: a view from position 0 to its length, not a copy, never to be written to.
     *
     * @param index from 0 to {@link #recordCount()} - 1
     */
    public ByteBuffer record(int index) {
        return ByteBuffer.wrap(bytes, recordOffset(index), recordLength(index)).slice();
    }

    public int recordLength(int index) {
        return BatchFormat.getVarint(bytes, offsets[index]);
    }

    /** Where in {@link #array()} the record's bytes begin. */
    public int recordOffset(int index) {
        int prefix = offsets[index];
        return prefix + BatchFormat.varintBytes(BatchFormat.getVarint(bytes, prefix));
    }

    /** The array behind {@link #record}, for decoders that work on arrays; it may be longer than the batch. Never write to it. */
    public byte[] array() {
        return bytes;
    }

    /** The batch as stored, header included: a view that must not be modified. */
    public ByteBuffer bytes() {
        return ByteBuffer.wrap(bytes, 0, lengthBytes);
    }

    /** Heap size, for the cache limits. */
    int footprintBytes() {
        return bytes.length + 4 * offsets.length + 64;
    }

    @Override
    public String toString() {
        return "RecordBatch[" + position() + ".." + endPosition() + ", epoch " + epoch() + ", " + recordCount()
                + " records]";
    }
}
