package io.corduroy.client.url;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Translates a redelivery policy of ActiveMQ Classic. If a URL sets part of it, the rest has Classic's defaults. */
final class ForeignRedelivery {
    static final String PREFIX = "jms.redeliverypolicy.";
    static final String NON_BLOCKING = "jms.nonblockingredelivery";

    private static final long CLASSIC_DELAY_MS = 1_000;
    private static final long CLASSIC_REDELIVERIES = 6;
    private static final int CLASSIC_MULTIPLIER = 5;
    private static final long MAX_DELIVERIES = 1_000_000;
    private static final long MAX_DELAY_MS = 2_592_000_000L;

    private ForeignRedelivery() {}

    static Map<String, String> toOurs(ForeignValues values, Consumer<String> warnings) {
        Map<String, String> ours = new LinkedHashMap<>();
        if (!values.hasAnyBelow(PREFIX) && !values.has(NON_BLOCKING)) {
            return ours;
        }
        long redeliveries = values.number(PREFIX + "maximumredeliveries", CLASSIC_REDELIVERIES);
        ours.put(
                "maxDeliveries",
                Long.toString(redeliveries < 0 || redeliveries >= MAX_DELIVERIES ? -1 : redeliveries + 1));

        long initialMs = values.number(PREFIX + "initialredeliverydelay", CLASSIC_DELAY_MS);
        long laterMs = values.number(PREFIX + "redeliverydelay", CLASSIC_DELAY_MS);
        if (values.flag(PREFIX + "useexponentialbackoff", false)
                && values.factor(PREFIX + "backoffmultiplier", CLASSIC_MULTIPLIER) > 1) {
            long maxMs = values.number(PREFIX + "maximumredeliverydelay", -1);
            long firstMs = initialMs > 0 ? initialMs : laterMs;
            ours.put("redeliveryDelayMs", Long.toString(firstMs));
            if (firstMs != initialMs) {
                warnings.accept("jms.redeliveryPolicy: the first redelivery is not immediate; the backoff starts at "
                        + firstMs + " ms");
            }
            ours.put(
                    "redeliveryBackoff",
                    values.text(PREFIX + "backoffmultiplier", Integer.toString(CLASSIC_MULTIPLIER)));
            ours.put("redeliveryMaxDelayMs", Long.toString(maxMs < 0 ? MAX_DELAY_MS : Math.max(maxMs, laterMs)));
        } else {
            // The broker has no separate first delay, so use the one that the URL states.
            String delayMs = Long.toString(values.has(PREFIX + "redeliverydelay") ? laterMs : initialMs);
            ours.put("redeliveryDelayMs", delayMs);
            ours.put("redeliveryBackoff", "1");
            ours.put("redeliveryMaxDelayMs", delayMs); // or the destination's maximum could shorten it
            if (initialMs != laterMs) {
                warnings.accept(
                        "jms.redeliveryPolicy: every redelivery waits " + delayMs + " ms, although Classic waits "
                                + initialMs + " ms first and then " + laterMs
                                + " ms; set initialRedeliveryDelay and redeliveryDelay to the same value");
            }
        }
        ours.put("redeliveryBlocking", Boolean.toString(!values.flag(NON_BLOCKING, false)));
        return ours;
    }

    /** Classic's default policy is not applied, because it would override the destinations' settings. */
    static void warnIfUnstated(Map<String, String> ours, Consumer<String> warnings) {
        if (!ours.containsKey("maxDeliveries") && !ours.containsKey("redeliveryDelayMs")) {
            warnings.accept(
                    "the broker URL has no redelivery policy, so each destination's settings apply, by default 10"
                            + " deliveries without delay as in Artemis; for ActiveMQ Classic's 7 deliveries, 1 s apart and in order, add"
                            + " jms.redeliveryPolicy.maximumRedeliveries=6; a corduroy:// URL does not warn");
        }
    }
}
