package io.corduroy.ra.inbound;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.protocol.admin.DestinationSpelling;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What an activation spec means, in whichever adapter's spelling it is written. An invalid value of a standard or Corduroy property
 * is a problem, which fails the deployment. One that another adapter tolerates is a warning.
 */
final class BeanSettings {

    static final int DEFAULT_SESSIONS = 10;

    private static final Set<String> DURABLE = Set.of("durable", "durableshared");
    private static final Set<String> NON_DURABLE = Set.of("", "nondurable", "nondurableshared");

    final CorduroyActivationSpec spec;
    /** By property. */
    final Map<String, String> problems = new TreeMap<>();

    final List<String> warnings = new ArrayList<>();

    /** A name that is meant for JNDI. */
    final @Nullable String lookup;
    /** A name on the broker or, with {@link #usesJndi}, in JNDI. */
    final @Nullable String destination;

    final boolean usesJndi;
    /** The type of a destination that is not bound in JNDI. */
    final boolean isTopic;

    final boolean isDurable;
    final boolean isShared;
    final @Nullable String subscriptionName;
    final int sessionMode;
    final int maxSessions;
    final int transactionTimeoutSeconds;
    /** URL options of the bean's connection. */
    final Map<String, String> options;

    /** @param endpoints null before the activation, when the bean's class is not known */
    BeanSettings(CorduroyActivationSpec spec, @Nullable MessageEndpointFactory endpoints) {
        this.spec = spec;
        warnings.addAll(spec.peerWarnings());

        destination = unlessBlank(spec.getDestination());
        String declared = unlessBlank(spec.getDestinationLookup());
        lookup = declared != null || destination != null || endpoints == null ? declared : mappedName(endpoints);
        if (lookup == null && destination == null && endpoints != null) {
            problems.put(
                    "destinationLookup",
                    "set this JNDI name of a queue or topic, or its name on the broker as \"destination\"");
        }
        usesJndi = !is("useJNDI", "false") && !is("useJndi", "false");

        String durability = letters(spec.getSubscriptionDurability());
        isDurable = DURABLE.contains(durability);
        if (!isDurable && !NON_DURABLE.contains(durability)) {
            warnings.add("subscriptionDurability is \"" + spec.getSubscriptionDurability()
                    + "\", so the subscription is not durable; expected Durable or NonDurable");
        }
        isTopic = readType();
        isShared = spec.getShareSubscriptions()
                || durability.endsWith("durableshared")
                || is("sharedSubscription", "true");
        subscriptionName = unlessBlank(spec.getSubscriptionName());
        if (subscriptionName == null && isTopic && isDurable) {
            problems.put("subscriptionName", "required for a durable subscription");
        } else if (subscriptionName == null && isShared) {
            warnings.add("shareSubscriptions has no effect; also set subscriptionName");
        }

        sessionMode = readSessionMode();
        maxSessions = readMaxSessions();
        transactionTimeoutSeconds = number("transactionTimeout").orElse(0);
        options = PeerOptions.of(spec, maxSessions, warnings::add);
        options.putAll(spec.options());
        DestinationSpelling.ofDeadLetterOption("deadLetterQueue", options.getOrDefault("deadLetterQueue", ""))
                .ifPresent(warnings::add);
        checkRanges();
    }

    static @Nullable String unlessBlank(@Nullable String value) {
        return value == null || value.isBlank() ? null : value;
    }

    /** Adapters differ in case and punctuation: {@code AUTO_ACKNOWLEDGE}, {@code Auto-acknowledge}. */
    private static String letters(@Nullable String value) {
        return value == null ? "" : value.replaceAll("[-_\\s]", "").toLowerCase(Locale.ROOT);
    }

    /** GlassFish takes {@code @MessageDriven(mappedName)} for the destination, but passes it only to its own adapter. */
    private static @Nullable String mappedName(MessageEndpointFactory endpoints) {
        Class<?> bean = BeanIdentity.type(endpoints).orElse(null);
        for (Annotation each : bean == null ? new Annotation[0] : bean.getAnnotations()) {
            if (each.annotationType().getName().endsWith(".ejb.MessageDriven")) {
                try {
                    return unlessBlank((String)
                            each.annotationType().getMethod("mappedName").invoke(each));
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("cannot read the mappedName of " + bean, e);
                }
            }
        }
        return null;
    }

    private boolean readType() {
        String type = letters(spec.getDestinationType()).replaceFirst(".*\\.jms\\.", "");
        if (!Set.of("", "destination", "queue", "topic").contains(type)) {
            problems.put("destinationType", "expected " + Queue.class.getName() + " or " + Topic.class.getName());
        }
        return type.equals("topic") || (isDurable && !type.equals("queue"));
    }

    private int readSessionMode() {
        String mode = letters(spec.getAcknowledgeMode());
        if (mode.equals("dupsokacknowledge") || mode.equals("noacknowledge")) {
            return Session.DUPS_OK_ACKNOWLEDGE;
        }
        if (!mode.isEmpty() && !mode.equals("autoacknowledge")) {
            problems.put(
                    "acknowledgeMode",
                    "is \"" + spec.getAcknowledgeMode() + "\", expected Auto-acknowledge or Dups-ok-acknowledge");
        }
        return Session.AUTO_ACKNOWLEDGE;
    }

    private int readMaxSessions() {
        Integer own = spec.ownMaxSessions();
        if (own != null) {
            return own;
        }
        return number("maxSession")
                .or(() -> number("endpointPoolMaxSize"))
                .or(() -> number("maxPoolDepth"))
                .or(() -> number("maxConcurrency"))
                .map(count -> Math.max(1, count))
                .orElse(DEFAULT_SESSIONS);
    }

    private boolean is(String name, String value) {
        return spec.peerValue(name).filter(value::equalsIgnoreCase).isPresent();
    }

    private Optional<Integer> number(String name) {
        try {
            return spec.peerValue(name).map(Integer::valueOf);
        } catch (NumberFormatException e) {
            warnings.add(name + " has no effect, because it is not a number");
            return Optional.empty();
        }
    }

    private void checkRanges() {
        requireAtLeast("maxSessions", maxSessions, 1);
        requireAtLeast("sessionIdleMs", spec.getSessionIdleMs(), 1);
        requireAtLeast("longestPauseMs", spec.getLongestPauseMs(), 0);
        requireAtLeast("reconnectIntervalMs", spec.getReconnectIntervalMs(), 1);
        requireAtLeast("reconnectAttempts", spec.getReconnectAttempts(), -1);
        requireAtLeast("stopTimeoutMs", spec.getStopTimeoutMs(), 0);
        try {
            spec.access().factory();
        } catch (IllegalArgumentException e) {
            problems.put("url", String.valueOf(e.getMessage()));
        }
        spec.options().forEach((name, value) -> {
            try {
                new CorduroyXAConnectionFactory().setOption(name, value);
            } catch (IllegalArgumentException e) {
                problems.put(name, String.valueOf(e.getMessage()));
            }
        });
    }

    private void requireAtLeast(String name, int value, int least) {
        if (value < least) {
            problems.put(name, "is " + value + ", expected " + least + " or more");
        }
    }

    @Override
    public String toString() {
        return (destination == null ? lookup : destination)
                + (subscriptionName == null ? "" : ", subscription " + subscriptionName);
    }
}
