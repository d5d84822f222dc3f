package io.corduroy.client.engine.xa;

import io.corduroy.client.engine.AsyncLoop;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineCalls;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.transport.loop.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Prepares, commits and rolls back a branch in which sessions of this process have worked. The lowest participating
 * partition is the coordinator; one record there decides the outcome.
 *
 * <p>Each step takes the connection that the transaction manager has called. A step that begins before the previous one has
 * completed is a protocol error. Not thread-safe.
 */
public final class BranchCompletion {
    private static final Log LOG = Log.of(BranchCompletion.class);

    /** OPEN → PREPARED → ENDED, or OPEN → ENDED. */
    public enum State {
        /** Takes work. */
        OPEN,
        /** Waits for a decision, also after one that did not reach the broker. */
        PREPARED,
        /** Its sessions have nothing more to do for it. */
        ENDED
    }

    private final BranchId id;
    private final List<XaWork> works = new ArrayList<>();
    private State state = State.OPEN;
    private int coordinator;
    private boolean busy;

    /** An open branch without work. */
    public BranchCompletion(BranchId id) {
        this.id = id;
    }

    /** Already up to date when a step completes. */
    public State state() {
        return state;
    }

    /**
     * Adds work to an open branch, with the arguments of the preceding {@code ClientEngine.leaveBranch}.
     *
     * @param onRolledBack runs before the completion of any step that rolls the work back. It receives the messages that the
     *     session still holds, by consumer, to release or keep; the broker redelivers the others
     */
    public void add(
            EngineCalls calls,
            int sessionId,
            int work,
            Map<Integer, List<LaneRange>> seen,
            Consumer<Map<Integer, List<LaneRange>>> onRolledBack) {
        works.add(new XaWork(calls, sessionId, work, seen, onRolledBack));
    }

    /** Prepares the branch. It ends if it is read-only or cannot be prepared. */
    public void prepare(BranchRequests broker, Consumer<XAOutcome> done) {
        run(broker, done, step -> step.prepare(false));
    }

    /** Commits an open branch in one phase, or a prepared one. */
    public void commit(BranchRequests broker, boolean onePhase, Consumer<XAOutcome> done) {
        run(broker, done, onePhase ? step -> step.prepare(true) : Step::commitPrepared);
    }

    /** Rolls back an open or prepared branch. */
    public void rollBack(BranchRequests broker, Consumer<XAOutcome> done) {
        run(broker, done, Step::rollBack);
    }

    /** Rolls the work back but keeps the branch, so that the transaction manager can be told the reason later. */
    public void undoWork(Runnable done) {
        AsyncLoop.forEach(List.copyOf(works), XaWork::undo, done);
    }

    private void run(BranchRequests broker, Consumer<XAOutcome> done, Consumer<Step> action) {
        if (busy) {
            done.accept(XAOutcome.of(XAOutcome.XAER_PROTO, id + " is being completed; wait for the response"));
            return;
        }
        busy = true;
        action.accept(new Step(broker, done));
    }

    /** One call of the transaction manager. */
    private final class Step {
        private final BranchRequests broker;
        private final Consumer<XAOutcome> done;
        /** The work without the empty units. */
        private final List<XaWork> parts = new ArrayList<>();

        Step(BranchRequests broker, Consumer<XAOutcome> done) {
            this.broker = broker;
            this.done = done;
        }

        void prepare(boolean commit) {
            if (state != State.OPEN) {
                respond(XAOutcome.of(XAOutcome.XAER_PROTO, id + " is " + state));
                return;
            }
            TreeSet<Integer> partitions = new TreeSet<>();
            AsyncLoop.forEach(
                    works,
                    (work, next) -> work.partitions(Completion.of(
                            found -> {
                                if (!found.isEmpty()) {
                                    parts.add(work);
                                    partitions.addAll(found);
                                }
                                next.run();
                            },
                            failure -> endUndone(undone(failure)))),
                    () -> prepareOn(List.copyOf(partitions), commit));
        }

        private void prepareOn(List<Integer> partitions, boolean commit) {
            if (parts.isEmpty()) {
                end(commit ? XAOutcome.OK : XAOutcome.READ_ONLY);
                return;
            }
            state = State.PREPARED; // from here on, parts may be prepared
            coordinator = partitions.get(0);
            XaWork last = parts.get(parts.size() - 1);
            if (commit && parts.size() == 1 && partitions.size() == 1) {
                last.prepare(
                        id, coordinator, true, Completion.of(ok -> endCommitted(XAOutcome.OK), this::onCommitFailed));
                return;
            }
            Completion<Nothing> prepared =
                    Completion.of(commit ? ok -> decide(true) : ok -> respond(XAOutcome.OK), this::undoPrepared);
            AsyncLoop.forEach(
                    parts.subList(0, parts.size() - 1),
                    (work, next) -> work.prepareInPart(id, coordinator, prepared.after(ok -> next.run())),
                    () -> last.prepare(id, coordinator, false, prepared));
        }

        void commitPrepared() {
            switch (state) {
                case OPEN -> respond(XAOutcome.of(XAOutcome.XAER_PROTO, id + " is not prepared"));
                case PREPARED -> decide(true);
                case ENDED -> broker.decide(id, true, this::respond);
            }
        }

        void rollBack() {
            if (state == State.PREPARED) {
                decide(false);
            } else {
                endUndone(XAOutcome.OK);
            }
        }

        private void decide(boolean commit) {
            broker.decideAt(
                    coordinator,
                    id,
                    commit,
                    Completion.of(
                            decided -> onDecided(commit, decided),
                            failure -> respond(BranchRequests.undecided(id, failure))));
        }

        private void onDecided(boolean commit, BranchState decided) {
            XAOutcome outcome = !commit && decided == BranchState.UNKNOWN // an unknown branch can never commit
                    ? XAOutcome.OK
                    : XAOutcome.ofDecision(id, commit, decided);
            if (decided.isCommitted()) {
                endCommitted(outcome);
            } else {
                endUndone(outcome);
            }
        }

        private void onCommitFailed(Failure why) {
            if (why.kind() == Failure.Kind.REFUSED) {
                undoPrepared(why);
            } else {
                end(unknown(why)); // only the broker knows whether it committed
            }
        }

        /**
         * Rolls back after a failed prepare, over any participating connection. If none reaches the broker, the transaction
         * manager's recovery finds the prepared parts.
         */
        private void undoPrepared(Failure why) {
            List<BranchRequests> connections = new ArrayList<>(List.of(broker));
            parts.forEach(work -> connections.add(new BranchRequests(work.calls())));
            AsyncLoop.forEach(
                    connections,
                    (connection, next) -> connection.decideAt(
                            coordinator,
                            id,
                            false,
                            Completion.of(
                                    decided -> {
                                        if (decided.isCommitted()) {
                                            next.run();
                                        } else {
                                            endUndone(undone(why));
                                        }
                                    },
                                    failure -> {
                                        LOG.debug("cannot roll back the prepared work of {}: {}", id, failure.text());
                                        next.run();
                                    })),
                    () -> endUndone(unknown(why)));
        }

        private void endCommitted(XAOutcome outcome) {
            AsyncLoop.forEach(works, (work, next) -> work.onCommitted(coordinator, next), () -> end(outcome));
        }

        private void endUndone(XAOutcome outcome) {
            undoWork(() -> end(outcome));
        }

        private void end(XAOutcome outcome) {
            state = State.ENDED;
            works.clear();
            respond(outcome);
        }

        private void respond(XAOutcome outcome) {
            busy = false;
            done.accept(outcome);
        }
    }

    private XAOutcome undone(Failure why) {
        LOG.debug("XA branch rolled back: {}: {}", id, why);
        return why.kind() == Failure.Kind.REFUSED
                ? XAOutcome.of(XAOutcome.XA_RBROLLBACK, id + " was rolled back", why)
                : XAOutcome.of(XAOutcome.XA_RBCOMMFAIL, "the work is lost with the connection", why);
    }

    private static XAOutcome unknown(Failure why) {
        return XAOutcome.of(XAOutcome.XAER_RMFAIL, "the broker is unreachable; the outcome is unknown", why);
    }
}
