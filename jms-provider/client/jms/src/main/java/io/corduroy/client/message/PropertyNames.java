package io.corduroy.client.message;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationText;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.protocol.stream.Streams;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which names an application may give to properties (Jakarta Messaging 3.1, 3.5.1, 3.5.9, 3.5.10 and 3.8.1.1). */
final class PropertyNames {
    static final String GROUP_ID = "JMSXGroupID";
    static final String ARTEMIS_GROUP_ID = "_AMQ_GROUP_ID";
    static final String GROUP_SEQ = "JMSXGroupSeq";
    static final String DELIVERY_COUNT = "JMSXDeliveryCount";

    // Classic and Artemis treat these two header fields as properties too.
    static final String TYPE = "JMSType";
    static final String CORRELATION_ID = "JMSCorrelationID";

    /** Names of this provider's own properties begin with this. */
    static final String VENDOR_PREFIX = "JMS_CORDUROY_";

    /** Properties that the broker sets on a moved message. Programs that copy all properties may set them too. */
    static final List<String> ORIGIN = List.of(Origin.DESTINATION_PROPERTY, Origin.REASON_PROPERTY);

    /** Where a received message is in its stream. */
    static final List<String> STREAM_POSITION = List.of(Streams.PARTITION_PROPERTY, Streams.OFFSET_PROPERTY);

    private static final Set<String> RESERVED_WORDS =
            Set.of("NULL", "TRUE", "FALSE", "NOT", "AND", "OR", "BETWEEN", "LIKE", "IN", "IS", "ESCAPE");

    /** On Classic and Artemis this property is the header field. As a plain property it would get no reply. */
    private static final String REPLY_TO = "JMSReplyTo";

    private PropertyNames() {}

    /**
     * Refuses a name that an application must not set.
     *
     * @param strict whether the name must be an identifier that is no upper-case keyword or JMSReplyTo
     * @return the name
     * @throws IllegalArgumentException if it is null or empty, as the interface of messages asks
     * @throws JMSException for all other reasons
     */
    static String check(@Nullable String name, boolean strict) throws JMSException {
        if (name == null || name.isEmpty()) {
            throw new IllegalArgumentException("the name of a property is " + (name == null ? "null" : "empty"));
        }
        if (name.startsWith(VENDOR_PREFIX)
                && !isOrigin(name)
                && !STREAM_POSITION.contains(name)
                && !name.equals(DuplicateDetection.PROPERTY)) {
            throw refused(name, "begins with " + VENDOR_PREFIX + ", but no such property is known for this message");
        }
        if (strict) {
            checkStrictly(name);
        }
        return name;
    }

    private static void checkStrictly(String name) throws JMSException {
        String advice = "; the URL option strictPropertyNames=false allows it";
        if (!isIdentifier(name)) {
            throw refused(name, "is not a Java identifier" + advice);
        }
        if (RESERVED_WORDS.contains(name)) {
            throw refused(name, "is a selector keyword" + advice);
        }
        if (name.equals(REPLY_TO)) {
            throw refused(name, "is that of a header field; call set" + name + " instead");
        }
    }

    /** The reply destination that a property sets. As in Classic, a name without a prefix is that of a queue. */
    static Optional<DestinationName> replyToOf(@Nullable String name, @Nullable Object value) {
        return REPLY_TO.equals(name) && value instanceof String text
                ? DestinationText.parse(text.contains("://") ? text : "queue://" + text)
                : Optional.empty();
    }

    /** Whether the provider sets this property on send or receive, so that an application's value has no effect. */
    static boolean isSetByProvider(String name) {
        return STREAM_POSITION.contains(name)
                || name.equals(DELIVERY_COUNT)
                || name.equals(SenderProperties.PRODUCER_TXID);
    }

    static boolean isOrigin(String name) {
        return name.startsWith(VENDOR_PREFIX) && ORIGIN.contains(name);
    }

    private static boolean isIdentifier(String name) {
        int at = 0;
        while (at < name.length() && Character.isJavaIdentifierPart(name.codePointAt(at))) {
            at += Character.charCount(name.codePointAt(at));
        }
        return at == name.length() && Character.isJavaIdentifierStart(name.codePointAt(0));
    }

    private static JMSException refused(String name, String reason) {
        return new JMSException("property \"" + name + "\" cannot be set: its name " + reason);
    }
}
