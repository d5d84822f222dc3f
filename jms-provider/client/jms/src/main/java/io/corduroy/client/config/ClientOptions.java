package io.corduroy.client.config;

import io.corduroy.client.compression.Algorithm;
import io.corduroy.client.compression.BodyCompression;
import io.corduroy.client.url.ForeignOptions;
import io.corduroy.client.url.UrlOption;
import io.corduroy.client.url.UrlText;
import io.corduroy.protocol.value.BooleanText;
import io.corduroy.protocol.value.NearestName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The parsed options of a connection, from the URL and the factory. {@link UrlOption} describes each.
 */
public record ClientOptions(
        int connectTimeoutMs,
        int connectAttempts,
        long reconnectTimeoutMs,
        int heartbeatMs,
        int prefetch,
        int prefetchBytes,
        int sendWindow,
        int sendWindowBytes,
        boolean sendSync,
        boolean ackSync,
        boolean clientAckSync,
        boolean exclusive,
        Map<String, String> redelivery,
        int closeTimeoutMs,
        String deserialization,
        int largeMessageBytes,
        BodyCompression compression,
        JmsxProperties jmsxProperties,
        boolean sharedLink,
        boolean multiplex,
        long reconnectSendTimeoutMs,
        long sendTimeoutMs,
        boolean strictPropertyNames,
        boolean keepJvmAlive,
        boolean reportMissedMessages,
        boolean routing,
        boolean verifyHostName,
        Map<String, String> tls) {

    /** Every option with its default. */
    private static final Map<String, String> DEFAULTS = defaults();

    private static Map<String, String> defaults() {
        Map<String, String> all = new LinkedHashMap<>();
        UrlOption.all().forEach(option -> all.put(option.name(), option.defaultValue()));
        return all;
    }

    /** Logs a warning if the dead-letter queue is probably not the one that was meant. */
    public void warnOfSpelling() {
        RedeliveryOptions.warnOfSpelling(redelivery);
    }

    /** A broker remembers its rejections for this many sends. */
    private static final int MAX_SEND_WINDOW = 8_192;

    /**
     * Reads options.
     *
     * @throws IllegalArgumentException naming an option that is unknown, with the one that was probably meant, or out of range
     */
    public static ClientOptions of(Map<String, String> given) {
        given.keySet().forEach(ClientOptions::requireKnown);
        Map<String, String> all = new LinkedHashMap<>(DEFAULTS);
        all.putAll(given);
        Map<String, String> tls = new TreeMap<>();
        all.forEach((name, value) -> {
            if (name.startsWith("tls.")) {
                tls.put(name, value);
            }
        });
        return new ClientOptions(
                (int) number(all, "connectTimeoutMs", 1, 3_600_000),
                value(all, "connectAttempts").equals("-1")
                        ? Integer.MAX_VALUE
                        : (int) number(all, "connectAttempts", 1, 1_000_000),
                number(all, "reconnectTimeoutMs", -1, Long.MAX_VALUE / 2),
                (int) number(all, "heartbeatMs", 100, 3_600_000),
                (int) number(all, "prefetch", 0, 1_000_000),
                (int) number(all, "prefetchBytes", 1, Integer.MAX_VALUE),
                (int) number(all, "sendWindow", 1, MAX_SEND_WINDOW),
                (int) number(all, "sendWindowBytes", 1, Integer.MAX_VALUE),
                flag(all, "sendSync"),
                flag(all, "ackSync"),
                flag(all, "clientAckSync"),
                flag(all, "exclusive"),
                RedeliveryOptions.settings(all),
                (int) number(all, "closeTimeoutMs", 0, 3_600_000),
                value(all, "deserialization"),
                (int) number(all, "largeMessageBytes", 0, Integer.MAX_VALUE),
                new BodyCompression(algorithm(all), (int) number(all, "compressionMinBytes", 1, Integer.MAX_VALUE)),
                JmsxProperties.of(value(all, "jmsxProperties")),
                flag(all, "sharedLink"),
                flag(all, "multiplex"),
                number(all, "reconnectSendTimeoutMs", -1, Integer.MAX_VALUE),
                number(all, "sendTimeoutMs", 0, Integer.MAX_VALUE),
                flag(all, "strictPropertyNames"),
                flag(all, "keepJvmAlive"),
                flag(all, "reportMissedMessages"),
                flag(all, "routing"),
                flag(all, "tls.verifyHostName"),
                Map.copyOf(tls));
    }

    static boolean isKnown(String name) {
        return DEFAULTS.containsKey(name);
    }

    public static void requireKnown(String name) {
        if (!isKnown(name)) {
            boolean isForeign =
                    ForeignOptions.isKnown(name) && DEFAULTS.keySet().stream().noneMatch(name::equalsIgnoreCase);
            String origin = isForeign
                    ? " (Artemis and Classic options need a URL in their syntax, such as tcp://; see docs/migration.md)"
                    : "";
            throw new IllegalArgumentException("unknown option \"" + UrlText.withoutPasswords(name) + "\"" + origin
                    + NearestName.hint(name, DEFAULTS.keySet()));
        }
    }

    public static Optional<String> defaultOf(String name) {
        return Optional.ofNullable(DEFAULTS.get(name));
    }

    private static String value(Map<String, String> all, String name) {
        return all.getOrDefault(name, "");
    }

    private static long number(Map<String, String> all, String name, long least, long most) {
        String text = value(all, name);
        try {
            long number = Long.parseLong(text);
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new IllegalArgumentException(
                "option " + name + " is \"" + text + "\", expected a number from " + least + " to " + most);
    }

    private static @Nullable Algorithm algorithm(Map<String, String> all) {
        String text = value(all, "compression");
        return switch (text) {
            case "none" -> null;
            case "lz4" -> Algorithm.LZ4;
            case "zstd" -> Algorithm.ZSTD;
            default ->
                throw new IllegalArgumentException(
                        "option compression is \"" + text + "\", expected none, lz4 or zstd");
        };
    }

    private static boolean flag(Map<String, String> all, String name) {
        return BooleanText.require("option " + name, value(all, name));
    }

    /** Omits the values, among which are the passwords of key stores. */
    @Override
    public String toString() {
        return "ClientOptions[tls=" + tls.keySet() + "]";
    }
}
