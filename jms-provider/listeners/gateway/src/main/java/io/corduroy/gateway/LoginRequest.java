package io.corduroy.gateway;

import io.corduroy.server.text.Printable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a client says of itself.
 *
 * @param clientId empty for none
 * @param product its name and version, for operators
 * @param instance a unique ID that the client library has made, and repeats when it reconnects; empty for none
 * @param reconnects whether it says that it had a connection before
 */
public record LoginRequest(
        GatewayCredentials credentials, String clientId, String product, String instance, boolean reconnects) {
    private static final int MAX_PRODUCT_CHARS = 100;

    /** A client that cannot be recognized when it reconnects. */
    public LoginRequest(GatewayCredentials credentials, String clientId, String product) {
        this(credentials, clientId, product, "", false);
    }

    /** One short line of what a client calls itself. */
    public static String productOf(@Nullable Object name, @Nullable Object version) {
        String named = Printable.line(Objects.toString(name, "") + " " + Objects.toString(version, ""))
                .strip();
        return named.substring(0, Math.min(named.length(), MAX_PRODUCT_CHARS));
    }
}
