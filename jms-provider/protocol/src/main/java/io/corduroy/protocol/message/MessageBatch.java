package io.corduroy.protocol.message;

import java.nio.ByteBuffer;

/** A cursor over packed messages. Each entry is {@code timestampMs:8 length:4 message}, big endian. */
public final class MessageBatch {
    /** The most messages of one append. A log batch holds 65,535 records, and one of them describes the others. */
    public static final int MAX_MESSAGES = 65_534;

    /** The bytes of an entry before its message. */
    public static final int ENTRY_HEAD_BYTES = Long.BYTES + Integer.BYTES;

    private final ByteBuffer entries;
    private final ByteBuffer message;
    private long timestampMs;

    /** A cursor before the first entry. The buffer's content is shared, and its position is unchanged. */
    public MessageBatch(ByteBuffer entries) {
        this.entries = entries.slice();
        this.message = entries.slice();
    }

    /** Writes an entry. The message's position is unchanged. */
    public static void put(ByteBuffer out, long timestampMs, ByteBuffer message) {
        out.putLong(timestampMs).putInt(message.remaining()).put(message.duplicate());
    }

    /** The number of entries; 0 if the batch is malformed. */
    public static int count(ByteBuffer entries) {
        MessageBatch batch = new MessageBatch(entries);
        int count = 0;
        try {
            while (batch.next()) {
                count++;
            }
            return count;
        } catch (MalformedMessageException e) {
            return 0;
        }
    }

    /**
     * Moves to the next entry.
     *
     * @return false at the end
     * @throws MalformedMessageException if the entry is truncated
     */
    public boolean next() {
        if (!entries.hasRemaining()) {
            return false;
        }
        if (entries.remaining() < ENTRY_HEAD_BYTES) {
            throw new MalformedMessageException("the batch ends within an entry");
        }
        timestampMs = entries.getLong();
        int length = entries.getInt();
        if (length < 0 || length > entries.remaining()) {
            throw new MalformedMessageException(
                    "an entry has " + length + " bytes, but " + entries.remaining() + " are left");
        }
        int start = entries.position();
        message.limit(start + length).position(start);
        entries.position(start + length);
        return true;
    }

    /** The current entry's JMSTimestamp. */
    public long timestampMs() {
        return timestampMs;
    }

    /** The current entry's message, valid until {@link #next}. */
    public ByteBuffer message() {
        return message;
    }
}
