package io.corduroy.broker.transaction;

import io.corduroy.broker.attachment.TransactionDraft;
import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.transaction.PreparedTransaction;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.broker.timer.PartitionTimers;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tracks transaction parts that are prepared here and decided elsewhere. Normally the client delivers the outcome. If
 * it abandons the transaction or is gone, the coordinator is polled until it responds. A prepared XA branch waits for
 * its transaction manager instead.
 */
public final class InDoubtTransactions {
    public static final int POLL_INTERVAL_MS = 1_000;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final PartitionEffects shell;
    private final Dispatcher dispatcher;
    private long graceMs;
    /** By the partition's number of the transaction. */
    private final NumberMap<Part> parts = new NumberMap<>();
    /** Those whose end is not appended; for look-ups only. */
    private final Map<TransactionName, Part> undecided = new HashMap<>();

    private final Map<BranchId, List<Part>> byBranch = new HashMap<>(); // for look-ups only

    private long nextAskMs = PartitionTimers.NEVER;

    /** A prepared part. */
    public static final class Part {
        public final TransactionDraft draft;
        /** Its session no longer holds what it acknowledged. */
        boolean givenUp;
        /** Its end is appended. */
        private boolean ending;

        private long askAtMs = PartitionTimers.NEVER;

        /** Responds to the client's rollback. */
        private Runnable whenDecided = () -> {};

        /** The subscriptions whose messages it holds for a client that is gone. */
        private final Set<SubscriptionDelivery> waiting = new LinkedHashSet<>(0);

        private long waitEndMs = PartitionTimers.NEVER;

        private void endWait() {
            waiting.forEach(SubscriptionDelivery::onOutcome);
            waiting.clear();
        }

        /** A session continues without a prepared XA branch, and may still follow it in its message groups, as in Artemis. */
        private Part(TransactionDraft draft) {
            this.draft = draft;
            this.givenUp = draft.isXaBranch();
        }

        void giveUp() {
            givenUp = true;
            draft.holder.giveUp();
        }
    }

    public InDoubtTransactions(PartitionContext context, Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
        this.partition = context.partition();
        this.state = context.state();
        this.journal = context.journal();
        this.shell = context.shell();
    }

    /** Restores the parts of earlier epochs. A client that can resume has the grace period to deliver the outcome. */
    public void onEpochStarted(long graceMs, Function<Transaction, TransactionDraft> drafts) {
        this.graceMs = graceMs;
        state.transactions().forEach(open -> {
            PreparedTransaction prepared = open.prepared();
            if (prepared != null && prepared.branch() != null) {
                add(drafts.apply(open));
            } else if (prepared != null && !prepared.isDecidedHere()) {
                Part part = add(drafts.apply(open));
                boolean mayReturn = !state.preparations().isLeftBehind(open)
                        && open.client().resumable();
                if (!mayReturn) {
                    orphan(part);
                }
                askAt(part, journal.nowMs() + (mayReturn ? graceMs : 0));
            }
        });
    }

    Part add(TransactionDraft draft) {
        Part part = new Part(draft);
        parts.put(draft.id, part);
        undecided.put(draft.name, part);
        if (draft.branch != null) {
            List<Part> all = byBranch.computeIfAbsent(draft.branch, name -> new ArrayList<>(1));
            all.add(part);
            all.sort(Comparator.comparingLong(each -> each.draft.id));
        }
        return part;
    }

    private void askAt(Part part, long timeMs) {
        if (part.draft.branch != null) {
            return; // the transaction manager delivers the outcome
        }
        part.askAtMs = timeMs;
        nextAskMs = Math.min(nextAskMs, timeMs);
    }

    /** A branch's prepared parts whose outcome is not appended yet, by ID. */
    List<Part> of(BranchId branch) {
        List<Part> found = new ArrayList<>(1);
        for (Part part : byBranch.getOrDefault(branch, List.of())) {
            if (!part.ending) {
                found.add(part);
            }
        }
        return found;
    }

    /** Records that the client has abandoned a part; its session no longer holds the acknowledged messages. */
    void giveUp(TransactionDraft draft) {
        Part part = parts.get(draft.id);
        if (part != null && !part.ending) {
            part.giveUp();
            askAt(part, journal.nowMs());
        }
    }

    /** Runs an action once the outcome of a part is applied. A part keeps one action, so an earlier one runs now. */
    void whenDecided(TransactionDraft draft, Runnable action) {
        Part part = parts.get(draft.id);
        if (part == null || part.ending) {
            action.run();
        } else {
            part.whenDecided.run();
            part.whenDecided = action;
        }
    }

    /** The outcome of a part is appended, with the release of its messages. */
    void onDecided(Part part) {
        journal.whenApplied(part.whenDecided);
    }

    /** The client is gone. */
    public void onGone(ClientInstanceId instance) {
        parts.forEach(part -> {
            if (part.draft.name.instance().equals(instance) && !part.ending) {
                orphan(part);
                askAt(part, journal.nowMs());
            }
        });
    }

    /** The client's successor must not pass messages that a rollback returns. An XA branch may stay undecided for long. */
    private void orphan(Part part) {
        part.giveUp();
        if (part.draft.isXaBranch() || part.waitEndMs != PartitionTimers.NEVER) {
            return;
        }
        part.waitEndMs = journal.nowMs() + graceMs;
        part.draft.acknowledged.forEach(each -> awaitOutcome(part, each.subscription()));
        Transaction open = state.transactions().get(part.draft.id);
        if (open != null) {
            open.forEachAcknowledged((number, range) -> awaitOutcome(part, state.subscription(number)));
        }
    }

    private void awaitOutcome(Part part, @Nullable Subscription subscription) {
        if (subscription != null && !subscription.isDeleted() && part.waiting.add(dispatcher.of(subscription))) {
            dispatcher.of(subscription).awaitOutcome();
        }
    }

    /** Looks up a part by this partition's transaction ID. */
    @Nullable
    Part get(long transaction) {
        return parts.get(transaction);
    }

    /** The undecided part of a transaction. */
    public @Nullable Part find(TransactionName name) {
        return undecided.get(name);
    }

    /** Stops polling for a part whose outcome is appended. */
    void onEnding(TransactionDraft draft) {
        Part part = parts.get(draft.id);
        if (part != null) {
            part.ending = true;
            part.askAtMs = PartitionTimers.NEVER;
            undecided.remove(draft.name);
            if (draft.branch != null) {
                byBranch.remove(draft.branch); // they end together
            }
            journal.whenApplied(() -> {
                parts.remove(draft.id);
                if (!part.waiting.isEmpty()) {
                    journal.whenApplied(part::endWait); // the releases follow the outcome
                }
            });
        }
    }

    /** Confirms an applied commit to the coordinator. */
    void onCommitted(Transaction transaction) {
        PreparedTransaction prepared = transaction.prepared();
        if (prepared != null && !prepared.isDecidedHere()) {
            confirm(prepared.coordinator(), transaction.name());
        }
    }

    /** Confirms an outcome, so that the coordinator stops resending it. */
    public void confirm(int coordinator, TransactionName name) {
        shell.confirmOutcome(partition, coordinator, name);
    }

    /** Sends the outcome queries that are due. */
    public void run() {
        if (nextAskMs > journal.nowMs()) {
            return;
        }
        List<Part> due = new ArrayList<>();
        nextAskMs = PartitionTimers.NEVER;
        parts.forEach(part -> {
            if (part.askAtMs <= journal.nowMs() && due.size() < journal.tuning().get(Threshold.OUTCOMES_AT_ONCE)) {
                due.add(part);
                part.askAtMs = journal.nowMs() + POLL_INTERVAL_MS;
            }
            nextAskMs = Math.min(nextAskMs, part.askAtMs);
        });
        for (Part part : due) {
            if (part.waitEndMs <= journal.nowMs()) {
                part.endWait();
            }
            shell.askOutcome(partition, part.draft.coordinator, part.draft.name);
        }
    }

    /** The time of the next query, or {@link PartitionTimers#NEVER}. */
    public long nextDueMs() {
        return nextAskMs;
    }

    /** Whether the coordinator is being polled for a transaction. */
    public boolean isAsking(long transaction) {
        Part part = parts.get(transaction);
        return part != null && part.askAtMs != PartitionTimers.NEVER;
    }

    int size() {
        return parts.size();
    }
}
