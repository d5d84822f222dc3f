package io.corduroy.openwire.message;

import io.corduroy.gateway.InboundMessage;
import io.corduroy.openwire.wire.Id.ConnectionId;
import io.corduroy.openwire.wire.Id.MessageId;
import io.corduroy.openwire.wire.Id.ProducerId;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.value.MessageIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Gives a delivery its OpenWire ID. The text is always the message's JMSMessageID. The producer and sequence matter
 * too: a failover client rejects a message as a duplicate if they repeat on a destination.
 */
final class MessageIds {
    private MessageIds() {}

    static MessageId of(InboundMessage message, @Nullable ForeignHeader header, long brokerSequenceId) {
        boolean moved = message.origin().isElsewhere();
        MessageId sent = header != null && OpenWireExtraFields.areIn(header) && !moved
                ? parse(header.messageId(), brokerSequenceId)
                : null;
        if (sent != null) {
            return sent;
        }
        MessageIdentity identity = message.identity();
        String text = header == null || header.messageId().isEmpty() ? identity.toString() : header.messageId();
        // Several subscriptions' copies of one message can meet in a dead-letter queue. Their places there differ.
        ProducerId producer = moved
                ? new ProducerId(
                        identity.toString(),
                        message.delivery().lane(),
                        message.delivery().sequence())
                : new ProducerId("ID:" + Long.toHexString(identity.logId()), 0, identity.producer());
        return new MessageId(text, producer, identity.sequence(), brokerSequenceId);
    }

    /** The reverse of {@link MessageId#producerKey}; null for any other text. */
    private static @Nullable MessageId parse(String text, long brokerSequenceId) {
        int sequenceAt = text.lastIndexOf(':');
        int producerAt = text.lastIndexOf(':', sequenceAt - 1);
        int sessionAt = text.lastIndexOf(':', producerAt - 1);
        if (sessionAt < 0) {
            return null;
        }
        try {
            ProducerId producer = new ProducerId(
                    text.substring(0, sessionAt),
                    Long.parseLong(text, sessionAt + 1, producerAt, 10),
                    Long.parseLong(text, producerAt + 1, sequenceAt, 10));
            MessageId id = new MessageId(
                    null, producer, Long.parseLong(text, sequenceAt + 1, text.length(), 10), brokerSequenceId);
            return id.producerKey().equals(text) && producer.connectionId().length() <= ConnectionId.MAX_CHARS
                    ? id
                    : null;
        } catch (NumberFormatException e) {
            return null; // the sender chose the text
        }
    }
}
