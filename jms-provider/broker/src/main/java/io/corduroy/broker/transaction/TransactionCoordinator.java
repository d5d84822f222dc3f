package io.corduroy.broker.transaction;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.TwoPhaseCommitState;
import io.corduroy.broker.state.transaction.CommitDecision;
import io.corduroy.broker.state.transaction.PreparedTransaction;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.broker.timer.PartitionTimers;
import io.corduroy.broker.tuning.Threshold;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Coordinates the cross-partition transactions that are decided here. A commit is stored and resent until every
 * participant confirms it. Rollbacks are not stored (presumed abort).
 */
public final class TransactionCoordinator {
    public static final int RESEND_MS = 1_000;

    private static final int FORGET_AFTER_MS = 1_000;

    private final int partition;
    private final TwoPhaseCommitState preparations;
    private final Journal journal;
    private final PartitionEffects shell;
    private final NumberMap<Unconfirmed> unconfirmed = new NumberMap<>();
    private final List<Long> toForget = new ArrayList<>();
    /** Appended and not yet applied; for look-ups only. */
    private final Set<TransactionName> denying = new HashSet<>();

    private long nextTellMs = PartitionTimers.NEVER;
    private long forgetAtMs = PartitionTimers.NEVER;

    /** A commit that some participants have not confirmed. */
    private static final class Unconfirmed {
        final CommitDecision decision;
        final List<Integer> by;
        long tellAtMs;

        Unconfirmed(CommitDecision decision, long tellAtMs) {
            this.decision = decision;
            this.by = new ArrayList<>(decision.others());
            this.tellAtMs = tellAtMs;
        }
    }

    public TransactionCoordinator(PartitionContext context) {
        this.partition = context.partition();
        this.preparations = context.state().preparations();
        this.journal = context.journal();
        this.shell = context.shell();
    }

    /** Confirmations are not logged, so every commit is resent to all participants. */
    public void onEpochStarted() {
        preparations.decisions().forEach(decision -> remind(decision, journal.nowMs()));
    }

    private void remind(CommitDecision decision, long tellAtMs) {
        unconfirmed.put(decision.transaction(), new Unconfirmed(decision, tellAtMs));
        nextTellMs = Math.min(nextTellMs, tellAtMs);
    }

    /** The client notifies the participants of an applied commit. This partition resends it if they do not confirm. */
    void onCommitted(Transaction transaction) {
        CommitDecision decision = preparations.decisions().get(transaction.id());
        if (decision != null) {
            PreparedTransaction prepared = transaction.prepared();
            boolean clientTells = prepared == null || prepared.branch() == null;
            remind(decision, clientTells ? journal.nowMs() + RESEND_MS : journal.nowMs());
        }
    }

    /** Records that a participant's commit is durable. */
    public void onConfirmed(int from, TransactionName name) {
        CommitDecision decision = preparations.decision(name);
        Unconfirmed waiting = decision == null ? null : unconfirmed.get(decision.transaction());
        if (decision == null || waiting == null) {
            return; // confirmed before
        }
        waiting.by.remove((Integer) from);
        if (waiting.by.isEmpty()) {
            unconfirmed.remove(decision.transaction());
            toForget.add(decision.transaction());
            forgetAtMs = Math.min(forgetAtMs, journal.nowMs() + FORGET_AFTER_MS);
        }
    }

    // Outcome queries

    /** Whether a transaction was, or is being, excluded from ever being committed here. */
    boolean denies(TransactionName name) {
        return denying.contains(name) || preparations.isDenied(name);
    }

    /** Durably prevents an unknown transaction from committing here, then runs an action. */
    public void deny(TransactionName name, Runnable then) {
        if (!denies(name)) {
            journal.append(journal.write.transactionDenied(name.instance(), name.session(), name.number()));
            denying.add(name);
            journal.whenApplied(() -> denying.remove(name));
        }
        journal.whenApplied(then);
    }

    /** Sends a transaction's durable outcome to a participant. */
    public void sendOutcome(int to, TransactionName name, boolean committed) {
        shell.tellOutcome(partition, to, name, committed);
    }

    // Timers

    /** Resends unconfirmed commits and forgets fully confirmed ones. */
    public void run() {
        if (forgetAtMs <= journal.nowMs() || toForget.size() >= journal.tuning().get(Threshold.FORGOTTEN_AT_ONCE)) {
            journal.append(journal.write.transactionsForgotten(toForget));
            toForget.clear();
            forgetAtMs = PartitionTimers.NEVER;
        }
        if (nextTellMs <= journal.nowMs()) {
            resendCommits();
        }
    }

    private void resendCommits() {
        int[] reported = new int[1];
        nextTellMs = PartitionTimers.NEVER;
        unconfirmed.forEach(waiting -> {
            if (waiting.tellAtMs <= journal.nowMs()
                    && reported[0] < journal.tuning().get(Threshold.OUTCOMES_AT_ONCE)) {
                waiting.tellAtMs = journal.nowMs() + RESEND_MS;
                reported[0]++;
                waiting.by.forEach(other -> sendOutcome(other, waiting.decision.name(), true));
            }
            nextTellMs = Math.min(nextTellMs, waiting.tellAtMs);
        });
    }

    /** When {@link #run} has something to do next; {@link PartitionTimers#NEVER} if nothing. */
    public long nextDueMs() {
        return Math.min(nextTellMs, forgetAtMs);
    }

    /** The number of commits stored for participants. */
    int storedCommitCount() {
        return preparations.decisions().size();
    }
}
