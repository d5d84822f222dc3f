package io.corduroy.client.engine.xa;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineCalls;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.transport.loop.Log;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A session's work between entering and leaving a branch; see {@link BranchCompletion#add}. */
record XaWork(
        EngineCalls calls,
        int sessionId,
        int number,
        Map<Integer, List<LaneRange>> seen,
        Consumer<Map<Integer, List<LaneRange>>> onRolledBack) {
    private static final Log LOG = Log.of(XaWork.class);

    /** The partitions that take part; empty if there was no work. */
    void partitions(Completion<List<Integer>> completion) {
        calls.call((engine, reply) -> engine.branchPartitions(sessionId, number, reply), completion);
    }

    void prepare(BranchId id, int coordinator, boolean onePhase, Completion<Nothing> completion) {
        calls.call(
                (engine, reply) -> engine.prepareBranch(sessionId, number, id, coordinator, onePhase, reply),
                completion);
    }

    /** Prepares work that further work of the branch follows. */
    void prepareInPart(BranchId id, int coordinator, Completion<Nothing> completion) {
        calls.call(
                (engine, reply) -> engine.prepareBranchInPart(sessionId, number, id, coordinator, reply), completion);
    }

    void onCommitted(int coordinator, Runnable next) {
        calls.<Nothing>call(
                (engine, reply) -> engine.finishCommitted(sessionId, number, coordinator, reply),
                Completion.of(done -> next.run(), failure -> {
                    LOG.debug("XA branch committed, but a participating connection was lost: {}", failure.text());
                    next.run();
                }));
    }

    void undo(Runnable next) {
        Consumer<Map<Integer, List<LaneRange>>> undone = onRolledBack.andThen(held -> next.run());
        calls.<Map<Integer, List<LaneRange>>>call(
                (engine, reply) -> engine.finishRolledBack(sessionId, number, seen, reply),
                Completion.of(undone, failure -> {
                    LOG.debug("messages of a rolled-back XA branch will be redelivered later: {}", failure.text());
                    undone.accept(Map.of());
                }));
    }
}
