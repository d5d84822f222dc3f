package io.corduroy.broker.record;

import java.nio.ByteBuffer;

/**
 * A BATCH_APPENDED record. Its MESSAGE records follow in the same log batch, so they commit together.
 *
 * <pre>
 * destination count producerId:z producerEpoch:z baseSequence:z maxProducers [1, if it resumes]
 * </pre>
 *
 * @param producerId negative if the batch is not idempotent
 * @param maxProducers the leader's limit for producer states, recorded so that all replicas evict alike
 * @param resumes whether an unknown producer may begin at this sequence
 */
public record BatchRecord(
        int destination,
        int count,
        long producerId,
        int producerEpoch,
        int baseSequence,
        int maxProducers,
        boolean resumes) {
    public static final int MAX_BYTES = 2 + 6 * Varints.MAX_BYTES;

    /** Reads the fields after the type. */
    public static BatchRecord read(ByteBuffer in) {
        return new BatchRecord(
                Varints.getInt(in),
                Varints.getInt(in),
                Varints.getZigzag(in),
                (int) Varints.getZigzag(in),
                (int) Varints.getZigzag(in),
                Varints.getInt(in),
                in.hasRemaining() && in.get() == 1);
    }

    public ByteBuffer encode() {
        ByteBuffer out = ByteBuffer.allocate(MAX_BYTES).put((byte) RecordType.BATCH_APPENDED);
        Varints.put(out, destination);
        Varints.put(out, count);
        Varints.putZigzag(out, producerId);
        Varints.putZigzag(out, producerEpoch);
        Varints.putZigzag(out, baseSequence);
        Varints.put(out, maxProducers);
        if (resumes) {
            out.put((byte) 1);
        }
        return out.flip();
    }

    public boolean isIdempotent() {
        return producerId >= 0;
    }
}
