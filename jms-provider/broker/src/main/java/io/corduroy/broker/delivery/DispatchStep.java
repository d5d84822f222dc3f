package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.selector.SelectorProgress.Verdict;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.waiting.WaitingLists;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.Selector;
import org.jspecify.annotations.Nullable;

/** One step of a subscription's dispatch: finds a consumer's next message, decides whether it may take it, and delivers it. */
final class DispatchStep {
    /** The lanes of the lowest priority; shifted by a priority, those of that one. */
    private static final int LANES_OF_A_PRIORITY =
            1 | 1 << LaneRange.FIRST_TRANSIENT | 1 << LaneRange.FIRST_PERSISTENT_FOR_NOBODY;
    /** The number of selector evaluations on a loaded message that cost about one step. */
    private static final int SELECTORS_PER_STEP = 4;
    /** Looking for a reservation at this many consumers costs about one selector evaluation. */
    private static final int RESERVATIONS_PER_SELECTOR = 8;

    private static final int ALL_LANES = (1 << LaneRange.LANES) - 1;

    static final int PRIORITIES = 10;

    /** What a step needs from the subscription's delivery. */
    interface Owner extends Dispatcher.ReadWaiter {
        Subscription subscription();

        ConsumerList consumers();

        boolean awaitsClients();

        boolean isWithholding();

        boolean mayHaveGroups();

        /** Asks for a dispatch turn. */
        void schedule();

        void onReadStarted();

        void onDispatched(Consumer consumer, int lane, long sequence);
    }

    enum Step {
        DELIVERED,
        /** The consumer has passed a message, or a selector needs more steps for it. */
        LOOKED,
        /** The consumer has no credit, and was told that it could take a message. */
        ANNOUNCED,
        /** The waiting lists had outdated entries; the consumer keeps its turn. */
        RETRY,
        NOTHING,
        /** The next message is not for this consumer yet, and nothing may overtake it. */
        HELD_UP,
        /** The whole subscription waits for the log. */
        BLOCKED
    }

    private final Dispatcher dispatcher;
    private final Owner delivery;
    private final Subscription subscription;
    private final InFlightTracker holdings;
    private final DispatchTimers timers;

    private final MessageRecord message;
    private final SelectorView view;

    private final DispatchMarks marks;
    private final DispatchLists lists;

    /** Null until one is told of a message; most subscriptions have none. */
    @Nullable
    ConsumerNotifier watchers;
    /** Null until a consumer skips a reserved message, and whenever the runs are outdated. */
    private @Nullable ReservedRuns reservedRuns;

    /** Lanes that may have something available. */
    private int availableLanes = -1;

    /** The work for other consumers since {@link #takeExtraCost}, in selector evaluations. */
    private int otherSelectors;

    private boolean nonPersistentFirst;

    /** Whether the selector of a consumer that has reserved the candidate needs more steps. */
    private boolean reserverUndecided;

    /** One for each log; null until a batch of it is missing. */
    private @Nullable ReadAhead durableAhead;

    private @Nullable ReadAhead transientAhead;

    DispatchStep(
            Dispatcher dispatcher,
            Owner delivery,
            InFlightTracker holdings,
            DispatchTimers timers,
            DispatchLists lists) {
        this.dispatcher = dispatcher;
        this.message = dispatcher.message;
        this.view = dispatcher.view;
        this.delivery = delivery;
        this.subscription = delivery.subscription();
        this.holdings = holdings;
        this.timers = timers;
        this.lists = lists;
        this.marks = new DispatchMarks(dispatcher.port, subscription);
    }

    void onAvailable(int lane) {
        availableLanes |= 1 << lane;
    }

    /** A message has returned, or a reservation has ended. */
    void onReservationsChanged() {
        reservedRuns = null;
    }

    void expectLowerMarks() {
        marks.mayBeLowered = true;
    }

    boolean isCountedByMark(int lane, long sequence) {
        return marks.hasCounted(lane, sequence);
    }

    void onWithheldFreed() {
        marks.mayBeLowered = false;
        availableLanes = -1;
        reservedRuns = null;
    }

    /** Whether the waiting lists lack an available message. */
    boolean hasUnread() {
        for (int lanes = availableLanes & ALL_LANES; lanes != 0; lanes &= lanes - 1) {
            int lane = Integer.numberOfTrailingZeros(lanes);
            LaneProgress progress = subscription.lane(lane);
            if (progress != null && lists.hasUnread(lane, progress)) {
                return true;
            }
        }
        return false;
    }

    boolean hasAvailable() {
        return (availableLanes & ALL_LANES) != 0;
    }

    /** Whether a lane has a message that a consumer may be able to take. */
    boolean hasCandidate(Consumer consumer, int lane, LaneProgress progress) {
        return hasCandidate(consumer, lane, progress, dispatcher.port.tuning().get(Threshold.DISPATCH_RETRIES));
    }

    /** The same; also true if the waiting lists have not decided after so many tries. */
    boolean hasCandidate(Consumer consumer, int lane, LaneProgress progress, int maxTries) {
        if (consumer.isClosed()) {
            return false;
        }
        WaitingLists waiting = lists.of(consumer);
        if (waiting == null) {
            return progress.nextAvailable(consumer.scannedTo(lane)) >= 0;
        }
        WaitingLists.Next next = WaitingLists.Next.RETRY;
        for (int tries = 0; next == WaitingLists.Next.RETRY && tries < maxTries; tries++) {
            next = waiting.find(lists.waiterOf(consumer), lane, progress, false);
        }
        return next != WaitingLists.Next.NOTHING;
    }

    /** What the last step has cost beyond one, in steps. */
    int takeExtraCost() {
        int cost = otherSelectors / SELECTORS_PER_STEP;
        otherSelectors = 0;
        return cost;
    }

    /** Takes one step for a consumer, highest priority first. What it keeps precedes even that, since its client has the copies. */
    Step take(Consumer consumer) {
        for (int lane = 0; lane < LaneRange.LANES && !consumer.order.kept.isEmpty(); lane++) {
            Step step = hasKept(consumer, lane) ? stepInLane(consumer, lane) : Step.NOTHING;
            if (step != Step.NOTHING) {
                return step;
            }
        }
        for (int priority = PRIORITIES - 1; priority >= 0; priority--) {
            if ((availableLanes & LANES_OF_A_PRIORITY << priority) == 0) {
                continue;
            }
            Step step = nonPersistentFirst ? stepInLane(consumer, LaneRange.FIRST_TRANSIENT + priority) : Step.NOTHING;
            // A topic's messages from before its first durable subscription precede those from after it.
            if (step == Step.NOTHING) {
                step = stepInLane(consumer, LaneRange.FIRST_PERSISTENT_FOR_NOBODY + priority);
            }
            if (step == Step.NOTHING) {
                step = stepInLane(consumer, priority);
            }
            if (step == Step.NOTHING && !nonPersistentFirst) {
                step = stepInLane(consumer, LaneRange.FIRST_TRANSIENT + priority);
            }
            if (step != Step.NOTHING) {
                return step;
            }
        }
        return Step.NOTHING;
    }

    /** A kept message may be gone, for example by expiry. */
    private boolean hasKept(Consumer consumer, int lane) {
        LaneProgress progress = subscription.lane(lane);
        long kept = consumer.order.kept.next(lane, consumer.scannedTo(lane));
        long available = progress == null || kept < 0 ? -1 : progress.nextAvailable(kept);
        return available >= 0 && consumer.order.kept.contains(lane, available);
    }

    private Step stepInLane(Consumer consumer, int lane) {
        LaneProgress progress = (availableLanes & 1 << lane) == 0 ? null : subscription.lane(lane);
        if (progress == null) {
            availableLanes &= ~(1 << lane);
            return Step.NOTHING;
        }
        dispatcher.countVisit();
        WaitingLists waiting = lists.of(consumer);
        if (waiting == null) {
            return stepAt(consumer, progress, lane, progress.nextAvailable(consumer.scannedTo(lane)), null);
        }
        return switch (waiting.find(lists.waiterOf(consumer), lane, progress, !delivery.awaitsClients())) {
            case LOOK -> stepAt(consumer, progress, lane, waiting.sequence(), waiting);
            case RETRY -> Step.RETRY;
            case NOTHING -> stepAt(consumer, progress, lane, -1, waiting);
        };
    }

    /**
     * Offers a message to a consumer.
     *
     * @param sequence -1 if it has none in this lane
     * @param waiting the lists that have proposed the message, if any
     */
    private Step stepAt(
            Consumer consumer, LaneProgress progress, int lane, long sequence, @Nullable WaitingLists waiting) {
        if (reservedRuns != null
                && sequence >= 0
                && waiting == null
                && passesRuns(consumer)
                && !progress.awaitsReplay(sequence)
                && reservedRuns.pass(consumer, lane, sequence)) {
            return Step.LOOKED;
        }
        // With lists the mark moves only for a match, because they propose others too.
        Step instead = load(consumer, progress, lane, sequence, waiting == null);
        if (instead != null) {
            return instead;
        }
        Origin origin = dispatcher.port.origin(subscription.destination(), progress.lane(), sequence, message);
        long group = MessageGroupTable.of(message.groupId());
        if (waiting != null) {
            view.of(message, dispatcher.port.logId()).movedFrom(origin);
            if (!waiting.isCandidate(lists.waiterOf(consumer), group)) {
                return pass(consumer, progress, lane, group, false);
            }
        }
        instead = select(consumer, progress, lane, sequence, group, origin);
        if (instead != null) {
            return instead;
        }
        instead = admit(consumer, progress, lane, sequence, group, origin);
        if (instead != null) {
            return instead;
        }
        if (watchers != null && holdings.isFree(group) && watchers.holdUp(consumer, progress, sequence)) {
            return Step.HELD_UP;
        }
        if (consumer.onlyWatches()) {
            watchers = watchers == null ? new ConsumerNotifier() : watchers;
            watchers.onTold(consumer, dispatcher.port.nowMs());
            consumer.announce(dispatcher.port.partition());
            return Step.ANNOUNCED;
        }
        if (!consumer.admits(dispatcher.port.partition(), message)) {
            return Step.LOOKED;
        }
        if (waiting != null) {
            waiting.onTaken(lists.waiterOf(consumer), lane, progress, view);
        }
        deliver(consumer, progress, lane, sequence, group, origin);
        return Step.DELIVERED;
    }

    /** Leaves the message in view to other consumers. */
    private Step pass(Consumer consumer, LaneProgress progress, int lane, long group, boolean rejected) {
        WaitingLists waiting = consumer.usesLists() ? lists.of(consumer) : null;
        if (waiting != null) {
            waiting.pass(lists.waiterOf(consumer), lane, progress, group, view, rejected);
            otherSelectors += waiting.takeEvaluations();
        } else if (group != MessageGroupTable.NONE) {
            lists.attach(consumer);
        }
        return Step.LOOKED;
    }

    /** Whether reservations alone decide which late messages a consumer skips. */
    private boolean passesRuns(Consumer consumer) {
        return consumer.mode() != Mode.EXCLUSIVE && !delivery.mayHaveGroups() && !delivery.awaitsClients();
    }

    /**
     * Reads the candidate into {@link #message}; null if it is there, otherwise how the step ends.
     *
     * @param marking whether the dispatch mark has to cover it first
     */
    private @Nullable Step load(Consumer consumer, LaneProgress progress, int lane, long sequence, boolean marking) {
        if (progress.awaitsReplay(sequence)) {
            return Step.BLOCKED;
        }
        if (sequence < 0) {
            if (progress.nextAvailable(0) < 0) {
                availableLanes &= ~(1 << lane);
            }
            return Step.NOTHING;
        }
        boolean durable = subscription.isDurable(lane);
        if (durable && sequence < progress.redeliveredBelow() && delivery.awaitsClients()) {
            return Step.HELD_UP;
        }

        if (!subscription.hasUnfiltered() && expire(progress, lane, sequence)) {
            return Step.LOOKED;
        }
        if (durable && marking && !marks.cover(consumer, progress, lane, sequence)) {
            return Step.BLOCKED;
        }
        RecordBatch batch = dispatcher.port.cached(lane, progress.lane().positionOf(sequence));
        boolean inTransientLog = lane >= SubscriptionDelivery.FIRST_TRANSIENT;
        ReadAhead ahead = inTransientLog ? transientAhead : durableAhead;
        if (batch == null) {
            ahead = ahead == null ? dispatcher.readAhead(delivery) : ahead;
            transientAhead = inTransientLog ? ahead : transientAhead;
            durableAhead = inTransientLog ? durableAhead : ahead;
            delivery.onReadStarted();
            ahead.await(lane, progress.lane(), sequence, progress::nextAvailable);
            return Step.BLOCKED;
        }
        if (ahead != null) {
            ahead.onFound(lane, progress.lane(), sequence, progress::nextAvailable, batch);
        }
        message.read(batch.record(progress.lane().recordIndexOf(sequence)), batch.baseTimestampMs());
        return null;
    }

    /** Null if the selectors accept the message, otherwise how the step ends. */
    private @Nullable Step select(
            Consumer consumer, LaneProgress progress, int lane, long sequence, long group, Origin origin) {
        Verdict verdict = subscription.hasUnfiltered()
                ? test(subscription.selectorOf(progress.lane(), sequence), consumer, lane, sequence, origin)
                : Verdict.MATCH;
        if (verdict == Verdict.NO_MATCH) {
            dispatcher.port.discard(subscription, lane, sequence);
        }
        if (verdict != Verdict.MATCH) {
            return Step.LOOKED;
        }
        if (subscription.hasUnfiltered() && expire(progress, lane, sequence)) { // only what the subscription selects
            return Step.LOOKED;
        }
        if (!consumer.usesLists()) {
            return null;
        }
        verdict = test(consumer.selector(), consumer, lane, sequence, origin);
        if (verdict == Verdict.NO_MATCH) {
            return pass(consumer, progress, lane, group, true);
        }
        if (verdict != Verdict.MATCH) {
            return Step.LOOKED;
        }
        return subscription.isDurable(lane) && !marks.cover(consumer, progress, lane, sequence) ? Step.BLOCKED : null;
    }

    /** Expires a message if it is due, and returns whether it was. */
    private boolean expire(LaneProgress progress, int lane, long sequence) {
        boolean expired = dispatcher.isExpired(progress.lane().expirationOf(sequence))
                && !subscription.destination().name().isOutbox();
        if (expired) {
            dispatcher.port.expire(subscription, lane, sequence);
        }
        return expired;
    }

    private Verdict test(@Nullable Selector selector, Consumer scanning, int lane, long sequence, Origin origin) {
        if (selector == null) {
            return Verdict.MATCH;
        }
        view.of(message, dispatcher.port.logId()).movedFrom(origin);
        return scanning.progress.test(selector, lane, sequence, view, dispatcher.selectorBudget);
    }

    /** Null if groups, reservations and limits let the consumer take the message, otherwise how the step ends. */
    private @Nullable Step admit(
            Consumer consumer, LaneProgress progress, int lane, long sequence, long group, Origin origin) {
        if (group != MessageGroupTable.NONE && (delivery.isWithholding() || mayOvertakeLost(lane))) {
            return Step.NOTHING; // clients of the previous epoch may hold messages of this group
        }
        if (group != MessageGroupTable.NONE && !consumer.isRegistered()) {
            dispatcher.port.hurry();
            return Step.BLOCKED;
        }
        if (group != MessageGroupTable.NONE && !holdings.knowsGroups()) {
            delivery.onReadStarted();
            return Step.BLOCKED;
        }
        reserverUndecided = false;
        Consumer keeper = timers.keeperOf(lane, sequence);
        Consumer reserver = keeper == consumer ? null : keeper;
        // A group that has a consumer stays with it, whatever is reserved.
        if (keeper == null && timers.isLateFor(consumer, lane, sequence) && holdings.isFree(group)) {
            if (group == MessageGroupTable.NONE && reservedRuns != null && reservedRuns.contains(lane, sequence)) {
                if (!passesRuns(consumer) || !reservedRuns.pass(consumer, lane, sequence)) {
                    consumer.skipped(lane, sequence);
                }
                return pass(consumer, progress, lane, group, false);
            }
            otherSelectors += delivery.consumers().all().size() / RESERVATIONS_PER_SELECTOR;
            reserver = timers.reservedFor(consumer, lane, sequence, group != MessageGroupTable.NONE, other -> {
                Verdict verdict = test(other.selector(), consumer, lane, sequence, origin);
                reserverUndecided = verdict == Verdict.UNDECIDED;
                return verdict != Verdict.NO_MATCH;
            });
            if (reserver != null
                    && !reserverUndecided
                    && group == MessageGroupTable.NONE
                    && !delivery.awaitsClients()) {
                reservedRuns = reservedRuns == null ? new ReservedRuns() : reservedRuns;
                reservedRuns.find(delivery.consumers().all(), reserver, progress, lane, sequence);
            }
        }
        if (reserverUndecided) {
            return Step.LOOKED;
        }
        if (reserver != null && group != MessageGroupTable.NONE) {
            holdings.reserveGroup(
                    group, reserver); // skipping only this message would let the rest of its group pass it
        }
        if (group == MessageGroupTable.NONE && reserver != null) {
            consumer.skipped(lane, sequence);
            return pass(consumer, progress, lane, group, false);
        }
        if (!holdings.mayTake(consumer, group)) {
            if (holdings.isReturning(group) && delivery.consumers().isOnlyOpen(consumer)) {
                return Step.HELD_UP; // an only consumer sees all groups in send order
            }
            return pass(consumer, progress, lane, group, false);
        }
        return timers.mustSettleFirst(consumer, lane, sequence) ? Step.HELD_UP : null;
    }

    /**
     * Whether a lane's messages could overtake NON_PERSISTENT messages of their group that were lost here. Applications of the
     * previous epoch may still see those, until their clients reconnect and drop them.
     */
    private boolean mayOvertakeLost(int lane) {
        return delivery.awaitsClients()
                && isNonPersistent(lane)
                && subscription.isDurable()
                && subscription.spec().kind().isShared();
    }

    private static boolean isNonPersistent(int lane) {
        return lane >= LaneRange.FIRST_TRANSIENT && lane < LaneRange.FIRST_PERSISTENT_FOR_NOBODY;
    }

    private void deliver(Consumer consumer, LaneProgress progress, int lane, long sequence, long group, Origin origin) {

        if (holdings.isFree(group)) {
            delivery.consumers().turns.onFreeMessageTaken();
        }
        if (watchers != null) {
            watchers.onDelivered(consumer);
        }
        progress.take(sequence);
        marks.onDispatched(progress, lane, sequence);
        int deliveryCount = subscription.nextDeliveryCount(lane, sequence);
        LaneProgress earlier = lane < LaneRange.FIRST_TRANSIENT
                ? subscription.lane(LaneRange.FIRST_PERSISTENT_FOR_NOBODY + lane)
                : null;
        if (earlier != null) {
            consumer.order.onPassed(
                    LaneRange.FIRST_PERSISTENT_FOR_NOBODY + lane, earlier.lane().nextSequence());
        }
        consumer.evidence.onDelivering(lane, sequence, deliveryCount, group != MessageGroupTable.NONE);
        delivery.onDispatched(consumer, lane, sequence);
        holdings.onDispatched(consumer, lane, sequence, group, MessageGroupTable.isClosedBy(message));
        if (consumer.hasFormer(lane, sequence)) {
            return; // the session still has the message, so it is not sent again
        }
        if (deliveryCount > 1) {
            subscription.destination().traffic().onRedelivered();
        }
        nonPersistentFirst = !isNonPersistent(lane);
        consumer.deliver(frame(
                dispatcher.port.partition(),
                consumer,
                lane,
                sequence,
                deliveryCount,
                deliveryCount > 1 && deliveryCount > 1 + subscription.releasedCount(lane, sequence),
                progress.lane().expirationOf(sequence),
                message.deliveryTimeMs(),
                dispatcher.bodyBytes(lane, message),
                origin,
                subscription.destination(),
                message));
    }

    /** Uses the lane's expiration, not the sender's, because a dead letter does not expire. */
    static ServerFrame.Deliver frame(
            int partition,
            Consumer consumer,
            int lane,
            long sequence,
            int deliveryCount,
            boolean presumed,
            long expirationMs,
            long deliveryTimeMs,
            long bodyBytes,
            Origin origin,
            Destination destination,
            MessageRecord message) {
        int sentLane = message.priority() + (message.persistent() ? 0 : LaneRange.FIRST_TRANSIENT);
        return new ServerFrame.Deliver(
                partition,
                consumer.id(),
                lane,
                sequence,
                deliveryCount,
                message.producer(),
                message.sequence(),
                message.timestampMs(),
                expirationMs,
                deliveryTimeMs,
                bodyBytes,
                message.chunks(),
                origin,
                message.message(),
                sentLane == lane % LaneRange.FIRST_PERSISTENT_FOR_NOBODY ? ServerFrame.Deliver.SAME_LANE : sentLane,
                destination.settings().stream(),
                presumed && consumer.redelivery().isOfGateway());
    }
}
