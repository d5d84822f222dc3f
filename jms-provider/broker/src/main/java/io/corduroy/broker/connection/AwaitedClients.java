package io.corduroy.broker.connection;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.TransactionNumber;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Carries dispatch from one epoch to the next. A subscription waits until the clients that consumed from it have
 * claimed their messages or are gone. If the previous epoch ended as planned and they all resumed, the unclaimed
 * messages were never seen, and are not flagged redelivered.
 */
public final class AwaitedClients {
    private final PartitionState state;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final NumberMap<Cohort> byClient = new NumberMap<>();
    private final NumberMap<Waiting> bySubscription = new NumberMap<>();
    private boolean ending;

    /** Clients that the same subscriptions wait for: a single one, or all that attached at cluster level 1. */
    private static final class Cohort {
        final long[] subscriptions;
        int missing;
        boolean allResumed = true;

        Cohort(long[] subscriptions) {
            this.subscriptions = subscriptions;
        }
    }

    private record Mark(int lane, long sequence) {}

    private static final class Waiting {
        final Subscription subscription;
        /** The redelivery marks to record if every client resumes. */
        final List<Mark> exactMarks = new ArrayList<>(0);
        /** By transaction, the messages that it holds, which need a delivery count once the marks stop covering them. */
        final Map<Long, List<LaneRange>> undecided = new LinkedHashMap<>();

        int cohorts;

        /** A client was dropped. Until that is committed, it could claim its messages from the next leader. */
        boolean hasDropped;

        /** A transaction of the previous epoch holds messages, which a sole consumer must not pass. */
        boolean awaitsOutcome;

        Waiting(Subscription subscription) {
            this.subscription = subscription;
        }
    }

    public AwaitedClients(PartitionState state, Journal journal, Dispatcher dispatcher) {
        this.state = state;
        this.journal = journal;
        this.dispatcher = dispatcher;
    }

    /** The record that starts the epoch is appended and not yet applied. */
    public void onEpochStarting() {
        Cohort untracked = null;
        for (long number : state.clients().sortedKeys()) {
            ClientState client = Objects.requireNonNull(state.clients().get(number));
            boolean tracked = state.dispatchHistory().isTracked(client);
            Cohort cohort = tracked || untracked == null ? cohortOf(client) : untracked;
            untracked = tracked ? untracked : cohort;
            cohort.missing++;
            byClient.put(number, cohort);
        }
        state.transactions().forEach(this::awaitOutcome);
        if (state.dispatchHistory().isEpochEnding()) {
            state.subscriptions().forEach(this::noteExactMarks);
            state.transactions().forEach(this::noteUndecided);
        }
        bySubscription.forEach(this::finishIfComplete);
    }

    private Cohort cohortOf(ClientState client) {
        Cohort cohort = new Cohort(state.dispatchHistory().subscriptionsOf(client));
        for (long id : cohort.subscriptions) {
            waiting(Objects.requireNonNull(state.subscriptions().get(id))).cohorts++;
        }
        return cohort;
    }

    private Waiting waiting(Subscription subscription) {
        Waiting waiting = bySubscription.get(subscription.id());
        if (waiting == null) {
            waiting = new Waiting(subscription);
            bySubscription.put(subscription.id(), waiting);
            dispatcher.of(subscription).awaitClients();
        }
        return waiting;
    }

    private void noteExactMarks(Subscription subscription) {
        List<Mark> marks = exactMarks(subscription, false);
        if (!marks.isEmpty()) {
            waiting(subscription).exactMarks.addAll(marks);
            dispatcher.of(subscription).expectLowerMarks();
        }
    }

    /** The messages return if the transaction's client does not. An XA branch may stay undecided for long. */
    private void awaitOutcome(Transaction open) {
        if (isPreparedBranch(open)) {
            return;
        }
        open.forEachAcknowledged((subscription, range) -> {
            Waiting waiting = bySubscription.get(subscription);
            if (waiting != null && !waiting.awaitsOutcome) {
                waiting.awaitsOutcome = true;
                dispatcher.of(waiting.subscription).awaitOutcome();
            }
        });
    }

    private static boolean isPreparedBranch(Transaction open) {
        return open.prepared() != null
                && TransactionNumber.isOfBranch(open.name().number());
    }

    private void noteUndecided(Transaction open) {
        if (isPreparedBranch(open)) {
            return; // the rollback of a prepared XA branch counts its deliveries
        }
        open.forEachAcknowledged((subscription, range) -> {
            Waiting waiting = bySubscription.get(subscription);
            if (waiting == null) {
                return;
            }
            for (Mark mark : waiting.exactMarks) {
                long first = Math.max(mark.sequence, range.firstSequence());
                if (mark.lane == range.lane() && first <= range.lastSequence()) {
                    waiting.undecided
                            .computeIfAbsent(open.id(), id -> new ArrayList<>())
                            .add(new LaneRange(mark.lane, first, range.lastSequence()));
                }
            }
        });
    }

    /**
     * For each lane whose dispatch mark is too high: the end of what is in doubt since an earlier crash.
     *
     * @param coversAssigned whether the marks also have to cover what is in flight or reserved
     */
    private List<Mark> exactMarks(Subscription subscription, boolean coversAssigned) {
        List<Mark> marks = new ArrayList<>(0);
        for (int lane = 0; lane < LaneRange.FIRST_TRANSIENT && subscription.isDurable(); lane++) {
            LaneProgress progress = subscription.lane(lane);
            if (progress != null && progress.pendingCount() > 0) {
                long assignedEnd = coversAssigned && subscription.watcher() instanceof SubscriptionDelivery delivery
                        ? delivery.assignedEnd(lane)
                        : 0;
                long end = Math.max(Math.max(progress.redeliveredBelow(), progress.flaggedBelow()), assignedEnd);
                if (end < progress.dispatchMark()) {
                    marks.add(new Mark(lane, end));
                }
            }
        }
        return marks;
    }

    /** Whether marks will be lowered once the clients have resumed. The next leader could no longer do that. */
    public boolean mayLowerMarks() {
        return !bySubscription.select(waiting -> !waiting.exactMarks.isEmpty()).isEmpty();
    }

    boolean contains(ClientState client) {
        return byClient.get(client.number()) != null;
    }

    /** @param resumed whether the client has claimed everything that it holds */
    void remove(ClientState client, boolean resumed) {
        Cohort cohort = byClient.remove(client.number());
        if (cohort == null) {
            return;
        }
        cohort.allResumed &= resumed;
        if (--cohort.missing > 0) {
            return;
        }
        for (long id : cohort.subscriptions) {
            Waiting waiting = Objects.requireNonNull(bySubscription.get(id));
            if (!cohort.allResumed) {
                waiting.exactMarks.clear();
                waiting.undecided.clear();
                waiting.hasDropped = true;
            }
            waiting.cohorts--;
            finishIfComplete(waiting);
        }
    }

    private void finishIfComplete(Waiting waiting) {
        if (waiting.cohorts > 0) {
            return;
        }
        int id = waiting.subscription.id();
        bySubscription.remove(id);
        SubscriptionDelivery delivery = dispatcher.of(waiting.subscription);
        if (waiting.awaitsOutcome && waiting.hasDropped) {
            journal.whenApplied(() -> journal.whenApplied(delivery::onOutcome)); // the releases follow the rollback
        } else if (waiting.awaitsOutcome) {
            delivery.onOutcome();
        }
        if (waiting.exactMarks.isEmpty() && !waiting.hasDropped) {
            delivery.onWithheldFreed();
            return;
        }
        waiting.undecided.forEach((transaction, ranges) ->
                journal.append(ranges, part -> journal.write.deliveryCounted(id, transaction, part)));
        waiting.exactMarks.forEach(
                mark -> journal.append(journal.write.redeliveryMarkLowered(id, mark.lane, mark.sequence)));
        onFlagged(waiting.subscription);
        journal.whenApplied(delivery::onWithheldFreed);
    }

    /**
     * Before a planned end, frees the subscriptions on which a client has no consumer from waiting for it. It may be closing,
     * and would then never tell the next leader.
     */
    public void unregisterIdle(List<AttachedClient> clients) {
        ending = true;
        clients.forEach(this::unregisterIdle);
    }

    /** The same for a client that closes its last consumer after that. It gets the response once the record is applied. */
    void onConsumerEnded(AttachedClient client) {
        if (ending && client.consumers.size() == 0) {
            unregisterIdle(client);
        }
    }

    private void unregisterIdle(AttachedClient client) {
        ClientState durable = client.client;
        if (durable == null || !mayRecord() || contains(durable) || (client.reattached && client.resuming)) {
            return;
        }
        Set<Long> used = new HashSet<>();
        for (NumberMap<Consumer> consumers : List.of(client.consumers, client.stale)) {
            consumers.forEach(consumer -> {
                SubscriptionDelivery delivery = consumer.delivery();
                if (delivery != null) {
                    used.add((long) delivery.subscription().id());
                }
            });
        }
        Set<Long> registered = new TreeSet<>(client.unappliedRegistrations);
        if (state.dispatchHistory().isTracked(durable)) {
            Arrays.stream(state.dispatchHistory().subscriptionsOf(durable)).forEach(registered::add);
        }
        for (long id : registered) {
            if (!used.contains(id)) {
                client.unappliedUnregistrations++;
                journal.append(journal.write.consumerUnregistered((int) id, durable.number()));
                journal.whenApplied(() -> client.unappliedUnregistrations--);
            }
        }
    }

    /** Records that the epoch is about to end as planned, unless the next leader would take seen messages for unseen. */
    public void onEpochEnding() {
        if (!mayRecord()) {
            return;
        }
        List<Subscription> flagged = state.subscriptions().select(Subscription::hasFlaggedWithoutCount);
        flagged.forEach(this::onFlagged);
        if (!state.dispatchHistory().isEpochEnding()
                && (flagged.isEmpty() || Feature.RECORDED_FLAGS.isAt(journal.level()))) {
            journal.append(journal.write.epochEnding());
        }
    }

    /**
     * Flags without a count are transient, so near a planned end the log gets them. After a crash the dispatch mark
     * covers them.
     */
    void onFlagged(Subscription subscription) {
        if (!ending || !mayRecord() || !Feature.RECORDED_FLAGS.isAt(journal.level())) {
            return;
        }
        for (int lane = 0; lane < LaneRange.FIRST_TRANSIENT && subscription.isDurable(); lane++) {
            LaneProgress progress = subscription.lane(lane);
            if (progress != null && progress.flaggedBelow() > 0) {
                journal.append(journal.write.redeliveryMarkRaised(subscription.id(), lane, progress.flaggedBelow()));
            }
        }
    }

    /** Stops dispatch for good and records how far it really got, in case a client does not resume. */
    public void onStopping() {
        dispatcher.stop();
        onEpochEnding();
        if (mayRecord()) {
            state.subscriptions().forEach(subscription -> {
                for (Mark mark : exactMarks(subscription, true)) {
                    journal.append(journal.write.dispatchMarkLowered(subscription.id(), mark.lane, mark.sequence));
                }
            });
        }
    }

    private boolean mayRecord() {
        return !journal.isWaitingForSpace() && !journal.isReserveLow();
    }
}
