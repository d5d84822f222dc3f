package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.client.engine.TransactionState.Part;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Commits and rolls back local transactions. On one log partition a commit is one request. On several, all prepare in
 * parallel; the first is the coordinator and its commit is the decision; then the others commit.
 */
record LocalCommitter(PendingRequests requests, ResourceRegistry registry, AcknowledgmentBatcher acknowledgments) {

    void commit(int sessionId, Completion<Nothing> completion) {
        SessionState session = registry.session(sessionId);
        end(session, completion).ifPresent(tx -> commit(session, tx, completion));
    }

    void rollback(int sessionId, Completion<Nothing> completion) {
        SessionState session = registry.session(sessionId);
        end(session, completion).ifPresent(tx -> rollback(session, tx, completion));
    }

    /** Detaches the open transaction, or completes at once if there is none. */
    private Optional<TransactionState> end(SessionState session, Completion<Nothing> completion) {
        acknowledgments.sendOf(session.id);
        Optional<TransactionState> tx = session.endTransaction();
        if (tx.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
        }
        return tx;
    }

    private void commit(SessionState session, TransactionState tx, Completion<Nothing> completion) {
        if (tx.rollbackCause().isPresent()) {
            Failure why = tx.rollbackCause().get();
            rollback(session, tx, completion.after(done -> completion.onFailed(rolledBack(why))));
            return;
        }
        List<Part> parts = tx.parts();
        if (parts.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        Part first = parts.get(0);
        Consumer<Failure> failed = failure -> onFailed(session, tx, failure, completion);
        Completion<Nothing> committed = completion.precededBy(tx::onCommitted);
        Completion<Nothing> decided =
                Completion.of(done -> commitOthers(session.id, tx, parts.subList(1, parts.size()), committed), failed);
        if (parts.size() == 1) {
            session.producer(first.partition).afterSends(tx, response -> decide(session, tx, first, response), decided);
        } else {
            prepare(session, tx, parts, decided.after(done -> decide(session, tx, first, decided)));
        }
    }

    private void prepare(SessionState session, TransactionState tx, List<Part> parts, Completion<Nothing> completion) {
        Part first = parts.get(0);
        List<Integer> participants = parts.stream().map(part -> part.partition).toList();
        Countdown countdown = new Countdown(parts.size(), completion);
        for (Part part : parts) {
            session.producer(part.partition)
                    .afterSends(
                            tx,
                            response -> requests.submit(PendingRequest.of(
                                    part.partition,
                                    Repetition.OF_TRANSACTION,
                                    id -> part.prepare(id, session.id, tx.number, first.partition, participants),
                                    response)),
                            countdown);
        }
    }

    /** The decision is durable: a participant that fails here gets it from the coordinator. */
    private void commitOthers(int sessionId, TransactionState tx, List<Part> others, Completion<Nothing> completion) {
        if (others.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        Countdown all = new Countdown(
                others.size(), Completion.of(completion::onDone, failure -> completion.onDone(Nothing.NOTHING)));
        others.forEach(
                part -> requests.submit(commitRequest(sessionId, tx, part, Repetition.REPEATED_UNLESS_EXPIRED, all)));
    }

    void rollback(SessionState session, TransactionState tx, Completion<Nothing> completion) {
        tx.onRolledBack();
        List<Part> parts = tx.parts();
        if (parts.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        Countdown countdown = new Countdown(parts.size(), completion);
        for (Part part : parts) {
            session.producer(part.partition).pump(requests.uplink, requests.isLive(part.partition));
            rollbackPart(session, tx, part, countdown);
        }
    }

    private void decide(SessionState session, TransactionState tx, Part part, Completion<Nothing> completion) {
        requests.submit(commitRequest(session.id, tx, part, Repetition.DECISION, completion));
    }

    static PendingRequest commitRequest(
            int sessionId, TransactionState tx, Part part, Repetition repetition, Completion<Nothing> completion) {
        return PendingRequest.of(
                part.partition,
                repetition,
                id -> new ClientFrame.Commit(
                        part.partition, id, sessionId, tx.number, part.sends, part.acknowledgments),
                completion);
    }

    private void onFailed(SessionState session, TransactionState tx, Failure failure, Completion<Nothing> completion) {
        if (failure.kind() == Failure.Kind.REFUSED) {
            rollback(
                    session,
                    tx,
                    Completion.of(
                            done -> completion.onFailed(
                                    rolledBack(tx.rollbackCause().orElse(failure))),
                            ignored -> completion.onFailed(rolledBack(failure))));
        } else {
            tx.setRollbackOnly(failure);
            if (failure.kind() == Failure.Kind.OUTCOME_UNKNOWN) {
                // A prepared participant that receives a rollback asks the coordinator.
                tx.parts().stream().skip(1).forEach(part -> rollbackPart(session, tx, part, Completion.ignored()));
            }
            completion.onFailed(failure);
        }
    }

    private void rollbackPart(SessionState session, TransactionState tx, Part part, Completion<Nothing> completion) {
        requests.submit(PendingRequest.of(
                part.partition,
                Repetition.REPEATED_UNLESS_EXPIRED,
                id -> new ClientFrame.Rollback(part.partition, id, session.id, tx.number),
                completion));
    }

    private static Failure rolledBack(Failure why) {
        return why.kind() == Failure.Kind.REFUSED
                ? new Failure(
                        Failure.Kind.REFUSED,
                        ErrorCode.TRANSACTION_ROLLED_BACK,
                        "the transaction was rolled back: " + why.text(),
                        why.cause())
                : why;
    }
}
