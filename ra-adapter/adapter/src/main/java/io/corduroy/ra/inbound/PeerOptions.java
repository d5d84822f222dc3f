package io.corduroy.ra.inbound;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.client.url.ForeignOptions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Translates those of the {@link PeerProperties} that are URL options in Corduroy. */
final class PeerOptions {

    private static final List<String> ARTEMIS = List.of(
            "consumerWindowSize",
            "blockOnAcknowledge",
            "deserializationAllowList",
            "deserializationWhiteList",
            "deserializationDenyList",
            "deserializationBlackList");
    private static final List<String> CLASSIC = List.of(
            "maximumRedeliveries",
            "initialRedeliveryDelay",
            "maximumRedeliveryDelay",
            "useExponentialBackOff",
            "backOffMultiplier");
    private static final String POLICY = "jms.redeliveryPolicy.";
    private static final String OPENMQ_ATTEMPTS = "endpointExceptionRedeliveryAttempts";
    private static final String OPENMQ_INTERVAL = "endpointExceptionRedeliveryInterval";

    private final Map<String, String> options = new TreeMap<>();
    private final Consumer<String> warnings;

    private PeerOptions(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    static Map<String, String> of(PeerProperties bean, int maxSessions, Consumer<String> warnings) {
        PeerOptions result = new PeerOptions(warnings);
        Map<String, String> artemis = valuesOf(bean, "", ARTEMIS);
        result.add(String.join(" with ", artemis.keySet()), () -> ForeignOptions.ofUrlOptions(artemis));

        Map<String, String> classic = valuesOf(bean, POLICY, CLASSIC);
        if (!classic.isEmpty()) {
            String names = String.join(" with ", classic.keySet()).replace(POLICY, "");
            bean.peerValue("initialRedeliveryDelay").ifPresent(ms -> classic.put(POLICY + "redeliveryDelay", ms));
            // A delay holds up one of Classic's sessions, but all of ours.
            classic.put("jms.nonBlockingRedelivery", Boolean.toString(maxSessions > 1));
            result.add(names, () -> ForeignOptions.ofUrlOptions(classic));
        }

        bean.peerValue(OPENMQ_ATTEMPTS)
                .ifPresent(count -> result.add(
                        OPENMQ_ATTEMPTS, () -> Map.of("maxDeliveries", Long.toString(Long.parseLong(count) + 1))));
        bean.peerValue(OPENMQ_INTERVAL)
                .ifPresent(ms -> result.add(
                        OPENMQ_INTERVAL,
                        () -> Map.of(
                                "redeliveryDelayMs",
                                ms,
                                "redeliveryBackoff",
                                "1",
                                "redeliveryBlocking",
                                Boolean.toString(maxSessions == 1))));
        return result.options;
    }

    private static Map<String, String> valuesOf(PeerProperties bean, String prefix, List<String> names) {
        Map<String, String> values = new TreeMap<>();
        names.forEach(name -> bean.peerValue(name).ifPresent(value -> values.put(prefix + name, value)));
        return values;
    }

    private void add(String properties, Supplier<Map<String, String>> translation) {
        try {
            Map<String, String> translated = translation.get();
            translated.forEach(new CorduroyXAConnectionFactory()::setOption);
            options.putAll(translated);
        } catch (IllegalArgumentException e) {
            warnings.accept(properties + " has no effect: " + e.getMessage());
        }
    }
}
