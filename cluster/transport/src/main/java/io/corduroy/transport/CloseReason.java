package io.corduroy.transport;

import java.util.Objects;

/**
 * Why a link ended.
 *
 * @param kind the category, which decides whether to reconnect
 * @param text the explanation for logs and errors
 */
public record CloseReason(Kind kind, String text) {
    /** The peer has ended one link of a shared socket on purpose. */
    public static final CloseReason CHANNEL_CLOSED = new CloseReason(Kind.PEER, "the peer closed the channel");

    /** An accepted socket has turned out to be the bypass of another link, before any frame of its own. */
    public static final CloseReason BYPASS = new CloseReason(Kind.PEER, "the socket is the bypass of another link");

    /** The ways in which a link ends. */
    public enum Kind {
        /** This side called {@code close} or {@code closeAfter}. */
        LOCAL,
        /** The peer closed it. */
        PEER,
        /** No connection: unknown host, refused, timed out, no such in-VM name. */
        CONNECT_FAILED,
        /** TLS could not be agreed: certificates, names, versions, or the peer does not speak TLS. */
        TLS_FAILED,
        /** The peer did not prove that it knows the shared secret. */
        UNAUTHENTICATED,
        /** The peer did not finish the handshake in time. */
        HANDSHAKE_TIMEOUT,
        /** The peer was silent for longer than allowed. */
        READ_IDLE,
        /** The peer sent a malformed or oversized frame. */
        PROTOCOL_ERROR,
        /** The network failed: reset, unreachable. */
        IO_ERROR,
        /** Our own handler or codec failed; the log has the stack trace. */
        HANDLER_ERROR,
        /** The loop that owns the link was stopped. */
        LOOP_STOPPED
    }

    /** Checks for nulls. */
    public CloseReason {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(text, "text");
    }

    @Override
    public String toString() {
        return text + " (" + kind + ")";
    }
}
