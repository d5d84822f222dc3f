package io.corduroy.kafka.record;

import io.corduroy.protocol.message.BatchSummary;
import io.corduroy.protocol.message.MessageBatch;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * Validates and measures the most common records without converting them: those with a value, no headers, and no key or an ASCII
 * one. It rejects nothing itself. {@link BatchReader} converts any other batch, and finds the error if there is one.
 */
final class PlainRecords {

    /** Stands for a varint that is truncated or unusually long. */
    private static final int UNREADABLE = Integer.MIN_VALUE;

    private static final int MAX_VARINT_BITS = 28;
    private static final int ONE_BYTE_LENGTHS = 128;

    private final byte[] in;
    private final int end;
    private final long baseTimestampMs;
    private final int maxRecordBytes;
    private int at;
    private int count;
    private int messageBytes;
    private int keyedCount;
    private int keyBytes;
    private int longestBytes;
    private long lowestTimestampMs = -1;
    private long highestTimestampMs = -1;

    /** Takes a heap buffer, whose position is unchanged. */
    PlainRecords(ByteBuffer records, long baseTimestampMs, int maxRecordBytes) {
        in = records.array();
        this.baseTimestampMs = baseTimestampMs;
        this.maxRecordBytes = maxRecordBytes;
        at = records.arrayOffset() + records.position();
        end = at + records.remaining();
    }

    /** Whether the buffer holds exactly so many records, all of them plain and valid. */
    boolean scan(int recordCount) {
        while (count < recordCount && scanRecord()) {
            count++;
        }
        return count == recordCount && at == end;
    }

    private boolean scanRecord() {
        int length = varint();
        if (length <= 0 || length > maxRecordBytes || length > end - at) {
            return false;
        }
        int headersAt = at + length - 1;
        at++; // attributes, unused
        int delayMs = varint();
        long timestampMs = baseTimestampMs + delayMs;
        if (delayMs == UNREADABLE || timestampMs < -1 || varint() != count) {
            return false;
        }
        int keyLength = varint();
        if (keyLength != -1 && !skipKey(keyLength, headersAt)) {
            return false;
        }
        int valueLength = varint();
        if (valueLength < 0 || valueLength != headersAt - at || in[headersAt] != 0) {
            return false;
        }
        at = headersAt + 1;
        measure(timestampMs, Math.max(0, keyLength), valueLength);
        return true;
    }

    private boolean skipKey(int length, int limit) {
        if (length <= 0 || length > RecordToMessage.MAX_GROUP_ID_BYTES || length > limit - at) {
            return false;
        }
        int bits = 0;
        for (int i = 0; i < length; i++) {
            bits |= in[at + i];
        }
        at += length;
        return bits >= 0;
    }

    private void measure(long timestampMs, int keyLength, int valueLength) {
        int headBytes = keyLength == 0 ? 1 : keyLength < ONE_BYTE_LENGTHS ? 3 : 4; // flags, and the key's length
        int bytes = headBytes + keyLength + valueLength;
        messageBytes += MessageBatch.ENTRY_HEAD_BYTES + bytes;
        keyedCount += keyLength > 0 ? 1 : 0;
        keyBytes += keyLength;
        longestBytes = Math.max(longestBytes, BatchSummary.chargedBytes(bytes, keyLength));
        highestTimestampMs = Math.max(highestTimestampMs, timestampMs);
        if (Long.compareUnsigned(timestampMs, lowestTimestampMs) < 0) { // -1 is the highest
            lowestTimestampMs = timestampMs;
        }
    }

    /** Most have one or two bytes. */
    private int varint() {
        int from = at;
        if (from + 1 >= end || (in[from] & in[from + 1]) < 0) {
            return longVarint();
        }
        int zigzag = in[from++];
        if (zigzag < 0) {
            zigzag = (zigzag & 0x7f) | in[from++] << 7;
        }
        at = from;
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    private int longVarint() {
        int zigzag = 0;
        for (int shift = 0; shift < MAX_VARINT_BITS && at < end; shift += 7) {
            int next = in[at++];
            zigzag |= (next & 0x7f) << shift;
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
        return UNREADABLE;
    }

    int messageBytes() {
        return messageBytes;
    }

    long highestTimestampMs() {
        return highestTimestampMs;
    }

    BatchSummary summary(Supplier<ByteBuffer> messages) {
        return new BatchSummary(
                count,
                messageBytes,
                keyedCount,
                keyBytes,
                longestBytes,
                lowestTimestampMs,
                highestTimestampMs,
                messages);
    }
}
