package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends and acknowledgments that take effect together. It ends with its commit or rollback. After a rollback or a failed
 * commit, the accepted messages are {@linkplain RollbackRedelivery delivered again}.
 */
public final class GatewayTransaction {
    private static final int HANDLES = 4;

    final Map<Receiver, List<UnsettledMessage>> accepted = new LinkedHashMap<>();
    /** Keeps its steps in order. */
    final CallSequencer.Caller caller = CallSequencer.Caller.of(this);

    boolean hasSent;
    private final GatewayEngine host;
    private SessionPool.@Nullable Session session;
    private @Nullable Failure doom;
    private final OutcomeJoiner returned = new OutcomeJoiner();

    GatewayTransaction(GatewayEngine host) {
        this.host = host;
        host.addHandles(HANDLES);
    }

    /** Within a step. */
    SessionPool.Session session() {
        if (session == null) {
            session = host.sendingSessions.take();
        }
        return session;
    }

    /** Consumes a message with the commit, unless it is in a transaction already. */
    public void accept(UnsettledMessage message) {
        if (message.state == UnsettledMessage.State.HELD) {
            message.state = UnsettledMessage.State.ENLISTED;
            message.seen = true;
            accepted.computeIfAbsent(message.receiver, receiver -> new ArrayList<>())
                    .add(message);
        } else if (message.state != UnsettledMessage.State.ENLISTED) {
            fail(Failure.refused(
                    ErrorCode.DELIVERY_UNKNOWN, "an acknowledged message is no longer assigned to its consumer"));
        }
    }

    /** Makes the commit fail. */
    public void fail(Failure why) {
        doom = doom == null ? why : doom;
    }

    public void commit(Completion<Nothing> completion) {
        Completion<Nothing> ended = Completion.of(
                done -> {
                    onCommitted();
                    completion.onDone(done);
                },
                failure -> {
                    onRolledBack(ranges());
                    whenReturned(() -> completion.onFailed(failure));
                });
        host.steps.start(caller, ended, done -> {
            int sessionId = seal();
            ranges().forEach((consumerId, ranges) ->
                    host.engine.acknowledgeThrough(sessionId, consumerId, true, ranges, Completion.ignored()));
            host.engine.commit(sessionId, done);
        });
    }

    /** Ends a transaction that has neither sent nor failed, like a commit. It is cheaper, but atomic only for each receiver. */
    public void acknowledge(Completion<Nothing> completion) {
        OutcomeJoiner all = new OutcomeJoiner();
        accepted.forEach((receiver, messages) -> {
            messages.forEach(each -> each.state = UnsettledMessage.State.HELD);
            receiver.settle(messages, DeliveryOutcome.ACCEPTED, completion.isAwaited() ? all.part() : completion);
        });
        host.addHandles(-HANDLES);
        all.then(completion);
    }

    /** A client with copies holds the accepted messages again when this returns, because the broker has not heard of them. */
    public void rollback(Completion<Nothing> completion) {
        returnMessages(ranges());
        host.steps.start(
                caller,
                returned.part().precededBy(this::end),
                done -> host.engine.rollback(session().id(), done));
        returned.then(completion);
    }

    /** Runs an action when the broker has the messages that the end of this transaction has returned. */
    void whenReturned(Runnable action) {
        returned.then(Completion.<Nothing>ignored().precededBy(action));
    }

    /** Passes a failure on to the engine; returns the session's ID. */
    int seal() {
        if (doom != null) {
            host.engine.setRollbackOnly(session().id(), doom);
        }
        return session().id();
    }

    /** The accepted messages, by consumer. */
    Map<Integer, List<LaneRange>> ranges() {
        Map<Integer, List<LaneRange>> all = new LinkedHashMap<>();
        accepted.forEach((receiver, messages) -> all.put(receiver.id(), UnsettledMessage.rangesOf(messages)));
        return all;
    }

    void onCommitted() {
        accepted.forEach((receiver, messages) -> receiver.settlement.onCommitted(messages));
        end();
    }

    void onRolledBack(Map<Integer, List<LaneRange>> stillHeld) {
        returnMessages(stillHeld);
        end();
    }

    private void returnMessages(Map<Integer, List<LaneRange>> stillHeld) {
        accepted.forEach((receiver, messages) ->
                receiver.settlement.onRolledBack(messages, stillHeld.getOrDefault(receiver.id(), List.of()), returned));
        accepted.clear();
    }

    private void end() {
        host.addHandles(-HANDLES);
        host.sendingSessions.give(session());
    }
}
