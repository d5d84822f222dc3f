package io.corduroy.client.spi;

import io.corduroy.protocol.DestinationName;
import jakarta.jms.JMSException;

/** The connection that created a temporary destination. */
public interface TemporaryOwner {
    /** Deletes the destination on the broker. */
    void deleteTemporary(DestinationName name) throws JMSException;
}
