package io.corduroy.kafka.record;

import io.corduroy.protocol.message.KafkaBatchDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** A record batch in the form that the log keeps: the producer's records, with a header that fetches can return. */
public final class StoredBatch implements KafkaBatchDecoder {
    /** The limit on expansion, which bounds the time and memory that decoding a batch takes. */
    public static final int MAX_MESSAGE_BYTES = 16 << 20;

    /** From this many records on, storing a batch whole saves work even if it saves no space. */
    static final int MANY_RECORDS = 32;

    /** About what a log batch of its own costs. */
    private static final int OVERHEAD_BYTES = 256;

    private static final int HEADER_BYTES = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;

    /** For the service loader. */
    public StoredBatch() {}

    /** Whether to store a batch whose records take {@code recordBytes} as produced, and {@code messageBytes} as messages. */
    static boolean isWorthwhile(int count, int recordBytes, int messageBytes) {
        return count >= MANY_RECORDS || recordBytes + OVERHEAD_BYTES < messageBytes;
    }

    /** Copies what follows a batch's header, and leaves room for a new one. */
    static ByteBuffer copyOf(ByteBuffer records) {
        return ByteBuffer.allocate(HEADER_BYTES + records.remaining())
                .put(HEADER_BYTES, records, records.position(), records.remaining());
    }

    /**
     * Gives a copy a header without the producer's identity, which fetches do not report: the broker itself removes duplicates and
     * aborted records.
     */
    static ByteBuffer seal(
            ByteBuffer out, CompressionType compression, int count, long baseTimestampMs, long maxTimestampMs) {
        DefaultRecordBatch.writeHeader(
                out,
                0,
                count - 1,
                out.capacity(),
                RecordBatch.MAGIC_VALUE_V2,
                compression,
                TimestampType.CREATE_TIME,
                baseTimestampMs,
                maxTimestampMs,
                RecordBatch.NO_PRODUCER_ID,
                RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE,
                false,
                false,
                false,
                RecordBatch.NO_PARTITION_LEADER_EPOCH,
                count);
        return out.clear();
    }

    @Override
    public ByteBuffer decode(ByteBuffer stored) throws IOException {
        try {
            BatchReader reader = new BatchReader(MAX_MESSAGE_BYTES, MAX_MESSAGE_BYTES, MAX_MESSAGE_BYTES, "", false);
            reader.begin(MemoryRecords.readableRecords(stored.slice()), MAX_MESSAGE_BYTES);
            return reader.convert(() -> false).orElseThrow().messages();
        } catch (ApiException e) {
            throw new IOException("cannot decode a stored Kafka batch: " + e.getMessage(), e);
        }
    }
}
