package io.corduroy.server.login;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** The user name and password of HTTP's Basic authentication (RFC 7617). */
public record BasicCredentials(String user, String password) {
    private static final String SCHEME = "Basic ";

    /** Reads an {@code Authorization} header; empty if it is malformed. An empty header has an empty name and password. */
    public static Optional<BasicCredentials> parse(String header) {
        if (header.isEmpty()) {
            return Optional.of(new BasicCredentials("", ""));
        }
        if (!header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return Optional.empty();
        }
        try {
            String pair = new String(
                    Base64.getDecoder().decode(header.substring(SCHEME.length()).strip()), StandardCharsets.UTF_8);
            int colon = pair.indexOf(':');
            return colon < 0
                    ? Optional.empty()
                    : Optional.of(new BasicCredentials(pair.substring(0, colon), pair.substring(colon + 1)));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // not Base64
        }
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "BasicCredentials[" + user + "]";
    }
}
