package io.corduroy.gateway;

import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.MessageIdentity;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message on its way to a client.
 *
 * @param head headers and properties; its body must not be used
 * @param body whole and uncompressed
 * @param destination what the receiver reads; for a wildcard, the message's own topic
 */
public record InboundMessage(Delivery delivery, EncodedMessage head, ByteBuffer body, DestinationName destination) {
    /** The message ID, unless the sender gave one. */
    public MessageIdentity identity() {
        return delivery.origin()
                .identity()
                .orElseGet(
                        () -> new MessageIdentity(delivery.logId(), delivery.producer(), delivery.producerSequence()));
    }

    /** The JMSMessageID. */
    public String messageId() {
        return ForeignHeader.messageIdOf(head).orElseGet(() -> identity().toString());
    }

    /** 0 for never, and for a reader by offset, whose client must not discard old messages. */
    public long expirationMs() {
        return delivery.readByOffset() ? 0 : delivery.expirationMs();
    }

    /** Where a dead letter or another moved message comes from. */
    public Origin origin() {
        return delivery.origin().reason().equals(Origin.WILDCARD) ? Origin.HERE : delivery.origin();
    }

    /** A new map of the sender's properties, the origin and the position in a stream. */
    public Map<String, @Nullable Object> properties() {
        Map<String, @Nullable Object> all = head.properties();
        if (origin().isElsewhere()) {
            all.put(Origin.REASON_PROPERTY, origin().reason());
            if (!origin().destination().isEmpty()) {
                all.put(Origin.DESTINATION_PROPERTY, origin().destination());
            }
        }
        if (delivery.fromStream()) {
            all.put(Streams.PARTITION_PROPERTY, delivery.streamPartition());
            all.put(Streams.OFFSET_PROPERTY, delivery.offset());
        }
        return all;
    }
}
