package io.corduroy.stomp;

import io.corduroy.client.engine.Delivery;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.gateway.Utf8;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.transport.codec.MalformedFrameException;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts messages between STOMP and the gateway, with Classic's headers. */
final class StompMessageConverter {
    private static final String REPLY_TO = "reply-to";
    private static final String GROUP_ID = "JMSXGroupID";
    private static final String GROUP_SEQ = "JMSXGroupSeq";

    /** Neither stored as properties, nor set by them. */
    private static final Set<String> RESERVED = Set.of(
            "destination",
            "destination-type",
            "message-id",
            "subscription",
            "ack",
            "receipt",
            "transaction",
            "redelivered",
            "persistent",
            "priority",
            "expires",
            "timestamp",
            "amq-msg-type",
            StompFrame.CONTENT_LENGTH);

    private StompMessageConverter() {}

    static OutboundMessage toGateway(StompFrame frame, StompDestinationConverter destinations, boolean hasBareNames)
            throws MalformedFrameException {
        if (!frame.headers().containsKey(StompFrame.CONTENT_LENGTH)) { // Classic does not transform bytes either
            refuseTransformation(frame);
        }
        OutboundMessage out = new OutboundMessage(destinations.of(frame, "destination-type"));
        out.bare = out.destination.kind() == DestinationName.Kind.QUEUE
                && StompDestinationConverter.isBare(frame, "destination-type");
        out.persistent = frame.text("persistent").isBlank() || frame.flag("persistent");
        out.priority = (int) frame.number("priority", Integer.MIN_VALUE, Integer.MAX_VALUE, out.priority);
        out.expirationMs = frame.number("expires", 0, Long.MAX_VALUE, 0);
        out.timestampMs = frame.number("timestamp", 0, Long.MAX_VALUE, 0);
        for (Map.Entry<String, String> header : frame.headers().entrySet()) {
            String value = header.getValue();
            switch (header.getKey()) {
                case "correlation-id", "JMSCorrelationID" -> out.fields.correlationId(value);
                case "type", "JMSType" -> out.fields.type(value);
                case REPLY_TO -> setReplyTo(out, value, destinations, hasBareNames);
                case "JMSReplyTo" -> out.fields.replyTo(destinations.of(value, false));
                case "JMSPriority" -> out.priority = (int) StompFrame.parse("JMSPriority", value, 0, 9);
                case "JMSExpiration" -> out.expirationMs = StompFrame.parse("JMSExpiration", value, 0, Long.MAX_VALUE);
                case "JMSDeliveryMode" -> out.persistent = isPersistent(value);
                case "AMQ_SCHEDULED_TIME" ->
                    out.deliveryTimeMs = StompFrame.parse(header.getKey(), value, 0, Long.MAX_VALUE);
                case GROUP_ID -> out.fields.groupId(value);
                case "_AMQ_GROUP_ID" -> {
                    out.fields.groupId(value);
                    out.property(header.getKey(), value);
                }
                case GROUP_SEQ ->
                    out.fields.groupSeq((int) StompFrame.parse(GROUP_SEQ, value, Integer.MIN_VALUE, Integer.MAX_VALUE));
                default -> {
                    if (!RESERVED.contains(header.getKey())) {
                        out.property(header.getKey(), value);
                    }
                }
            }
        }
        boolean text = switch (frame.text("amq-msg-type").toLowerCase(Locale.ROOT)) {
            case "" -> !frame.headers().containsKey(StompFrame.CONTENT_LENGTH);
            case "text" -> true;
            case "bytes" -> false;
            default -> throw new MalformedFrameException("the header amq-msg-type must be text or bytes");
        };
        out.fields.body(text && Utf8.isValid(frame.body()) ? BodyType.TEXT : BodyType.BYTES, frame.body());
        return out;
    }

    /** Without a prefix, Classic takes it for a property, and Artemis for a destination. */
    private static void setReplyTo(
            OutboundMessage out, String value, StompDestinationConverter destinations, boolean hasBareNames)
            throws MalformedFrameException {
        Optional<DestinationName> prefixed = destinations.withPrefix(value.trim());
        if (prefixed.isPresent()) {
            out.fields.replyTo(prefixed.get());
            return;
        }
        out.property(REPLY_TO, value);
        if (hasBareNames && !value.isBlank() && value.length() <= DestinationName.MAX_NAME_LENGTH) {
            out.fields.replyTo(destinations.of(value.trim(), false));
        }
    }

    private static boolean isPersistent(String deliveryMode) throws MalformedFrameException {
        return switch (deliveryMode.toUpperCase(Locale.ROOT)) {
            case "2", "PERSISTENT" -> true;
            case "1", "NON_PERSISTENT" -> false;
            default ->
                throw new MalformedFrameException("the header JMSDeliveryMode must be PERSISTENT or NON_PERSISTENT");
        };
    }

    static void refuseTransformation(StompFrame frame) throws MalformedFrameException {
        if (frame.text("transformation").startsWith("jms-")
                && !frame.text("transformation").equals("jms-byte")) {
            throw new MalformedFrameException(
                    "the header transformation is not supported; send text or bytes. Maps arrive as plain JSON");
        }
    }

    /** A MESSAGE frame without the headers of its subscription. */
    static StompFrame toFrame(InboundMessage message, StompDestinationConverter destinations, int maxBytes)
            throws JMSException {
        Delivery delivery = message.delivery();
        EncodedMessage head = message.head();
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("destination", destinations.text(message.destination()));
        headers.put("message-id", message.messageId());
        headers.put("timestamp", Long.toString(delivery.timestampMs()));
        headers.put("expires", Long.toString(message.expirationMs()));
        headers.put("priority", Integer.toString(delivery.sentPriority()));
        if (delivery.sentPersistent()) {
            headers.put("persistent", "true");
        }
        if (delivery.deliveryCount() > 1) {
            headers.put("redelivered", "true");
            headers.put("JMSXDeliveryCount", Integer.toString(delivery.deliveryCount()));
        }
        head.correlationId()
                .or(() -> head.correlationIdBytes().map(id -> new String(id, StandardCharsets.UTF_8)))
                .ifPresent(id -> headers.put("correlation-id", id));
        head.replyTo()
                .filter(to -> !to.name()
                        .equals(head.property(REPLY_TO))) // a bare name, which may be a topic, stays as written
                .ifPresent(to -> headers.put(REPLY_TO, destinations.text(to)));
        head.type().ifPresent(type -> headers.put("type", type));
        head.groupId().ifPresent(id -> headers.put(GROUP_ID, id));
        head.groupSeq().ifPresent(sequence -> headers.put(GROUP_SEQ, Integer.toString(sequence)));
        String origin = message.origin().destination();
        if (!origin.isEmpty()) {
            headers.put("original-destination", origin.replaceFirst("^(queue|topic)://", "/$1/"));
        }
        ByteBuffer body = bodyOf(message, headers, maxBytes);
        message.properties().forEach((name, value) -> {
            if (value != null && !RESERVED.contains(name)) {
                headers.putIfAbsent(name, value.toString());
            }
        });
        return new StompFrame("MESSAGE", headers, body);
    }

    /** Clients tell text from bytes by the absence of a length. */
    private static ByteBuffer bodyOf(InboundMessage message, Map<String, String> headers, int maxBytes)
            throws JMSException {
        BodyType type = message.head().bodyType();
        ByteBuffer body = type == BodyType.TEXT ? Utf8.wellFormed(message.body()) : message.body();
        if (type == BodyType.MAP || type == BodyType.STREAM) {
            headers.put("content-type", "application/json");
            return JsonBody.of(body, type == BodyType.MAP, maxBytes);
        }
        if (type == BodyType.OBJECT) {
            headers.put("content-type", "application/x-java-serialized-object");
        }
        if (type == BodyType.BYTES
                || type == BodyType.OBJECT
                || StompParser.countBefore(body, '\0') < body.remaining()) {
            headers.put(StompFrame.CONTENT_LENGTH, Integer.toString(body.remaining()));
        }
        return body;
    }
}
