package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.SelectorView;
import io.corduroy.broker.state.Subscription;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.Origin;
import io.corduroy.protocol.ProtocolVersion;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.selector.Selector;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the messages of one subscription to its consumers: highest priority first, in order within a lane, one
 * message per consumer with credit in turn.
 */
public final class SubscriptionDelivery
        implements Subscription.Watcher, Dispatcher.Turn, Dispatcher.ReadWaiter, Holdings.Listener {
    static final int FIRST_TRANSIENT = LaneRange.FIRST_VOLATILE;
    static final int PRIORITIES = 10;
    /** The lanes of the lowest priority; shifted by a priority, those of that one. */
    private static final int LANES_OF_A_PRIORITY =
            1 | 1 << FIRST_TRANSIENT | 1 << LaneRange.FIRST_PERSISTENT_FOR_NOBODY;

    private enum Step {
        DELIVERED,
        LOOKED,
        /** Another one is behind it, and shall catch up: they go on together then, with one look at each message. */
        YIELDED,
        NOTHING,
        /** The next message is not for this consumer yet, and nothing may overtake it. */
        HELD_UP,
        BLOCKED
    }

    private final Dispatcher dispatcher;
    private final Subscription subscription;
    private final Consumers consumers = new Consumers();
    private final MessageRecord message = new MessageRecord();
    private final SelectorView view = new SelectorView();
    private final DispatchMarks marks;
    /** Asking so many selectors about a message that is at hand takes about as long as a step. */
    private static final int LOOKS_FOR_OTHERS = 4;

    private final Scan scan = new Scan(consumers);
    private final SelectorIndex index;
    private final Holdings holdings;
    private final Suspects suspects;
    private final DispatchTimers timers;
    /** Lanes that may have something available. */
    private int availableLanes = -1;

    /** How many more selectors the step under way has asked. */
    private int lookedFor;

    private boolean nonPersistentFirst;
    private boolean queued;
    private boolean reading;
    /** Where the lane that is read from the disk has to be read ahead again. */
    private long readAheadAt = Long.MAX_VALUE;

    private int readAheadLane;
    /** How many lost consumers' messages are on their way back. */
    private int abandoning;

    private boolean awaitsClients;

    SubscriptionDelivery(Dispatcher dispatcher, Subscription subscription) {
        this.dispatcher = dispatcher;
        this.subscription = subscription;
        this.marks = new DispatchMarks(dispatcher.port, subscription);
        this.index = new SelectorIndex(dispatcher.indexBudget);
        this.suspects = new Suspects(subscription);
        this.holdings = new Holdings(dispatcher, subscription, this);
        this.timers = new DispatchTimers(dispatcher, this, holdings, suspects);
    }

    public Subscription subscription() {
        return subscription;
    }

    /** Who consumes here. */
    public Consumers consumers() {
        return consumers;
    }

    /**
     * Opens a consumer here.
     *
     * @param before the one that it takes the place of, also as the exclusive one, null if there is none
     */
    public void add(Consumer consumer, @Nullable Consumer before) {
        consumer.open(this);
        index.onConsumerOpened(consumer.selector());

        if (before != null) {
            consumer.follow(before);
        }
        consumers.add(consumer, before);
        if (consumer.mode() == Mode.EXCLUSIVE) {
            holdings.countAll();
        }
        signal();
    }

    /** Closes a consumer; it goes when it holds nothing any more. */
    public void close(Consumer consumer) {
        consumer.markClosed(dispatcher.port.partition());
        holdings.onConsumerClosed();
        forgetIfIdle(consumer);
        timers.reviewReserved();
        signal();
    }

    /** A lost consumer's messages return. Some were never seen, so dispatch pauses until {@link #onAbandonedReturned}. */
    public void onAbandoned(List<LaneRange> held) {
        suspects.onAbandoned(held);
        abandoning++;
    }

    /** The messages of a lost consumer are available again. */
    public void onAbandonedReturned() {
        abandoning--;
        signal();
    }

    /** Clients of the previous epoch may hold messages: nothing overtakes those until {@link #onWithheldFreed}. */
    public void awaitClients() {
        awaitsClients = true;
    }

    boolean awaitsClients() {
        return awaitsClients;
    }

    /**
     * A consumer names the messages that its client holds.
     *
     * @param ofPreviousEpoch whether deliveries to it may have been lost with the previous leader
     */
    public void onClaiming(Consumer consumer, List<LaneRange> claimed, boolean ofPreviousEpoch) {
        consumer.order.onClaimed(claimed);
        for (int lane = 0; lane < FIRST_TRANSIENT && ofPreviousEpoch; lane++) {
            LaneProgress progress = subscription.lane(lane);
            consumer.order.reserve(lane, progress == null ? 0 : progress.redeliveredBelow());
        }
    }

    /** The sequence after the last message of a lane that is in flight or reserved for a consumer; 0 if none is. */
    public long assignedEnd(int lane) {
        return Math.max(holdings.inFlightEnd(lane), consumers.reservedEnd(lane));
    }

    // Who has what

    /** Makes a consumer the holder of a taken entry, be the consumer closed or not. */
    public void hold(Consumer consumer, int lane, long sequence) {
        consumers.addIfForgotten(consumer);
        consumer.onHandedOut(lane, sequence, dispatcher.port.nowMs());
        consumer.removeFormer(lane, sequence);
        holdings.give(lane, sequence, consumer);
    }

    /** What a taken entry is owed to, of an epoch before: a transaction, or the time until it is delivered again. */
    public void inherit(int lane, long sequence, Holder holder) {
        holdings.give(lane, sequence, holder);
    }

    boolean letGo(Consumer consumer, int lane, long sequence, Holder to) {
        if (holdings.holder(lane, sequence) != consumer) {
            return false;
        }
        if (to != Holder.Nobody.RETURNING) {
            holdings.onSeen(consumer, lane, sequence);
        }
        LaneProgress progress = subscription.isDeleted() ? null : subscription.lane(lane);
        if (progress != null && progress.isTaken(sequence)) {
            holdings.give(lane, sequence, to);
        } else {
            holdings.settle(lane, sequence);
        }
        consumer.progressMs = dispatcher.port.nowMs();
        consumer.activeMs = consumer.progressMs;
        timers.onRoom();
        if (consumer.order.onSettled(lane)) {
            timers.reviewReserved();
        }
        if (!consumer.isRecalled()) {
            consumer.patienceMs = Recalls.FIRST_PATIENCE_MS;
        }
        return true;
    }

    /**
     * A consumer releases what was seen: what is behind it in its group follows it, also what was given ahead, to this
     * consumer or to another one of its session.
     */
    public void recallGroups(Consumer releasing, List<LaneRange> ranges) {
        for (LaneRange range : ranges) {
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                holdings.onSeen(releasing, range.lane(), s);
            }
        }
        boolean releasesAll = ranges.stream().mapToLong(LaneRange::count).sum() == releasing.heldCount();
        aheadOf(releasing, ranges).stream()
                .filter(each -> each != releasing || !releasesAll)
                .forEach(this::recall);
    }

    /** The same where a consumer's session has acknowledged them, and goes on before it is known whether that holds. */
    public void recallBehind(Consumer acknowledging, List<LaneRange> ranges) {
        aheadOf(acknowledging, ranges).forEach(this::recall);
    }

    private Set<Consumer> aheadOf(Consumer releasing, List<LaneRange> ranges) {
        Set<Consumer> ahead = new LinkedHashSet<>();
        for (LaneRange range : ranges) {
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                if (subscription.destination().hasHadGroups() && holdings.isOfUnknownGroup(range.lane(), s)) {
                    consumers.all().stream()
                            .filter(each -> each.heldCount() > 0
                                    && releasing.sessionName().isFollowedBy(each))
                            .forEach(ahead::add);
                } else {
                    ahead.addAll(holdings.inGroupOf(range.lane(), s));
                }
            }
        }
        return ahead;
    }

    private void recall(Consumer consumer) {
        if (!consumer.isClosed() && !consumer.isRecalled() && consumer.link().isWritable()) {
            consumer.recall(dispatcher.port.partition(), dispatcher.port.nowMs());
        }
    }

    /**
     * In protocol version 1, the return of an expired message looks like the response to a recall. If the consumer may have
     * more to return, it is recalled again: either way another response follows, and dispatch waits for that.
     *
     * @return whether the recall was repeated
     */
    public boolean repeatRecallIfAmbiguous(Consumer consumer, List<LaneRange> unseen) {
        if (consumer.link().protocolVersion() >= ProtocolVersion.V2
                || consumer.isClosed()
                || consumer.heldCount() < 2
                || unseen.size() != 1) {
            return false;
        }
        LaneRange range = unseen.get(0);
        LaneProgress progress = subscription.lane(range.lane());
        if (range.count() > 1 || progress == null || progress.lane().expirationOf(range.firstSequence()) == 0) {
            return false;
        }
        consumer.recall(dispatcher.port.partition(), dispatcher.port.nowMs());
        return true;
    }

    /** A consumer answers a recall with everything that its application has not seen. */
    public void onGivenBack(Consumer consumer, List<LaneRange> unseen) {
        onGivenBack(consumer, unseen, true);
    }

    /**
     * A consumer returns messages that its application has not seen; they stay reserved for it.
     *
     * @param all whether it answers a recall, and so keeps none
     */
    public void onGivenBack(Consumer consumer, List<LaneRange> unseen, boolean all) {
        consumer.order.onGaveBack(unseen, all, consumer);
        timers.reviewReserved();
    }

    /** A message that came back rests. */
    public void onResting(int lane, long sequence) {
        holdings.give(lane, sequence, Holder.Nobody.RESTING);
    }

    @Override
    public void onSettled(int lane, long sequence) {
        index.onSettled(lane);
        settle(lane, sequence);
    }

    private void settle(int lane, long sequence) {
        if (!(holdings.holder(lane, sequence) instanceof Consumer)) { // which lets go by itself
            holdings.settle(lane, sequence);
            timers.onRoom();
        }
    }

    @Override
    public void onFreed() {
        consumers.all().forEach(Consumer::lookAgain);
        signal();
    }

    List<LaneRange> heldRanges(Consumer consumer) {
        return holdings.rangesOf(consumer);
    }

    /** With an exclusive consumer all others stand by, and it waits until what they had is settled. */
    private boolean standsBy(Consumer consumer, @Nullable Consumer exclusive) {
        return exclusive != null && (consumer != exclusive || isWithholding() || !holdings.isLeftTo(consumer));
    }

    /** Whether something waits for clients of the epoch before, which may hold it. */
    public boolean isWithholding() {
        if (!dispatcher.isWithholding(subscription) || !subscription.isDurable()) {
            return false;
        }
        for (int lane = 0; lane < FIRST_TRANSIENT; lane++) {
            LaneProgress progress = subscription.lane(lane);
            long first = progress == null ? -1 : progress.nextAvailable(0);
            if (progress != null && first >= 0 && first < progress.redeliveredBelow()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether what is in a lane may overtake messages of its group that are lost here: applications of the epoch before may still be shown
     * some that were not persistent, until their clients are back and drop them.
     */
    private boolean mayOvertakeLost(int lane) {
        return dispatcher.isWithholding(subscription)
                && isNonPersistent(lane)
                && subscription.isDurable()
                && subscription.spec().kind().isShared();
    }

    /** A closed consumer that holds nothing is forgotten. */
    public void forgetIfIdle(Consumer consumer) {
        consumers.forgetIfIdle(consumer);
    }

    /** Who holds a delivery, null if no consumer does. */
    public @Nullable Consumer holder(int lane, long sequence) {
        return holdings.holder(lane, sequence) instanceof Consumer consumer ? consumer : null;
    }

    /** Who answers for a message that was handed out and is not settled, null if it is no such message. */
    public @Nullable Holder owner(int lane, long sequence) {
        return holdings.holder(lane, sequence);
    }

    @Override
    public void onAvailable(int lane) {
        availableLanes |= 1 << lane;
        signal();
    }

    @Override
    public void onReturned(int lane, long sequence) {
        index.onReturned(lane, sequence);
        settle(lane, sequence);
        for (Consumer each : consumers.all()) {
            each.onReturned(lane, sequence);
        }
        onAvailable(lane);
    }

    @Override
    public void onDeleted() {
        for (Consumer each : List.copyOf(consumers.all())) {
            if (!each.isClosed()) {
                each.link()
                        .send(new ServerFrame.ConsumerClosed(
                                dispatcher.port.partition(),
                                each.id(),
                                ErrorCode.DESTINATION_UNKNOWN,
                                subscription.destination().name() + " or the subscription was deleted"));
                each.markClosed(dispatcher.port.partition());
            }
        }
        consumers.all().clear();
        holdings.onDeleted();
        index.clear();
        dispatcher.groupOwners.onDeleted(this);
    }

    /** There may be something to do. */
    public void signal() {
        if (!queued && !reading && !consumers.all().isEmpty()) {
            queued = true;
            dispatcher.enqueue(this);
        }
    }

    /** What was withheld for clients of the epoch before is free now. */
    public void onWithheldFreed() {
        awaitsClients = false;
        availableLanes = -1;
        consumers.all().forEach(Consumer::lookAtEverythingAgain);
        signal();
    }

    @Override
    public void onReadEnded() {
        reading = false;
        signal();
    }

    @Override
    public void onGroupsKnown() {
        onReadEnded();
    }

    @Override
    public void run(int budget) {
        queued = false;
        if (abandoning > 0) {
            return;
        }
        if (subscription.destination().settings().paused()) {
            consumers.all().forEach(each -> each.answerDrains(dispatcher.port.partition()));
            return;
        }
        Consumer exclusive = consumers.exclusive();
        for (Consumer each : consumers.all()) {
            each.exhausted = standsBy(each, exclusive) || each.waitsForPredecessor();
        }
        scan.begin();
        int left = budget;
        int misses = 0;
        while (misses < consumers.all().size()) {
            if (left == 0) {
                signal();
                return;
            }
            Consumer consumer = consumers.inTurn();
            if (!consumer.canTake() || consumer.exhausted) {
                misses++;
                consumers.passTurn();
                continue;
            }
            Step step = step(consumer);
            if (step == Step.BLOCKED) {
                return; // it is first when this goes on
            }
            if (step == Step.YIELDED) {
                consumers.passTurn();
                continue; // the one that it waits for is in this round
            }
            // An idle consumer costs no budget: with more of them than the budget, no round would ever finish.
            boolean idle = step == Step.NOTHING || step == Step.HELD_UP;
            left = Math.max(0, left - (idle ? 0 : 1) - lookedFor / LOOKS_FOR_OTHERS);
            lookedFor = 0;
            if (idle) {
                consumer.exhausted = true;
                misses++;
            } else {
                misses = 0;
            }
            if (step != Step.LOOKED || left == 0 || scan.delaysOthers()) {
                consumers.passTurn();
            }
        }
        consumers.answerDrains(dispatcher.port.partition());
        timers.recall(consumers.all().size() > 1 && exclusive == null);
    }

    long nowMs() {
        return dispatcher.port.nowMs();
    }

    void onAlarm(long dueMs) {
        timers.onAlarm(dueMs);
    }

    /** Finds the next message for a consumer and delivers it. */
    private Step step(Consumer consumer) {
        for (int priority = PRIORITIES - 1; priority >= 0; priority--) {
            if ((availableLanes & LANES_OF_A_PRIORITY << priority) == 0) {
                continue;
            }
            Step step = nonPersistentFirst ? stepInLane(consumer, FIRST_TRANSIENT + priority) : Step.NOTHING;
            // What nobody durable waited for was sent before what somebody durable waits for.
            if (step == Step.NOTHING) {
                step = stepInLane(consumer, LaneRange.FIRST_PERSISTENT_FOR_NOBODY + priority);
            }
            if (step == Step.NOTHING) {
                step = stepInLane(consumer, priority);
            }
            if (step == Step.NOTHING && !nonPersistentFirst) {
                step = stepInLane(consumer, FIRST_TRANSIENT + priority);
            }
            if (step != Step.NOTHING) {
                return step;
            }
        }
        return Step.NOTHING;
    }

    private static boolean isNonPersistent(int lane) {
        return lane >= FIRST_TRANSIENT && lane < LaneRange.FIRST_PERSISTENT_FOR_NOBODY;
    }

    private Step stepInLane(Consumer consumer, int lane) {
        if ((availableLanes & 1 << lane) == 0) {
            return Step.NOTHING;
        }
        LaneProgress progress = subscription.lane(lane);
        if (progress == null) {
            availableLanes &= ~(1 << lane);
            return Step.NOTHING;
        }
        boolean durable = subscription.isDurable(lane);
        long sequence = progress.nextAvailable(consumer.scannedTo(lane));
        if (progress.awaitsReplay(sequence)) {
            return Step.BLOCKED;
        }
        if (sequence < 0) {
            if (progress.nextAvailable(0) < 0) {
                availableLanes &= ~(1 << lane);
            }
            return Step.NOTHING;
        }
        if (durable && sequence < progress.redeliveredBelow() && dispatcher.isWithholding(subscription)) {
            return Step.HELD_UP;
        }
        long candidate = index.nextCandidate(consumer.selector(), lane, sequence);
        if (candidate > sequence) {
            consumer.scanned(lane, candidate - 1);
            return Step.LOOKED;
        }
        if (scan.isToWait(consumer, lane)) {
            return Step.YIELDED;
        }
        if (dispatcher.isExpired(progress.lane().expirationOf(sequence))
                && !subscription.destination().name().isOutbox()) {
            dispatcher.port.expire(subscription, lane, sequence);
            return Step.LOOKED;
        }
        // With a selector nothing is said to be under way before it is known to be for somebody: most of it never is.
        boolean selects = consumer.selector() != null;
        if (durable && !selects && !marks.cover(consumer, progress, lane, sequence)) {
            return Step.BLOCKED;
        }
        long position = progress.lane().positionOf(sequence);
        RecordBatch batch = dispatcher.port.cached(lane, position);
        if (batch == null) {
            reading = true;
            readAheadAt = dispatcher.awaitRead(this, lane, progress, sequence);
            readAheadLane = lane;
            return Step.BLOCKED;
        }
        if (position >= readAheadAt && lane == readAheadLane) {
            readAheadAt = dispatcher.readAhead(lane, progress, sequence);
        }
        message.read(batch.record(progress.lane().recordIndexOf(sequence)), batch.baseTimestampMs());
        Origin origin = dispatcher.port.origin(subscription.destination(), progress.lane(), sequence, message);
        if (subscription.hasUnfiltered() && !matches(subscription.selector(), origin)) {
            dispatcher.port.discard(subscription, lane, sequence);
            return Step.LOOKED;
        }
        if (!matches(consumer.selector(), origin)) {
            index.onPassed(lane, progress, sequence, view);
            lookedFor += scan.lookedAt(consumer, lane, sequence, other -> matches(other, origin));
            return Step.LOOKED;
        }
        if (durable && selects && !marks.cover(consumer, progress, lane, sequence)) {
            return Step.BLOCKED;
        }
        long group = Groups.of(message.groupId());
        if (group != Groups.NONE && (isWithholding() || mayOvertakeLost(lane))) {
            return Step.NOTHING; // clients of the epoch before may have something of this group
        }
        if (group != Groups.NONE && !consumer.isRegistered()) {
            return Step.BLOCKED;
        }
        if (group != Groups.NONE && !holdings.knowsGroups()) {
            reading = true;
            return Step.BLOCKED;
        }
        if (group == Groups.NONE
                ? timers.isReserved(consumer, lane, sequence, other -> matches(other.selector(), origin))
                : !holdings.mayTake(consumer, group)) {
            if (holdings.isReturning(group) && consumers.openCount() == 1) {
                return Step.HELD_UP; // an only consumer sees all groups in send order
            }
            consumer.skipped(lane, sequence);
            return Step.LOOKED;
        }
        if (suspects.needsRequest(consumer, lane, sequence)) {
            recall(consumer);
            return Step.HELD_UP;
        }
        if (timers.mustSettleFirst(consumer, lane, sequence)) {
            return Step.HELD_UP;
        }
        if (selects) {
            scan.lookedAt(consumer, lane, sequence, other -> false); // it is nobody else's any more
        }
        deliver(consumer, progress, lane, sequence, group, origin);
        return Step.DELIVERED;
    }

    private boolean matches(@Nullable Selector selector, Origin origin) {
        return selector == null
                || selector.matches(view.of(message, dispatcher.port.logId()).movedFrom(origin));
    }

    private void deliver(Consumer consumer, LaneProgress progress, int lane, long sequence, long group, Origin origin) {
        progress.take(sequence);
        int deliveryCount = subscription.nextDeliveryCount(lane, sequence);
        consumer.order.onSent(lane, sequence, group != Groups.NONE);
        LaneProgress earlier =
                lane < FIRST_TRANSIENT ? subscription.lane(LaneRange.FIRST_PERSISTENT_FOR_NOBODY + lane) : null;
        if (earlier != null) {
            consumer.order.onPassed(
                    LaneRange.FIRST_PERSISTENT_FOR_NOBODY + lane, earlier.lane().nextSequence());
        }
        consumer.onDelivering(lane, sequence, deliveryCount);
        consumer.onHandedOut(lane, sequence, dispatcher.port.nowMs());
        holdings.handOut(consumer, lane, sequence, group);
        if (consumer.hasFormer(lane, sequence)) {
            return; // its session has the message: it only becomes its own again
        }
        consumer.useCredit();
        if (deliveryCount > 1) {
            subscription.destination().traffic().onRedelivered();
        }
        nonPersistentFirst = !isNonPersistent(lane);
        consumer.link()
                .send(frame(
                        dispatcher.port.partition(),
                        consumer,
                        lane,
                        sequence,
                        deliveryCount,
                        progress.lane().expirationOf(sequence),
                        dispatcher.bodyBytes(lane, message),
                        origin,
                        subscription.destination(),
                        message));
    }

    /** The expiration is the lane's: a dead letter does not expire, whatever was said when it was sent. */
    static ServerFrame.Deliver frame(
            int partition,
            Consumer consumer,
            int lane,
            long sequence,
            int deliveryCount,
            long expirationMs,
            long bodyBytes,
            Origin origin,
            Destination destination,
            MessageRecord message) {
        int sentLane = message.priority() + (message.persistent() ? 0 : LaneRange.FIRST_VOLATILE);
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
                message.deliveryTimeMs(),
                bodyBytes,
                message.pieces(),
                origin,
                message.message(),
                sentLane == lane % LaneRange.FIRST_PERSISTENT_FOR_NOBODY ? ServerFrame.Deliver.SAME_LANE : sentLane,
                destination.settings().stream());
    }

    /**
     * Checks that what is held is taken.
     *
     * @throws IllegalStateException if not
     */
    public void assertInvariants() {
        for (Consumer each : consumers.all()) {
            for (LaneRange range : each.heldRanges()) {
                LaneProgress progress = subscription.lane(range.lane());
                for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                    if (progress == null || !progress.isPending(s) || !progress.isTaken(s)) {
                        throw new IllegalStateException("consumer " + each.id() + " holds lane " + range.lane()
                                + ", sequence " + s + ", which is not taken");
                    }
                }
            }
        }
    }
}
