package io.corduroy.protocol.destination;

import io.corduroy.protocol.value.SettingText;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The value of a topic's {@code subscription-limits} setting: entries {@code NAME=MESSAGES:POLICY}, separated by commas.
 * The names {@code durable} and {@code non-durable} stand for the subscriptions of that kind without an entry of their own.
 * Immutable.
 */
public final class SubscriptionLimits {
    /** No subscription has a limit. */
    public static final SubscriptionLimits NONE = new SubscriptionLimits(Map.of());

    private static final int MAX_TEXT_LENGTH = 4_096;

    private final Map<String, Limit> byName;

    /** The maximum backlog of one subscription, and its overflow policy. */
    public record Limit(long maxMessages, OverflowPolicy policy) {}

    private SubscriptionLimits(Map<String, Limit> byName) {
        this.byName = byName;
    }

    /** The limits that a text describes; empty if it is malformed or names a subscription twice. */
    public static Optional<SubscriptionLimits> parse(String text) {
        if (text.isEmpty()) {
            return Optional.of(NONE);
        }
        if (text.length() > MAX_TEXT_LENGTH) {
            return Optional.empty();
        }
        Map<String, Limit> limits = new HashMap<>();
        for (String entry : text.split(",", -1)) {
            int equals = entry.lastIndexOf('=');
            int colon = entry.lastIndexOf(':');
            if (equals < 0 || colon < equals) {
                return Optional.empty();
            }
            String name = entry.substring(0, equals).strip();
            OptionalLong messages =
                    SettingText.parseNumber(entry.substring(equals + 1, colon).strip());
            Optional<OverflowPolicy> policy =
                    OverflowPolicy.named(entry.substring(colon + 1).strip());
            if (name.isEmpty() || messages.orElse(0) < 1 || policy.isEmpty() || limits.containsKey(name)) {
                return Optional.empty();
            }
            limits.put(name, new Limit(messages.getAsLong(), policy.get()));
        }
        return Optional.of(new SubscriptionLimits(limits));
    }

    /** Whether no subscription has a limit. */
    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /** Whether some entry has a policy. */
    public boolean uses(OverflowPolicy policy) {
        return byName.values().stream().anyMatch(limit -> limit.policy() == policy);
    }

    /** The limit of a subscription; empty if it has none. */
    public Optional<Limit> of(SubscriptionSpec subscription) {
        Limit own = byName.get(subscription.name());
        return Optional.ofNullable(
                own != null ? own : byName.get(subscription.kind().isDurable() ? "durable" : "non-durable"));
    }
}
