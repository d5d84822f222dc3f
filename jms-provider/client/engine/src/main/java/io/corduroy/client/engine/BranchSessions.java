package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.client.engine.TransactionState.Part;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.BranchEntry;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Session work in XA transaction branches. The work between entering and leaving a branch is one transaction, stored
 * under a work number until it is prepared and decided. One log partition coordinates the branch; the other
 * participants get the decision from it.
 */
record BranchSessions(
        LocalCommitter commits,
        ResourceRegistry registry,
        ResourceOpener opener,
        AcknowledgmentBatcher acknowledgments) {

    /** What a request does with one work of a branch. */
    enum Step {
        PREPARE_IN_PART,
        PREPARE,
        COMMIT
    }

    // Association

    void enter(int sessionId) {
        acknowledgments.sendOf(sessionId);
        registry.session(sessionId).enterBranch();
    }

    void leave(int sessionId, int work, Map<Integer, List<LaneRange>> seen) {
        seen.forEach((consumerId, ranges) ->
                acknowledgments.acknowledgeThrough(sessionId, consumerId, true, ranges, Completion.ignored()));
        acknowledgments.sendOf(sessionId);
        registry.session(sessionId).leaveBranch(work);
    }

    void partitions(int sessionId, int work, Completion<List<Integer>> completion) {
        Optional<TransactionState> tx = registry.session(sessionId).branchWork(work);
        List<Integer> partitions = tx.map(TransactionState::parts).orElse(List.of()).stream()
                .map(part -> part.partition)
                .toList();
        Optional<Failure> cause = tx.flatMap(TransactionState::rollbackCause);
        if (partitions.isEmpty() && cause.isPresent()) { // it would pass for read-only
            completion.onFailed(cause.get());
        } else {
            completion.onDone(partitions);
        }
    }

    // Completion

    void prepare(int sessionId, int work, BranchId branch, int coordinator, Step step, Completion<Nothing> completion) {
        boolean onePhase = step == Step.COMMIT;
        SessionState session = registry.session(sessionId);
        Optional<TransactionState> found = session.branchWork(work);
        if (found.isEmpty()) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        TransactionState tx = found.get();
        if (tx.rollbackCause().isPresent()) {
            completion.onFailed(tx.rollbackCause().get());
            return;
        }
        List<Part> parts = new ArrayList<>(tx.parts());
        if (!tx.hasPart(coordinator)) {
            parts.add(new Part(coordinator)); // the coordinator holds only the decision
        }
        List<Integer> participants = List.copyOf(
                new TreeSet<>(parts.stream().map(part -> part.partition).toList()));
        Countdown countdown = Countdown.awaitingAll( // to know which parts the session still owns
                parts.size(),
                Completion.of(
                        done -> {
                            tx.onPrepared();
                            completion.onDone(Nothing.NOTHING);
                        },
                        failure -> completion.onFailed(reason(tx, failure))));
        for (Part part : parts) {
            LongFunction<ClientFrame.Command> frame = part.partition == coordinator
                    ? id -> new ClientFrame.PrepareBranch(
                            coordinator,
                            id,
                            sessionId,
                            tx.number,
                            part.sends,
                            part.acknowledgments,
                            onePhase,
                            branch,
                            participants,
                            step == Step.PREPARE_IN_PART)
                    : id -> part.prepare(id, sessionId, tx.number, coordinator, participants);
            Repetition repetition = onePhase ? Repetition.DECISION : Repetition.OF_TRANSACTION;
            part.ownedByBroker = true; // reset if the broker rejects it
            Completion<Nothing> response = Completion.of(
                    done -> {
                        tx.onPartPrepared(part.partition);
                        countdown.onDone(done);
                    },
                    failure -> {
                        if (failure.kind() == Failure.Kind.REFUSED) {
                            part.ownedByBroker = false;
                        } else {
                            tx.onPartPrepared(part.partition);
                        }
                        countdown.onFailed(failure);
                    });
            Consumer<Completion<Nothing>> send = waiter -> opener.submit(part.partition, repetition, frame, waiter);
            if (tx.hasPart(part.partition)) {
                session.producer(part.partition).afterSends(tx, send, response);
            } else {
                send.accept(response);
            }
        }
    }

    /**
     * A rejection reports the earlier cause, if any. Other failures are kept: a one-phase commit may have succeeded.
     */
    private static Failure reason(TransactionState tx, Failure failure) {
        return failure.kind() == Failure.Kind.REFUSED ? tx.rollbackCause().orElse(failure) : failure;
    }

    /** Commits on the other participants after the coordinator has committed. */
    void finishCommitted(int sessionId, int work, int coordinator, Completion<Nothing> completion) {
        TransactionState tx = take(sessionId, work);
        if (tx == null) {
            completion.onDone(Nothing.NOTHING);
            return;
        }
        List<Part> others = tx.parts().stream()
                .filter(part -> part.partition != coordinator)
                .toList();
        Countdown.forEach(others, completion, (part, all) -> {
            // The decision is durable: a participant that fails here gets it from the coordinator.
            Completion<Nothing> waiter = Completion.of(all::onDone, failure -> all.onDone(Nothing.NOTHING));
            opener.submit(
                    LocalCommitter.commitRequest(sessionId, tx, part, Repetition.REPEATED_UNLESS_EXPIRED, waiter));
        });
    }

    /**
     * Rolls back unprepared parts; prepared parts ask the coordinator for the outcome.
     *
     * @param seen the messages received in the branch, by consumer
     * @param completion receives those that the session still holds
     */
    void finishRolledBack(
            int sessionId,
            int work,
            Map<Integer, List<LaneRange>> seen,
            Completion<Map<Integer, List<LaneRange>>> completion) {
        TransactionState tx = take(sessionId, work);
        if (tx == null || tx.parts().isEmpty()) {
            completion.onDone(Map.of());
            return;
        }
        Map<Integer, List<LaneRange>> held = heldOf(tx, seen);
        tx.parts().forEach(part -> opener.attached(part.partition));
        commits.rollback(registry.session(sessionId), tx, completion.after(done -> completion.onDone(held)));
    }

    private Map<Integer, List<LaneRange>> heldOf(TransactionState tx, Map<Integer, List<LaneRange>> seen) {
        Set<Integer> givenUp = new HashSet<>();
        tx.parts().stream().filter(part -> part.ownedByBroker).forEach(part -> givenUp.add(part.partition));
        Map<Integer, List<LaneRange>> held = new LinkedHashMap<>();
        seen.forEach((consumerId, ranges) -> {
            List<LaneRange> kept = ranges.stream()
                    .filter(range -> registry.queuePartition(
                                    consumerId, PartitionedSequence.queuePartitionOf(range.firstSequence()))
                            .filter(consumer -> !givenUp.contains(consumer.partition()))
                            .isPresent())
                    .toList();
            if (!kept.isEmpty()) {
                held.put(consumerId, kept);
            }
        });
        return held;
    }

    private @Nullable TransactionState take(int sessionId, int work) {
        return registry.findSession(sessionId)
                .flatMap(session -> session.takeBranchWork(work))
                .orElse(null);
    }

    // For transaction managers

    void ask(int partition, LongFunction<ClientFrame.Command> frame, Completion<BranchState> completion) {
        opener.submit(PendingRequest.expecting(
                ServerFrame.BranchDecided.class,
                partition,
                Repetition.REPEATED,
                frame,
                decided -> completion.onDone(decided.state()),
                completion::onFailed));
    }

    /** Adds the pages that follow a position to those gathered. */
    void recover(int partition, long after, List<BranchEntry> gathered, Completion<List<BranchEntry>> completion) {
        opener.submit(PendingRequest.expecting(
                ServerFrame.Branches.class,
                partition,
                Repetition.REPEATED,
                id -> new ClientFrame.RecoverBranches(partition, id, after),
                page -> {
                    gathered.addAll(page.branches());
                    if (page.next() == 0) {
                        completion.onDone(gathered);
                    } else {
                        recover(partition, page.next(), gathered, completion);
                    }
                },
                completion::onFailed));
    }
}
