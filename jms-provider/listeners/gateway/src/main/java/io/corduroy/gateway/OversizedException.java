package io.corduroy.gateway;

import jakarta.jms.JMSException;

/** A message is too large for one client, but another may take it. */
public final class OversizedException extends JMSException {
    public OversizedException(String reason) {
        super(reason);
    }
}
