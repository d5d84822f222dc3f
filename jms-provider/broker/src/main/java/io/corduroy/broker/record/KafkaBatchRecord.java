package io.corduroy.broker.record;

import io.corduroy.log.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A KAFKA_BATCH record. It has a log batch of its own: after a BATCH_APPENDED or KAFKA_BATCH_RELOCATED record, and before one
 * empty record for each of its messages but the first. So every message has an address, and counts in its segment.
 *
 * <pre>
 * destination count producer firstSequence storedMs:z highestTimestampMs:z hasGroups messageBytes kafkaBatch
 * </pre>
 *
 * @param producer with the sequence, the JMSMessageID of the first message
 * @param storedMs when it was first written
 * @param messageBytes the length of the messages that it decodes to
 * @param kafkaBatch opaque to the broker; shared with the log batch
 */
public record KafkaBatchRecord(
        int destination,
        int count,
        long producer,
        long firstSequence,
        long storedMs,
        long highestTimestampMs,
        boolean hasGroups,
        int messageBytes,
        ByteBuffer kafkaBatch) {

    /** The index of this record, and of its first message, in the log batch. */
    public static final int INDEX = 1;

    private static final int MAX_HEAD_BYTES = 2 + 7 * Varints.MAX_BYTES;

    /** The records of a log batch exceed the {@link #bytesPerMessage} of its messages by at most this much. */
    public static final int OVERHEAD_BYTES = BatchRecord.MAX_BYTES + MAX_HEAD_BYTES + 2 * Integer.BYTES;

    /** Whether a log batch holds such a record. False for the decoded form of one that does. */
    public static boolean isIn(RecordBatch batch) {
        return batch.recordCount() > INDEX
                && batch.recordLength(INDEX) > 0
                && batch.array()[batch.recordOffset(INDEX)] == RecordType.KAFKA_BATCH;
    }

    /** Reads the record of a log batch that {@linkplain #isIn has one}. */
    public static KafkaBatchRecord of(RecordBatch batch) {
        return read(batch.record(INDEX).position(1), batch.recordCount());
    }

    /** Finds the record among those of a log batch, each of which follows its length. */
    public static Optional<KafkaBatchRecord> among(int recordCount, ByteBuffer records) {
        if (recordCount <= INDEX) {
            return Optional.empty();
        }
        ByteBuffer in = records.slice();
        int firstBytes = Varints.getInt(in);
        int length = Varints.getInt(in.position(in.position() + firstBytes));
        in.limit(in.position() + length);
        return length > 0 && in.get() == RecordType.KAFKA_BATCH ? Optional.of(read(in, recordCount)) : Optional.empty();
    }

    private static KafkaBatchRecord read(ByteBuffer in, int recordCount) {
        KafkaBatchRecord record = new KafkaBatchRecord(
                Varints.getInt(in),
                Varints.getInt(in),
                Varints.get(in),
                Varints.get(in),
                Varints.getZigzag(in),
                Varints.getZigzag(in),
                Varints.get(in) != 0,
                Varints.getInt(in),
                in.slice());
        if (INDEX + record.count != recordCount) {
            throw new MalformedRecordException(
                    "a Kafka batch of " + record.count + " messages does not fill its log batch");
        }
        return record;
    }

    /** Everything before {@link #kafkaBatch}. */
    public ByteBuffer head() {
        ByteBuffer out = ByteBuffer.allocate(MAX_HEAD_BYTES).put((byte) RecordType.KAFKA_BATCH);
        Varints.put(out, destination);
        Varints.put(out, count);
        Varints.put(out, producer);
        Varints.put(out, firstSequence);
        Varints.putZigzag(out, storedMs);
        Varints.putZigzag(out, highestTimestampMs);
        Varints.put(out, hasGroups ? 1 : 0);
        Varints.put(out, messageBytes);
        return out.flip();
    }

    /** An upper bound of the bytes that all records of its log batch take. */
    public int logBytes() {
        return logBytes(kafkaBatch, count);
    }

    /** The same, before the record exists. */
    public static int logBytes(ByteBuffer kafkaBatch, int count) {
        return OVERHEAD_BYTES + kafkaBatch.remaining() + count;
    }

    /** What each message counts for in size limits. */
    public int bytesPerMessage() {
        return 1 + (kafkaBatch.remaining() + count - 1) / count;
    }

    /** The KAFKA_BATCH_RELOCATED record that precedes a copy. */
    public static ByteBuffer relocation(long firstOffset) {
        ByteBuffer out = ByteBuffer.allocate(1 + Varints.MAX_BYTES).put((byte) RecordType.KAFKA_BATCH_RELOCATED);
        Varints.put(out, firstOffset);
        return out.flip();
    }
}
