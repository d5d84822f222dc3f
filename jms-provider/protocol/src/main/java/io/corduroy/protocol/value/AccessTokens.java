package io.corduroy.protocol.value;

/** What clients and servers agree on about OAuth access tokens, which travel in place of a password. */
public final class AccessTokens {
    /** The longest token. */
    public static final int MAX_BYTES = 32 << 10;

    private static final int MIN_HEADER_LENGTH = 16;

    /** Part of every release's refusal of an expired token. Clients then wait for their source to renew it. */
    public static final String EXPIRED = "has expired";

    private AccessTokens() {}

    /** Whether a text has the form of a JWT: a JSON object in Base64, and at least two more parts after dots. */
    public static boolean isJwt(String text) {
        int headerEnd = text.indexOf('.');
        return (text.startsWith("ey") || text.startsWith("ew"))
                && headerEnd >= MIN_HEADER_LENGTH
                && text.indexOf('.', headerEnd + 1) > 0
                && text.indexOf('@') < 0;
    }

    /** A user name for a log; masked if it is a token in the wrong field. */
    public static String masked(String user) {
        return isJwt(user) ? "***" : user;
    }
}
