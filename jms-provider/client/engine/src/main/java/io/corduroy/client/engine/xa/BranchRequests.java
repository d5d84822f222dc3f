package io.corduroy.client.engine.xa;

import io.corduroy.client.engine.AsyncLoop;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineCalls;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.frame.ServerFrame.BranchEntry;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A transaction manager's requests about any branch of a broker, over one connection. */
public record BranchRequests(EngineCalls calls) {

    private interface PartitionRequest<T> {
        void send(ClientEngine engine, int partition, Completion<T> reply);
    }

    /** Passes each prepared or heuristically completed branch to {@code found}, then completes. */
    public void recover(Consumer<BranchId> found, Consumer<XAOutcome> done) {
        this.<List<BranchEntry>>askAll(ClientEngine::recoverBranches, orFail("cannot list branches", done, lists -> {
            lists.forEach(list -> list.forEach(entry -> found.accept(entry.branch())));
            done.accept(XAOutcome.OK);
        }));
    }

    /** Forgets a heuristic outcome. */
    public void forget(BranchId id, Consumer<XAOutcome> done) {
        this.<BranchState>askAll(
                (engine, partition, reply) -> engine.forgetBranch(partition, id, reply),
                orFail(
                        "cannot forget " + id,
                        done,
                        states -> done.accept(
                                lastKnown(states) == BranchState.UNKNOWN
                                        ? XAOutcome.of(
                                                XAOutcome.XAER_NOTA, "no heuristic outcome is recorded for " + id)
                                        : XAOutcome.OK)));
    }

    /** Commits or rolls back a prepared branch whose coordinator is unknown. */
    public void decide(BranchId id, boolean commit, Consumer<XAOutcome> done) {
        this.<BranchState>askAll(
                (engine, partition, reply) -> engine.decideBranch(partition, id, commit, reply),
                Completion.of(
                        states -> done.accept(XAOutcome.ofDecision(id, commit, lastKnown(states))),
                        failure -> done.accept(undecided(id, failure))));
    }

    void decideAt(int coordinator, BranchId id, boolean commit, Completion<BranchState> completion) {
        calls.call((engine, reply) -> engine.decideBranch(coordinator, id, commit, reply), completion);
    }

    static XAOutcome undecided(BranchId id, Failure why) {
        return XAOutcome.of(XAOutcome.XAER_RMFAIL, "cannot commit or roll back " + id, why);
    }

    /** Reads the partitions at each step: the leaders contacted so far may have reported added ones that the first node did not know. */
    private <T> void askAll(PartitionRequest<T> request, Completion<List<T>> completion) {
        List<T> responses = new ArrayList<>();
        AsyncLoop.repeat(next -> calls.read(ClientEngine::partitions, completion.<List<Integer>>after(partitions -> {
            int partition = responses.size() + 1;
            if (!partitions.contains(partition)) {
                completion.onDone(responses);
                return;
            }
            calls.<T>call((engine, reply) -> request.send(engine, partition, reply), completion.after(response -> {
                responses.add(response);
                next.run();
            }));
        })));
    }

    private static BranchState lastKnown(List<BranchState> states) {
        return states.stream().reduce(BranchState.UNKNOWN, (known, next) -> next == BranchState.UNKNOWN ? known : next);
    }

    private static <T> Completion<T> orFail(String problem, Consumer<XAOutcome> done, Consumer<T> next) {
        return Completion.of(next, failure -> done.accept(XAOutcome.of(XAOutcome.XAER_RMFAIL, problem, failure)));
    }
}
