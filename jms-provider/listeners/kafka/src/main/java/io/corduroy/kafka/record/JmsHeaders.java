package io.corduroy.kafka.record;

import static java.nio.charset.StandardCharsets.UTF_8;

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
}
