package io.corduroy.broker.state.destination;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.protocol.DestinationName;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Links each durable subscription to its inbox, if it has one. An inbox is an outbox whose name holds the subscription's ID. Whatever
 * can put a message into a queue can put one there, and the leader moves it on into the topic's lanes for that subscription alone. The
 * inbox also holds the subscription's delayed messages, and its setting {@code paused}.
 *
 * <p>The links follow from the names, so they are not checkpointed.
 */
public final class Inboxes {
    private static final Pattern NAME =
            Pattern.compile(Pattern.quote(DestinationName.INBOX_PREFIX) + "([0-9]{1,10})[.@][0-9]+");

    private final NumberMap<Destination> bySubscription = new NumberMap<>();
    private final NumberMap<Subscription> subscriptions;

    public Inboxes(NumberMap<Subscription> subscriptions) {
        this.subscriptions = subscriptions;
    }

    /** The ID in an inbox's name; 0 for any other name. */
    public static long subscriptionIdIn(DestinationName name) {
        Matcher parts = name.isInbox() ? NAME.matcher(name.name()) : null;
        return parts != null && parts.matches() ? Long.parseLong(parts.group(1)) : 0;
    }

    /** Why no message can be delivered to a subscription alone; empty if one can. */
    public static Optional<String> obstacleTo(Subscription subscription) {
        Destination topic = subscription.destination();
        if (!subscription.isDurable() || topic.isQueue() || subscription.feedsQueue()) {
            return Optional.of("it is not a durable subscription with consumers of its own");
        }
        if (topic.settings().stream() || topic.settings().retains()) {
            return Optional.of("its topic is a stream or retains messages, so other readers would get them too");
        }
        return topic.dropsOldest()
                ? Optional.of("its topic has the overflow policy drop-oldest, which could delete its messages")
                : Optional.empty();
    }

    public void onCreated(Destination destination) {
        long id = subscriptionIdIn(destination.name());
        if (id != 0) {
            bySubscription.put(id, destination);
            link(destination, subscriptions.get(id));
        }
    }

    public void onCreated(Subscription subscription) {
        if (subscription.isDurable()) {
            link(bySubscription.get(subscription.id()), subscription);
        }
    }

    private static void link(@Nullable Destination inbox, @Nullable Subscription subscription) {
        if (inbox != null && subscription != null) {
            inbox.recipient = subscription;
            subscription.inbox = inbox;
        }
    }

    public void onDeleted(Destination destination) {
        if (destination.name().isInbox()) {
            bySubscription.remove(subscriptionIdIn(destination.name()));
        }
        if (destination.recipient != null) {
            destination.recipient.inbox = null;
        }
    }

    public void onDeleted(Subscription subscription) {
        if (subscription.inbox != null) {
            subscription.inbox.recipient = null;
        }
    }
}
