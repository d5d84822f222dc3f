package io.corduroy.broker.stream;

import io.corduroy.broker.record.MessageRecord;
import io.corduroy.protocol.stream.StreamCursor;
import io.corduroy.protocol.value.MessageIdentity;
import java.nio.ByteBuffer;

/** Packs messages into one response, in the format of {@link StreamCursor}. */
final class EntryPacker {
    private final int maxBytes;
    private final long fromOffset;
    private final long endOffset;
    private ByteBuffer out = ByteBuffer.allocate(0);
    /** The offset after the last message. */
    private long packedEnd;

    private long coveredEnd;

    /** The end offset only sizes the buffer. It is at most {@link Integer#MAX_VALUE} above the first. */
    EntryPacker(long fromOffset, long endOffset, int maxBytes) {
        this.fromOffset = fromOffset;
        this.endOffset = endOffset;
        this.maxBytes = maxBytes;
        packedEnd = fromOffset;
        coveredEnd = fromOffset;
    }

    /** Adds a message; false if it is not the first and does not fit. */
    boolean add(long offset, MessageRecord record) {
        ByteBuffer message = record.message();
        int length = message.remaining();
        int needed = StreamCursor.MAX_HEAD_BYTES + length;
        if (out.remaining() < needed && !grow(needed, endOffset - offset)) {
            return false;
        }
        boolean times = record.timeToLiveMs() != 0 || record.deliveryTimeMs() != record.timestampMs();
        MessageIdentity forwarded = record.origin().identity().orElse(null);
        int flags = record.priority()
                | (record.persistent() ? StreamCursor.PERSISTENT : 0)
                | (times ? StreamCursor.HAS_TIMES : 0)
                | (forwarded != null ? StreamCursor.HAS_LOG_ID : 0);
        if (offset > packedEnd) {
            out.putInt((int) (packedEnd - offset));
        }
        out.putInt(length).put((byte) flags).putLong(record.timestampMs());
        out.putLong(forwarded == null ? record.producer() : forwarded.producer());
        out.putLong(forwarded == null ? record.sequence() : forwarded.sequence());
        if (times) {
            out.putLong(record.expirationMs()).putLong(record.deliveryTimeMs());
        }
        if (forwarded != null) {
            out.putLong(forwarded.logId());
        }
        out.put(message);
        packedEnd = offset + 1;
        coveredEnd = packedEnd;
        return true;
    }

    /** Skips the offsets below the given one. */
    void skipTo(long offset) {
        coveredEnd = offset;
    }

    /** How many offsets are covered. */
    int count() {
        return (int) (coveredEnd - fromOffset);
    }

    /** The entries. A mostly empty buffer is replaced, because back-pressure counts only what is used. */
    ByteBuffer finish() {
        out.flip();
        return out.limit() < out.capacity() / 4
                ? ByteBuffer.allocate(out.limit()).put(out).flip()
                : out;
    }

    private boolean grow(int needed, long available) {
        if (out.position() > 0 && out.position() + needed > maxBytes) {
            return false;
        }
        long estimate = 2L * out.position() + needed * Math.min(maxBytes, available);
        out = ByteBuffer.allocate((int) Math.max(needed, Math.min(maxBytes, estimate)))
                .put(out.flip());
        return true;
    }
}
