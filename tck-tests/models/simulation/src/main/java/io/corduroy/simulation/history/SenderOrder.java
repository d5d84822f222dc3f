package io.corduroy.simulation.history;

import io.corduroy.protocol.DestinationName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The order in which an only consumer first sees one session's messages on one partition, across groups and XA branches. */
final class SenderOrder {
    private record Key(
            String consumer,
            String sender,
            DestinationName destination,
            int partition,
            int priority,
            boolean persistent) {}

    private final Map<Key, SentMessage> latest = new HashMap<>();

    /** Notes a first delivery, and returns a message that should have followed it but came before. */
    Optional<SentMessage> overtaker(SentMessage message, String consumer) {
        SentMessage.Attributes attributes = message.attributes;
        Key key = new Key(
                consumer,
                attributes.sender(),
                attributes.destination().withQueuePartition(message.queuePartition()),
                message.partition,
                attributes.priority(),
                attributes.persistent());
        SentMessage last = latest.merge(key, message, (a, b) -> a.number > b.number ? a : b);
        // The transaction manager orders branches that overlap.
        boolean ordered =
                attributes.session().equals(last.attributes.session()) || message.wasConfirmedBefore(last.sentTick);
        return last.number > message.number && ordered ? Optional.of(last) : Optional.empty();
    }

    /** Whether a message of the same group was in a redelivery delay, or in a transaction that its session had left. */
    static boolean waitedForItsGroup(SentMessage message, SubscriptionRecord subscription, boolean delaysRedelivery) {
        return !message.attributes.group().isEmpty()
                && subscription.consumptions.values().stream()
                        .filter(other -> other.timesSeen > 0
                                && other.message.attributes.group().equals(message.attributes.group()))
                        .anyMatch(other -> (delaysRedelivery && (other.timesSeen > 1 || !other.isAcknowledged()))
                                || other.attempts.stream()
                                        .anyMatch(attempt -> attempt.inBranch || attempt.outcome == Outcome.UNKNOWN));
    }
}
