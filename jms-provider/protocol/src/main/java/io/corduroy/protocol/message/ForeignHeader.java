package io.corduroy.protocol.message;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * What a message keeps of the protocol that it arrived by. It is the message's opaque field, as the values of a stream
 * body:
 *
 * <pre>
 *   byte 2 | String messageId | boolean deduplicated | byte[] data
 * </pre>
 *
 * @param messageId the sender's own JMSMessageID; empty if it has none
 * @param deduplicated whether that ID is also a duplicate ID, unless the message has a {@link DuplicateDetection} property
 * @param data belongs to the listener, and may be empty; its first byte names the protocol
 */
public record ForeignHeader(String messageId, boolean deduplicated, ByteBuffer data) {
    private static final Byte TAG = 2;

    /** The value for {@link MessageFields#opaque(ByteBuffer)}. The position of the data is unchanged. */
    public ByteBuffer encode() {
        byte[] bytes = new byte[data.remaining()];
        data.get(data.position(), bytes);
        return new ValueWriter()
                .writeValue(TAG)
                .writeValue(messageId)
                .writeValue(deduplicated)
                .writeValue(bytes)
                .toBuffer();
    }

    /** A copy of a message's header; empty if it has no opaque field, another kind of one or a malformed one. */
    public static Optional<ForeignHeader> of(EncodedMessage message) {
        try {
            return message.opaque().flatMap(field -> read(new ValueReader(field)));
        } catch (MalformedMessageException e) {
            return Optional.empty();
        }
    }

    /** As {@link #of(EncodedMessage)}, at almost no cost for most messages without one. */
    public static Optional<ForeignHeader> of(ByteBuffer message) {
        // The flag of the opaque field is not in the first byte of the varint.
        boolean hasMoreFlags = message.hasRemaining() && message.get(message.position()) < 0;
        return hasMoreFlags ? of(EncodedMessage.of(message)) : Optional.empty();
    }

    /** Whether a second message with this header is a repetition of the first. */
    public boolean detectsResends() {
        return deduplicated && !messageId.isEmpty();
    }

    /** The sender's own JMSMessageID, if the message has one. */
    public static Optional<String> messageIdOf(EncodedMessage message) {
        return of(message).map(ForeignHeader::messageId).filter(id -> !id.isEmpty());
    }

    private static Optional<ForeignHeader> read(ValueReader in) {
        return TAG.equals(in.nextValue())
                        && in.nextValue() instanceof String messageId
                        && in.nextValue() instanceof Boolean deduplicated
                        && in.nextValue() instanceof byte[] data
                ? Optional.of(new ForeignHeader(messageId, deduplicated, ByteBuffer.wrap(data)))
                : Optional.empty();
    }
}
