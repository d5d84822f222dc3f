package io.corduroy.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.message.PlainMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/**
 * Builds uncompressed record batches from stored messages, whose offsets may have gaps. A gap at the end becomes a COMMIT
 * control batch at its last offset, which clients skip. Without it librdkafka never reaches the end of the partition, and
 * kafkajs does not advance over an empty batch.
 *
 * <p>A stored batch is copied as it is, between those that are built.
 *
 * <p>With LogAppendTime, clients give all records of a batch its timestamp, so each new timestamp begins another batch.
 */
public final class BatchWriter {

    private static final int HEADER_BYTES = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;

    private static final EndTransactionMarker COMMIT = new EndTransactionMarker(ControlRecordType.COMMIT, 0);
    private static final int MARKER_BYTES = marker(0).sizeInBytes();

    private final PlainMessage plain = new PlainMessage();
    private final EncodedMessage view = new EncodedMessage();
    private ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES).position(HEADER_BYTES);
    private final TimestampType timestampType;

    /** Where the last batch begins. The following fields describe it. */
    private int batchAt;

    private int count;
    private long baseOffset;
    private int lastOffsetDelta;
    private long nextOffset;
    private boolean endsInGap;
    private long baseTimestampMs;
    private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;

    public BatchWriter(long fromOffset, boolean logAppendTime) {
        nextOffset = fromOffset;
        timestampType = logAppendTime ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME;
    }

    public long nextOffset() {
        return nextOffset;
    }

    public int sizeBytes() {
        return recordBytes() + (endsInGap ? MARKER_BYTES : 0);
    }

    private int recordBytes() {
        return count == 0 ? batchAt : out.position();
    }

    /** Makes room in advance, to save copies. */
    public void reserve(int bytes) {
        out = Buffers.withRoom(out, bytes);
    }

    /** Continues in an empty buffer, which is replaced if it turns out too small. */
    public void moveTo(ByteBuffer buffer) {
        out = buffer.put(out.flip());
    }

    /** Adds the message that lies in a part of an array, or returns false if the batch would exceed {@code maxBytes}. */
    public boolean add(long offset, long timestampMs, byte[] bytes, int messageAt, int messageBytes, int maxBytes) {
        if (timestampType == TimestampType.LOG_APPEND_TIME && count > 0 && timestampMs != maxTimestampMs) {
            beginBatch();
        }
        if (count == 0) {
            baseOffset = offset;
            baseTimestampMs = Math.max(0, timestampMs);
        } else if (offset - baseOffset > Integer.MAX_VALUE) {
            return false;
        }
        int offsetDelta = (int) (offset - baseOffset);
        long delayMs = timestampMs - baseTimestampMs;
        boolean added = plain.wrap(bytes, messageAt, messageBytes)
                ? addPlain(offsetDelta, delayMs, bytes, messageAt + messageBytes, maxBytes)
                : add(offsetDelta, delayMs, decode(ByteBuffer.wrap(bytes, messageAt, messageBytes)), maxBytes);
        if (added) {
            maxTimestampMs = Math.max(maxTimestampMs, timestampMs);
            count++;
            lastOffsetDelta = offsetDelta;
            nextOffset = offset + 1;
            endsInGap = false;
        }
        return added;
    }

    /** Adds a {@link StoredBatch}, or returns false if the result would exceed {@code maxBytes} or repeat an offset. */
    public boolean addStored(long offset, int recordCount, ByteBuffer stored, int maxBytes) {
        if (stored.remaining() > maxBytes - recordBytes() || (offset < nextOffset && sizeBytes() > 0)) {
            return false;
        }
        if (count > 0) {
            beginBatch();
        }
        reserve(stored.remaining());
        Buffers.append(out.position(batchAt), stored);
        out.putLong(batchAt, offset); // outside the checksum
        batchAt = out.position();
        out.position(batchAt + HEADER_BYTES);
        nextOffset = offset + recordCount;
        endsInGap = false;
        return true;
    }

    private void beginBatch() {
        writeHeader();
        batchAt = out.position();
        reserve(HEADER_BYTES);
        out.position(batchAt + HEADER_BYTES);
        count = 0;
        maxTimestampMs = RecordBatch.NO_TIMESTAMP;
    }

    /** Covers the gap up to an offset, unless the result would exceed {@code maxBytes}. */
    public void skipTo(long offset, int maxBytes) {
        if (offset > nextOffset && (endsInGap || MARKER_BYTES <= maxBytes - recordBytes())) {
            nextOffset = offset;
            endsInGap = true;
        }
    }

    private static MemoryRecords marker(long offset) {
        return MemoryRecords.withEndTransactionMarker(
                offset, RecordBatch.NO_TIMESTAMP, RecordBatch.NO_PARTITION_LEADER_EPOCH, 0, (short) 0, COMMIT);
    }

    private boolean addPlain(int offsetDelta, long delayMs, byte[] bytes, int end, int maxBytes) {
        int keyBytes = plain.groupIdBytes();
        int valueBytes = end - plain.bodyAt();
        int at = begin(offsetDelta, delayMs, sizeOfField(keyBytes) + sizeOfField(valueBytes) + 1, maxBytes);
        if (at < 0) {
            return false;
        }
        ByteBuffer to = out;
        at = putVarint(to, at, keyBytes);
        if (keyBytes > 0) {
            to.put(at, bytes, plain.groupIdAt(), keyBytes);
            at += keyBytes;
        }
        at = putVarint(to, at, valueBytes);
        to.put(at, bytes, plain.bodyAt(), valueBytes);
        to.position(putVarint(to, at + valueBytes, 0)); // no headers
        return true;
    }

    private KafkaRecord decode(ByteBuffer message) {
        try {
            return MessageToRecord.decode(view.wrap(message));
        } catch (MalformedMessageException e) {
            return MessageToRecord.malformed(message);
        }
    }

    private boolean add(int offsetDelta, long delayMs, KafkaRecord record, int maxBytes) {
        int fieldBytes = sizeOfField(lengthOf(record.key()))
                + sizeOfField(lengthOf(record.value()))
                + ByteUtils.sizeOfVarint(record.headers().size());
        List<@Nullable ByteBuffer> headerFields = new ArrayList<>();
        for (Header header : record.headers()) {
            headerFields.add(ByteBuffer.wrap(header.key().getBytes(UTF_8)));
            headerFields.add(header.value() == null ? null : ByteBuffer.wrap(header.value()));
        }
        for (ByteBuffer field : headerFields) {
            fieldBytes += sizeOfField(lengthOf(field));
        }
        int at = begin(offsetDelta, delayMs, fieldBytes, maxBytes);
        if (at < 0) {
            return false;
        }
        out.position(at);
        writeField(record.key());
        writeField(record.value());
        ByteUtils.writeVarint(record.headers().size(), out);
        headerFields.forEach(this::writeField);
        return true;
    }

    /** Makes room for a record and writes what precedes its key. Returns the key's index, or -1 if it does not fit. */
    private int begin(int offsetDelta, long delayMs, int fieldBytes, int maxBytes) {
        int bodyBytes = 1 + ByteUtils.sizeOfVarlong(delayMs) + ByteUtils.sizeOfVarint(offsetDelta) + fieldBytes;
        int recordBytes = ByteUtils.sizeOfVarint(bodyBytes) + bodyBytes;
        if (recordBytes > maxBytes - out.position()) {
            return -1;
        }
        if (recordBytes > out.remaining()) {
            reserve(recordBytes);
        }
        ByteBuffer to = out;
        int at = putVarint(to, to.position(), bodyBytes);
        to.put(at, (byte) 0); // attributes
        return putVarint(to, putVarint(to, at + 1, delayMs), offsetDelta);
    }

    /** Ends the batch. */
    public MemoryRecords build() {
        if (recordBytes() == 0) {
            return endsInGap ? marker(nextOffset - 1) : MemoryRecords.EMPTY;
        }
        if (endsInGap) {
            reserve(MARKER_BYTES);
            out.put(recordBytes(), marker(nextOffset - 1).buffer(), 0, MARKER_BYTES);
        }
        if (count > 0) {
            writeHeader();
        }
        return MemoryRecords.readableRecords(out.slice(0, sizeBytes()));
    }

    private void writeHeader() {
        ByteBuffer batch = out.slice(batchAt, out.position() - batchAt);
        DefaultRecordBatch.writeHeader(
                batch,
                baseOffset,
                lastOffsetDelta,
                batch.limit(),
                RecordBatch.MAGIC_VALUE_V2,
                CompressionType.NONE,
                timestampType,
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
    }

    private void writeField(@Nullable ByteBuffer field) {
        ByteUtils.writeVarint(lengthOf(field), out);
        if (field != null) {
            Buffers.append(out, field);
        }
    }

    /** Writes a zigzag varint and returns the index after it. */
    private static int putVarint(ByteBuffer to, int index, long value) {
        int at = index;
        long rest = (value << 1) ^ (value >> 63);
        while ((rest & ~0x7fL) != 0) {
            to.put(at++, (byte) (rest | 0x80));
            rest >>>= 7;
        }
        to.put(at, (byte) rest);
        return at + 1;
    }

    private static int sizeOfField(int lengthBytes) {
        return ByteUtils.sizeOfVarint(lengthBytes) + Math.max(0, lengthBytes);
    }

    private static int lengthOf(@Nullable ByteBuffer field) {
        return field == null ? -1 : field.remaining();
    }
}
