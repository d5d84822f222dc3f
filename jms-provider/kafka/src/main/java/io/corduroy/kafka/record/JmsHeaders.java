package io.corduroy.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.protocol.DestinationName;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** The Kafka headers that stand for parts of a JMS message other than properties. */
final class JmsHeaders {

    static final String CORRELATION_ID = "JMSCorrelationID";
    static final String MESSAGE_ID = "JMSMessageID";
    static final String REPLY_TO = "JMSReplyTo";
    static final String TYPE = "JMSType";
    static final String GROUP_SEQ = "JMSXGroupSeq";
    static final String BODY_TYPE = "JMS_CORDUROY_BodyType";
    static final String COMPRESSION = "JMS_CORDUROY_Compression";

    private JmsHeaders() {}

    static Header of(String name, @Nullable Object value) {
        return new RecordHeader(name, value == null ? null : value.toString().getBytes(UTF_8));
    }

    static String format(DestinationName destination) {
        return prefix(destination.kind()) + destination.name();
    }

    static Optional<DestinationName> parseDestination(String text) {
        return Arrays.stream(DestinationName.Kind.values())
                .filter(kind -> text.startsWith(prefix(kind)))
                .map(kind ->
                        new DestinationName(kind, text.substring(prefix(kind).length())))
                .filter(found -> !found.name().isEmpty() && found.name().length() <= DestinationName.MAX_NAME_LENGTH)
                .findFirst();
    }

    private static String prefix(DestinationName.Kind kind) {
        return (kind.isTemporary() ? "temp-" : "") + (kind.isQueue() ? "queue://" : "topic://");
    }
}
