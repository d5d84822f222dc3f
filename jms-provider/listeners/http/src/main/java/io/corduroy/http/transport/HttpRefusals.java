package io.corduroy.http.transport;

import io.corduroy.server.text.Printable;
import io.corduroy.transport.RefusalLog;

/** Logs the connections and callers that the HTTP port refuses, at a limited rate. Thread-safe. */
public final class HttpRefusals {
    private static final int MAX_REASON_LENGTH = 300;

    private final RefusalLog log = new RefusalLog();

    /** Each cause has its own rate limit. */
    public enum Cause {
        /** The handshake failed. */
        TLS_FAILED,
        /** A connection was closed to make room for another. */
        TOO_MANY_CONNECTIONS,
        /** The bytes are not an HTTP request. */
        MALFORMED_REQUEST,
        /** The host name, the origin or the kind of connection is not allowed. */
        FORBIDDEN_REQUEST,
        /** The credentials or the session were rejected. */
        LOGIN_FAILED
    }

    /** For one listener. */
    public HttpRefusals() {}

    /** Reports a refusal. The reason may quote the client. */
    public void report(String peer, Cause cause, String reason) {
        String start = reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH));
        log.refused(peer, cause, "HTTP port: " + Printable.line(start));
    }
}
