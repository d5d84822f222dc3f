package io.corduroy.protocol.message;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The JMSMessageID that Artemis' client shows. It has 16 bytes, so an ID that is no UUID is replaced by its digest. The client makes
 * each a UUID of version 1.
 */
public final class CoreMessageId {
    private static final String PREFIX = "ID:";
    private static final Pattern ANY = Pattern.compile("ID:[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern SHOWN =
            Pattern.compile("ID:[0-9a-f]{8}-[0-9a-f]{4}-1[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}");

    private CoreMessageId() {}

    /** The 16 bytes for any JMSMessageID. */
    public static UUID of(String messageId) {
        UUID id = ANY.matcher(messageId).matches()
                ? UUID.fromString(messageId.substring(PREFIX.length()))
                : UUID.nameUUIDFromBytes(messageId.getBytes(StandardCharsets.UTF_8));
        return new UUID(
                (id.getMostSignificantBits() & ~0xf000L) | 0x1000L,
                (id.getLeastSignificantBits() & (-1L >>> 2)) | Long.MIN_VALUE);
    }

    /** The same as the client writes it. */
    public static String textOf(String messageId) {
        return PREFIX + of(messageId);
    }

    /** Whether a text has that form, and so may stand for another ID. */
    public static boolean isOne(String text) {
        return SHOWN.matcher(text).matches();
    }
}
