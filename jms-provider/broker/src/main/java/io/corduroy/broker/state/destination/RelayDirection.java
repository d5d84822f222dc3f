package io.corduroy.broker.state.destination;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionSpec;
import java.util.regex.Pattern;

/**
 * The two reserved subscriptions that connect a gathered topic with the entry on its home, which clients of release 1 used.
 * Logs of the cluster levels 4 to 8 may have them, and no leader creates them.
 */
public enum RelayDirection {
    /** On the home. */
    FROM_HOME("from-home."),
    /** On the gathering partition, if the home has subscribers. */
    TO_HOME("to-home.");

    public static final String CLIENT_ID = "corduroy.topic-relay";

    /** The outbox of a queue ends in {@code .NUMBER} or {@code @NUMBER}, so no queue's name leads to one of these. */
    private static final Pattern OUTBOX =
            Pattern.compile(Pattern.quote(DestinationName.OUTBOX_PREFIX) + "relay\\.[0-9]+-[0-9]+");

    private final String prefix;

    RelayDirection(String prefix) {
        this.prefix = prefix;
    }

    /** Whether this is either entry of a topic that was gathered, automatically or by hand. */
    public static boolean canRelay(Destination topic) {
        return topic.name().kind() == DestinationName.Kind.TOPIC
                && !topic.settings().stream()
                && QueueLayout.startsOn(topic.settings().layout(), QueueLayout.GATHERING_PARTITION);
    }

    /** JMS has no shared subscription with noLocal, so no application has stored this one. */
    public SubscriptionSpec specFor(Destination topic) {
        return new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, CLIENT_ID, prefix + topic.id(), true);
    }

    /** A candidate for the name of a topic's outbox. A topic that is created again gets another. */
    public static DestinationName outboxOf(Destination topic, int number) {
        return new DestinationName(
                DestinationName.Kind.QUEUE, DestinationName.OUTBOX_PREFIX + "relay." + topic.id() + "-" + number);
    }

    public static boolean isOutbox(DestinationName name) {
        return name.isOutbox() && OUTBOX.matcher(name.name()).matches();
    }

    boolean matches(Subscription subscription) {
        return subscription.spec().clientId().equals(CLIENT_ID)
                && subscription.spec().equals(specFor(subscription.destination()));
    }
}
