package io.corduroy.client.config;

import io.corduroy.protocol.admin.DestinationSpelling;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.transport.loop.Log;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * A connection's redelivery options, for messages that its consumers roll back, recover or abandon. Each overrides a
 * setting of the destination unless it is empty.
 */
final class RedeliveryOptions {

    private record Option(String name, DestinationSetting setting, String expected, UnaryOperator<String> toSetting) {}

    private static final String DEAD_LETTER_QUEUE = "deadLetterQueue";

    /** A pool opens many connections with the same options. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private static final List<Option> ALL = List.of(
            new Option(
                    "maxDeliveries",
                    DestinationSetting.MAX_DELIVERIES,
                    "a number from 1 to 1000000, or -1 for no limit",
                    text -> text.equals("-1") ? "unlimited" : text),
            new Option(
                    "redeliveryDelayMs",
                    DestinationSetting.REDELIVERY_DELAY,
                    "a number from 0 to 604800000",
                    text -> text + "ms"),
            new Option(
                    "redeliveryBackoff",
                    DestinationSetting.REDELIVERY_BACKOFF,
                    "a number from 1.0 to 100.0",
                    text -> text),
            new Option(
                    "redeliveryMaxDelayMs",
                    DestinationSetting.REDELIVERY_MAX_DELAY,
                    "a number from 0 to 2592000000",
                    text -> text + "ms"),
            new Option("redeliveryBlocking", DestinationSetting.REDELIVERY_BLOCKING, "true or false", text -> text),
            new Option(DEAD_LETTER_QUEUE, DestinationSetting.DEAD_LETTER_QUEUE, "the name of a queue", text -> text));

    private RedeliveryOptions() {}

    /**
     * Translates the options to destination settings.
     *
     * @throws IllegalArgumentException naming an option that is out of range
     */
    static Map<String, String> settings(Map<String, String> options) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (Option option : ALL) {
            String text = options.getOrDefault(option.name, "");
            if (!text.isEmpty()) {
                settings.put(option.setting.key(), checked(option, text));
            }
        }
        return settings;
    }

    /** Warns, once for each name, if the result of {@link #settings} has a dead-letter queue that looks mistyped. */
    static void warnOfSpelling(Map<String, String> settings) {
        String queue = settings.getOrDefault(DestinationSetting.DEAD_LETTER_QUEUE.key(), "");
        DestinationSpelling.ofDeadLetterOption(DEAD_LETTER_QUEUE, queue)
                .filter(WARNED::add)
                .ifPresent(warning -> Log.of(RedeliveryOptions.class).warn("option {}", warning));
    }

    private static String checked(Option option, String text) {
        String value = option.toSetting.apply(text);
        try {
            DestinationSettings.DEFAULTS.with(Map.of(option.setting.key(), value));
            return value;
        } catch (InvalidArgumentException e) {
            throw new IllegalArgumentException(
                    "option " + option.name + " is \"" + text + "\", expected " + option.expected, e);
        }
    }
}
