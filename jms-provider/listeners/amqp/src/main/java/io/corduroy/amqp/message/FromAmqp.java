package io.corduroy.amqp.message;

import io.corduroy.client.message.VendorProperties;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.protocol.value.Times;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.jspecify.annotations.Nullable;

/** Converts a client's message. */
public final class FromAmqp {
    static final String BODY_TYPE = "x-opt-jms-msg-type";
    static final String DESTINATION_KIND = "x-opt-jms-dest";
    static final String REPLY_KIND = "x-opt-jms-reply-to";
    static final String DELIVERY_TIME = "x-opt-delivery-time";
    static final String CONTENT_TYPE = "JMS_AMQP_ContentType";
    static final String CONTENT_ENCODING = "JMS_AMQP_ContentEncoding";
    static final String REPLY_GROUP = "JMS_AMQP_ReplyToGroupID";
    static final String ORIGIN = "x-opt-original-destination";

    private FromAmqp() {}

    /**
     * The result shares the bytes of the argument.
     *
     * @param target null if the message names its destination
     * @param identifiesResend asked with a durable message's ID
     * @throws IllegalArgumentException if the message is malformed
     */
    public static OutboundMessage convert(
            ByteBuffer message, @Nullable DestinationName target, long nowMs, Predicate<String> identifiesResend) {
        MessageSections sections = new MessageSections(message);
        Header header = sections.header();
        Properties properties = sections.properties();
        Map<String, @Nullable Object> annotations = sections.scalarsOf(MessageSections.Type.ANNOTATIONS);
        ValueScanner.require(
                target != null || properties.getTo() != null,
                "a link without a target address needs the field \"to\" in each message");
        OutboundMessage out = new OutboundMessage(
                target != null ? target : addressOf(properties.getTo(), annotations.get(DESTINATION_KIND)));
        out.bare = target == null
                && annotations.get(DESTINATION_KIND) == null
                && AddressConverter.isBare(properties.getTo(), null);
        out.persistent = header.isDurable();
        out.priority = header.getPriority() & 0xff;
        out.timestampMs = properties.getCreationTime();
        out.expirationMs = properties.getAbsoluteExpiryTime() > 0
                ? properties.getAbsoluteExpiryTime()
                : header.hasTimeToLive() && header.getTimeToLive() > 0 ? nowMs + header.getTimeToLive() : 0;
        out.deliveryTimeMs = Math.max(
                milliseconds(annotations, DELIVERY_TIME),
                Times.plus(nowMs, milliseconds(annotations, "x-opt-delivery-delay")));
        out.deliveryTimeMs = out.deliveryTimeMs > nowMs ? out.deliveryTimeMs : 0;
        ValueScanner.require(
                Stream.of("repeat", "period", "cron")
                        .noneMatch(name -> annotations.containsKey("x-opt-delivery-" + name)),
                "x-opt-delivery-repeat, -period and -cron are not supported; use the application properties AMQ_SCHEDULED_REPEAT and AMQ_SCHEDULED_PERIOD");
        Map<String, @Nullable Object> application = sections.scalarsOf(MessageSections.Type.APPLICATION_PROPERTIES);
        application.forEach((name, value) -> copyProperty(name, value, out));
        if (annotations.get(ORIGIN)
                instanceof String origin) { // or that queue would drop a dead letter that is sent back as a duplicate
            out.property(Origin.DESTINATION_PROPERTY, origin);
        }
        copyProperties(properties, out);
        given(properties.getReplyTo())
                .ifPresent(address -> out.fields.replyTo(addressOf(address, annotations.get(REPLY_KIND))));

        Original original = new Original();
        for (MessageSections.Type type : List.of(MessageSections.Type.ANNOTATIONS, MessageSections.Type.PROPERTIES)) {
            sections.find(type).ifPresent(part -> original.addBytes(part.whole()));
        }
        keepApplicationProperties(sections, application, original);
        AmqpBodyConverter.toGateway(
                sections.parts.stream().filter(part -> part.type().isBody()).toList(),
                chosen(AmqpBodyConverter.JMS_TYPES, annotations.get(BODY_TYPE)).orElse(null),
                Objects.toString(properties.getContentType(), ""),
                out.fields,
                original);
        sections.entriesOf(MessageSections.Type.FOOTER); // checks it
        sections.find(MessageSections.Type.FOOTER).ifPresent(part -> original.addBytes(part.whole()));
        String id = properties.getMessageId() == null ? "" : MessageIdConverter.toText(properties.getMessageId(), true);
        // A composite would lose its transaction, and only a client with failover would complete it.
        boolean storedOnce = out.persistent && !out.destination.name().contains(",") && identifiesResend.test(id);
        out.fields.opaque(new ForeignHeader(id, storedOnce, original.encode()).encode());
        return out;
    }

    /** A repeating schedule is left out, or a consumer that forwards the message would multiply it. */
    private static void keepApplicationProperties(
            MessageSections sections, Map<String, @Nullable Object> values, Original original) {
        MessageSections.Type type = MessageSections.Type.APPLICATION_PROPERTIES;
        if (values.containsKey(VendorProperties.SCHEDULED_REPEAT)
                || values.containsKey(VendorProperties.SCHEDULED_PERIOD)) {
            List<ByteBuffer> rest = new ArrayList<>();
            ToAmqp.addMap(type, sections.entriesOf(type), VendorProperties.SCHEDULE, Map.of(), rest);
            rest.forEach(original::addBytes);
        } else {
            sections.find(type).ifPresent(part -> original.addBytes(part.whole()));
        }
    }

    private static void copyProperty(String name, @Nullable Object value, OutboundMessage out) {
        if (name.equals("JMSXGroupID")) {
            Optional.ofNullable(value).ifPresent(id -> out.fields.groupId(id.toString()));
        } else if (name.equals("JMSXGroupSeq")) {
            ValueScanner.require(
                    value == null || value.toString().matches("-?\\d{1,10}"), "JMSXGroupSeq must be an integer");
            Optional.ofNullable(value)
                    .ifPresent(number -> out.fields.groupSeq((int) Long.parseLong(number.toString())));
        } else if (value instanceof byte[] bytes) {
            if (name.equals(DuplicateDetection.ARTEMIS_PROPERTY) || name.equals(DuplicateDetection.PROPERTY)) {
                out.property(name, MessageIdConverter.toText(new Binary(bytes), false));
            }
        } else if (!name.isEmpty()) {
            out.property(name, value instanceof Character ? value.toString() : value);
        }
    }

    private static void copyProperties(Properties properties, OutboundMessage out) {
        Optional.ofNullable(properties.getCorrelationId())
                .ifPresent(id -> out.fields.correlationId(MessageIdConverter.toText(id, false)));
        if (properties.getCorrelationId()
                instanceof Binary id) { // beside the text, which survives being copied to a reply
            out.fields.correlationIdBytes(id.asByteArray());
        }
        Optional.ofNullable(properties.getSubject()).ifPresent(out.fields::type);
        given(properties.getGroupId()).ifPresent(out.fields::groupId);
        if (properties.getGroupSequence() != 0) {
            out.fields.groupSeq((int) properties.getGroupSequence());
        }
        given(userOf(properties)).ifPresent(user -> out.property(SenderProperties.USER_ID, user));
        given(properties.getContentType())
                .filter(type -> !type.equals(AmqpBodyConverter.OCTETS) && !type.equals(AmqpBodyConverter.SERIALIZED))
                .ifPresent(type -> out.property(CONTENT_TYPE, type));
        given(properties.getContentEncoding()).ifPresent(encoding -> out.property(CONTENT_ENCODING, encoding));
        given(properties.getReplyToGroupId()).ifPresent(group -> out.property(REPLY_GROUP, group));
    }

    static String userOf(Properties properties) {
        return properties.getUserId() == null
                ? ""
                : new String(properties.getUserId().asByteArray(), StandardCharsets.UTF_8);
    }

    private static long milliseconds(Map<String, @Nullable Object> annotations, String name) {
        Object value = annotations.get(name);
        if (value != null && !(value instanceof Number)) {
            throw new IllegalArgumentException(name + " must be a number of milliseconds");
        }
        return value instanceof Number number ? Math.max(0, number.longValue()) : 0;
    }

    private static DestinationName addressOf(@Nullable String address, @Nullable Object annotation) {
        return AddressConverter.parse(
                address, chosen(AddressConverter.KINDS, annotation).orElse(Kind.QUEUE));
    }

    private static <T> Optional<T> chosen(List<T> choices, @Nullable Object annotation) {
        int index = annotation instanceof Number number ? number.intValue() : -1;
        return index >= 0 && index < choices.size() ? Optional.of(choices.get(index)) : Optional.empty();
    }

    private static Optional<String> given(@Nullable String text) {
        return Optional.ofNullable(text).filter(any -> !any.isEmpty());
    }
}
