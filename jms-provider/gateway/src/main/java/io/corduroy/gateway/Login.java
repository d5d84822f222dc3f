package io.corduroy.gateway;

import io.corduroy.server.text.Printable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a client says of itself.
 *
 * @param clientId empty for none
 * @param product its name and version, for operators
 */
public record Login(Credentials credentials, String clientId, String product) {
    private static final int MAX_PRODUCT_CHARS = 100;

    /** One short line of what a client calls itself. */
    public static String productOf(@Nullable Object name, @Nullable Object version) {
        String named = Printable.line(Objects.toString(name, "") + " " + Objects.toString(version, ""))
                .strip();
        return named.substring(0, Math.min(named.length(), MAX_PRODUCT_CHARS));
    }
}
