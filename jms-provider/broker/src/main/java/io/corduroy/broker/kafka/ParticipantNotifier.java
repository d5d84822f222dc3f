package io.corduroy.broker.kafka;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.kafka.TransactionStep.Kind;
import io.corduroy.broker.state.kafka.TransactionalIds;
import io.corduroy.protocol.transaction.TransactionState;
import io.corduroy.protocol.transaction.TransactionView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells the participants of each unfinished transaction its applied state, until they confirm. A new leader begins again. */
final class ParticipantNotifier {
    private static final long RESEND_MS = 500;

    /** One step of one transaction. */
    private static final class Round {
        final long number;
        final Kind kind;
        final Set<Integer> confirmed = new HashSet<>();
        long resendMs;

        Round(TransactionView view) {
            number = view.number();
            kind = kindOf(view);
        }

        boolean isOf(TransactionView view) {
            return number == view.number() && kind == kindOf(view);
        }
    }

    private final TransactionalIds applied;
    private final Journal journal;
    private final TransactionStep.Sender sender;
    private final Map<String, Round> rounds = new HashMap<>(); // for look-ups only

    ParticipantNotifier(TransactionalIds applied, Journal journal, TransactionStep.Sender sender) {
        this.applied = applied;
        this.journal = journal;
        this.sender = sender;
    }

    private static Kind kindOf(TransactionView view) {
        return view.state() == TransactionState.ONGOING
                ? Kind.JOIN
                : view.state().isCommit() ? Kind.COMMIT : Kind.ABORT;
    }

    /** A change of an ID is applied. */
    void onChanged(String transactionalId) {
        TransactionView view = applied.get(transactionalId);
        if (view != null && view.state().isUnfinished()) {
            send(view, roundOf(view));
        } else {
            rounds.remove(transactionalId);
        }
    }

    /** Repeats the step of an applied, unfinished transaction if that is due, and returns when it is due next. */
    long resend(TransactionView view) {
        Round round = roundOf(view);
        if (round.confirmed.size() == view.participants().size()) {
            return Long.MAX_VALUE;
        }
        if (journal.nowMs() >= round.resendMs) {
            send(view, round);
        }
        return round.resendMs;
    }

    private void send(TransactionView view, Round round) {
        round.resendMs = journal.nowMs() + RESEND_MS;
        TransactionStep step = new TransactionStep(
                round.kind, view.producer().id(), view.producer().epoch(), view.number());
        for (int participant : view.participants()) {
            if (!round.confirmed.contains(participant)) {
                sender.send(participant, step);
            }
        }
    }

    /** Counts a confirmation and returns its transaction; null if it is outdated. */
    @Nullable
    TransactionView onConfirmed(int participant, TransactionStep step) {
        TransactionView view = applied.unfinished(step.producerId());
        if (view == null
                || view.number() != step.number()
                || view.state().isEnding() != (step.kind() == Kind.ENDED)
                || !view.participants().contains(participant)) {
            return null;
        }
        roundOf(view).confirmed.add(participant);
        return view;
    }

    /** Whether every participant has confirmed this state of a transaction. */
    boolean isConfirmed(TransactionView view) {
        Round round = rounds.get(view.transactionalId());
        return round != null && round.isOf(view) && round.confirmed.containsAll(view.participants());
    }

    private Round roundOf(TransactionView view) {
        Round round = rounds.get(view.transactionalId());
        if (round == null || !round.isOf(view)) {
            round = new Round(view);
            rounds.put(view.transactionalId(), round);
        }
        return round;
    }
}
