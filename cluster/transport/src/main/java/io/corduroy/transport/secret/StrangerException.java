package io.corduroy.transport.secret;

import java.io.IOException;

/** The peer did not prove that it knows the {@link SharedSecret}; the message says in which way. */
public final class StrangerException extends IOException {
    private static final long serialVersionUID = 1;

    StrangerException(String message) {
        super(message);
    }

    static StrangerException hungUp() {
        return new StrangerException(
                "the peer closed the connection during authentication: it has no shared secret, or a"
                        + " different one");
    }
}
