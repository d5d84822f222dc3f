package io.corduroy.client.url;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the URL among a constructor's arguments. Artemis takes (URL, user, password), and Classic and Qpid take (user, password,
 * URL). The first argument decides, because it is never a password.
 */
public final class FactoryArguments {
    /** Also matches a malformed URL and an unresolved placeholder, after which the last argument may be a password. */
    private static final Pattern MEANT_AS_URL =
            Pattern.compile(":/|^\\s*(?:failover:|corduroy:|vm:|\\(|[$#]\\{)|:\\d+(?:[,?/]|\\s*$)");

    private FactoryArguments() {}

    /** Whether a first argument is meant as a URL, and not as a user name. */
    public static boolean isUrl(@Nullable String first) {
        return first != null && MEANT_AS_URL.matcher(first).find();
    }
}
