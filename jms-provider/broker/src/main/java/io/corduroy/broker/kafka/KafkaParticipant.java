package io.corduroy.broker.kafka;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.group.GroupCoordinator;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.kafka.TransactionStep.Kind;
import io.corduroy.broker.limit.MemoryLimits;
import io.corduroy.broker.record.KafkaRecords;
import io.corduroy.broker.state.JoinedProducers;
import io.corduroy.broker.state.kafka.JoinedProducer;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.transaction.Caller;
import io.corduroy.protocol.transaction.TransactionError;
import io.corduroy.protocol.transaction.TransactionRequest.CommitOffsets;
import io.corduroy.protocol.transaction.TransactionResponse;
import io.corduroy.protocol.value.AppendStatus;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * This partition's part in Kafka transactions. It keeps at most one record per producer unapplied, batches aside, so it decides
 * on the applied state. What arrives meanwhile is repeated by its sender.
 */
final class KafkaParticipant {
    private static final long ASK_INTERVAL_MS = 5_000;

    /** A request with fewer offsets may use the reserve of the memory limit. */
    private static final int SMALL = 100;

    private final JoinedProducers joined;
    private final Journal journal;
    private final GroupCoordinator groups;
    private final MemoryLimits limits;
    private final TransactionStep.Sender sender;
    private final ConnectionOrder connections;
    private final Set<Long> busy = new HashSet<>();

    /** By producer ID, the numbers of the transactions that were open at the last look. */
    private Map<Long, Long> seenOpen = Map.of();

    private long nextAskMs = Long.MAX_VALUE;
    private boolean settling;

    KafkaParticipant(
            long memoryBytes,
            JoinedProducers joined,
            Journal journal,
            GroupCoordinator groups,
            MemoryLimits limits,
            TransactionStep.Sender sender) {
        this.joined = joined;
        this.journal = journal;
        this.groups = groups;
        this.limits = limits;
        this.sender = sender;
        this.connections = new ConnectionOrder(memoryBytes);
    }

    void onEpochStarted() {
        connections.onEpochStarted(journal.nowMs());
    }

    void onJoin(int coordinator, TransactionStep step) {
        long producerId = step.producerId();
        if (busy.contains(producerId)) {
            return;
        }
        Runnable confirm = () -> sender.send(coordinator, step.as(Kind.JOINED));
        long last = joined.lastNumber(producerId);
        if (last == step.number() && joined.open(producerId) != null) {
            confirm.run();
        } else if (last < step.number()
                && !journal.isReserveLow()
                && limits.admitToKafkaTransaction(JoinedProducers.PRODUCER_BYTES, true) == null) {
            append(
                    producerId,
                    KafkaRecords.joined(producerId, step.epoch(), step.number(), coordinator),
                    false,
                    confirm);
        }
    }

    void onOutcome(int coordinator, TransactionStep step) {
        long producerId = step.producerId();
        if (busy.contains(producerId)) {
            return;
        }
        Runnable confirm = () -> sender.send(coordinator, step.as(Kind.ENDED));
        JoinedProducer open = joined.open(producerId);
        long last = joined.lastNumber(producerId);
        if (last > step.number() || (last == step.number() && open == null)) {
            confirm.run();
            return;
        }
        boolean commit = step.kind() == Kind.COMMIT;
        if (commit && open != null && last == step.number()) {
            open.offsetsByGroup().forEach(groups::commitDecided);
        } else if (open != null && open.epoch() == step.epoch()) {
            connections.onAborted(producerId, journal.nowMs());
        }
        // Streams require fsync by default, whatever the node's durability.
        append(producerId, KafkaRecords.ended(producerId, step.epoch(), step.number(), commit), commit, confirm);
    }

    /** Returns the response, which the caller holds until everything appended is applied. */
    TransactionResponse commitOffsets(AttachedClient client, CommitOffsets request) {
        Caller caller = request.caller();
        GroupRequest commit = request.commit();
        if (busy.contains(caller.producerId())) {
            return TransactionResponse.of(TransactionError.CONCURRENT_TRANSACTIONS);
        }
        GroupError error = groups.checkInTransaction(client, commit);
        if (error != GroupError.NONE) {
            return TransactionResponse.of(error);
        }
        AppendStatus status = joined.check(caller.producerId(), caller.epoch());
        if (status != AppendStatus.STORED) {
            return TransactionResponse.of(
                    status == AppendStatus.STALE_EPOCH
                            ? TransactionError.PRODUCER_FENCED
                            : TransactionError.INVALID_TXN_STATE);
        }
        if (!connections.admits(caller.producerId(), caller, journal.nowMs())) {
            return TransactionResponse.of(TransactionError.STALE_CONNECTION);
        }
        if (connections.mustRepeat(caller)) {
            return TransactionResponse.of(TransactionError.CONCURRENT_TRANSACTIONS);
        }
        List<GroupOffset> offsets = commit.offsets();
        if (limits.admitToKafkaTransaction(JoinedProducers.bytesOf(offsets), offsets.size() < SMALL) != null) {
            return TransactionResponse.of(TransactionError.COORDINATOR_NOT_AVAILABLE);
        }
        return TransactionResponse.of(groups.addPending(
                commit,
                client.info.user(),
                distinct -> append(
                        caller.producerId(),
                        KafkaRecords.offsets(caller.producerId(), commit.group(), distinct),
                        false,
                        () -> {})));
    }

    private void append(long producerId, ByteBuffer record, boolean fsync, Runnable then) {
        journal.appendDecision(record, fsync);
        busy.add(producerId);
        journal.onceApplied(() -> {
            busy.remove(producerId);
            then.run();
        });
    }

    /** Settles the next portion of decided records, and asks about transactions that stay open. */
    void run(boolean pagingIsBehind) {
        if (joined.hasUnsettled() && !settling && !pagingIsBehind) {
            settling = true;
            journal.append(KafkaRecords.settled());
            journal.onceApplied(() -> settling = false);
        }
        if (journal.nowMs() >= nextAskMs) {
            nextAskMs = Long.MAX_VALUE;
            ask();
        }
        if (nextAskMs == Long.MAX_VALUE && !joined.open().isEmpty()) {
            nextAskMs = journal.nowMs() + ASK_INTERVAL_MS;
        }
    }

    private void ask() {
        Map<Long, Long> nowOpen = new HashMap<>();
        for (JoinedProducer each : joined.open()) {
            nowOpen.put(each.producerId(), each.number());
            if (seenOpen.getOrDefault(each.producerId(), 0L) == each.number()) {
                sender.send(
                        each.coordinator(),
                        new TransactionStep(Kind.ASK, each.producerId(), each.epoch(), each.number()));
            }
        }
        seenOpen = nowOpen;
    }

    long nextDueMs() {
        return nextAskMs;
    }
}
