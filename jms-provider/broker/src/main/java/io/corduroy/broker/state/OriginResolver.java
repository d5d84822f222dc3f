package io.corduroy.broker.state;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.RelayDirection;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.stream.Streams;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Derives the origin of a moved message from the destination in its record and the move reason in the lane. A message
 * moved back to its original destination counts as never moved.
 */
public record OriginResolver(PartitionState state) {
    /** How the lane of an outbox stores {@link MessageRecord#STILL_DELAYED}. No {@link MoveReason} is stored as this number. */
    static final int STILL_DELAYED = 127;

    private static final String TOPIC = "topic://";
    private static final Pattern STATED_TOPIC = Pattern.compile(TOPIC + ".{1," + DestinationName.MAX_NAME_LENGTH + "}");

    /**
     * The origin of a lane entry.
     *
     * @param message its decoded record
     * @return an origin without a reason if the message is in its original destination
     */
    public Origin of(Destination destination, Lane lane, long sequence, MessageRecord message) {
        boolean unmoved = message.destination() == destination.id()
                && !message.origin().isElsewhere()
                && !destination.name().isOutbox();
        return of(destination, unmoved ? 0 : lane.moveReasonOf(sequence), message);
    }

    /** The origin to deliver. That of an outbox's entry also tells the target which lane to use. */
    public Origin forDelivery(Destination destination, Lane lane, long sequence, MessageRecord message) {
        Origin origin = of(destination, lane, sequence, message);
        boolean keepsLane = message.priority() != Streams.LANE
                && origin.isElsewhere()
                && lane == destination.laneIfPresent(Streams.LANE)
                && destination.name().isOutbox()
                && Feature.FORWARDED_STREAM_ORDER.isAt(state.level());
        return keepsLane
                ? new Origin(origin.destination(), origin.reason() + MessageRecord.IN_STREAM_ORDER, origin.identity())
                : origin;
    }

    /** @param moveReason as a lane stores it */
    Origin of(Destination destination, int moveReason, MessageRecord message) {
        Optional<DestinationName> source = sourceOfOutbox(destination);
        if (source.isPresent()) {
            return new Origin(
                    Origin.textOf(source.get()),
                    reasonOf(moveReason),
                    message.origin().identity());
        }
        Optional<DestinationName> topic = subscriptionOfOutbox(destination)
                .map(SubscriptionAddress::topicName)
                .filter(name -> !TopicPattern.isWildcardTopic(name));
        if (topic.isPresent()) {
            return new Origin(
                    Origin.textOf(topic.get()),
                    reasonOf(moveReason),
                    message.origin().identity());
        }
        if (message.origin().isElsewhere()) {
            return ofForwarded(destination, moveReason, message.origin());
        }
        if (message.destination() == destination.id()) {
            return message.origin();
        }
        DestinationName sentTo = sentTo(message);
        if (TopicPattern.isWildcardTopic(destination.name())) {
            return ofWildcard(sentTo == null ? "" : Origin.textOf(sentTo), message.origin());
        }
        if (destination.name().equals(sentTo)) { // it came through an inbox, or was deleted and created again
            return message.origin();
        }
        return new Origin(
                sentTo == null ? "" : Origin.textOf(sentTo),
                reasonOf(moveReason),
                message.origin().identity());
    }

    /** A message that was sent to an inbox counts as sent to the topic. For a wildcard, it can name its own topic in a property. */
    private @Nullable DestinationName sentTo(MessageRecord message) {
        DestinationName name = state.split().nameOf(message.destination());
        if (name == null || !name.isInbox()) {
            return name == null ? state.deletedSources().nameOf(message.destination()) : name;
        }
        Destination inbox = state.destination(message.destination());
        DestinationName topic = inbox == null ? null : targetOfOutbox(inbox);
        if (topic == null || !TopicPattern.isWildcardTopic(topic)) {
            return topic;
        }
        return new SelectorView().of(message, 0).value(Origin.DESTINATION_PROPERTY) instanceof String stated
                        && STATED_TOPIC.matcher(stated).matches()
                ? new DestinationName(DestinationName.Kind.TOPIC, stated.substring(TOPIC.length()))
                : null;
    }

    /** A wildcard subscriber sees the topic of a message, or the pattern if it was moved there from a queue. */
    private static Origin ofWildcard(String sentTo, Origin recorded) {
        return new Origin(sentTo.startsWith(TOPIC) ? sentTo : "", Origin.WILDCARD, recorded.identity());
    }

    /** The subscription whose dead letters an outbox holds. Its {@code expiry-queue} setting names it, behind the reserved prefix. */
    public static Optional<SubscriptionAddress> subscriptionOfOutbox(Destination destination) {
        String source = destination.settings().expiryQueue();
        return source.startsWith(DestinationName.OUTBOX_PREFIX)
                        && destination.name().isOutbox()
                ? SubscriptionAddress.parse(source.substring(DestinationName.OUTBOX_PREFIX.length()))
                : Optional.empty();
    }

    /** The queue that all messages of an outbox count as coming from; its {@code expiry-queue} setting names it. */
    public static Optional<DestinationName> sourceOfOutbox(Destination destination) {
        String source = destination.settings().expiryQueue();
        return source.isEmpty() || !destination.name().isOutbox() || source.startsWith(DestinationName.OUTBOX_PREFIX)
                ? Optional.empty()
                : Optional.of(new DestinationName(DestinationName.Kind.QUEUE, source));
    }

    /** Where an outbox is forwarded to. */
    public static DestinationName targetOfOutbox(Destination outbox) {
        return new DestinationName(
                RelayDirection.isOutbox(outbox.name()) || outbox.name().isInbox()
                        ? DestinationName.Kind.TOPIC
                        : DestinationName.Kind.QUEUE,
                outbox.settings().deadLetterQueue());
    }

    private static String reasonOf(int stored) {
        if (stored == STILL_DELAYED) {
            return MessageRecord.STILL_DELAYED;
        }
        return (stored == 0 ? MoveReason.COMMAND : MoveReason.of(stored - 1)).name();
    }

    private static Origin ofForwarded(Destination destination, int laterReason, Origin recorded) {
        if (TopicPattern.isWildcardTopic(destination.name())) {
            return ofWildcard(recorded.destination(), recorded);
        }
        if (recorded.destination().equals(Origin.textOf(destination.name()))) {
            return new Origin("", "", recorded.identity());
        }
        return laterReason == 0
                ? recorded
                : new Origin(recorded.destination(), reasonOf(laterReason), recorded.identity());
    }
}
