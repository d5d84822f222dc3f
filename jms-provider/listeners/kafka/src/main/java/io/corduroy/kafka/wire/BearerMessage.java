package io.corduroy.kafka.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.protocol.value.AccessTokens;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.Errors;

/**
 * The client's message of OAUTHBEARER (RFC 7628, 3.1), whose unknown keys a server must ignore.
 *
 * <pre>
 *   n,[a=USER], 01 auth=Bearer TOKEN 01 [KEY=VALUE 01]... 01
 * </pre>
 *
 * @param user the authorization ID; empty if there is none
 */
record BearerMessage(String user, String token) {
    private static final Pattern HEADER = Pattern.compile("[ny],(?:a=([^,\\x01]*+))?,(?=\\x01)");
    private static final Pattern AUTH = Pattern.compile("\\x01auth=(?i:Bearer) ++([^\\x01]++)");

    static BearerMessage parse(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        Matcher header = HEADER.matcher(text);
        Matcher auth = AUTH.matcher(text);
        if (!header.lookingAt() || !text.endsWith("\1\1") || !auth.find() || !AccessTokens.isJwt(auth.group(1))) {
            throw Errors.SASL_AUTHENTICATION_FAILED.exception(
                    "the OAUTHBEARER message is malformed, or its token is not a signed JWT");
        }
        String user = Objects.requireNonNullElse(header.group(1), "");
        return new BearerMessage(user.replace("=2C", ",").replace("=3D", "="), auth.group(1));
    }

    /** Without the token. */
    @Override
    public String toString() {
        return "BearerMessage";
    }
}
