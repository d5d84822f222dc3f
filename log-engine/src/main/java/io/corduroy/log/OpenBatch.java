package io.corduroy.log;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The batch being filled, in the log's shared {@link BatchBuffer}. Sealing gives it a separate array, which is written,
 * cached and read.
 */
final class OpenBatch {
    private final long position;
    private final long epoch;
    private final long baseTimestampMs;
    private final int limitBytes;
    private final Segment segment;

    private final BatchBuffer draft;
    private int lengthBytes = BatchFormat.HEADER_BYTES;
    private int recordCount;
    private boolean fsynced;
    private boolean emptyTail;

    /**
     * @param limitBytes size limit, which only the first record may exceed
     * @param draft used exclusively until this batch is sealed or discarded
     */
    OpenBatch(long position, long epoch, long baseTimestampMs, Segment segment, int limitBytes, BatchBuffer draft) {
        this.position = position;
        this.epoch = epoch;
        this.baseTimestampMs = baseTimestampMs;
        this.segment = segment;
        this.limitBytes = limitBytes;
        this.draft = draft;
    }

    boolean accepts(int recordBytes) {
        return !emptyTail
                && recordCount < BatchFormat.MAX_RECORDS
                && lengthBytes + BatchFormat.varintBytes(recordBytes) + (long) recordBytes <= limitBytes;
    }

    int add(ByteBuffer head, ByteBuffer body, Durability durability) {
        int recordBytes = head.remaining() + body.remaining();
        draft.ensureBytes(lengthBytes + BatchFormat.varintBytes(recordBytes) + recordBytes, limitBytes);
        draft.ensureOffsets(recordCount + 1);
        draft.offsets[recordCount] = lengthBytes;
        byte[] bytes = draft.bytes;
        int at = BatchFormat.putVarint(bytes, lengthBytes, recordBytes);
        head.get(head.position(), bytes, at, head.remaining());
        body.get(body.position(), bytes, at + head.remaining(), body.remaining());
        lengthBytes = at + recordBytes;
        fsynced |= durability == Durability.FSYNCED;
        return recordCount++;
    }

    /** Adds empty records, or returns false if they do not all fit. See {@link PartitionLog#appendEmpty}. */
    boolean addEmpty(int count) {
        if (emptyTail || count > BatchFormat.MAX_RECORDS - recordCount || count > limitBytes - lengthBytes) {
            return false;
        }
        int bytes = Math.min(count, Math.max(1, recordCount + count - lengthBytes));
        draft.ensureBytes(lengthBytes + bytes, limitBytes);
        draft.ensureOffsets(recordCount + count);
        Arrays.fill(draft.bytes, lengthBytes, lengthBytes + bytes, (byte) 0);
        for (int i = 0; i < count; i++) {
            draft.offsets[recordCount + i] = lengthBytes + Math.min(i, bytes - 1);
        }
        recordCount += count;
        lengthBytes += bytes;
        emptyTail = bytes < count;
        return true;
    }

    int recordCount() {
        return recordCount;
    }

    boolean isEmpty() {
        return recordCount == 0;
    }

    long position() {
        return position;
    }

    long endPosition() {
        return position + lengthBytes;
    }

    long baseTimestampMs() {
        return baseTimestampMs;
    }

    Segment segment() {
        return segment;
    }

    /** Completes the header. No record may be added afterwards. */
    RecordBatch seal(long fsyncedPosition, int alignmentBytes) {
        int aligned = (lengthBytes + alignmentBytes - 1) / alignmentBytes * alignmentBytes;
        byte[] bytes = draft.take(lengthBytes, aligned);
        byte flags = (byte) ((fsynced ? BatchFormat.FLAG_FSYNCED : 0) | (emptyTail ? BatchFormat.FLAG_EMPTY_TAIL : 0));
        BatchFormat.writeHeader(bytes, aligned, flags, recordCount, epoch, position, fsyncedPosition, baseTimestampMs);
        return new RecordBatch(bytes, aligned, Arrays.copyOf(draft.offsets, recordCount));
    }
}
