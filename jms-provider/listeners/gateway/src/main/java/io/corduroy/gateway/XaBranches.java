package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineCalls;
import io.corduroy.client.engine.xa.BranchCompletion;
import io.corduroy.client.engine.xa.BranchRequests;
import io.corduroy.client.engine.xa.XAOutcome;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.LaneRange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javax.transaction.xa.XAException;
import org.jspecify.annotations.Nullable;

/**
 * A connection's XA branches. Unprepared work belongs to its connection; any connection of its user can decide a prepared branch.
 *
 * <p>After a reconnect, a client may replay branches that are already prepared or decided, with their sends and without
 * waiting for responses. That copy of the work is discarded.
 */
public final class XaBranches {
    private static final int WORK = 1;

    /** Lets the prepare of a replay arrive before the response to its end. The first prepare may not be recorded yet. */
    private static final int REPLAY_MS = 200;

    private static final int RETURN_MS = 5_000;
    private static final int POLL_MS = 5;

    private final GatewayEngine host;
    private final EngineCalls calls;
    private final BranchRequests broker;
    private final Map<BranchId, Branch> branches = new HashMap<>();
    private CommandNumbers commands = new CommandNumbers();
    private boolean replaying;

    private final class Branch {
        final GatewayTransaction work = new GatewayTransaction(host);
        final BranchCompletion completion;
        final OpenBranches.Key key;
        final OpenBranches.Workers workers;
        final boolean mayBeReplayed = replaying;
        final long firstCommand = commands.latest();
        long lastCommand;
        Map<Integer, List<LaneRange>> stillHeld = Map.of();
        boolean rolledBack;
        boolean sealed;
        int unansweredEnds;
        boolean left;
        boolean busy;

        @Nullable
        Runnable earlyDecision;

        Branch(BranchId id) {
            completion = new BranchCompletion(id);
            key = host.gateway.claims.keyOf(host.welcome().user(), id);
            workers = host.gateway.openBranches.enter(key, XaBranches.this);
        }
    }

    XaBranches(GatewayEngine host) {
        this.host = host;
        calls = EngineCalls.direct(host.engine);
        broker = new BranchRequests(calls);
    }

    /** The client has reconnected. The caller adds each command's number before it executes the command. */
    public void expectReplays(CommandNumbers arrived) {
        commands = arrived;
        replaying = true;
    }

    /** Starts a branch, unless this connection has it already. */
    public void begin(BranchId id) {
        if (!branches.containsKey(id)) {
            Branch branch = new Branch(id);
            branches.put(id, branch);
            host.steps.run(() -> host.engine.enterBranch(branch.work.session().id()));
        }
    }

    /** Whether this connection has started a branch, and not ended it. */
    public boolean has(BranchId id) {
        return branches.containsKey(id);
    }

    /** A branch that takes work. End it through this class only. */
    public Optional<GatewayTransaction> find(BranchId id) {
        return Optional.ofNullable(branches.get(id))
                .filter(branch -> !branch.sealed)
                .map(branch -> branch.work);
    }

    /** A session has ended its work. If a prepare arrives before the action has run, it is a replay. */
    public void end(BranchId id, Runnable respond) {
        Branch branch = branches.get(id);
        if (branch != null) {
            branch.lastCommand = commands.latest();
        }
        if (branch == null || !host.gateway.claims.appliesTo(id)) {
            respondToEnd(branch, respond);
            return;
        }
        branch.unansweredEnds++;
        host.gateway.claims.claim(
                branch.key,
                problem -> host.socket.loop().execute(() -> {
                    branch.unansweredEnds--;
                    problem.ifPresent(branch.work::fail);
                    respondToEnd(branch, respond);
                }));
    }

    private void respondToEnd(@Nullable Branch branch, Runnable respond) {
        if (branch == null || !branch.mayBeReplayed) {
            respond.run();
            return;
        }
        branch.unansweredEnds++;
        host.steps.run(() -> host.schedule(REPLAY_MS, () -> {
            branch.unansweredEnds--;
            respond.run();
        }));
    }

    public void prepare(BranchId id, Consumer<XAOutcome> done) {
        Branch branch = branches.get(id);
        if (branch == null || branch.sealed) {
            done.accept(branch == null ? unknown(id) : misplaced(id));
        } else if (branch.unansweredEnds > 0) {
            step(id, branch, done, next -> discard(id, branch, next));
        } else {
            step(
                    id,
                    branch,
                    done,
                    branch.mayBeReplayed
                            ? next -> prepareUnlessReplayed(id, branch, next)
                            : next -> branch.completion.prepare(broker, next));
        }
    }

    /** The replay lacks the acknowledgments, and the first prepare may have reached only some partitions. */
    private void discard(BranchId id, Branch branch, Consumer<XAOutcome> done) {
        String text = "the connection was lost while " + id + " was prepared";
        branch.completion.rollBack(broker, undone -> done.accept(new XAOutcome(XAException.XAER_RMFAIL, text, null)));
    }

    /** A branch that is neither prepared nor decided is new. Rolling back an unknown one changes nothing. */
    private void prepareUnlessReplayed(BranchId id, Branch branch, Consumer<XAOutcome> done) {
        Set<BranchId> prepared = new HashSet<>();
        broker.recover(prepared::add, listed -> {
            if (listed.isError() || prepared.contains(id) || branch.earlyDecision != null) {
                discard(id, branch, done);
                return;
            }
            broker.decide(id, false, recorded -> {
                if (recorded.code() == XAException.XAER_NOTA) {
                    branch.completion.prepare(broker, done);
                } else {
                    discard(id, branch, done);
                }
            });
        });
    }

    public void commit(BranchId id, boolean onePhase, Consumer<XAOutcome> done) {
        decide(id, true, onePhase, done);
    }

    public void rollback(BranchId id, Consumer<XAOutcome> done) {
        decide(id, false, false, done);
    }

    private void decide(BranchId id, boolean commit, boolean onePhase, Consumer<XAOutcome> done) {
        Branch branch = branches.get(id);
        if (branch == null) {
            ask(done, onePhase ? next -> next.accept(unknown(id)) : next -> broker.decide(id, commit, next));
        } else if (branch.earlyDecision != null || (commit && !onePhase && !branch.sealed)) {
            done.accept(misplaced(id));
        } else if (branch.busy) {
            branch.earlyDecision = () -> decide(id, commit, onePhase, done);
        } else {
            replaying &= !commit;
            step(
                    id,
                    branch,
                    done,
                    commit
                            ? next -> branch.completion.commit(broker, onePhase, next)
                            : next -> branch.completion.rollBack(broker, next));
        }
    }

    public void forget(BranchId id, Consumer<XAOutcome> done) {
        ask(done, next -> broker.forget(id, next));
    }

    /** Lists the prepared and heuristically completed branches. */
    public void recover(Consumer<BranchId> found, Consumer<XAOutcome> done) {
        ask(done, next -> broker.recover(found, next));
    }

    private void step(BranchId id, Branch branch, Consumer<XAOutcome> done, Consumer<Consumer<XAOutcome>> request) {
        if (!branch.sealed) {
            failIfJoined(id, branch);
            if (branch.mayBeReplayed) {
                commands.requireAll(branch.firstCommand, branch.lastCommand, branch.work);
            }
        }
        branch.sealed = true;
        branch.busy = true;
        List<Receiver> receivers = List.copyOf(branch.work.accepted.keySet());
        branch.work.accepted.forEach((receiver, messages) -> receiver.inBranches.onDeciding(messages));
        ask(
                branch.work.caller,
                outcome -> {
                    afterStep(id, branch);
                    whenBack(branch.rolledBack ? receivers : List.of(), host.nowMs() + RETURN_MS, () -> {
                        if (branch.rolledBack) {
                            branch.work.whenReturned(() -> done.accept(outcome));
                        } else {
                            done.accept(outcome);
                        }
                    });
                },
                next -> {
                    leave(branch);
                    request.accept(next);
                });
    }

    /** The client redelivers its copies on the response, and can commit them only once the broker has returned them. */
    private void whenBack(List<Receiver> receivers, long deadlineMs, Runnable respond) {
        if (receivers.stream().anyMatch(each -> each.inBranches.awaitsAny(host.gateway.nowMs()))
                && host.nowMs() < deadlineMs) {
            host.schedule(POLL_MS, () -> whenBack(receivers, deadlineMs, respond));
        } else {
            host.steps.run(respond);
        }
    }

    private void failIfJoined(BranchId id, Branch branch) {
        host.gateway.openBranches.leave(branch.key, this).forEach(other -> other.abandon(id));
        if (branch.workers.isJoined()) {
            branch.work.fail(OpenBranches.JOINED);
        }
    }

    /** Rolls back this connection's part of a branch that another has ended. Any thread. */
    void abandon(BranchId id) {
        host.socket.loop().execute(() -> {
            if (!host.closing && find(id).isPresent()) {
                rollback(id, undone -> {});
            }
        });
    }

    /** The connection is closing, which rolls back its unprepared work. */
    public void close() {
        branches.values().forEach(branch -> host.gateway.openBranches.leave(branch.key, this));
    }

    private void leave(Branch branch) {
        if (!branch.left) {
            branch.left = true;
            int sessionId = branch.work.seal();
            Map<Integer, List<LaneRange>> seen = branch.work.ranges();
            host.engine.leaveBranch(sessionId, WORK, seen);
            branch.completion.add(calls, sessionId, WORK, seen, held -> {
                branch.rolledBack = true;
                branch.stillHeld = held;
            });
        }
    }

    private void afterStep(BranchId id, Branch branch) {
        branch.busy = false;
        if (branch.completion.state() == BranchCompletion.State.ENDED) {
            branches.remove(id);
            if (branch.rolledBack) {
                branch.work.onRolledBack(branch.stillHeld);
            } else {
                branch.work.onCommitted();
            }
        } else {
            branch.work.accepted.forEach((receiver, messages) -> receiver.inBranches.onStillPrepared(messages));
        }
        Runnable decision = branch.earlyDecision;
        branch.earlyDecision = null;
        if (decision != null) {
            decision.run();
        }
    }

    private void ask(Consumer<XAOutcome> done, Consumer<Consumer<XAOutcome>> request) {
        ask(CallSequencer.Caller.of(this), done, request);
    }

    private void ask(CallSequencer.Caller caller, Consumer<XAOutcome> done, Consumer<Consumer<XAOutcome>> request) {
        host.steps.<XAOutcome>start(caller, Completion.of(done, never -> {}), step -> request.accept(step::onDone));
    }

    private static XAOutcome unknown(BranchId id) {
        return new XAOutcome(XAException.XAER_NOTA, id + " was not started on this connection", null);
    }

    private static XAOutcome misplaced(BranchId id) {
        return new XAOutcome(XAException.XAER_PROTO, id + " is not in the state for this call", null);
    }
}
