package io.corduroy.broker.record;

import java.nio.ByteBuffer;

/** Reads CHUNK records, which hold the chunks of a large message. An instance is reused. */
public final class BodyChunkRecord {
    /** Maximum header length. */
    public static final int MAX_HEAD_BYTES = 1 + 3 * Varints.MAX_BYTES;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private long producer;
    private long sequence;
    private int chunk;
    private ByteBuffer bytes = NOTHING;

    public BodyChunkRecord() {}

    /**
     * Reads an original or relocated record.
     *
     * @param record the whole record; its position is left at the chunk's bytes
     * @throws MalformedRecordException if it is not a CHUNK record
     */
    public void read(ByteBuffer record) {
        RelocatedRecord.skipHead(record);
        if (!record.hasRemaining() || record.get() != RecordType.CHUNK) {
            throw new MalformedRecordException("not a chunk record");
        }
        producer = Varints.get(record);
        sequence = Varints.get(record);
        chunk = Varints.getInt(record);
        bytes = record;
    }

    static void putHead(ByteBuffer out, long producer, long sequence, int chunk) {
        out.put((byte) RecordType.CHUNK);
        Varints.put(out, producer);
        Varints.put(out, sequence);
        Varints.put(out, chunk);
    }

    public long producer() {
        return producer;
    }

    /** The sequence of the send that it belongs to. */
    public long sequence() {
        return sequence;
    }

    /** The chunk's index in the body, from 0. */
    public int chunk() {
        return chunk;
    }

    /** The chunk's bytes, from position to limit, shared with the batch. */
    public ByteBuffer bytes() {
        return bytes;
    }
}
