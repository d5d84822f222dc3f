package io.corduroy.protocol.stream;

import io.corduroy.protocol.value.MessageIdentity;
import java.nio.ByteBuffer;

/**
 * Iterates over the messages of a read response without allocating. Each entry is, big endian:
 *
 * <pre>
 * messageBytes:4 flags:1 timestampMs:8 producer:8 sequence:8 [expirationMs:8 deliveryTimeMs:8] [logId:8] message
 * flags: 0x0f priority, 0x10 persistent, 0x20 the two times are present, 0x40 the log ID is present
 * </pre>
 *
 * <p>An entry may be preceded by a negative int: that many offsets are gaps or were skipped by a selector.
 */
public final class StreamCursor {
    /** The bytes that every entry has before its message. */
    public static final int HEAD_BYTES = 29;

    /** The most bytes that an entry has before its message. */
    public static final int MAX_HEAD_BYTES = Integer.BYTES + HEAD_BYTES + 3 * Long.BYTES;

    /** Flag: the message was sent as PERSISTENT. */
    public static final int PERSISTENT = 0x10;

    /** Flag: the entry has an expiration and a delivery time. */
    public static final int HAS_TIMES = 0x20;

    /** Flag: the message was first stored in another log, whose ID is part of its JMSMessageID. */
    public static final int HAS_LOG_ID = 0x40;

    private static final int PRIORITY_MASK = 0x0f;
    private static final int FLAGS_AT = 4;
    private static final int TIMESTAMP_AT = 5;
    private static final int PRODUCER_AT = 13;
    private static final int SEQUENCE_AT = 21;

    private final ByteBuffer buffer;
    private long offset;
    private int entryAt;
    private int flags;
    private int messageAt;
    private int messageBytes;

    /** Starts before the first entry. The buffer's position is not changed. */
    public StreamCursor(ByteBuffer messages, long firstOffset) {
        buffer = messages;
        offset = firstOffset - 1;
        messageAt = messages.position();
    }

    /**
     * Moves to the next entry.
     *
     * @return false at the end
     * @throws IllegalArgumentException if the entry is malformed
     */
    public boolean next() {
        int at = messageAt + messageBytes;
        if (at == buffer.limit()) {
            return false;
        }
        offset++;
        if (buffer.limit() - at >= Integer.BYTES && buffer.getInt(at) < 0) {
            offset -= buffer.getInt(at);
            at += Integer.BYTES;
        }
        if (buffer.limit() - at < HEAD_BYTES) {
            throw malformed();
        }
        entryAt = at;
        flags = buffer.get(at + FLAGS_AT);
        messageBytes = buffer.getInt(at);
        messageAt = at + HEAD_BYTES + (has(HAS_TIMES) ? 2 * Long.BYTES : 0) + (has(HAS_LOG_ID) ? Long.BYTES : 0);
        if (flags < 0 || priority() > 9 || messageBytes < 0 || messageBytes > buffer.limit() - messageAt) {
            throw malformed();
        }
        return true;
    }

    /** The offset of the current message. */
    public long offset() {
        return offset;
    }

    /** JMSTimestamp. */
    public long timestampMs() {
        return buffer.getLong(entryAt + TIMESTAMP_AT);
    }

    /** JMSPriority. */
    public int priority() {
        return flags & PRIORITY_MASK;
    }

    /** Whether JMSDeliveryMode is PERSISTENT. */
    public boolean persistent() {
        return has(PERSISTENT);
    }

    /** JMSExpiration; 0 for never. */
    public long expirationMs() {
        return has(HAS_TIMES) ? buffer.getLong(entryAt + HEAD_BYTES) : 0;
    }

    /** JMSDeliveryTime. */
    public long deliveryTimeMs() {
        return has(HAS_TIMES) ? buffer.getLong(entryAt + HEAD_BYTES + Long.BYTES) : timestampMs();
    }

    /** The JMSMessageID, given the ID of the log that was read. */
    public MessageIdentity identity(long logId) {
        return new MessageIdentity(
                has(HAS_LOG_ID) ? buffer.getLong(messageAt - Long.BYTES) : logId,
                buffer.getLong(entryAt + PRODUCER_AT),
                buffer.getLong(entryAt + SEQUENCE_AT));
    }

    /** The buffer that holds all entries. */
    public ByteBuffer buffer() {
        return buffer;
    }

    /** The index in {@link #buffer} at which the encoded message begins. */
    public int messageAt() {
        return messageAt;
    }

    /** The length of the encoded message. */
    public int messageBytes() {
        return messageBytes;
    }

    /** The encoded message, sharing the buffer's bytes. */
    public ByteBuffer message() {
        return buffer.slice(messageAt, messageBytes);
    }

    private boolean has(int flag) {
        return (flags & flag) != 0;
    }

    private IllegalArgumentException malformed() {
        return new IllegalArgumentException("the entry at offset " + offset + " is malformed");
    }
}
