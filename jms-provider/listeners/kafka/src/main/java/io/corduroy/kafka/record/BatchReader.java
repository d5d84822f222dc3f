package io.corduroy.kafka.record;

import io.corduroy.protocol.message.BatchSummary;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.message.MessageEncoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/** Validates and converts the record batches of one Produce request. */
public final class BatchReader {

    private static final int MAX_HEADERS = 10_000;
    private static final int MIN_RECORD_BYTES = 7;
    private static final int PLAIN_RECORDS_PER_STEP = 64;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** An entry's head, the message's flags and the length of its group ID. */
    private static final int MAX_PLAIN_HEAD_BYTES = MessageBatch.ENTRY_HEAD_BYTES + 4;

    private final Decompression decompression;
    private final int maxBatchBytes;
    private final int wholeBytes;
    private final String sender;
    private final boolean stores;

    // The batch that is being converted.
    private ByteBuffer in = NOTHING;
    private ByteBuffer out = NOTHING;

    /** Its records as they came; empty if it cannot be stored so. */
    private ByteBuffer produced = NOTHING;
    /** Holds those records after room for a header, unless the input is shared. */
    private ByteBuffer copy = NOTHING;

    private CompressionType compression = CompressionType.NONE;
    private long maxTimestampMs;
    private boolean sharesInput;
    private long baseTimestampMs;
    private long producerId;
    private int producerEpoch;
    private int baseSequence;
    private boolean transactional;
    private boolean hasLargeRecord;
    private int recordCount;
    private int recordsLeft;
    private int expectedBytes;

    /**
     * A reader for one request.
     *
     * @param maxBytes a further limit for a compressed batch, after decompression
     * @param maxBatchBytes the limit for one batch, after decompression and again after conversion
     * @param wholeBytes a longer record is {@linkplain ProducedBatch#hasLargeRecord reported}
     * @param sender the value of JMSXUserID; empty for none
     */
    public BatchReader(int maxBytes, int maxBatchBytes, int wholeBytes, String sender) {
        this(maxBytes, maxBatchBytes, wholeBytes, sender, sender.isEmpty());
    }

    /** @param stores whether a result may include the batch as a {@link StoredBatch} */
    BatchReader(int maxBytes, int maxBatchBytes, int wholeBytes, String sender, boolean stores) {
        this.stores = stores;
        this.maxBatchBytes = Math.min(maxBatchBytes, StoredBatch.MAX_MESSAGE_BYTES);
        this.decompression = new Decompression(maxBytes, this.maxBatchBytes);
        this.wholeBytes = wholeBytes;
        this.sender = sender;
    }

    /**
     * Checks and decompresses the records of one partition.
     *
     * @return false if they have more than {@code allowedBytes}; the call can be repeated with more
     * @throws ApiException with the error for this partition
     */
    public boolean begin(MemoryRecords records, int allowedBytes) {
        try {
            DefaultRecordBatch batch = onlyBatch(records);
            int count = batch.countOrNull();
            require(count > 0 && batch.lastOffset() - batch.baseOffset() + 1 == count, "its record count is wrong");
            if (count > MessageBatch.MAX_MESSAGES) {
                throw Errors.MESSAGE_TOO_LARGE.exception("a batch has " + count + " records, the limit is "
                        + MessageBatch.MAX_MESSAGES + "; lower batch.size, or send fewer records at once");
            }
            ByteBuffer body = records.buffer()
                    .slice()
                    .position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD)
                    .slice();
            ByteBuffer plain = decompression.apply(batch.compressionType(), body.slice(), allowedBytes);
            if (plain == null) {
                return false;
            }
            require(count <= plain.remaining() / MIN_RECORD_BYTES, "its record count is wrong");
            expectedBytes =
                    (int) Math.min(maxBatchBytes, plain.remaining() + (long) count * MessageBatch.ENTRY_HEAD_BYTES);
            in = plain;
            out = NOTHING;
            // Kafka's header cannot be written with a lower base timestamp.
            boolean storable = stores && batch.baseTimestamp() >= RecordBatch.NO_TIMESTAMP;
            produced = storable ? body : NOTHING;
            compression = batch.compressionType();
            maxTimestampMs = RecordBatch.NO_TIMESTAMP;
            sharesInput = true;
            baseTimestampMs = batch.baseTimestamp();
            producerId = batch.hasProducerId() ? batch.producerId() : RecordBatch.NO_PRODUCER_ID;
            producerEpoch = batch.hasProducerId() ? batch.producerEpoch() : 0;
            baseSequence = batch.hasProducerId() ? batch.baseSequence() : 0;
            recordCount = count;
            transactional = batch.isTransactional();
            hasLargeRecord = false;
            recordsLeft = count;
            return true;
        } catch (IOException | RuntimeException e) {
            throw invalid(e);
        }
    }

    /**
     * Ends the batch that has begun without converting it, if it has only {@link PlainRecords} and is worth storing whole.
     *
     * @return empty if it has to be {@linkplain #convert converted}; the batch shares no bytes with the request
     */
    public Optional<ProducedBatch> summarize() {
        if (!produced.hasRemaining()
                || recordsLeft < recordCount
                || (compression == CompressionType.NONE && recordCount < StoredBatch.MANY_RECORDS)) {
            return Optional.empty();
        }
        copyInput();
        PlainRecords plain = new PlainRecords(in, baseTimestampMs, wholeBytes);
        if (!plain.scan(recordCount)
                || plain.messageBytes() > maxBatchBytes
                || !StoredBatch.isWorthwhile(recordCount, produced.remaining(), plain.messageBytes())) {
            return Optional.empty();
        }
        ByteBuffer stored =
                StoredBatch.seal(copy, compression, recordCount, baseTimestampMs, plain.highestTimestampMs());
        BatchSummary summary = plain.summary(converter(in, recordCount, baseTimestampMs, plain.messageBytes()));
        dropBuffers();
        return Optional.of(new ProducedBatch(
                producerId,
                producerEpoch,
                baseSequence,
                recordCount,
                transactional,
                NOTHING,
                Optional.of(stored),
                Optional.of(summary),
                false));
    }

    /** Converts validated records later, without decompressing them again. */
    private static Supplier<ByteBuffer> converter(
            ByteBuffer records, int count, long baseTimestampMs, int messageBytes) {
        return () -> {
            BatchReader reader = new BatchReader(messageBytes, messageBytes, Integer.MAX_VALUE, "", false);
            reader.in = records.slice();
            reader.baseTimestampMs = baseTimestampMs;
            reader.recordCount = count;
            reader.recordsLeft = count;
            reader.expectedBytes = messageBytes + MAX_PLAIN_HEAD_BYTES;
            return reader.convert(() -> false).orElseThrow().messages();
        };
    }

    /**
     * Converts records of the batch that has begun, until it ends or it is time to stop.
     *
     * @return empty if records are left; the batch shares no bytes with the request
     * @throws ApiException with the error for this partition
     */
    public Optional<ProducedBatch> convert(BooleanSupplier mustStop) {
        try {
            if (recordsLeft == recordCount) {
                out = ByteBuffer.allocate(expectedBytes);
            }
            while (recordsLeft > 0) {
                boolean plain = readRecord();
                recordsLeft--;
                if (recordsLeft > 0
                        && (!plain || recordsLeft % PLAIN_RECORDS_PER_STEP == 0)
                        && mustStop.getAsBoolean()) {
                    return Optional.empty();
                }
            }
            require(!in.hasRemaining(), "bytes follow its last record");
            ProducedBatch batch = new ProducedBatch(
                    producerId,
                    producerEpoch,
                    baseSequence,
                    recordCount,
                    transactional,
                    out.flip(),
                    stored(),
                    Optional.empty(),
                    hasLargeRecord);
            dropBuffers();
            return Optional.of(batch);
        } catch (RuntimeException e) {
            throw invalid(e);
        }
    }

    private Optional<ByteBuffer> stored() {
        return produced.hasRemaining() && StoredBatch.isWorthwhile(recordCount, produced.remaining(), out.limit())
                ? Optional.of(StoredBatch.seal(
                        sharesInput ? StoredBatch.copyOf(produced) : copy,
                        compression,
                        recordCount,
                        baseTimestampMs,
                        maxTimestampMs))
                : Optional.empty();
    }

    /** The memory that the batch which has begun takes. */
    public long bufferBytes() {
        return (long) in.capacity() + Math.max(expectedBytes, out.capacity()) + produced.capacity();
    }

    /** The number of records in the batch that has begun. */
    public int recordCount() {
        return recordCount;
    }

    /** Makes the batch that has begun independent of the request's buffer. */
    public void copyInput() {
        if (sharesInput) {
            sharesInput = false;
            copy = StoredBatch.copyOf(produced);
            produced = copy.slice(DefaultRecordBatch.RECORD_BATCH_OVERHEAD, produced.remaining());
            if (compression == CompressionType.NONE) {
                in = produced.hasRemaining()
                        ? produced.slice().position(in.position())
                        : ByteBuffer.wrap(Buffers.toArray(in));
            }
        }
    }

    private ApiException invalid(Exception cause) {
        dropBuffers();
        return cause instanceof ApiException known
                ? known
                : new InvalidRecordException("invalid record batch: " + cause, cause);
    }

    private void dropBuffers() {
        copy = NOTHING;
        in = NOTHING;
        out = NOTHING;
        produced = NOTHING;
    }

    private static DefaultRecordBatch onlyBatch(MemoryRecords records) {
        if (!(records.firstBatch() instanceof DefaultRecordBatch batch)
                || batch.sizeInBytes() != records.sizeInBytes()) {
            throw new InvalidRecordException("a partition's records must be exactly one batch of format version 2");
        }
        batch.ensureValid();
        require(batch.timestampType() == TimestampType.CREATE_TIME, "a producer cannot set LogAppendTime");
        require(!batch.isControlBatch(), "a producer cannot send control records");
        require(!batch.isTransactional() || batch.hasProducerId(), "it is transactional but has no producer ID");
        require(
                !batch.hasProducerId() || (batch.baseSequence() >= 0 && batch.producerEpoch() >= 0),
                "its sequence or epoch is negative");
        return batch;
    }

    /** Returns whether it was a plain one, which costs little. */
    private boolean readRecord() {
        int length = ByteUtils.readVarint(in);
        hasLargeRecord |= length > wholeBytes;
        int start = in.position();
        in.get(); // attributes, unused
        long timestampMs = baseTimestampMs + ByteUtils.readVarlong(in);
        if (timestampMs < RecordBatch.NO_TIMESTAMP) {
            throw Errors.INVALID_TIMESTAMP.exception("timestamp " + timestampMs + " is negative");
        }
        maxTimestampMs = Math.max(maxTimestampMs, timestampMs);
        if (ByteUtils.readVarint(in) != recordCount - recordsLeft) {
            produced = NOTHING; // consumers would take its offset deltas for true
        }

        int fieldsAt = in.position();
        boolean plain = sender.isEmpty() && copyPlain(timestampMs, start + length);
        if (!plain) {
            in.position(fieldsAt);
            KafkaRecord record = new KafkaRecord(readField(in), readField(in), readHeaders(in));
            require(in.position() - start == length, "a record's length is wrong");
            ByteBuffer message = RecordToMessage.encode(record, sender);
            out = Buffers.withRoom(out, MessageBatch.ENTRY_HEAD_BYTES + message.remaining());
            MessageBatch.put(out, timestampMs, message);
        }

        if (out.position() > maxBatchBytes) {
            throw decompression.batchTooLarge();
        }
        return plain;
    }

    /** Converts a well-formed record that has a value, no headers, and no key or a group ID. False for any other. */
    private boolean copyPlain(long timestampMs, int end) {
        ByteBuffer key = readField(in);
        int valueBytes = ByteUtils.readVarint(in);
        int valueAt = in.position();
        if (valueBytes < 0
                || end > in.limit()
                || (long) valueAt + valueBytes + 1 != end
                || in.get(end - 1) != 0
                || (key != null && !RecordToMessage.isGroupId(key))) {
            return false;
        }
        int keyBytes = key == null ? 0 : key.remaining();
        ByteBuffer to = Buffers.withRoom(out, MAX_PLAIN_HEAD_BYTES + keyBytes + valueBytes);
        int messageAt = to.position() + MessageBatch.ENTRY_HEAD_BYTES;
        MessageEncoder.putBytesHeader(to.position(messageAt), key);
        int bodyAt = to.position();
        in.get(valueAt, to.array(), to.arrayOffset() + bodyAt, valueBytes).position(end);
        to.putLong(messageAt - MessageBatch.ENTRY_HEAD_BYTES, timestampMs)
                .putInt(messageAt - Integer.BYTES, bodyAt + valueBytes - messageAt)
                .position(bodyAt + valueBytes);
        out = to;
        return true;
    }

    private static List<Header> readHeaders(ByteBuffer in) {
        int count = ByteUtils.readVarint(in);
        if (count == 0) {
            return List.of();
        }
        require(count > 0 && count <= MAX_HEADERS, "a record has more than " + MAX_HEADERS + " headers");
        List<Header> headers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ByteBuffer name = readField(in);
            require(name != null && Buffers.isUtf8(name), "a header's name is not UTF-8");
            headers.add(new RecordHeader(name, readField(in)));
        }
        return headers;
    }

    private static @Nullable ByteBuffer readField(ByteBuffer in) {
        int length = ByteUtils.readVarint(in);
        if (length < 0) {
            return null;
        }
        ByteBuffer field = in.slice(in.position(), length);
        in.position(in.position() + length);
        return field;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new InvalidRecordException("invalid record batch: " + problem);
        }
    }
}
