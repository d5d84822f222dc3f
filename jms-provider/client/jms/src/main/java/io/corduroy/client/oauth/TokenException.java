package io.corduroy.client.oauth;

import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.ResourceAllocationException;

/** No token could be obtained. It has no cause, because another library's message may quote a secret. */
public final class TokenException extends Exception {
    private final boolean refusal;

    private TokenException(String problem, boolean refusal) {
        super("cannot get an access token: " + problem);
        this.refusal = refusal;
    }

    /** Another attempt may succeed. */
    static TokenException outage(String problem) {
        return new TokenException(problem, false);
    }

    /** The credentials or the configuration are wrong. */
    static TokenException refusal(String problem) {
        return new TokenException(problem, true);
    }

    /** Whether further attempts are pointless. */
    public boolean isRefusal() {
        return refusal;
    }

    JMSException toJms() {
        return refusal
                ? new JMSSecurityException(getMessage(), ErrorCode.AUTHENTICATION_FAILED.name())
                : new ResourceAllocationException(getMessage(), ErrorCode.RESOURCE_EXHAUSTED.name());
    }
}
