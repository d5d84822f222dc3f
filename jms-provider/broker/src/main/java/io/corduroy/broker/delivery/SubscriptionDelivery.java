package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the messages of one subscription to its consumers: highest priority first, in order within a lane, one
 * message per consumer with credit in turn.
 */
public final class SubscriptionDelivery
        implements Subscription.Watcher,
                Dispatcher.Turn,
                Dispatcher.ReadWaiter,
                InFlightTracker.Listener,
                DispatchStep.Owner {
    static final int FIRST_TRANSIENT = LaneRange.FIRST_TRANSIENT;
    public static final int PRIORITIES = DispatchStep.PRIORITIES;

    private final Dispatcher dispatcher;
    private final Subscription subscription;
    private final ConsumerList consumers;
    private final InFlightTracker holdings;
    private final PoisonMessageDetector suspects;
    private final DispatchTimers timers;
    private final RedeliveryBarrier redeliveries;
    private final DispatchLists lists;
    private final DispatchStep steps;
    private final DispatchTurn turn;

    private boolean awaitsClients;
    private int awaitedOutcomes;

    SubscriptionDelivery(Dispatcher dispatcher, Subscription subscription) {
        this.dispatcher = dispatcher;
        this.subscription = subscription;
        this.consumers = new ConsumerList(dispatcher.tuning());
        this.suspects = new PoisonMessageDetector(subscription);
        this.holdings = new InFlightTracker(dispatcher, subscription, this);
        this.timers = new DispatchTimers(dispatcher, this, holdings, suspects);
        this.redeliveries = new RedeliveryBarrier(this, holdings, dispatcher.tuning());
        this.lists = new DispatchLists(dispatcher, this, holdings);
        this.steps = new DispatchStep(dispatcher, this, holdings, timers, lists);
        this.turn = new DispatchTurn(dispatcher, this, holdings, timers, lists, steps);
    }

    @Override
    public Subscription subscription() {
        return subscription;
    }

    @Override
    public ConsumerList consumers() {
        return consumers;
    }

    /**
     * Adds a consumer.
     *
     * @param before the consumer that it replaces, also as the exclusive one; null if there is none
     */
    public void add(Consumer consumer, @Nullable Consumer before) {
        consumer.open(this);
        consumers.add(consumer, before);
        if (consumer.selector() != null) {
            lists.attach(consumer);
        }
        if (before != null) {
            lists.onGroupsChanged(); // its groups stick to the new one
        }

        redeliveries.onOpened(consumer);
        turn.onConsumerChanged(consumer);
    }

    /** Closes a consumer. It is removed once it holds no messages. */
    public void close(Consumer consumer) {
        consumer.markClosed(dispatcher.port.partition());
        subscription.onUsed(dispatcher.port.uses());
        if (consumer.heldCount() > 0 && holdings.areGroupsUsed()) {
            onFreed(); // other consumers of its session may follow it now
        }
        lists.onClosed(consumer);
        forgetIfIdle(consumer);
        timers.reviewReserved();
        Consumer last = consumers.onlyOpen();
        if (last != null) {
            consumers.turns.wake(last); // an only consumer waits for rollbacks
        }
        turn.onConsumerChanged(consumer);
    }

    boolean hasWaitingGroups() {
        return lists.hasWaitingGroups();
    }

    boolean hasCandidate(Consumer consumer, int lane, LaneProgress progress) {
        return steps.hasCandidate(consumer, lane, progress);
    }

    /** A lost consumer's messages return. Some were never seen, so dispatch pauses until {@link #onAbandonedReturned}. */
    public void onAbandoned(List<LaneRange> held) {
        suspects.onAbandoned(held);
        pause();
    }

    /** The messages of a lost consumer are available again. */
    public void onAbandonedReturned() {
        resume();
    }

    /** Stops dispatch until {@link #resume}, so that no consumer sees half of a change. Calls nest. */
    public void pause() {
        turn.pause();
    }

    /** Undoes {@link #pause}. */
    public void resume() {
        turn.resume();
        signal();
    }

    /** Clients of the previous epoch may hold messages: nothing overtakes those until {@link #onWithheldFreed}. */
    public void awaitClients() {
        awaitsClients = true;
    }

    /** The previous epoch ended as planned, so its dispatch marks may be lowered before {@link #onWithheldFreed}. */
    public void expectLowerMarks() {
        steps.expectLowerMarks();
    }

    /** Whether a message's count includes its latest delivery, because an earlier leader made that. */
    public boolean isCountedByMark(int lane, long sequence) {
        return steps.isCountedByMark(lane, sequence);
    }

    @Override
    public boolean awaitsClients() {
        return awaitsClients;
    }

    /**
     * A consumer is about to claim the messages that its client holds.
     *
     * @param ofPreviousEpoch whether deliveries to it may have been lost with the previous leader
     */
    public void onClaiming(Consumer consumer, List<LaneRange> claimed, boolean ofPreviousEpoch) {
        for (int lane = 0; lane < FIRST_TRANSIENT && ofPreviousEpoch; lane++) {
            LaneProgress progress = subscription.lane(lane);
            if (progress != null && progress.redeliveredBelow() > 0) {
                consumer.order.inherit(new LaneRange(lane, 0, progress.redeliveredBelow() - 1));
            }
        }
    }

    /**
     * A consumer of the previous epoch has seen nothing later since it released a message. Otherwise that would
     * count as late for it, and wait for a competitor that may never have had them.
     */
    public void onReleasedBefore(Consumer consumer, int lane, long sequence) {
        if (!consumer.isClosed()) {
            consumer.order.onReturnedUnseen(List.of(new LaneRange(lane, sequence, sequence)));
        }
    }

    /** Whether the memory allows a resuming consumer to hold one more message. */
    public boolean hasRoomForClaim(Consumer consumer) {
        return dispatcher.budget.allowsClaim(consumer.heldCount());
    }

    /** A consumer holds as much of its claims as it can. */
    public void onClaimed(Consumer consumer, List<LaneRange> claimed) {
        onPartClaimed(consumer, claimed);
        redeliveries.onResumed(consumer);
    }

    /** Like {@link #onClaimed}, for a slice of the claims; that method follows with the last one. */
    public void onPartClaimed(Consumer consumer, List<LaneRange> claimed) {
        if (consumer.order.onClaimed(claimed)) {
            onReservationEnded();
        }
    }

    /** A resuming consumer has seen these messages, though it holds them again. */
    public void onSeenBefore(Consumer consumer, List<LaneRange> seen) {
        seen.forEach(range -> consumer.order.onPassed(range.lane(), range.lastSequence()));
    }

    void onReservationEnded() {
        timers.reviewReserved();
    }

    /** The sequence after the last message of a lane that is in flight or reserved for a consumer; 0 if none is. */
    public long assignedEnd(int lane) {
        return Math.max(holdings.inFlightEnd(lane), consumers.reservedEnd(lane));
    }

    // Holders

    /** Makes a consumer, open or closed, the holder of a taken entry. */
    public void hold(Consumer consumer, int lane, long sequence) {
        if (consumer.isClosed() && consumer.heldCount() == 0) {
            consumers.addIfForgotten(consumer);
        }
        consumer.recalls.onDispatched(lane, consumer.heldCount() == 0, nowMs());
        if (consumer.order.onReached(lane, sequence)) {
            onReservationEnded();
        }
        consumer.removeFormer(lane, sequence);
        holdings.assign(lane, sequence, consumer);
    }

    /** A consumer is about to be sent a message. */
    @Override
    public void onDispatched(Consumer consumer, int lane, long sequence) {
        consumer.recalls.onDispatched(lane, consumer.heldCount() == 0, nowMs());
        if (consumer.order.onDispatched(lane, sequence)) {
            onReservationEnded();
        }
    }

    /** Restores the holder of an entry taken in an earlier epoch: a transaction or a redelivery delay. */
    public void inherit(int lane, long sequence, MessageHolder holder) {
        holdings.assign(lane, sequence, holder);
        if (holder == MessageHolder.Nobody.DELAYED) {
            redeliveries.onDelayInherited(lane, sequence);
        }
    }

    boolean release(Consumer consumer, int lane, long sequence, MessageHolder to) {
        if (holdings.holder(lane, sequence) != consumer) {
            return false;
        }
        if (to != MessageHolder.Nobody.RETURNING) {
            holdings.onSeen(consumer, lane, sequence);
        }
        LaneProgress progress = subscription.isDeleted() ? null : subscription.lane(lane);
        if (progress != null && progress.isTaken(sequence)) {
            holdings.assign(lane, sequence, to);
        } else {
            holdings.settle(lane, sequence);
        }
        consumer.recalls.onSettled(consumer.heldCount(), nowMs());
        timers.onRoom();
        return true;
    }

    /**
     * Recalls the later messages in the groups of seen messages that a consumer releases, from every consumer of its
     * session.
     */
    public void recallGroups(Consumer releasing, List<LaneRange> ranges) {
        redeliveries.recallGroups(releasing, ranges);
    }

    /** Like {@link #recallGroups}, for acknowledged messages whose session continues before their outcome is known. */
    public void recallBehind(Consumer acknowledging, List<LaneRange> ranges) {
        redeliveries.recallBehind(acknowledging.sessionName()::isFollowedBy, ranges);
    }

    @Override
    public boolean mayHaveGroups() {
        return holdings.areGroupsUsed() || subscription.destination().hasHadGroups();
    }

    /** Also on a congested link: the recall must precede the response that lets the application continue. */
    void recall(Consumer consumer) {
        if (!consumer.isClosed() && !consumer.isRecalled() && consumer.link().isOpen()) {
            consumer.recall(dispatcher.port.partition(), dispatcher.port.nowMs());
        }
    }

    /** A consumer's application has seen messages, and leaves them to any consumer. Earlier ones stay late for it. */
    public void onDeclined(Consumer consumer, List<LaneRange> declined) {
        consumer.order.onDeclined(declined);
        consumer.forgetTooLarge();
    }

    /** A consumer returns messages that its application has not seen; they stay reserved for it. */
    public void onGivenBack(Consumer consumer, List<LaneRange> unseen) {
        consumer.order.onReturnedUnseen(unseen);
    }

    /**
     * Messages are on their way back, which ends their older reservations.
     *
     * @param unseenBy the consumer that held them, if its application has not seen them
     */
    public void onReleasing(List<LaneRange> ranges, @Nullable Consumer unseenBy) {
        if (ranges.isEmpty()) {
            return;
        }
        consumers.endReservations(ranges, unseenBy);
        RangeBuilder ofTransaction = new RangeBuilder();
        for (LaneRange range : ranges) {
            for (long s = range.firstSequence(); s <= range.lastSequence(); s++) {
                if (holdings.holder(range.lane(), s) instanceof UndecidedSession) {
                    holdings.assign(range.lane(), s, MessageHolder.Nobody.RETURNING);
                    ofTransaction.add(range.lane(), s);
                }
            }
        }
        redeliveries.recallBehind(any -> true, ofTransaction.build()); // their groups wait, also during a delay
    }

    /**
     * Messages that an application has seen are being released. Run the result when that is applied, before responding to the
     * application; its closed consumers are forgotten by then.
     *
     * @param returnedThem selects the consumers of the session that released them
     */
    public Runnable onceReleased(List<LaneRange> ranges, SessionName session, Predicate<Consumer> returnedThem) {
        Consumer releaser =
                consumers.all().stream().filter(returnedThem).findFirst().orElse(null);
        return () -> {
            if (!subscription.isDeleted()) {
                redeliveries.onBack(ranges, session.fingerprint(), releaser, returnedThem);
            }
        };
    }

    /** The {@link SessionName#fingerprint} of the first consumer that is selected, or else of the session. */
    public long fingerprintOf(Predicate<Consumer> which, SessionName session) {
        long selected = fingerprintOf(which);
        return selected == 0 ? session.fingerprint() : selected;
    }

    /** The same, but 0 if no consumer is selected. */
    public long fingerprintOf(Predicate<Consumer> which) {
        return consumers.all().stream()
                .filter(which)
                .findFirst()
                .map(Consumer::sessionFingerprint)
                .orElse(0L);
    }

    boolean isBlockedByDelay(Consumer consumer) {
        return redeliveries.isBlocked(consumer);
    }

    /** Records that a returned message is in its redelivery delay. */
    public void onRedeliveryDelayed(int lane, long sequence) {
        holdings.assign(lane, sequence, MessageHolder.Nobody.DELAYED);
    }

    @Override
    public void onSettled(int lane, long sequence) {
        lists.onSettled(lane);
        settle(lane, sequence);
    }

    @Override
    public void onDiscarded(int lane, long sequence) {
        if (holder(lane, sequence) != null) {
            holdings.settle(lane, sequence);
            timers.onRoom();
        }
    }

    private void settle(int lane, long sequence) {
        MessageHolder holder = holdings.holder(lane, sequence);
        if (holder == MessageHolder.Nobody.DELAYED) {
            redeliveries.onDelayEnded(lane, sequence);
        }
        if (!(holder instanceof Consumer)) { // a consumer releases its messages itself
            holdings.settle(lane, sequence);
            timers.onRoom();
        }
    }

    @Override
    public void onFreed() {
        steps.onReservationsChanged();
        consumers.rescanSkipped();
        signal();
    }

    @Override
    public void onGroupChanged(long group) {
        lists.onGroupChanged(group);
    }

    @Override
    public void onGroupFreed() {
        turn.enqueue();
    }

    @Override
    public void onOwnersDropped() {
        lists.onGroupsChanged();
        signal();
    }

    /** Whether another consumer was the exclusive one in the last turn. */
    public boolean isStandby(Consumer consumer) {
        return turn.isStandby(consumer);
    }

    /** Whether messages are withheld because clients of the previous epoch may hold them. */
    @Override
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

    /** Removes a closed consumer that holds no messages. */
    public void forgetIfIdle(Consumer consumer) {
        consumers.forgetIfIdle(consumer);
    }

    /** The consumer that holds a delivery, or null. */
    public @Nullable Consumer holder(int lane, long sequence) {
        return holdings.holder(lane, sequence) instanceof Consumer consumer ? consumer : null;
    }

    /** The holder of an in-flight message, or null if it is not in flight. */
    public @Nullable MessageHolder owner(int lane, long sequence) {
        return holdings.holder(lane, sequence);
    }

    @Override
    public void onAvailable(int lane) {
        steps.onAvailable(lane);
        consumers.turns.onNews();
        turn.enqueue();
    }

    @Override
    public void onReturned(int lane, long sequence) {
        lists.onReturned(lane, sequence);
        settle(lane, sequence);
        steps.onReservationsChanged();
        consumers.onReturned(lane, sequence);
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
        consumers.turns.wakeAll();
        holdings.onDeleted();
        lists.onDeleted();
        dispatcher.groupOwners.onDeleted(this);
    }

    /** Schedules a dispatch turn that looks at every consumer. */
    public void signal() {
        consumers.turns.wakeAll();
        turn.enqueue();
    }

    /** Schedules a turn after an event that concerns one consumer. */
    void signal(Consumer consumer) {
        consumers.turns.wake(consumer);
        turn.enqueue();
    }

    @Override
    public void schedule() {
        turn.schedule();
    }

    /** Releases the messages withheld for clients of the previous epoch. */
    public void onWithheldFreed() {
        awaitsClients = false;
        steps.onWithheldFreed();
        consumers.all().forEach(Consumer::rescanAll);
        signal();
    }

    /** A departed client's undecided commit holds messages. A sole consumer waits for {@link #onOutcome}. */
    public void awaitOutcome() {
        awaitedOutcomes++;
    }

    /** Ends one such wait. */
    public void onOutcome() {
        awaitedOutcomes--;
        signal();
    }

    boolean awaitsOutcome() {
        return awaitedOutcomes > 0 && consumers.openCount() == 1;
    }

    /** Dispatch pauses until {@link #onReadEnded}. */
    @Override
    public void onReadStarted() {
        turn.setReading(true);
    }

    @Override
    public void onReadEnded() {
        turn.setReading(false);
        turn.enqueue();
    }

    @Override
    public void onGroupsKnown() {
        onReadEnded();
    }

    @Override
    public void run(int budget) {
        turn.run(budget);
    }

    long wallClockMs() {
        return dispatcher.port.wallClockMs();
    }

    long nowMs() {
        return dispatcher.port.nowMs();
    }

    void onAlarm(long dueMs) {
        timers.onAlarm(dueMs);
        lists.onAlarm(dueMs);
    }

    /**
     * Checks that every held message is pending and taken, and that no consumer sleeps beside a message for it.
     *
     * @throws IllegalStateException if not
     */
    public void assertInvariants() {
        for (Consumer each : consumers.all()) {
            turn.assertAwake(each);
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
