package io.corduroy.client.url;

import io.corduroy.protocol.value.BooleanText;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Foreign options that have a meaning only in combination, by lower-case name. Values are checked when added. */
final class ForeignValues {
    private static final String POLICY = ForeignRedelivery.PREFIX;
    private static final Set<String> FLAGS = Set.of(
            "useexponentialbackoff",
            POLICY + "useexponentialbackoff",
            ForeignRedelivery.NON_BLOCKING,
            "broker.persistent",
            "node.keep-open",
            "create");
    private static final Set<String> FACTORS = Set.of(
            "reconnectdelayexponent", "backoffmultiplier", "retryintervalmultiplier", POLICY + "backoffmultiplier");
    private static final Set<String> NUMBERS = Set.of(
            "maxreconnectattempts",
            "startupmaxreconnectattempts",
            "initialreconnectdelay",
            "maxreconnectdelay",
            "reconnectattempts",
            "initialconnectattempts",
            "retryinterval",
            "maxretryinterval",
            POLICY + "maximumredeliveries",
            POLICY + "initialredeliverydelay",
            POLICY + "redeliverydelay",
            POLICY + "maximumredeliverydelay");

    private final Map<String, String> values = new HashMap<>();

    static boolean isKnown(String key) {
        return FLAGS.contains(key)
                || FACTORS.contains(key)
                || NUMBERS.contains(key)
                || key.equals("broker.datadirectory");
    }

    /** Throws {@link IllegalArgumentException} if the value has the wrong type. */
    void put(String key, String value) {
        if (FLAGS.contains(key)) {
            BooleanText.require("the value", value);
        }
        if ((NUMBERS.contains(key) && Long.parseLong(value) < -1)
                || (FACTORS.contains(key) && !Double.isFinite(Double.parseDouble(value)))) {
            throw new IllegalArgumentException("out of range");
        }
        values.put(key, value);
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    boolean hasAnyBelow(String prefix) {
        return values.keySet().stream().anyMatch(key -> key.startsWith(prefix));
    }

    String text(String key, String fallback) {
        return values.getOrDefault(key, fallback);
    }

    boolean flag(String key, boolean fallback) {
        return BooleanText.parse(text(key, "")).orElse(fallback);
    }

    long number(String key, long fallback) {
        return has(key) ? Long.parseLong(text(key, "")) : fallback;
    }

    double factor(String key, double fallback) {
        return has(key) ? Double.parseDouble(text(key, "")) : fallback;
    }
}
