package io.corduroy.broker.stream;

import io.corduroy.broker.record.MessageRecord;
import io.corduroy.protocol.MessageIdentity;
import io.corduroy.protocol.stream.StreamCursor;
import java.nio.ByteBuffer;

/** Packs messages into one response, in the format of {@link StreamCursor}. */
final class EntryPacker {
    private final int maxBytes;
    private final long available;
    private ByteBuffer out = ByteBuffer.allocate(0);
    private int count;
    private int skipped;

    /** @param available how many messages there are to read, which sizes the buffer */
    EntryPacker(int maxBytes, long available) {
        this.maxBytes = maxBytes;
        this.available = available;
    }

    /** Adds a message; false if it is not the first and does not fit. */
    boolean add(MessageRecord record) {
        ByteBuffer message = record.message();
        int length = message.remaining();
        int needed = StreamCursor.MAX_HEAD_BYTES + length;
        if (out.remaining() < needed && !grow(needed)) {
            return false;
        }
        boolean times = record.timeToLiveMs() != 0 || record.deliveryTimeMs() != record.timestampMs();
        MessageIdentity forwarded = record.origin().identity().orElse(null);
        int flags = record.priority()
                | (record.persistent() ? StreamCursor.PERSISTENT : 0)
                | (times ? StreamCursor.HAS_TIMES : 0)
                | (forwarded != null ? StreamCursor.HAS_LOG_ID : 0);
        if (skipped > 0) {
            out.putInt(-skipped);
            skipped = 0;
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
        count++;
        return true;
    }

    /** Skips the next offset. */
    void skip() {
        skipped++;
        count++;
    }

    /** How many offsets are covered. */
    int count() {
        return count;
    }

    /** The entries. A mostly empty buffer is replaced, because back-pressure counts only what is used. */
    ByteBuffer finish() {
        out.flip();
        return out.limit() < out.capacity() / 4
                ? ByteBuffer.allocate(out.limit()).put(out).flip()
                : out;
    }

    private boolean grow(int needed) {
        if (out.position() > 0 && out.position() + needed > maxBytes) {
            return false;
        }
        long estimate = 2L * out.position() + needed * Math.min(maxBytes, available - count);
        out = ByteBuffer.allocate((int) Math.max(needed, Math.min(maxBytes, estimate)))
                .put(out.flip());
        return true;
    }
}
