package io.corduroy.openwire.message;

import io.corduroy.client.engine.Delivery;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.openwire.wire.Id.MessageId;
import io.corduroy.openwire.wire.ModifiedUtf8;
import io.corduroy.openwire.wire.Primitives;
import io.corduroy.openwire.wire.WireDestination;
import io.corduroy.openwire.wire.WireMessage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.transport.codec.MalformedFrameException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts messages between OpenWire and the gateway. The result may share the bytes of the argument. */
public final class OpenWireMessageConverter {
    /** The most properties that a client may send in a message. */
    public static final int MAX_PROPERTIES = 10_000;

    /** The most entries that a client may send in a map body. */
    public static final int MAX_MAP_ENTRIES = 100_000;

    /**
     * The property of a message whose count includes a delivery that may never have happened. Classic's client does not
     * dead-letter a message that has it before the application sees it, whatever the count.
     */
    public static final String REDELIVERY_DELAY = "redeliveryDelay";

    private static final String GROUP_ID = "JMSXGroupID";
    private static final String GROUP_SEQ = "JMSXGroupSeq";
    private static final String FAILURE_CAUSE = "dlqDeliveryFailureCause";

    private OpenWireMessageConverter() {}

    /**
     * Converts a client's message.
     *
     * @param deduplicated whether its message ID is also its duplicate ID
     * @param maxBytes the limit of the uncompressed body
     * @throws JMSException if the content is malformed, too large or not supported
     */
    public static OutboundMessage toGateway(WireMessage message, boolean deduplicated, long nowMs, int maxBytes)
            throws JMSException {
        OutboundMessage out = new OutboundMessage(OpenWireDestinationConverter.toGateway(message.destination()));
        OpenWireExtraFields extras = new OpenWireExtraFields();
        out.persistent = message.persistent();
        out.priority = Math.max(0, Math.min(9, message.priority()));
        out.expirationMs = Math.max(0, message.expirationMs()); // negative if a time to live overflowed
        out.timestampMs = message.timestampMs() > 0 ? message.timestampMs() : nowMs;
        if (message.timestampMs() <= 0 || (out.expirationMs > 0 && out.expirationMs <= out.timestampMs)) {
            extras.keepTimestamp(message.timestampMs());
        }
        try {
            OpenWireBodyConverter.toGateway(message, maxBytes, out.fields, extras);
            copyProperties(message.properties(), out, extras);
            copyHeaders(message, out.fields);
            MessageId id = message.messageId();
            checked(id.textView() == null ? null : id.text(), "JMSMessageID");
            // A text that the sender chose need not be unique, so it must not cause a message to be dropped.
            out.fields.opaque(
                    new ForeignHeader(id.text(), deduplicated && id.textView() == null, extras.encode()).encode());
            return out;
        } catch (MalformedFrameException | IllegalArgumentException e) {
            throw new MessageFormatException("message not sent: " + e.getMessage());
        }
    }

    /** Whether a body is compressed and has more than so many plain bytes. It inflates no more than those. */
    public static boolean inflatesBeyond(WireMessage message, int bytes) {
        ByteBuffer content = message.content();
        try {
            return message.compressed()
                    && content != null
                    && Inflation.inflate(message.kind(), content.duplicate(), bytes)
                                    .remaining()
                            > bytes;
        } catch (MalformedFrameException e) {
            return false; // the conversion reports it
        }
    }

    private static void copyHeaders(WireMessage message, MessageFields fields) throws JMSException {
        Optional.ofNullable(checked(message.correlationId(), "JMSCorrelationID"))
                .ifPresent(fields::correlationId);
        Optional.ofNullable(checked(message.type(), "JMSType")).ifPresent(fields::type);
        Optional.ofNullable(checked(message.groupId(), GROUP_ID)).ifPresent(fields::groupId);
        if (message.groupSequence() != 0) {
            fields.groupSeq(message.groupSequence());
        }
        if (message.replyTo() != null) {
            DestinationName replyTo = OpenWireDestinationConverter.toGateway(message.replyTo());
            replyHeader(replyTo); // tell the sender now, instead of failing the delivery
            fields.replyTo(replyTo);
        }
    }

    private static void copyProperties(@Nullable ByteBuffer encoded, OutboundMessage out, OpenWireExtraFields extras)
            throws MalformedFrameException {
        if (encoded == null || !encoded.hasRemaining()) {
            return;
        }
        Primitives.readMap(encoded, MAX_PROPERTIES).forEach((name, value) -> {
            if (name.equals(GROUP_ID) || name.equals(GROUP_SEQ)) {
                copyGroupProperty(name, value, out.fields);
            } else if (value instanceof Character) {
                extras.keepProperty(name, value);
                out.property(name, value.toString()); // for selectors and other protocols
            } else if (value instanceof byte[] || value instanceof Primitives.Nested) {
                extras.keepProperty(name, value);
            } else {
                out.property(name, value);
            }
        });
    }

    /** Clients normally put these into the header, which then takes precedence. */
    private static void copyGroupProperty(String name, @Nullable Object value, MessageFields fields) {
        if (name.equals(GROUP_ID) && value instanceof String id) {
            fields.groupId(id);
        } else if (name.equals(GROUP_SEQ) && value instanceof Integer sequence) {
            fields.groupSeq(sequence);
        } else if (value != null) {
            throw new IllegalArgumentException(GROUP_ID + " must be a String and " + GROUP_SEQ + " an int");
        }
    }

    /**
     * Converts a delivery.
     *
     * @param destination its JMSDestination: for a queue, the one that the consumer reads
     * @param version the negotiated version of OpenWire
     * @throws JMSException if the stored message is malformed, or has a header that OpenWire cannot carry
     */
    public static WireMessage toWire(
            InboundMessage message, WireDestination destination, long brokerSequenceId, int version)
            throws JMSException {
        // The Java client, the only one with version 12, reads the strings of maps as standard UTF-8.
        boolean standardUtf8 = version >= 12;
        Delivery delivery = message.delivery();
        EncodedMessage head = message.head();
        try {
            ForeignHeader header = ForeignHeader.of(head).orElse(null);
            OpenWireExtraFields extras = OpenWireExtraFields.of(header);
            MessageId id = MessageIds.of(message, header, brokerSequenceId);
            checked(id.textView(), "JMSMessageID");
            Map<String, @Nullable Object> properties = message.properties();
            Object storedUser = properties.get(SenderProperties.USER_ID);
            String userId = storedUser instanceof String user ? user : null;
            extras.addPropertiesTo(properties);
            properties.remove(SenderProperties.USER_ID); // also one among the extras, which the broker has not checked
            if (storedUser != null && userId == null) {
                properties.put(SenderProperties.USER_ID, storedUser);
            }
            Origin origin = message.origin();
            failureCause(origin).ifPresent(cause -> properties.put(FAILURE_CAUSE, cause));
            if (delivery.presumed()) {
                properties.putIfAbsent(REDELIVERY_DELAY, 0L);
            }
            Optional<DestinationName> replyTo = head.replyTo();
            return new WireMessage(
                    OpenWireBodyConverter.kindOf(head.bodyType()),
                    id,
                    destination,
                    origin.isElsewhere()
                            ? OpenWireDestinationConverter.ofOrigin(origin.destination())
                                    .orElse(null)
                            : null,
                    checked(head.groupId().orElse(null), GROUP_ID),
                    head.groupSeq().orElse(0),
                    checked(correlationId(head), "JMSCorrelationID"),
                    delivery.sentPersistent(),
                    message.expirationMs(),
                    delivery.sentPriority(),
                    replyTo.isPresent() ? replyHeader(replyTo.get()) : null,
                    extras.timestampOr(delivery.timestampMs()),
                    checked(head.type().orElse(null), "JMSType"),
                    OpenWireBodyConverter.toWire(message, extras, standardUtf8),
                    properties.isEmpty() ? null : Primitives.encodeMap(properties, standardUtf8),
                    false,
                    Math.max(0, delivery.deliveryCount() - 1),
                    checked(userId, SenderProperties.USER_ID));
        } catch (MalformedFrameException | MalformedMessageException | IllegalArgumentException e) {
            throw new MessageFormatException(
                    "message " + message.identity() + " cannot be delivered over OpenWire: " + e.getMessage());
        }
    }

    private static Optional<String> failureCause(Origin origin) {
        return switch (origin.reason()) {
            case "", "COMMAND" -> Optional.empty();
            case "EXPIRED" ->
                Optional.of("java.lang.Throwable: Message Expired"); // applications search for Classic's words
            default ->
                Optional.of(
                        "java.lang.Throwable: Delivery exceeds redelivery policy limit:RedeliveryPolicy of the consumer or the destination, or the consumer rejected the message");
        };
    }

    private static @Nullable String correlationId(EncodedMessage head) {
        return head.correlationId()
                .or(() -> head.correlationIdBytes().map(bytes -> new String(bytes, StandardCharsets.UTF_8)))
                .orElse(null);
    }

    private static WireDestination replyHeader(DestinationName replyTo) {
        return OpenWireDestinationConverter.toHeader(replyTo)
                .orElseThrow(() -> new IllegalArgumentException("JMSReplyTo has a blank name"));
    }

    /** A longer header would fail in the encoder, which closes the connection. */
    private static @Nullable String checked(@Nullable String text, String header) {
        if (text != null
                && text.length() > ModifiedUtf8.MAX_SHORT_BYTES / 3
                && ModifiedUtf8.encode(text).remaining() > ModifiedUtf8.MAX_SHORT_BYTES) {
            throw new IllegalArgumentException(header + " has more than " + ModifiedUtf8.MAX_SHORT_BYTES + " bytes");
        }
        return text;
    }
}
