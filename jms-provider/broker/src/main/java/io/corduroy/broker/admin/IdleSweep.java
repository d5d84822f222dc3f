package io.corduroy.broker.admin;

import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.destination.DestinationDeleter;
import io.corduroy.broker.destination.TopicMoves;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;

/** Finds the destinations and subscriptions whose idle time has passed, in slices. Runs on the leader. */
public final class IdleSweep implements LeaderTask {

    private static final int MIN_PAUSE_MS = 20;
    private static final int MAX_PAUSE_MS = 1_000;

    private final PartitionState state;
    private final Journal journal;
    private final PartitionEffects shell;
    private final IdleDestinations destinations;
    private final IdleSubscriptions subscriptions;
    private int lastId;
    /** The shortest idle time of this pass, which is the pause before the next. */
    private long pauseMs = MAX_PAUSE_MS;

    private long dueMs = Long.MIN_VALUE;

    public IdleSweep(
            PartitionContext context, AttachedClients clients, DestinationDeleter deletions, TopicMoves moves) {
        this.state = context.state();
        this.journal = context.journal();
        this.shell = context.shell();
        IdleRules rules = new IdleRules(state, clients, deletions);
        this.destinations = new IdleDestinations(context, rules, moves);
        this.subscriptions = new IdleSubscriptions(context, rules);
    }

    public IdleDestinations destinations() {
        return destinations;
    }

    /** Continues the search for idle subscriptions and destinations. */
    @Override
    public boolean run(Conditions conditions) {
        subscriptions.run();
        if (destinations.isInRound()) {
            destinations.advance();
        } else if (journal.nowMs() >= dueMs) {
            search();
        }
        return false;
    }

    private void search() {
        for (int left = state.tuning().get(Threshold.ITEMS_PER_STEP); left > 0 && !destinations.isFull(); ) {
            Destination next = state.nextWithIdleTime(lastId);
            if (next == null) {
                dueMs = journal.nowMs() + Math.max(MIN_PAUSE_MS, pauseMs);
                pauseMs = MAX_PAUSE_MS;
                lastId = 0;
                destinations.beginRound();
                return;
            }
            lastId = next.id();
            left -= 1 + next.subscriptions().size();
            subscriptions.offer(next);
            if (next.deleteAfterIdleMs() > 0) {
                pauseMs = Math.min(pauseMs, next.deleteAfterIdleMs());
                destinations.offer(next);
            }
        }
        if (destinations.isFull()) {
            destinations.beginRound();
        }
        shell.continueSoon();
    }

    @Override
    public long nextDueMs() {
        if (destinations.isInRound()) {
            return journal.nowMs() + MAX_PAUSE_MS;
        }

        return state.nextWithIdleTime(0) == null ? Long.MAX_VALUE : Math.max(dueMs, journal.nowMs() + 1);
    }
}
