package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.DecidedOperation;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.operation.OperationPlan;
import io.corduroy.protocol.value.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Orders and decides the operations on the destinations whose home this partition is. An undecided operation exists only
 * in this leader's memory, so it ends with the leader or with the link of its requester. A decided one is in the log, and
 * every later leader continues it.
 */
final class OperationCoordinator {
    private static final int MAX_OPERATIONS = 4_096;
    private static final int LOCK_WAIT_MS = 15_000;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final PartitionEffects shell;
    private final List<Waiter> waiters = new ArrayList<>();
    private final Map<String, Undecided> undecided = new LinkedHashMap<>();
    /** From the append of the decision until the end is applied. */
    private final Map<String, OperationRun> runs = new LinkedHashMap<>();

    private long begun;

    private record Waiter(String lock, AttachedClient.LinkSide link, long requestId, long deadlineMs) {}

    private record Undecided(String lock, AttachedClient.LinkSide link) {}

    OperationCoordinator(int partition, PartitionState state, Journal journal, PartitionEffects shell) {
        this.partition = partition;
        this.state = state;
        this.journal = journal;
        this.shell = shell;
    }

    void begin(String lock, AttachedClient.LinkSide link, long requestId) throws RequestRefused {
        if (waiters.size() + undecided.size() + runs.size() >= MAX_OPERATIONS) {
            throw new RequestRefused(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "partition " + partition + " has " + MAX_OPERATIONS + " unfinished operations; try again");
        }
        waiters.add(new Waiter(lock, link, requestId, journal.nowMs() + LOCK_WAIT_MS));
    }

    void cancel(String id) {
        undecided.remove(id);
    }

    void decide(String id, OperationPlan plan, AttachedClient.LinkSide link, long requestId) throws RequestRefused {
        Undecided open = undecided.remove(id);
        if (open == null) {
            throw new RequestRefused(
                    ErrorCode.TRANSACTION_UNKNOWN,
                    "the operation was interrupted by a failover and has changed nothing; try again");
        }
        DecidedOperation operation = new DecidedOperation(id, open.lock(), plan);
        ByteBuffer record = operation.decided();
        OperationSteps.requireFit(record, journal);
        journal.append(record);
        add(operation).reportTo(link, requestId);
    }

    private OperationRun add(DecidedOperation operation) {
        OperationRun run = new OperationRun(partition, operation, journal, shell, () -> {
            journal.append(DecidedOperation.ended(operation.id()));
            journal.whenApplied(() -> runs.remove(operation.id()));
        });
        runs.put(operation.id(), run);
        return run;
    }

    /** A former leader does not know the operations of its successor, so only a current one may report an end. */
    void status(String id, AttachedClient.LinkSide link, long requestId) {
        if (undecided.containsKey(id)
                || runs.containsKey(id)
                || state.operations().isDecided(id)) {
            link.send(new ServerFrame.Rows(partition, requestId, List.of(Map.of(OperationCall.ID, id))));
        } else {
            journal.append(DecidedOperation.leadershipProof());
            journal.doneWhenApplied(link, requestId);
        }
    }

    /** Called on every turn of the leader. */
    void run() {
        if (!undecided.isEmpty()) {
            undecided.values().removeIf(each -> !each.link().isOpen());
        }
        if (!state.operations().decided().isEmpty()) {
            for (DecidedOperation each : List.copyOf(state.operations().decided())) {
                OperationRun run = runs.get(each.id());
                (run == null ? add(each) : run).advance();
            }
        }
        if (!waiters.isEmpty()) {
            Set<String> locks = new HashSet<>();
            undecided.values().forEach(each -> locks.add(each.lock()));
            runs.values().forEach(each -> locks.add(each.lock()));
            waiters.removeIf(each -> admit(each, locks));
        }
    }

    private boolean admit(Waiter waiter, Set<String> locks) {
        if (!waiter.link().isOpen()) {
            return true;
        }
        if (waiter.lock().isEmpty() || locks.add(waiter.lock())) {
            // The time keeps IDs apart when a restore repeats an epoch.
            String id = partition + "-" + state.epoch() + "-" + Long.toHexString(journal.wallClockMs()) + "-" + ++begun;
            undecided.put(id, new Undecided(waiter.lock(), waiter.link()));
            waiter.link()
                    .send(new ServerFrame.Rows(partition, waiter.requestId(), List.of(Map.of(OperationCall.ID, id))));
            return true;
        }
        if (journal.nowMs() < waiter.deadlineMs()) {
            return false;
        }
        waiter.link()
                .failed(
                        waiter.requestId(),
                        ErrorCode.IN_USE,
                        "an earlier change of " + waiter.lock()
                                + " has not finished; check \"corduroy cluster status\", then try again");
        return true;
    }

    long nextDueMs() {
        long dueMs = waiters.isEmpty() ? Long.MAX_VALUE : waiters.get(0).deadlineMs();
        for (OperationRun each : runs.values()) {
            dueMs = Math.min(dueMs, each.nextDueMs());
        }
        return dueMs;
    }
}
