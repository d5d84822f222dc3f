package io.corduroy.selector;

import org.jspecify.annotations.Nullable;

/**
 * A message's header fields and properties by name, as a selector reads them.
 *
 * <p>The only header fields that a selector reads are JMSDeliveryMode (the strings {@code PERSISTENT} and
 * {@code NON_PERSISTENT}, 3.8.1.3), JMSPriority, JMSMessageID, JMSTimestamp, JMSCorrelationID, JMSType (3.8.1.1),
 * JMSExpiration and JMSReplyTo (a string such as {@code queue://replies}).
 */
@FunctionalInterface
public interface MessageView {
    /**
     * The JMSMessageID as Artemis' client shows it: always a UUID of version 1. A selector reads it where it compares
     * JMSMessageID with such a UUID.
     */
    String CORE_MESSAGE_ID = "JMSCoreMessageID";

    /**
     * Returns the value that the message has under this name.
     *
     * <p>Property values keep the type with which they were set: the conversions of the property getters do not apply
     * in selectors (3.8.1.1). A value of any other class than those below compares as false with everything.
     *
     * @param identifier a header field that selectors may name, or a property; case matters
     * @return a Boolean, Byte, Short, Integer, Long, Float, Double or String, or null if the message has no such value
     */
    @Nullable
    Object value(String identifier);
}
