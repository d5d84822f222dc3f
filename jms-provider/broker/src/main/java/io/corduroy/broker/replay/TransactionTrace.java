package io.corduroy.broker.replay;

import io.corduroy.broker.index.BatchSpan;
import io.corduroy.broker.record.BranchFields;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Adds to a trace how its transactions were prepared and how they ended. */
final class TransactionTrace implements LogScan.Visitor {
    private final PartitionState state;
    private final TraceEvents events;
    private final Set<Long> undecided;
    private final Set<Long> rolledBack = new TreeSet<>();
    private final Map<Long, Long> clients = new TreeMap<>();
    private final Map<Long, String> owners = new TreeMap<>();
    private final Map<Long, BranchId> branches = new TreeMap<>();

    TransactionTrace(PartitionState state, TraceEvents events) {
        this.state = state;
        this.events = events;
        this.undecided = events.transactions();
    }

    List<BatchSpan> spans() {
        return undecided.stream()
                .flatMap(id -> state.traceIndex().ofTransaction(id).stream())
                .toList();
    }

    /** Whether a transaction is known to be rolled back or still open. */
    boolean isIneffective(long id) {
        return rolledBack.contains(id) || state.transactions().get(id) != null;
    }

    @Override
    public void visit(RecordBatch batch, int index, int type) {
        ByteBuffer in = batch.record(index).position(1);
        switch (type) {
            case RecordType.TRANSACTION_BEGUN -> onBegun(in);
            case RecordType.TRANSACTION_PREPARED, RecordType.BRANCH_PREPARED -> onPrepared(batch, index, type, in);
            case RecordType.TRANSACTION_COMMITTED -> end(batch, index, Varints.get(in), true, "");
            case RecordType.TRANSACTION_ABORTED -> end(batch, index, Varints.get(in), false, "");
            case RecordType.BRANCH_DECIDED -> {
                BranchState outcome = BranchFields.state(in);
                long unprepared = Varints.get(in);
                BranchId branch = BranchFields.get(in);
                for (long id : List.copyOf(undecided)) {
                    if (id == unprepared || branch.equals(branches.get(id))) {
                        end(
                                batch,
                                index,
                                id,
                                outcome.isCommitted(),
                                (outcome.isHeuristic() ? "by an operator, " : "") + "XA branch " + branch);
                    }
                }
            }
            case RecordType.CLIENT_DETACHED -> {
                long client = Varints.get(in);
                clients.forEach((id, owner) -> {
                    if (owner == client) {
                        end(batch, index, id, false, "its connection ended");
                    }
                });
            }
            default -> {}
        }
    }

    private void onBegun(ByteBuffer in) {
        long id = Varints.get(in);
        if (undecided.contains(id)) {
            long number = Varints.get(in);
            clients.put(id, number);
            ClientState client = state.clients().get(number);
            owners.put(
                    id,
                    client == null
                            ? ""
                            : "transaction " + client.instance() + "/" + Varints.get(in) + "/" + Varints.get(in));
        }
    }

    private void onPrepared(RecordBatch batch, int index, int type, ByteBuffer in) {
        long id = Varints.get(in);
        if (!undecided.contains(id)) {
            return;
        }
        long coordinatorOrTime = Varints.get(in);
        if (coordinatorOrTime != 0) {
            clients.remove(id); // it outlives its connection
        }
        String detail = "spans several partitions";
        if (type == RecordType.BRANCH_PREPARED) {
            for (int others = Varints.getInt(in); others > 0; others--) {
                Varints.get(in);
            }
            branches.put(id, BranchFields.get(in));
            detail = "XA branch " + branches.get(id);
        }
        events.add("prepared", detail).at(batch, index).in(id);
    }

    private void end(RecordBatch batch, int index, long id, boolean committed, String detail) {
        if (undecided.remove(id)) {
            events.add(committed ? "committed" : "rolled-back", detail.isEmpty() ? owners.getOrDefault(id, "") : detail)
                    .at(batch, index)
                    .in(id);
            if (!committed) {
                rolledBack.add(id);
            }
        }
    }

    /** Reports the transactions whose end was not found. */
    void finish() {
        for (long id : undecided) {
            if (state.transactions().get(id) != null) {
                events.add("undecided", owners.getOrDefault(id, "")).in(id);
            } else {
                events.add("unknown", "the transaction has ended, but the log no longer has its outcome")
                        .in(id);
            }
        }
    }
}
