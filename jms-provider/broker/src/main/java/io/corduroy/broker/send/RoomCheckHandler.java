package io.corduroy.broker.send;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.destination.AdmissionControl;
import io.corduroy.broker.destination.ArrivalKind;
import io.corduroy.broker.destination.ExceededLimit;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.limit.MemoryLimits;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.MessageLoad;
import io.corduroy.broker.state.destination.Recipients;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.frame.ClientFrame.CheckRoom;
import io.corduroy.protocol.value.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Responds to {@link CheckRoom}, on the leader. Counts cannot say whether an unknown message fits a limit of bytes or a
 * selector's subscription, so each destination's latest overflow stands for the messages to come. A destination whose senders all
 * learn of their rejections has none, and a check does not stop them.
 */
final class RoomCheckHandler {
    /** An overflow is forgotten when no check has found its destination full for so long. */
    private static final int MEMORY_MS = 60_000;

    private final PartitionState state;
    private final Journal journal;
    private final AdmissionControl quotas;
    private final MemoryLimits limits;
    private final SendChecks checks;
    private final BlockedProducers blocked;
    private final Map<Integer, Latest> byDestination = new HashMap<>(); // its order has no effect
    private int sweepAtSize;

    /**
     * A message that found no room and could not stay with its sender.
     *
     * @param log null if it was blocked, so that the disk and the memory were not examined
     */
    record Message(
            int bytes,
            @Nullable Subscription selective,
            @Nullable LogKind log,
            int lane) {}

    private record Latest(Message message, long fullAtMs) {}

    RoomCheckHandler(
            PartitionState state,
            Journal journal,
            AdmissionControl quotas,
            MemoryLimits limits,
            SendChecks checks,
            BlockedProducers blocked) {
        this.state = state;
        this.journal = journal;
        this.quotas = quotas;
        this.limits = limits;
        this.checks = checks;
        this.blocked = blocked;
    }

    void onOverflow(Destination destination, Message message) {
        byDestination.put(destination.id(), new Latest(message, journal.nowMs()));
        if (byDestination.size() > sweepAtSize) {
            byDestination.keySet().removeIf(id -> state.destination(id) == null);
            sweepAtSize = 2 * byDestination.size();
        }
    }

    void onCheck(AttachedClient client, @Nullable ProducerProgress progress, CheckRoom command) {
        Destination destination = state.destination(command.destination());
        Latest latest = destination == null ? null : byDestination.get(destination.id());
        if (destination == null
                || latest == null
                || client.access.sendDenial(state, destination, journal.nowMs()).isPresent()) {
            client.link.done(command.requestId());
            return;
        }
        Message message = latest.message;
        Subscription selective = message.selective == null || message.selective.isDeleted() ? null : message.selective;
        ExceededLimit overflow = quotas.overflow(
                destination,
                new AdmissionControl.Request(
                        ArrivalKind.IMMEDIATE_SEND, message.bytes, MessageLoad.NONE, Recipients.only(selective)));
        SendRefusal full = overflow == null ? null : new SendRefusal(ErrorCode.RESOURCE_EXHAUSTED, overflow.text());
        if (full == null && message.log != null) {
            full = checks.noRoom(message.log, null, () -> limits.admitBatch(destination, message.lane, 1));
        }
        if (full == null) {
            if (journal.nowMs() >= latest.fullAtMs + MEMORY_MS) {
                byDestination.remove(destination.id());
            }
            client.link.done(command.requestId());
            return;
        }
        onOverflow(destination, message);
        if (overflow == null || !overflow.blocks()) {
            client.link.failed(command.requestId(), full.code(), full.text());
        } else if (progress == null
                || !blocked.awaitCall(
                        new BlockedProducers.Block(
                                progress, client.link, destination, message.bytes, overflow.selective()),
                        command.requestId())) {
            client.link.failed(command.requestId(), ErrorCode.SEND_BLOCKED, full.text());
        }
    }
}
