package io.corduroy.broker.destination;

import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What another partition needs to create a durable wildcard subscription, or to delete it. */
public record SubscriptionCopy(
        DestinationName topic,
        DestinationSettings settings,
        SubscriptionSpec spec,
        String selector,
        String owner,
        boolean deleted) {
    private static final int SHARED = 1;
    private static final int NO_LOCAL = 2;
    private static final int DELETED = 4;

    static SubscriptionCopy of(Subscription subscription) {
        Destination topic = subscription.destination();
        return new SubscriptionCopy(
                topic.name(),
                topic.settings(),
                subscription.spec(),
                subscription.selectorText(),
                subscription.user(),
                subscription.isDeleted());
    }

    /** A byte of flags, then strings: pattern, client ID, name, selector, owner, and the keys and values of the settings. */
    public ByteBuffer encode() {
        List<String> fields = new ArrayList<>(List.of(
                topic.name().substring(TopicPattern.PREFIX.length()), spec.clientId(), spec.name(), selector, owner));
        settings.differencesFrom(DestinationSettings.DEFAULTS)
                .forEach((key, value) -> fields.addAll(List.of(key, value)));
        ByteBuffer out = ByteBuffer.allocate(
                1 + fields.stream().mapToInt(field -> 5 + 3 * field.length()).sum());
        out.put((byte)
                ((spec.kind().isShared() ? SHARED : 0) | (spec.noLocal() ? NO_LOCAL : 0) | (deleted ? DELETED : 0)));
        fields.forEach(field -> Varints.putString(out, field));
        return out.flip();
    }

    /**
     * Reads the rest of a buffer.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static SubscriptionCopy decode(ByteBuffer in) {
        try {
            int flags = in.get();
            DestinationName topic = TopicPattern.parse(Varints.getString(in)).topic();
            SubscriptionSpec spec = new SubscriptionSpec(
                    (flags & SHARED) == 0
                            ? SubscriptionSpec.Kind.UNSHARED_DURABLE
                            : SubscriptionSpec.Kind.SHARED_DURABLE,
                    Varints.getString(in),
                    Varints.getString(in),
                    (flags & NO_LOCAL) != 0);
            String selector = Varints.getString(in);
            if (!selector.isEmpty()) {
                Selector.parse(selector);
            }
            String owner = Varints.getString(in);
            Map<String, String> settings = new LinkedHashMap<>();
            while (in.hasRemaining()) {
                settings.put(Varints.getString(in), Varints.getString(in));
            }
            return new SubscriptionCopy(
                    topic, DestinationSettings.DEFAULTS.with(settings), spec, selector, owner, (flags & DELETED) != 0);
        } catch (InvalidArgumentException | SelectorException | MalformedRecordException e) {
            throw new IllegalArgumentException("malformed wildcard subscription: " + e.getMessage(), e);
        }
    }
}
