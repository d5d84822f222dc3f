package io.corduroy.broker.record;

import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.protocol.value.Times;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads and writes MESSAGE records. An instance is reused, to avoid an allocation per message. */
public final class MessageRecord {
    /** Maximum header length, excluding the group ID. */
    public static final int MAX_HEAD_BYTES = 2 + 9 * Varints.MAX_BYTES;

    /** From level 6, the move reason of a message that a command has forwarded during its delivery delay. It reads as {@link MoveReason#COMMAND}. */
    public static final String STILL_DELAYED = "STILL_DELAYED";

    /**
     * From level 7, ends the move reason of a message that was forwarded from the lane of a stream. It keeps that lane whatever its
     * priority is, as it does in a move within one partition.
     */
    public static final String IN_STREAM_ORDER = "/IN_STREAM_ORDER";

    private static final int PRIORITY_MASK = 0xF;
    private static final int PERSISTENT = 1 << 4;
    static final int HAS_TRANSACTION = 1 << 5;
    static final int HAS_EXTRAS = 1 << 6;
    private static final int REPEATED = 1 << 7;
    private static final int TIME_TO_LIVE = 1;
    private static final int DELIVERY_DELAY = 1 << 1;
    static final int GROUP = 1 << 2;
    private static final int CHUNKS = 1 << 3;
    private static final int DUPLICATE_ID = 1 << 4;
    private static final int FORWARDED = 1 << 5;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private int flags;
    private int destination;
    private long producer;
    private long sequence;
    private long timestampMs;
    private long transaction;
    private long timeToLiveMs;
    private long deliveryDelayMs;
    private String groupId = "";
    private int chunks;
    private boolean hasDuplicateId;
    private boolean stillDelayed;
    private boolean inStreamOrder;
    private boolean foreignRead;
    private @Nullable ForeignHeader foreign;
    private Origin origin = Origin.HERE;
    private ByteBuffer message = NOTHING;
    private int recordBytes;

    public MessageRecord() {}

    /** The record that a send would have outside a transaction. It shares the message's bytes. */
    public static MessageRecord of(Send send) {
        ByteBuffer head = ByteBuffer.allocate(headBound(send));
        putHead(head, send, 0, false, false, 0);
        MessageRecord record = new MessageRecord();
        record.read(head.flip(), 0);
        record.message = send.message().duplicate();
        return record;
    }

    /** Upper bound of the header length, in bytes. */
    public static int headBound(Send send) {
        return MAX_HEAD_BYTES + 3 * send.groupId().length() + originBound(send);
    }

    /** Upper bound of the bytes that the origin of a forwarded message adds to the header. */
    public static int originBound(Send send) {
        Origin from = send.origin();
        return send.hasOrigin()
                ? 5 * Varints.MAX_BYTES
                        + 3 * (from.destination().length() + from.reason().length())
                : 0;
    }

    /**
     * Writes the record header: everything except the message bytes.
     *
     * @param out must have room for {@link #headBound}
     * @param transaction the partition's transaction ID, 0 for none
     * @param repeated see {@link #repeated()}
     * @param hasDuplicateId whether the message carries a duplicate ID
     * @param baseTimestampMs base timestamp of the target batch
     */
    public static void putHead(
            ByteBuffer out,
            Send send,
            long transaction,
            boolean repeated,
            boolean hasDuplicateId,
            long baseTimestampMs) {
        int extras = (send.timeToLiveMs() > 0 ? TIME_TO_LIVE : 0)
                | (send.deliveryDelayMs() > 0 ? DELIVERY_DELAY : 0)
                | (send.groupId().isEmpty() ? 0 : GROUP)
                | (send.chunks() > 0 ? CHUNKS : 0)
                | (send.hasOrigin() ? FORWARDED : 0)
                | (hasDuplicateId ? DUPLICATE_ID : 0);
        out.put((byte) RecordType.MESSAGE);
        out.put((byte) (send.priority()
                | (send.persistent() ? PERSISTENT : 0)
                | (transaction != 0 ? HAS_TRANSACTION : 0)
                | (repeated ? REPEATED : 0)
                | (extras != 0 ? HAS_EXTRAS : 0)));
        Varints.put(out, send.destinationId());
        Varints.put(out, send.producer());
        Varints.put(out, send.sequence());
        Varints.putZigzag(out, send.timestampMs() - baseTimestampMs);
        if (transaction != 0) {
            Varints.put(out, transaction);
        }
        if (extras != 0) {
            putExtras(out, send, extras);
        }
    }

    private static void putExtras(ByteBuffer out, Send send, int extras) {
        Varints.put(out, extras);
        if ((extras & TIME_TO_LIVE) != 0) {
            Varints.put(out, send.timeToLiveMs());
        }
        if ((extras & DELIVERY_DELAY) != 0) {
            Varints.put(out, send.deliveryDelayMs());
        }
        if ((extras & GROUP) != 0) {
            byte[] group = send.groupId().getBytes(StandardCharsets.UTF_8);
            Varints.put(out, group.length);
            out.put(group);
        }
        if ((extras & CHUNKS) != 0) {
            Varints.put(out, send.chunks());
        }
        if ((extras & FORWARDED) != 0) {
            MessageIdentity identity = send.origin().identity().orElseThrow();
            Varints.putString(out, send.origin().destination());
            Varints.putString(out, send.origin().reason());
            out.putLong(identity.logId());
            Varints.put(out, identity.producer());
            Varints.put(out, identity.sequence());
        }
    }

    /**
     * Reads an original or relocated record.
     *
     * @param record the whole record; its position is left at the message
     * @param baseTimestampMs base timestamp of its batch
     * @throws MalformedRecordException if it is not a MESSAGE record
     */
    public void read(ByteBuffer record, long baseTimestampMs) {
        long baseMs = baseTimestampMs + RelocatedRecord.skipHead(record);
        recordBytes = record.remaining();
        if (record.remaining() < 2 || record.get() != RecordType.MESSAGE) {
            throw new MalformedRecordException("not a message record");
        }
        flags = record.get();
        destination = Varints.getInt(record);
        producer = Varints.get(record);
        sequence = Varints.get(record);
        timestampMs = baseMs + Varints.getZigzag(record);
        transaction = (flags & HAS_TRANSACTION) != 0 ? Varints.get(record) : 0;
        int extras = (flags & HAS_EXTRAS) != 0 ? Varints.getInt(record) : 0;
        timeToLiveMs = (extras & TIME_TO_LIVE) != 0 ? Varints.get(record) : 0;
        deliveryDelayMs = (extras & DELIVERY_DELAY) != 0 ? Varints.get(record) : 0;
        groupId = (extras & GROUP) != 0 ? Varints.getString(record) : "";
        chunks = (extras & CHUNKS) != 0 ? Varints.getInt(record) : 0;
        hasDuplicateId = (extras & DUPLICATE_ID) != 0;
        origin = (extras & FORWARDED) != 0 ? readOrigin(record) : Origin.HERE;
        inStreamOrder = origin.isElsewhere() && origin.reason().endsWith(IN_STREAM_ORDER);
        if (inStreamOrder) {
            String reason = origin.reason().substring(0, origin.reason().length() - IN_STREAM_ORDER.length());
            origin = new Origin(origin.destination(), reason, origin.identity());
        }
        stillDelayed = origin.isElsewhere() && origin.reason().equals(STILL_DELAYED);
        if (stillDelayed) {
            origin = new Origin(origin.destination(), MoveReason.COMMAND.name(), origin.identity());
        }
        message = record;
        foreignRead = false;
    }

    private static Origin readOrigin(ByteBuffer in) {
        String sentTo = Varints.getString(in);
        String reason = Varints.getString(in);
        if (in.remaining() < Long.BYTES) {
            throw new MalformedRecordException("a truncated message identity");
        }
        return new Origin(
                sentTo, reason, Optional.of(new MessageIdentity(in.getLong(), Varints.get(in), Varints.get(in))));
    }

    /** The origin of a forwarded message, or the ID of a composite send's copy; otherwise {@link Origin#HERE}. */
    public Origin origin() {
        return origin;
    }

    /** Decoded on first use. */
    public Optional<ForeignHeader> foreignHeader() {
        if (!foreignRead) {
            foreignRead = true;
            foreign = ForeignHeader.of(message).orElse(null);
        }
        return Optional.ofNullable(foreign);
    }

    /** The sender's own JMSMessageID. */
    public Optional<String> senderId() {
        return foreignHeader().map(ForeignHeader::messageId).filter(id -> !id.isEmpty());
    }

    /** The JMSMessageID unless there is a {@link #senderId}, for a record in the log of the given ID. */
    public MessageIdentity identity(long logId) {
        return origin.identity().orElseGet(() -> new MessageIdentity(logId, producer, sequence));
    }

    public int priority() {
        return flags & PRIORITY_MASK;
    }

    /** The priority that decides its place in a queue. */
    public int rank() {
        return inStreamOrder ? Streams.LANE : priority();
    }

    /** JMSDeliveryMode. */
    public boolean persistent() {
        return (flags & PERSISTENT) != 0;
    }

    /**
     * Whether an earlier epoch may have delivered the message without storing it. If so, only durable subscriptions get
     * it. In a transaction, from level 4: whether the send began before its topic moved, and must not be relayed.
     */
    public boolean repeated() {
        return (flags & REPEATED) != 0;
    }

    public int destination() {
        return destination;
    }

    public long producer() {
        return producer;
    }

    public long sequence() {
        return sequence;
    }

    public long timestampMs() {
        return timestampMs;
    }

    /** The partition's transaction ID, 0 for none. */
    public long transaction() {
        return transaction;
    }

    public long timeToLiveMs() {
        return timeToLiveMs;
    }

    /** The delivery delay; 0 for a forwarded message, unless it was {@link #STILL_DELAYED}. */
    public long deliveryDelayMs() {
        return origin.isElsewhere() && !stillDelayed ? 0 : deliveryDelayMs;
    }

    /** JMSExpiration: 0 for never. */
    public long expirationMs() {
        return Times.expirationMs(timestampMs, timeToLiveMs);
    }

    /** JMSDeliveryTime. */
    public long deliveryTimeMs() {
        return Times.plus(timestampMs, deliveryDelayMs);
    }

    public String groupId() {
        return groupId;
    }

    /** The number of chunks of a large message; 0 for any other. */
    public int chunks() {
        return chunks;
    }

    /** Whether the message carries a duplicate ID. */
    public boolean hasDuplicateId() {
        return hasDuplicateId;
    }

    /** Record length, excluding large-message chunks. */
    public int recordBytes() {
        return recordBytes;
    }

    /** The message's bytes, from position to limit, shared with the batch. */
    public ByteBuffer message() {
        return message;
    }
}
