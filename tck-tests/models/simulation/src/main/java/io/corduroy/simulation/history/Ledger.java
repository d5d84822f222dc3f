package io.corduroy.simulation.history;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The history of a run as its applications saw it. Checks each delivery at once for redelivery after acknowledgment,
 * redelivery flags and counts, order, groups, delays and rollbacks. {@link FinalCheck} checks the rest.
 */
public final class Ledger {

    /**
     * A delivery as an application saw it.
     *
     * @param consumer the receiver
     * @param number as found in its body
     * @param deliveryCount JMSXDeliveryCount
     * @param intact whether the body is what was sent under this number
     * @param cutOff whether the broker had expired this application, which then cannot know what happened since
     * @param life the broker incarnation that dispatched it
     */
    public record Observation(
            String consumer, long number, int deliveryCount, boolean intact, boolean cutOff, long life) {}

    /** First deliveries with the same key must have increasing numbers. */
    private record OrderKey(
            String receiver, String session, DestinationName destination, int priority, boolean persistent) {
        static OrderKey of(SentMessage message, String receiver) {
            SentMessage.Attributes attributes = message.attributes;
            return new OrderKey(
                    receiver,
                    attributes.session(),
                    attributes.destination(),
                    attributes.priority(),
                    attributes.persistent());
        }
    }

    final World world;
    private final Map<String, String> sessionsByProducer = new TreeMap<>();
    private final Set<Long> rewound = new TreeSet<>();
    private final Totals totals;
    final TreeMap<Long, SentMessage> messages = new TreeMap<>();
    final List<UnitOfWork> units = new ArrayList<>();
    final TreeMap<String, SubscriptionRecord> subscriptions = new TreeMap<>();
    private final BranchHistory branches = new BranchHistory(this);
    private final OffsetHistory offsets = new OffsetHistory(this);
    private final Map<OrderKey, Long> lastInOrder = new HashMap<>();
    /** For groups: the last message whose acknowledgment was confirmed. */
    private final Map<OrderKey, Long> lastDone = new HashMap<>();

    private final Reassignments reassignments = new Reassignments();
    private final Map<ClientInstanceId, String> clientIds = new HashMap<>();
    private Function<DestinationName, DestinationSettings> settings = any -> DestinationSettings.DEFAULTS;
    private final SenderOrder senderOrder = new SenderOrder();
    private final RedeliveryOrder redeliveryOrder = new RedeliveryOrder();
    private long tick;

    public Ledger(World world, Totals totals) {
        this.world = world;
        this.totals = totals;
    }

    /** Sets the settings that the destinations of this run have. */
    public void useSettings(Function<DestinationName, DestinationSettings> ofDestinations) {
        settings = ofDestinations;
    }

    public Totals totals() {
        return totals;
    }

    /** The branches of global transactions. */
    public BranchHistory branches() {
        return branches;
    }

    public OffsetHistory offsets() {
        return offsets;
    }

    public DestinationSettings settingsOf(DestinationName destination) {
        return settings.apply(destination);
    }

    /** An application connects with a client identifier, empty for none. */
    public void connecting(ClientInstanceId client, String clientId) {
        clientIds.put(client, clientId);
    }

    /** Whether a connection has the client identifier of another one, which therefore cannot resume. */
    public boolean replaces(ClientInstanceId client, ClientInstanceId other) {
        String clientId = clientIds.getOrDefault(client, "");
        return !clientId.isEmpty() && !client.equals(other) && clientId.equals(clientIds.get(other));
    }

    /** Messages that a requested rewind allows to be dispatched once more after their acknowledgment. */
    public Set<Long> rewound() {
        return rewound;
    }

    // Sending

    /** Records a send. A non-persistent message may be lost once the broker incarnation {@code life} ends. */
    public SentMessage sending(SentMessage.Attributes attributes, Optional<UnitOfWork> unit, int partition, long life) {
        SentMessage message =
                new SentMessage(messages.size() + 1L, attributes, unit, ++tick, world.nowMs(), partition, life);
        messages.put(message.number, message);
        unit.ifPresent(u -> u.sends.add(message));
        return message;
    }

    /** Records the end of a send. Within a transaction, the transaction's outcome decides. */
    public void sent(SentMessage message, Outcome outcome) {
        message.end(outcome, ++tick);
        totals.count("sends " + outcome);
    }

    /** The application abandoned a send. */
    public void givenUp(SentMessage message) {
        message.unit.ifPresent(unit -> unit.sends.remove(message));
        message.end(Outcome.VOID, ++tick);
    }

    public UnitOfWork begin() {
        UnitOfWork unit = new UnitOfWork(units.size() + 1L);
        units.add(unit);
        return unit;
    }

    /** The transaction has ended, with everything that was sent and acknowledged in it. */
    public void ended(UnitOfWork unit, Outcome outcome) {
        unit.end(outcome, ++tick);
        totals.count("transactions " + outcome);
        unit.acknowledgments.forEach(attempt -> ended(attempt, outcome, unit.toString()));
    }

    // Subscribing

    /** The one subscription of a queue. */
    public SubscriptionRecord queue(DestinationName queue) {
        return subscriptions.computeIfAbsent(queue.toString(), key -> {
            SubscriptionRecord record = new SubscriptionRecord(queue, "", true, SubscriptionRecord.ALL_COLOURS, 0);
            record.existsTick = 0;
            return record;
        });
    }

    /** A browser starts on a queue. */
    public BrowseCheck look(SubscriptionRecord queue, String browser) {
        return new BrowseCheck(this, queue, browser, ++tick);
    }

    /** An application requests a topic subscription; the name is unique in the run. */
    public SubscriptionRecord subscribing(DestinationName topic, String name, boolean durable, int colour) {
        return subscriptions.computeIfAbsent(
                topic + "/" + name, key -> new SubscriptionRecord(topic, name, durable, colour, ++tick));
    }

    /** A consumer is being opened; {@code slot} is the same for consumers that replace each other in a session. */
    public void opening(SubscriptionRecord subscription, Object slot, String consumer) {
        subscription.consumers.add(slot);
        if (!subscription.durable) {
            subscription.liveConsumers.put(consumer, Long.MAX_VALUE);
        }
    }

    /** The subscription is confirmed, and must get all messages sent from now on. */
    public void exists(SubscriptionRecord subscription, String consumer) {
        subscription.existsTick = Math.min(subscription.existsTick, ++tick);
        subscription.liveConsumers.replace(consumer, tick);
    }

    /** The subscription was deleted, or lost with its connection or in a crash. */
    public void ended(SubscriptionRecord subscription) {
        subscription.ended = true;
    }

    /** A consumer no longer keeps its subscription alive; others may. */
    public void ended(SubscriptionRecord subscription, String consumer) {
        ended(subscription);
        subscription.liveConsumers.remove(consumer);
    }

    /** The broker has crashed and lost all non-durable subscriptions. */
    public void onCrash() {
        subscriptions.values().stream().filter(s -> !s.durable).forEach(lost -> {
            ended(lost);
            lost.liveConsumers.clear();
        });
    }

    /** One partition has lost its memory. Non-durable subscriptions are still owed the messages of the others. */
    public void onCrash(int partition) {
        subscriptions.values().stream().filter(s -> !s.durable).forEach(s -> s.onCrash(partition));
    }

    // Receiving

    /**
     * The broker has dispatched a message, from another destination if it was moved. If no application saw it, it may
     * be redelivered without the flag.
     */
    public void dispatched(String subscription, long number, boolean moved) {
        SentMessage message = messages.get(number);
        if (message == null) {
            return;
        }

        message.dispatched = true;
        if (!moved
                && message.attributes.timeToLiveMs() > 0
                && world.nowMs() - world.clockErrorMs() >= message.sentAtMs + message.attributes.timeToLiveMs()) {
            world.violated("handed out after it had expired: " + message + " for " + subscription);
        }
    }

    /** A dead letter is dispatched; {@code entry} is the same for its redeliveries only. */
    public void dispatchedAsDeadLetter(long number, String entry) {
        SentMessage message = messages.get(number);
        if (message != null) {
            message.deadLetters.add(entry);
        }
    }

    /** A node forwards a message to a queue on another partition. */
    public void forwarded(long number, int partition, long life) {
        totals.count("forwarded messages");
        SentMessage message = messages.get(number);
        if (message != null) {
            message.forwardedInLives.putIfAbsent(partition, life);
        }
    }

    /** Which messages moved between competing consumers. */
    public Reassignments reassignments() {
        return reassignments;
    }

    /** The group of a message, empty if it has none. */
    public String groupOf(long number) {
        SentMessage message = messages.get(number);
        return message == null ? "" : message.attributes.group();
    }

    /** A producer's identity is part of its message IDs, so no two sessions may get the same. */
    public void onProducerOpened(String identity, String session) {
        String first = sessionsByProducer.putIfAbsent(identity, session);
        if (first != null && !first.equals(session)) {
            throw new IllegalStateException(identity + " was given to " + first + " and to " + session);
        }
    }

    /** Checks and records a delivery; empty, with a violation, if the message was never sent. */
    public Optional<Consumption> seen(SubscriptionRecord subscription, Observation sight) {
        SentMessage message = messages.get(sight.number);
        if (message == null) {
            world.violated("nobody has sent what " + sight.consumer + " got as message " + sight.number);
            return Optional.empty();
        }
        totals.count(sight.cutOff ? "deliveries to the cut off" : "deliveries");
        Consumption consumption =
                subscription.consumptions.computeIfAbsent(message.number, n -> new Consumption(message, subscription));
        judgeContent(consumption, sight);
        if (!sight.cutOff) {
            boolean isDeadLetter = !subscription.covers(message);
            // Each subscription of a topic may dead-letter it, which gives separate messages.
            boolean once =
                    !isDeadLetter || message.attributes.destination().kind().isQueue();
            if (once) {
                judgeRepetition(consumption, sight);
            }
            if (!subscription.covers(message)) {
                judgeDeadLetter(message, sight);
            } else {
                if (consumption.attempts.stream().noneMatch(attempt -> attempt.inBranch)) {
                    judgeOvertaking(message, subscription, sight); // a session may continue before a branch ends
                }
            }
            if (once) {
                consumption.attempts.forEach(attempt -> attempt.cameBack = true);
            }
            consumption.lastCount = sight.deliveryCount;
            consumption.lastSeenInLife = sight.life;
        }
        if (consumption.timesSeen == 0 && subscription.covers(message)) {
            message.seen = true;
            judgeOrder(message, subscription, sight);
        }
        consumption.timesSeen++;
        return Optional.of(consumption);
    }

    /** The next tick of the logical clock. */
    public long now() {
        return ++tick;
    }

    /** The last receiver asks the broker to move a message to the dead-letter queue, where it must then be found. */
    public void declaringDead(Consumption consumption) {
        consumption.deadDelivery = consumption.timesSeen;
    }

    /** The rollback or recover of a message has returned; {@code timesSeen} identifies the delivery that it undoes. */
    public void returned(Consumption consumption, int timesSeen) {
        if (consumption.timesSeen == timesSeen) {
            consumption.returnedTick = now();
            consumption.returnedDelivery = timesSeen;
        }
    }

    /**
     * Judges the order of redeliveries; follows {@link #seen}.
     *
     * @param slot as in {@link #opening}
     * @param takenTick when the session took the message from its consumer, before it fetched a large body
     */
    public void judgeRedeliveryOrder(Consumption consumption, Object slot, String consumer, long takenTick) {
        SentMessage message = consumption.message;
        SubscriptionRecord subscription = consumption.subscription;
        if (!subscription.covers(message) || message.attributes.deliveryDelayMs() > 0) {
            return;
        }
        boolean only = subscription.consumers.size() == 1;
        if (consumption.returnedTick > 0
                && slot.equals(consumption.lastSeenBy)
                && !letsLaterMessagesPass(subscription)
                && (only || !reassignments.cameFromCompetitor(consumer, message.number))) {
            totals.count("redeliveries judged for order");
            redeliveryOrder
                    .overtaker(slot, consumption, false)
                    .or(() -> redeliveryOrder
                            .overtaker(slot, consumption, true)
                            .filter(later -> only && !SenderOrder.waitedForItsGroup(message, subscription, false)))
                    .ifPresent(later -> world.violated("redelivered out of order: " + consumer + " gave back " + message
                            + " and got " + later + " before it"));
        }
        consumption.returnedTick = 0;
        consumption.lastSeenBy = slot;
        reassignments.onReceived(consumer, message.number);
        redeliveryOrder.onReceived(slot, consumption, takenTick);
    }

    /** Whether later messages may pass one that waits for its redelivery. */
    private boolean letsLaterMessagesPass(SubscriptionRecord subscription) {
        DestinationSettings its = settings.apply(subscription.destination);
        return its.delayAfterDeliveriesMs(1) > 0 && !its.redeliveryBlocking();
    }

    void judgeContent(Consumption consumption, Observation sight) {
        SentMessage message = consumption.message;
        if (!sight.intact) {
            world.violated("damaged: " + sight.consumer + " got " + message + " with another body than was sent");
        }
        if (message.outcome() == Outcome.VOID) {
            world.violated("refused or rolled back, and delivered: " + message + " to " + sight.consumer);
        }
        if (message.unit.isPresent()
                && message.outcome() == Outcome.PENDING
                && !message.unit.get().isEnding()) {
            world.violated(
                    "delivered before its transaction was to be committed: " + message + " to " + sight.consumer);
        }
        if (consumption.subscription.isWildcard()) {
            totals.count("deliveries to wildcard subscriptions");
            if (!consumption.subscription.covers(message)) {
                world.violated("not matched, and delivered: " + consumption + " to " + sight.consumer);
            }
        }
        int colour = consumption.subscription.colour;
        if (colour != SubscriptionRecord.ALL_COLOURS && colour != message.attributes.colour()) {
            world.violated("not selected, and delivered: " + consumption + " to " + sight.consumer);
        }
        if (world.nowMs() + world.clockErrorMs() < message.sentAtMs + message.attributes.deliveryDelayMs()) {
            world.violated("delivered before its time: " + message + " to " + sight.consumer);
        }
        if (message.attributes.deliveryDelayMs() == 0
                && !maybeCommittedLater(message)
                && message.wasConfirmedBefore(consumption.subscription.askedTick)) {
            world.violated("older than the subscription: " + consumption + " to " + sight.consumer);
        }
    }

    /** Whether the message's partition may commit after the client has the outcome, because it was unreachable. */
    boolean maybeCommittedLater(SentMessage message) {
        return message.unit.map(UnitOfWork::isPartitioned).orElse(false);
    }

    private void judgeRepetition(Consumption consumption, Observation sight) {
        boolean marked = sight.deliveryCount > 1;
        if (marked) {
            totals.count("deliveries marked");
        }
        if (consumption.isAcknowledged()) {
            world.violated("acknowledged by " + consumption.acknowledgedBy + " and delivered again: " + consumption
                    + " to " + sight.consumer);
        }
        if (consumption.timesSeen == 0) {
            return;
        }
        totals.count("redeliveries");
        if (!marked) {
            world.violated("seen before and not marked: " + consumption + " to " + sight.consumer);
        } else if (consumption.lastSeenInLife == sight.life && sight.deliveryCount <= consumption.lastCount) {
            world.violated("seen with count " + consumption.lastCount + " and again with " + sight.deliveryCount + ": "
                    + consumption + " to " + sight.consumer);
        }
    }

    /** A dead letter was seen by an application, or has expired. */
    private void judgeDeadLetter(SentMessage message, Observation sight) {
        totals.count("dead letters");
        boolean expired = message.attributes.timeToLiveMs() > 0
                && world.nowMs() + world.clockErrorMs() >= message.sentAtMs + message.attributes.timeToLiveMs();
        if (!message.seen && !expired) {
            world.violated("a dead letter that no application saw: " + message + " to " + sight.consumer);
        }
        for (SubscriptionRecord origin : List.copyOf(subscriptions.values())) {
            if (origin.covers(message)) {
                origin.consumptions.computeIfAbsent(message.number, n -> new Consumption(message, origin)).movedAway =
                        true;
            }
        }
    }

    /** Checks that no later message of the group has been acknowledged before this delivery. */
    private void judgeOvertaking(SentMessage message, SubscriptionRecord subscription, Observation sight) {
        if (!isOrderedInGroup(message)) {
            return;
        }
        totals.count("deliveries of groups");
        Long done = lastDone.get(groupKey(message, subscription, sight.life));
        if (done != null && done > message.number) {
            world.violated("overtaken in its group: " + sight.consumer + " got " + message + " after message " + done
                    + " was acknowledged");
        }
    }

    private static boolean isOrderedInGroup(SentMessage message) {
        return !message.attributes.group().isEmpty() && message.attributes.deliveryDelayMs() == 0;
    }

    /** A non-durable subscription is a new one after a crash, so its order restarts. */
    private static OrderKey groupKey(SentMessage message, SubscriptionRecord subscription, long life) {
        String which = subscription.name() + (subscription.durable ? "" : " in life " + life);
        return OrderKey.of(message, which + " group " + message.attributes.group());
    }

    private void judgeOrder(SentMessage message, SubscriptionRecord subscription, Observation sight) {
        if (message.attributes.deliveryDelayMs() > 0) {
            return; // ordered by its due time
        }
        if (subscription.consumers.size() == 1) {
            totals.count("deliveries judged for order across groups");
            boolean delaysRedelivery = letsLaterMessagesPass(subscription);
            senderOrder
                    .overtaker(message, sight.consumer)
                    .filter(later -> !SenderOrder.waitedForItsGroup(message, subscription, delaysRedelivery))
                    .ifPresent(later -> world.violated("out of order: the only consumer " + sight.consumer + " got "
                            + message + " after " + later));
        }
        if (!message.attributes.group().isEmpty()) {
            judgeRising(message, groupKey(message, subscription, sight.life), sight);
        } else if (!reassignments.cameFromEndedCompetitor(sight.consumer, message.number)) {
            // What an ended competitor had prefetched can only follow what this consumer received meanwhile (4.1.2).
            judgeRising(message, OrderKey.of(message, sight.consumer), sight);
            totals.count("deliveries judged for order");
        }
    }

    private void judgeRising(SentMessage message, OrderKey key, Observation sight) {
        Long before = lastInOrder.put(key, message.number);
        if (before != null && before >= message.number) {
            world.violated("out of order: " + sight.consumer + " got " + message + " after message " + before);
        }
    }

    // Acknowledging

    /** The application asks for an acknowledgment, or includes it in its transaction. */
    public AcknowledgmentAttempt acknowledging(Consumption consumption, int partition, Optional<UnitOfWork> unit) {
        AcknowledgmentAttempt attempt = new AcknowledgmentAttempt(consumption, partition);
        attempt.inTransaction = unit.isPresent();
        consumption.attempts.add(attempt);
        unit.ifPresent(u -> u.acknowledgments.add(attempt));
        return attempt;
    }

    /** The application includes an acknowledgment in a branch, which may be decided when its session has gone on. */
    public void acknowledging(Consumption consumption, int partition, BranchRecord branch) {
        acknowledging(consumption, partition, Optional.of(branch.unit)).inBranch = true;
    }

    /** An acknowledgment outside of transactions has ended. */
    public void ended(AcknowledgmentAttempt attempt, Outcome outcome, String by) {
        attempt.outcome = outcome;
        totals.count("acknowledgments " + outcome);
        if (outcome == Outcome.UNKNOWN && !attempt.inTransaction && attempt.consumption.wasReleased()) {
            // It was still pending when the last receiver rolled back, so that delivery does not disprove it.
            attempt.cameBack = false;
        }
        if (outcome == Outcome.CONFIRMED) {
            // An expired client may get a confirmation because a later receiver acknowledged or rejected the message.
            Consumption consumption = attempt.consumption;
            if (attempt.cameBack
                    && !consumption.mayBeAcknowledged()
                    && !consumption.wasDeclaredDead()
                    && !consumption.wasReleased()) {
                world.violated("confirmed, although it has been delivered again and not acknowledged since:"
                        + " acknowledgment by " + by + " of " + consumption);
            }
            attempt.consumption.acknowledgedBy = by;
            SubscriptionRecord subscription = consumption.subscription;
            SentMessage message = consumption.message;
            if (isOrderedInGroup(message) && subscription.covers(message)) {
                OrderKey key = groupKey(message, subscription, consumption.lastSeenInLife);
                lastDone.merge(key, message.number, Math::max);
            }
        }
    }
}
