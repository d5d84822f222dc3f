package io.corduroy.artemis.message;

import io.corduroy.artemis.wire.CoreWireMessage;
import io.corduroy.artemis.wire.RoutingKind;
import io.corduroy.client.engine.Delivery;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.gateway.Zlib;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.message.CoreMessageId;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.transport.codec.MalformedFrameException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts messages between Core and the gateway. The result may share the bytes of the argument. */
public final class CoreMessageConverter {
    /** The property with the address to reply to. */
    public static final String REPLY_TO = "JMSReplyTo";

    /** The property with the correlation ID, a string or bytes. */
    public static final String CORRELATION_ID = "JMSCorrelationID";

    /** The property with the size of a large body, which the client needs to read one. */
    public static final String LARGE_SIZE = "_AMQ_LARGE_SIZE";

    private static final String COMPRESSED = "_AMQ_LARGE_COMPRESSED";
    private static final String ROUTING = "_AMQ_ROUTING_TYPE";
    private static final String TYPE = "JMSType";
    static final String GROUP_ID = "_AMQ_GROUP_ID";
    private static final String GROUP_SEQUENCE = "_AMQ_GROUP_SEQUENCE";
    private static final String USER = "_AMQ_VALIDATED_USER";
    private static final String DELIVERY_TIME = "_AMQ_SCHED_DELIVERY";

    /** A client takes a message with this property for the end of a forced delivery, and would never acknowledge it. */
    private static final String MARKER = "_hornetq.forced.delivery.seq";

    /** A message for a client, and how its body is to travel. */
    public record Outgoing(CoreWireMessage message, Form form) {}

    private CoreMessageConverter() {}

    /** Whether a client sends it to a queue or to a topic. */
    public static RoutingKind routingOf(CoreWireMessage message) {
        return RoutingKind.of(message.properties().get(ROUTING));
    }

    /** Whether its body is deflated. */
    public static boolean isCompressed(CoreWireMessage message) {
        return Boolean.TRUE.equals(message.properties().get(COMPRESSED));
    }

    /**
     * Converts a client's message.
     *
     * @param maxBytes the limit of the uncompressed body
     * @throws JMSException if the content is malformed, too large or not supported
     */
    public static OutboundMessage toGateway(CoreWireMessage message, DestinationName destination, int maxBytes)
            throws JMSException {
        OutboundMessage out = new OutboundMessage(destination);
        CoreExtraFields extras = new CoreExtraFields();
        out.persistent = message.durable();
        out.priority = message.priority();
        out.expirationMs = Math.max(0, message.expirationMs()); // negative if a time to live overflowed
        out.timestampMs = Math.max(0, message.timestampMs());
        if (out.timestampMs == 0 || (out.expirationMs > 0 && out.expirationMs <= out.timestampMs)) {
            extras.keepTimestamp(message.timestampMs());
        }
        if (routingOf(message) == RoutingKind.UNSTATED) {
            extras.keepUnrouted();
        }
        if (message.id() == null) {
            extras.keepWithoutId();
        }
        try {
            CoreWireMessage plain = isCompressed(message)
                    ? message.withBody(List.of(Zlib.inflate(message.body(), maxBytes + 1)))
                    : message;
            if (plain.bodyBytes() > maxBytes) {
                throw new JMSException(tooLarge(maxBytes));
            }
            CoreBodyConverter.toGateway(plain, out.fields, extras);
            extras.keepForm(formOf(message), plain.bodyBytes());
            message.properties().forEach((name, value) -> copy(name, value, out, extras));
        } catch (MalformedFrameException | IllegalArgumentException e) {
            throw new MessageFormatException("message not sent: " + e.getMessage());
        }
        out.fields.opaque(
                new ForeignHeader(message.id() == null ? "" : "ID:" + message.id(), false, extras.encode()).encode());
        return out;
    }

    private static Form formOf(CoreWireMessage sent) {
        return sent.bodyParts().size() > 1 ? Form.CHUNKS : isCompressed(sent) ? Form.DEFLATED : Form.WHOLE;
    }

    /** The refusal of a body beyond the limit. */
    public static String tooLarge(int maxBytes) {
        return "message not sent: its body has more than the " + maxBytes
                + " bytes that gateway.max-message-size and the heap allow; a text has two bytes for each character";
    }

    private static void copy(String name, @Nullable Object value, OutboundMessage out, CoreExtraFields extras) {
        switch (name) {
            case ROUTING, COMPRESSED, LARGE_SIZE -> {} // they describe this send
            case REPLY_TO -> Optional.ofNullable(value).ifPresent(to -> copyReplyAddress(textOf(to), out, extras));
            case TYPE -> Optional.ofNullable(value).ifPresent(type -> out.fields.type(textOf(type)));
            case GROUP_ID, "JMSXGroupID" -> Optional.ofNullable(value).ifPresent(id -> out.fields.groupId(textOf(id)));
            case GROUP_SEQUENCE, "JMSXGroupSeq" ->
                Optional.ofNullable(value)
                        .ifPresent(number -> out.fields.groupSeq(Integer.parseInt(number.toString())));
            case USER, SenderProperties.USER_ID ->
                out.property(SenderProperties.USER_ID, value == null ? null : textOf(value));
            case CORRELATION_ID -> {
                if (value instanceof byte[] bytes) {
                    out.fields.correlationIdBytes(bytes);
                } else if (value != null) {
                    out.fields.correlationId(value.toString());
                }
            }
            default -> {
                if (value instanceof Character || value instanceof byte[]) {
                    extras.keepProperty(name, value);
                    if (value instanceof Character || name.equals(DuplicateDetection.ARTEMIS_PROPERTY)) {
                        out.property(name, textOf(value)); // for selectors, duplicate detection and other protocols
                    }
                } else {
                    out.property(name, value);
                }
            }
        }
    }

    private static void copyReplyAddress(String address, OutboundMessage out, CoreExtraFields extras) {
        DestinationName destination = CoreNames.ofReply(address);
        out.fields.replyTo(destination);
        if (!CoreNames.replyOf(destination).equals(address)) {
            extras.keepProperty(REPLY_TO, address);
        }
    }

    private static String textOf(Object value) {
        return value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : value.toString();
    }

    /**
     * Converts a delivery.
     *
     * @param ofJms whether the consumer is a JMS application
     * @throws JMSException if the stored message is malformed, or too large in Core's form
     */
    public static Outgoing toWire(InboundMessage message, long number, int maxBytes, boolean ofJms)
            throws JMSException {
        Delivery delivery = message.delivery();
        try {
            CoreExtraFields extras =
                    CoreExtraFields.of(ForeignHeader.of(message.head()).orElse(null));
            ByteBuffer body = CoreBodyConverter.toWire(message, maxBytes);
            Form form = extras.formOf(body.remaining());
            Map<String, @Nullable Object> properties = propertiesOf(message, extras, ofJms);
            if (form == Form.DEFLATED) {
                properties.put(COMPRESSED, true);
                properties.put(LARGE_SIZE, (long) body.remaining());
            }
            CoreWireMessage converted = new CoreWireMessage(
                    number,
                    CoreNames.addressOf(message.destination()),
                    extras.isWithoutId() ? null : CoreMessageId.of(message.messageId()),
                    extras.typeOr(CoreBodyConverter.typeOf(message.head().bodyType())),
                    delivery.sentPersistent(),
                    message.expirationMs(),
                    extras.timestampOr(delivery.timestampMs()),
                    delivery.sentPriority(),
                    properties,
                    List.of(form == Form.DEFLATED ? Zlib.deflate(body) : body));
            return new Outgoing(converted, form);
        } catch (MalformedFrameException e) {
            throw new MessageFormatException(
                    "message " + message.identity() + " cannot be delivered over Core: " + e.getMessage());
        }
    }

    private static Map<String, @Nullable Object> propertiesOf(
            InboundMessage message, CoreExtraFields extras, boolean ofJms) {
        EncodedMessage head = message.head();
        Map<String, @Nullable Object> properties = message.properties();
        extras.addPropertiesTo(properties);
        // The JMS client takes an address without a scheme for a topic, so its reply would miss the queue.
        if (ofJms || !properties.containsKey(REPLY_TO)) {
            head.replyTo().ifPresent(to -> properties.put(REPLY_TO, CoreNames.replyOf(to)));
        }
        // Another protocol's sender must not give the client instructions, or pose as a user.
        properties.remove(MARKER);
        properties.remove(COMPRESSED);
        properties.remove(USER);
        if (properties.remove(SenderProperties.USER_ID) instanceof String user) {
            properties.put(USER, user);
        }
        // A routing type confines a forwarded message to one kind. JMS sets it with each send, and needs it for
        // JMSDestination.
        if (!extras.isUnrouted() && (ofJms || !message.origin().isElsewhere())) {
            properties.put(ROUTING, routingTo(message.destination()));
        }
        head.correlationId().ifPresent(id -> properties.put(CORRELATION_ID, id));
        head.correlationIdBytes().ifPresent(id -> properties.put(CORRELATION_ID, id)); // AMQP's is stored as both
        head.type().ifPresent(type -> properties.put(TYPE, type));
        head.groupId().ifPresent(id -> properties.put(GROUP_ID, id));
        head.groupSeq().ifPresent(sequence -> properties.put(GROUP_SEQUENCE, sequence));
        if (message.delivery().deliveryTimeMs() > message.delivery().timestampMs()) {
            properties.putIfAbsent(DELIVERY_TIME, message.delivery().deliveryTimeMs());
        }
        String origin = message.origin().destination();
        if (!origin.isEmpty()) {
            DestinationName from = CoreNames.ofReply(origin);
            properties.put("_AMQ_ORIG_ADDRESS", from.name());
            if (from.kind().isQueue()) {
                properties.put("_AMQ_ORIG_QUEUE", from.name());
            } else if (head.property(SubscriptionAddress.PROPERTY) instanceof String address) {
                SubscriptionAddress.parse(address)
                        .ifPresent(each ->
                                properties.put("_AMQ_ORIG_QUEUE", CoreNames.queueOf(each.clientId(), each.name())));
            }
            if (!extras.isUnrouted()) {
                properties.put("_AMQ_ORIG_ROUTING_TYPE", routingTo(from));
            }
        }
        if (message.origin().isElsewhere()) {
            UUID id = CoreMessageId.of(message.identity().toString());
            properties.put("_AMQ_ORIG_MESSAGE_ID", id.getLeastSignificantBits() & Long.MAX_VALUE);
        }
        return properties;
    }

    private static byte routingTo(DestinationName destination) {
        return (destination.kind().isQueue() ? RoutingKind.ANYCAST : RoutingKind.MULTICAST).code();
    }

    /**
     * Makes the client acknowledge each message at once from now on, as any message with another priority than 4 does. It has
     * expired, so no application sees it.
     */
    public static CoreWireMessage prompt(String queue) {
        return new CoreWireMessage(
                0, queue, null, (byte) 0, false, 1, 0, 9, new HashMap<>(0), List.of(ByteBuffer.allocate(0)));
    }

    /** What ends a forced delivery. Its priority keeps it behind the messages in the client's buffer. */
    public static CoreWireMessage marker(String queue, long sequence) {
        Map<String, @Nullable Object> properties = new HashMap<>(2);
        properties.put(MARKER, sequence);
        return new CoreWireMessage(
                0, queue, null, (byte) 0, false, 0, 0, 0, properties, List.of(ByteBuffer.allocate(0)));
    }
}
