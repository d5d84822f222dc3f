package io.corduroy.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/** Builds one uncompressed record batch from stored messages with consecutive offsets. */
public final class BatchWriter {

    private static final int HEADER_BYTES = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
    private static final Header[] NO_HEADERS = {};

    private final long baseOffset;
    private final EncodedMessage view = new EncodedMessage();
    private ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES).position(HEADER_BYTES);
    private int count;
    private long baseTimestampMs;
    private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;

    public BatchWriter(long baseOffset) {
        this.baseOffset = baseOffset;
    }

    public long nextOffset() {
        return baseOffset + count;
    }

    public int sizeBytes() {
        return count == 0 ? 0 : out.position();
    }

    /** Makes room in advance, to save copies. */
    public void reserve(int bytes) {
        out = Buffers.withRoom(out, bytes);
    }

    /** Adds the message that lies in a part of a buffer, or returns false if the batch would exceed {@code maxBytes}. */
    public boolean add(long timestampMs, ByteBuffer buffer, int messageAt, int messageBytes, int maxBytes) {
        KafkaRecord record;
        try {
            record = MessageToRecord.decode(view.wrap(buffer, messageAt, messageBytes));
        } catch (MalformedMessageException e) {
            record = MessageToRecord.malformed(buffer.slice(messageAt, messageBytes));
        }
        if (count == 0) {
            baseTimestampMs = Math.max(0, timestampMs);
        }
        long delayMs = timestampMs - baseTimestampMs;
        Header[] headers =
                record.headers().isEmpty() ? NO_HEADERS : record.headers().toArray(NO_HEADERS);
        int bodyBytes = DefaultRecord.sizeOfBodyInBytes(
                count, delayMs, lengthOf(record.key()), lengthOf(record.value()), headers);
        int recordBytes = ByteUtils.sizeOfVarint(bodyBytes) + bodyBytes;
        if (out.position() + recordBytes > maxBytes) {
            return false;
        }
        reserve(recordBytes);
        ByteUtils.writeVarint(bodyBytes, out);
        out.put((byte) 0); // attributes
        ByteUtils.writeVarlong(delayMs, out);
        ByteUtils.writeVarint(count, out);
        writeField(record.key());
        writeField(record.value());
        ByteUtils.writeVarint(headers.length, out);
        for (Header header : headers) {
            writeField(ByteBuffer.wrap(header.key().getBytes(UTF_8)));
            writeField(header.value() == null ? null : ByteBuffer.wrap(header.value()));
        }
        maxTimestampMs = Math.max(maxTimestampMs, timestampMs);
        count++;
        return true;
    }

    /** Ends the batch. */
    public MemoryRecords build() {
        if (count == 0) {
            return MemoryRecords.EMPTY;
        }
        ByteBuffer batch = out.slice(0, out.position());
        DefaultRecordBatch.writeHeader(
                batch,
                baseOffset,
                count - 1,
                batch.limit(),
                RecordBatch.MAGIC_VALUE_V2,
                CompressionType.NONE,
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
        return MemoryRecords.readableRecords(batch.rewind());
    }

    private void writeField(@Nullable ByteBuffer field) {
        ByteUtils.writeVarint(lengthOf(field), out);
        if (field != null) {
            Buffers.append(out, field);
        }
    }

    private static int lengthOf(@Nullable ByteBuffer field) {
        return field == null ? -1 : field.remaining();
    }
}
