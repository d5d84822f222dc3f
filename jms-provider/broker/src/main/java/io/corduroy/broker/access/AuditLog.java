package io.corduroy.broker.access;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes one line per security event to the logger {@code io.corduroy.audit}. Any thread. */
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger("io.corduroy.audit");
    private static final int MAX_FIELD_LENGTH = 4_096;

    /** What became of an operation. */
    public enum Outcome {
        ALLOWED,
        DENIED,
        /** It was allowed, and then returned an error. */
        FAILED
    }

    private AuditLog() {}

    /**
     * Records an event.
     *
     * @param source the entry point and remote address, or the connection's instance ID
     */
    public static void record(Outcome outcome, String user, String source, String operation, String detail) {
        if (LOG.isInfoEnabled()) {
            LOG.info(
                    "audit: outcome={} user={} source={} operation={} detail={}",
                    outcome,
                    quote(user),
                    quote(source),
                    quote(operation),
                    quote(detail));
        }
    }

    /** A client's text can neither end its field nor start a line. */
    static String quote(String text) {
        StringBuilder out = new StringBuilder("\"");
        for (int i = 0; i < Math.min(text.length(), MAX_FIELD_LENGTH); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c) || Character.getType(c) == Character.FORMAT || c == 0x2028 || c == 0x2029) {
                out.append("\\u").append(Integer.toHexString(0x10000 | c), 1, 5);
            } else {
                out.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return out.append(text.length() > MAX_FIELD_LENGTH ? "...\"" : "\"").toString();
    }
}
