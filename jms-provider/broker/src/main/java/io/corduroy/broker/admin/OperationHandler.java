package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.PreparedStep;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.operation.OperationPlan;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A partition's two roles in operations that span partitions: it decides those of its destinations, and takes part in others. */
public final class OperationHandler {
    private final PartitionEffects shell;
    private final OperationCoordinator coordinator;
    private final OperationSteps steps;
    private final UnsubscribeHandler unsubscriptions;

    OperationHandler(int partition, PartitionState state, Journal journal, PartitionEffects shell, StepVerbs verbs) {
        this.shell = shell;
        this.coordinator = new OperationCoordinator(partition, state, journal, shell);
        this.steps = new OperationSteps(partition, state, journal, shell, verbs);
        this.unsubscriptions = new UnsubscribeHandler(partition, state, shell);
    }

    /**
     * Deletes a subscription that has several partitions or a deep backlog by an operation.
     *
     * @param deleteHere responds to the frame if it needs no operation
     */
    public void onUnsubscribe(AttachedClient client, ClientFrame.Unsubscribe command, Runnable deleteHere) {
        unsubscriptions.onUnsubscribe(client, command, deleteHere);
    }

    /**
     * The same for a subscription that an {@code OpenConsumer} replaces; returns whether it needs an operation.
     *
     * @param deleteHere deletes what is left on this log partition, and opens the consumer
     * @param onFailed runs instead when the request fails
     */
    public boolean onReplace(
            AttachedClient client, long requestId, Subscription replaced, Runnable deleteHere, Runnable onFailed) {
        return unsubscriptions.onReplace(client, requestId, replaced, deleteHere, onFailed);
    }

    /** Responds to a frame if it belongs to an operation; returns whether it does. */
    boolean handle(AttachedClient.LinkSide link, ClientFrame.Admin command) {
        if (!link.isInternal()) {
            return false;
        }
        Optional<OperationCall> call = OperationCall.of(command.verb());
        if (call.isEmpty() && !command.arguments().containsKey(OperationCall.ID)) {
            return false;
        }
        OperationSteps.Work.attempt(link, command.requestId(), () -> {
            if (shell.forwarder().isEmpty()) {
                throw new RequestRefused(ErrorCode.UNSUPPORTED_VERSION, "this partition cannot reach the others");
            }
            try {
                dispatch(call, link, command);
            } catch (NumberFormatException e) {
                throw new InvalidArgumentException("a malformed call of an operation: " + e.getMessage());
            }
        });
        return true;
    }

    private void dispatch(Optional<OperationCall> call, AttachedClient.LinkSide link, ClientFrame.Admin command)
            throws RequestRefused, InvalidArgumentException {
        Map<String, String> arguments = new LinkedHashMap<>(command.arguments());
        long requestId = command.requestId();
        String id = take(arguments, OperationCall.ID, "");
        PreparedStep.Key key = new PreparedStep.Key(id, Integer.parseInt(take(arguments, OperationCall.STEP, "0")));
        if (call.isEmpty()) {
            int home = Integer.parseInt(take(arguments, OperationCall.HOME, ""));
            String ticket = take(arguments, OperationCall.TICKET, "");
            if (!ticket.isEmpty()) {
                unsubscriptions.requireAwaited(ticket);
            }
            steps.prepare(key, home, command.verb(), arguments, link, requestId);
            return;
        }
        switch (call.get()) {
            case BEGIN -> coordinator.begin(take(arguments, OperationCall.LOCK, ""), link, requestId);
            case CANCEL -> {
                coordinator.cancel(id);
                link.done(requestId);
            }
            case DECIDE ->
                coordinator.decide(id, OperationPlan.parse(take(arguments, OperationCall.PLAN, "")), link, requestId);
            case STATUS -> coordinator.status(id, link, requestId);
            case COMMIT -> steps.commit(key, link, requestId);
            case RELEASE -> steps.release(key, link, requestId);
            case RELAY_DRAINED -> throw new IllegalStateException("RelayMigration responds to " + call.get());
        }
    }

    private static String take(Map<String, String> arguments, String key, String otherwise) {
        String value = arguments.remove(key);
        return value == null ? otherwise : value;
    }

    /** When this leader first saw the operation of a prepared step. */
    public long sinceMs(PreparedStep step) {
        return steps.sinceMs(step);
    }

    /** Called on every turn of the leader. */
    public void run() {
        if (shell.forwarder().isPresent()) {
            coordinator.run();
            steps.run();
        }
    }

    public long nextDueMs() {
        return Math.min(coordinator.nextDueMs(), steps.nextDueMs());
    }
}
