package io.corduroy.client.engine.routing;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** The validated options behind the {@code ?} of a name. */
record NameOptions(Map<String, String> values) {
    private static final String EXCLUSIVE = "consumer.exclusive";
    private static final String ARTEMIS_EXCLUSIVE = "exclusive";
    private static final String PREFETCH = "consumer.prefetchSize";
    private static final String NO_LOCAL = "consumer.noLocal";
    private static final String SELECTOR = "consumer.selector";

    static NameOptions parse(DestinationName name, String query) throws InvalidNameException {
        Map<String, String> values = new HashMap<>();
        for (String option : query.split("&", -1)) {
            if (option.isEmpty()) {
                continue;
            }
            String[] pair = option.split("=", 2);
            try {
                String value = pair.length == 2 ? URLDecoder.decode(pair[1], StandardCharsets.UTF_8) : "";
                check(name, pair[0], value);
                values.put(pair[0], value);
            } catch (IllegalArgumentException e) {
                throw NameProblems.unsupported(name, String.valueOf(e.getMessage()));
            }
        }
        return new NameOptions(values);
    }

    private static void check(DestinationName name, String key, String value) {
        switch (key) {
            case SELECTOR -> {} // the broker parses it
            case EXCLUSIVE, NO_LOCAL -> require(key, value, "true|false", "true or false");
            case ARTEMIS_EXCLUSIVE ->
                require(key, value, name.kind().isQueue() ? "true|false" : "false", "false, or true on a queue");
            case PREFETCH -> require(key, value, "\\d{1,6}", "0 to 999999");
            case "consumer.retroactive",
                    "last-value",
                    "non-destructive",
                    "purge-on-no-consumers",
                    "auto-delete",
                    "group-rebalance" -> require(key, value, "false", "false");
            case "consumer.priority", "consumer-priority", "consumer.maximumPendingMessageLimit" ->
                require(key, value, "0", "0");
            case "max-consumers", "ring-size" -> require(key, value, "-1", "-1");
            case "durable" -> require(key, value, "true", "true");
            case "consumer.dispatchAsync", "producer.dispatchAsync", "producer.windowSize" ->
                NameProblems.warn(name, "has the tuning option " + key + ", which is ignored");
            default ->
                throw new IllegalArgumentException(
                        key.startsWith("stream.")
                                ? StreamOptions.USAGE
                                : "option \"" + key + "\" is none of "
                                        + String.join(
                                                ", ", EXCLUSIVE, PREFETCH, NO_LOCAL, SELECTOR, ARTEMIS_EXCLUSIVE));
        }
    }

    private static void require(String key, String value, String regex, String allowed) {
        if (!value.matches("(?i)" + regex)) {
            throw new IllegalArgumentException("option " + key + " is \"" + value + "\", allowed: " + allowed);
        }
    }

    /** As in Classic, options override the connection's, and a selector argument overrides the option. */
    ConsumerTarget applyTo(ConsumerTarget requested) {
        SubscriptionSpec spec = requested.subscription();
        boolean noLocal = !spec.kind().isShared() && flag(NO_LOCAL, spec.noLocal());
        if (!noLocal && flag(NO_LOCAL, false)) {
            NameProblems.warn(
                    requested.name(), "has " + NO_LOCAL + ", which is ignored for queues and shared subscriptions");
        }
        String prefetch = values.get(PREFETCH);
        return new ConsumerTarget(
                requested.name(),
                new SubscriptionSpec(spec.kind(), spec.clientId(), spec.name(), noLocal),
                requested.selector().isEmpty()
                        ? values.getOrDefault(SELECTOR, "").strip()
                        : requested.selector(),
                flag(EXCLUSIVE, flag(ARTEMIS_EXCLUSIVE, requested.exclusive())),
                prefetch == null ? requested.prefetch() : Integer.parseInt(prefetch));
    }

    /** In Artemis a producer can create the queue as exclusive. */
    void checkForProducer(DestinationName name) {
        if (flag(ARTEMIS_EXCLUSIVE, false)) {
            NameProblems.warn(
                    name,
                    "is exclusive only for consumers that use this name; for all consumers, set exclusive=true on the queue");
        }
    }

    private boolean flag(String key, boolean otherwise) {
        String value = values.get(key);
        return value == null ? otherwise : Boolean.parseBoolean(value);
    }
}
