package io.corduroy.broker.delivery;

import io.corduroy.broker.delivery.DispatchStep.Step;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.value.LaneRange;
import org.jspecify.annotations.Nullable;

/** Schedules the dispatch turns of one subscription, and serves its consumers in each until the budget is spent. */
final class DispatchTurn {
    private final Dispatcher dispatcher;
    private final SubscriptionDelivery delivery;
    private final Subscription subscription;
    private final ConsumerList consumers;
    private final InFlightTracker holdings;
    private final DispatchTimers timers;
    private final DispatchLists lists;
    private final DispatchStep steps;

    /** Null unless the last turn had an exclusive consumer. */
    private @Nullable ExclusiveConsumerElection exclusivity;

    private boolean exclusiveBySetting;
    private boolean queued;
    private boolean reading;

    /** Whether a turn is serving the consumers. It finds what changes meanwhile. */
    private boolean serving;

    /** How many calls of {@link #pause} are not yet undone. */
    private int pauses;

    DispatchTurn(
            Dispatcher dispatcher,
            SubscriptionDelivery delivery,
            InFlightTracker holdings,
            DispatchTimers timers,
            DispatchLists lists,
            DispatchStep steps) {
        this.dispatcher = dispatcher;
        this.delivery = delivery;
        this.subscription = delivery.subscription();
        this.consumers = delivery.consumers();
        this.holdings = holdings;
        this.timers = timers;
        this.lists = lists;
        this.steps = steps;
    }

    // Scheduling

    /** Asks for a turn, unless one is under way. */
    void schedule() {
        if (!serving) {
            enqueue();
        }
    }

    /** Asks for another turn. */
    void enqueue() {
        if (consumers.all().isEmpty()) {
            setExclusivity(null);
        } else if (!queued && !reading) {
            queued = true;
            dispatcher.enqueue(delivery);
        }
    }

    void pause() {
        pauses++;
    }

    void resume() {
        pauses--;
    }

    /** No turn begins while a batch is being read. */
    void setReading(boolean value) {
        reading = value;
    }

    /** A consumer has opened or closed. */
    void onConsumerChanged(Consumer consumer) {
        if (exclusivity != null || consumer.mode() == Mode.EXCLUSIVE) {
            consumers.turns.wakeAll();
        }
        enqueue();
    }

    /** Whether another consumer was the exclusive one in the last turn, and is still open. */
    boolean isStandby(Consumer consumer) {
        return exclusivity != null
                && exclusivity.active() != consumer
                && !exclusivity.active().isClosed();
    }

    // Serving

    void run(int budget) {
        queued = false;
        if (pauses > 0) {
            return;
        }
        if (subscription.isPaused()) {
            consumers.all().forEach(each -> each.completeDrains(dispatcher.port.partition()));
            return;
        }
        if (steps.watchers != null || delivery.awaitsClients()) {
            consumers.turns.wakeAll(); // what one of them does concerns the others
        }
        electExclusive();
        consumers.turns.begin();
        if (steps.watchers != null) {
            steps.watchers.beginTurn(dispatcher.port.nowMs());
        }
        serving = true;
        try {
            if (!serve(budget)) {
                return;
            }
        } finally {
            serving = false;
        }
        consumers.endRound(dispatcher.port.partition());
        if (steps.watchers != null) {
            timers.awaitWatchers(steps.watchers);
        }
        timers.recall(consumers.all().size() > 1 && exclusivity == null);
    }

    private void electExclusive() {
        if (exclusiveBySetting != subscription.destination().settings().exclusive()) {
            exclusiveBySetting = !exclusiveBySetting;
            delivery.onFreed(); // an exclusive consumer leaves nothing to the others
        }
        if (consumers.turns.needsReview()) {
            Consumer first = consumers.exclusive();
            if (first == null) {
                setExclusivity(null);
            } else if (exclusivity == null) {
                setExclusivity(new ExclusiveConsumerElection(consumers, first, dispatcher::countVisit));
            }
            if (first != null && exclusivity != null) {
                exclusivity.review(first);
            }
        }
        if (exclusivity != null) {
            exclusivity.elect();
        }
    }

    private void setExclusivity(@Nullable ExclusiveConsumerElection value) {
        exclusivity = value;
        holdings.reportTo(value);
    }

    /** Serves the consumers in turn until none can take anything; returns false if that continues in a later turn. */
    private boolean serve(int budget) {
        RoundRobin turns = consumers.turns;
        lists.beginTurn(exclusivity == null ? null : exclusivity.active());
        boolean takesTurns = turns.hasPlainConsumer();
        int left = budget;
        for (Consumer consumer = nextInTurn(); consumer != null; consumer = nextInTurn()) {
            if (left == 0) {
                enqueue();
                return false;
            }
            if (sitsOut(consumer)) {
                dispatcher.countVisit();
                continue;
            }
            Step step = steps.take(consumer);
            if (step == Step.BLOCKED) {
                return false; // this consumer is first when dispatch resumes
            }
            // An idle consumer costs no budget: with more of them than the budget, no round would ever finish.
            consumer.exhausted = step == Step.NOTHING || step == Step.HELD_UP;
            int cost = (consumer.exhausted ? 0 : 1) + steps.takeExtraCost();
            left = !consumer.exhausted && dispatcher.selectorBudget.isSpent() ? 0 : Math.max(0, left - cost);
            if (step == Step.NOTHING && !delivery.awaitsClients()) {
                onIdle(consumer);
            } else if (consumer.exhausted) {
                turns.onHeldUp();
            } else if (step != Step.RETRY && (step != Step.LOOKED || left == 0 || takesTurns)) {
                turns.pass();
            }
        }
        return true;
    }

    private @Nullable Consumer nextInTurn() {
        Consumer next = consumers.turns.next(steps);
        return next == null && lists.wakeConsumers() ? consumers.turns.next(steps) : next;
    }

    /** Takes the consumer in turn out of this round, unless it can take a message. Returns whether it did. */
    private boolean sitsOut(Consumer consumer) {
        boolean standby = isStandby(consumer);
        consumer.exhausted = standby || mustWait(consumer);
        if (!consumer.exhausted && consumer.canTake()) {
            return false;
        }
        boolean congested = consumer.credit() > 0 && !consumer.link().isWritable();
        if (!standby && (consumer.exhausted || congested)) {
            consumers.turns.onHeldUp();
        } else {
            consumers.turns.onBusy();
        }
        return true;
    }

    private boolean mustWait(Consumer consumer) {
        return delivery.awaitsOutcome()
                || (exclusivity != null && (delivery.isWithholding() || exclusivity.mustWait()))
                || consumer.waitsForPredecessor()
                || delivery.isBlockedByDelay(consumer);
    }

    private void onIdle(Consumer consumer) {
        lists.onIdle(consumer);
        consumers.turns.onIdle();
    }

    /** Checks that a consumer does not sleep beside a message for it. */
    void assertAwake(Consumer consumer) {
        if (queued
                || reading
                || pauses > 0
                || subscription.isPaused()
                || !consumers.turns.sleeps(consumer)
                || isStandby(consumer)
                || !consumer.canTake()) {
            return;
        }
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            LaneProgress progress = subscription.lane(lane);
            if (progress != null
                    && progress.nextAvailable(0) >= 0
                    && steps.hasCandidate(consumer, lane, progress, Threshold.DISPATCH_RETRIES.standard())) {
                throw new IllegalStateException(
                        "consumer " + consumer.id() + " sleeps beside a message in lane " + lane);
            }
        }
    }
}
