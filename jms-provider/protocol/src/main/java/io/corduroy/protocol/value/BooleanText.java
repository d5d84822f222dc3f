package io.corduroy.protocol.value;

import java.util.Locale;
import java.util.Optional;

/** Parses booleans in configuration. Unlike {@link Boolean#parseBoolean}, it never reads a typo as false. */
public final class BooleanText {

    private BooleanText() {}

    /** Parses {@code true} or {@code false}, ignoring case and surrounding white space; empty for any other text. */
    public static Optional<Boolean> parse(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true" -> Optional.of(true);
            case "false" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Like {@link #parse}, and also accepts YAML's {@code yes}, {@code on}, {@code no} and {@code off}. */
    public static Optional<Boolean> parseYaml(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "yes", "on" -> Optional.of(true);
            case "no", "off" -> Optional.of(false);
            default -> parse(text);
        };
    }

    /**
     * Like {@link #parse}, but throws for any other text.
     *
     * @param subject names the value in the exception, such as {@code option ackSync}
     * @throws IllegalArgumentException if the text is neither true nor false
     */
    public static boolean require(String subject, String text) {
        return parse(text)
                .orElseThrow(
                        () -> new IllegalArgumentException(subject + " is \"" + text + "\", expected true or false"));
    }
}
