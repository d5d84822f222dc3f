package io.corduroy.transport.secret;

import java.io.IOException;

/** The peer did not prove that it knows the {@link SharedSecret}; the message says in which way. */
public final class UnauthenticatedPeerException extends IOException {
    private static final long serialVersionUID = 1;

    UnauthenticatedPeerException(String message) {
        super(message);
    }

    static UnauthenticatedPeerException hungUp() {
        return new UnauthenticatedPeerException(
                "the peer closed the connection during authentication: it has no shared secret, or a"
                        + " different one");
    }
}
