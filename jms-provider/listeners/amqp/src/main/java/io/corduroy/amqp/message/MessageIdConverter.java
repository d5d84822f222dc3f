package io.corduroy.amqp.message;

import java.util.HexFormat;
import java.util.UUID;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.UnsignedLong;

/** Writes message and correlation IDs as text, as the AMQP JMS mapping does. A JMS service's reply thus gets the request's type of ID. */
final class MessageIdConverter {
    private static final String TYPED = "ID:AMQP_";

    private MessageIdConverter() {}

    static String toText(Object id, boolean isMessageId) {
        if (id instanceof String text) {
            return text.startsWith(TYPED)
                    ? TYPED + "STRING:" + text
                    : isMessageId && !text.startsWith("ID:") ? TYPED + "NO_PREFIX:" + text : text;
        } else if (id instanceof Binary bytes) {
            return TYPED + "BINARY:" + HexFormat.of().withUpperCase().formatHex(bytes.asByteArray());
        }
        return TYPED + (id instanceof UUID ? "UUID:" : id instanceof Number ? "ULONG:" : "NO_PREFIX:") + id;
    }

    static Object ofText(String text) {
        int colon = text.startsWith(TYPED) ? text.indexOf(':', TYPED.length()) : -1;
        String value = text.substring(colon + 1);
        try {
            return switch (colon < 0 ? "" : text.substring(TYPED.length(), colon)) {
                case "STRING", "NO_PREFIX" -> value;
                case "UUID" -> UUID.fromString(value);
                case "ULONG" -> UnsignedLong.valueOf(Long.parseUnsignedLong(value));
                case "BINARY" -> new Binary(HexFormat.of().parseHex(value));
                default -> text;
            };
        } catch (IllegalArgumentException e) {
            return text; // an application's own text that only looks typed
        }
    }
}
