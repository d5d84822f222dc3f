package io.corduroy.broker.state;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.record.BranchFields;
import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.transaction.CommitDecision;
import io.corduroy.broker.state.transaction.PreparedTransaction;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.broker.state.transaction.XaBranchTable;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ClientInstanceId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The durable state of two-phase commit: prepared transactions and their detached clients, commits that participants
 * must learn of, and denied transactions. A transaction is denied, and can never commit here, if this partition
 * reported a rollback before it knew the transaction.
 */
public final class TwoPhaseCommitState {
    /**
     * Number of recent denials to keep. A denial matters only from a participant's query until the client's late first
     * request. If it is evicted before that, the other partitions reject the client.
     */
    static final int DENIED_AT_MOST = 1_024;

    /** All undecided transactions, prepared or not. */
    private final NumberMap<Transaction> open;

    private final ClientTable attachments;
    /** Detached clients that still have a prepared transaction. */
    final NumberMap<ClientState> departed = new NumberMap<>();

    private final NumberMap<CommitDecision> decisions = new NumberMap<>();
    private final Map<TransactionName, CommitDecision> decisionsByName = new HashMap<>(); // for look-ups only
    private final Set<TransactionName> denied = new LinkedHashSet<>(); // oldest first

    private final XaBranchTable branches = new XaBranchTable();

    TwoPhaseCommitState(NumberMap<Transaction> open, ClientTable attachments) {
        this.open = open;
        this.attachments = attachments;
    }

    // Applying

    void applyPrepared(ByteBuffer record) {
        Transaction transaction = open.get(Varints.get(record));
        int coordinator = Varints.getInt(record);
        List<Integer> others = partitions(record);
        if (transaction != null) {
            transaction.prepare(
                    coordinator == 0
                            ? PreparedTransaction.decidesItself(others)
                            : PreparedTransaction.decidedBy(coordinator));
        }
    }

    /** @param isPartial called once the common fields of the record or checkpoint item are read */
    void applyBranchPrepared(ByteBuffer record, BooleanSupplier isPartial) {
        Transaction transaction = open.get(Varints.get(record));
        long timeMs = Varints.get(record);
        List<Integer> others = partitions(record);
        BranchId branch = BranchFields.get(record);
        if (transaction != null) {
            transaction.prepare(
                    isPartial.getAsBoolean()
                            ? PreparedTransaction.ofPartOfBranch(branch, others, timeMs)
                            : PreparedTransaction.ofBranch(branch, others, timeMs));
            branches.onPrepared(branch, transaction);
        }
    }

    static List<Integer> partitions(ByteBuffer in) {
        int count = Varints.getInt(in);
        if (count > in.remaining()) {
            throw new MalformedRecordException(count + " partitions in " + in.remaining() + " bytes");
        }
        List<Integer> partitions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            partitions.add(Varints.getInt(in));
        }
        return partitions;
    }

    void applyForgotten(ByteBuffer record) {
        for (int left = Varints.getInt(record); left > 0; left--) {
            CommitDecision decision = decisions.remove(Varints.get(record));
            if (decision != null) {
                decisionsByName.remove(decision.name());
            }
        }
    }

    void applyDenied(ByteBuffer record) {
        TransactionName name = name(record);
        ClientState client = attachments.client(name.instance());
        if (client != null) {
            client.remember(name.session(), name.number(), false);
        }
        deny(name); // also for an attached client: it may be detached and attach again
    }

    static TransactionName name(ByteBuffer in) {
        return new TransactionName(
                new ClientInstanceId(in.getLong(), in.getLong()), Varints.getInt(in), Varints.get(in));
    }

    void deny(TransactionName name) {
        denied.add(name);
        if (denied.size() > DENIED_AT_MOST) {
            denied.remove(denied.iterator().next());
        }
    }

    void remember(CommitDecision decision) {
        decisions.put(decision.transaction(), decision);
        decisionsByName.put(decision.name(), decision);
    }

    /** Whether a detached client's transaction awaits an external decision; if so, the client is kept as departed. */
    boolean outlivesItsClient(Transaction transaction) {
        PreparedTransaction prepared = transaction.prepared();
        if (prepared == null || !prepared.isDecidedByOthers()) {
            return false;
        }
        departed.put(transaction.client().number(), transaction.client());
        return true;
    }

    void onEnded(Transaction transaction, boolean committed) {
        PreparedTransaction prepared = transaction.prepared();
        if (prepared == null) {
            return;
        }
        if (committed && prepared.isDecidedHere() && !prepared.others().isEmpty()) {
            remember(new CommitDecision(transaction.id(), transaction.name(), prepared.others()));
        }
        ClientState client = transaction.client();
        if (departed.get(client.number()) != null && !hasTransaction(client)) {
            departed.remove(client.number());
        }
    }

    private boolean hasTransaction(ClientState client) {
        boolean[] found = new boolean[1];
        open.forEach(each -> found[0] |= each.client() == client);
        return found[0];
    }

    // Queries

    /** The XA branches. */
    public XaBranchTable branches() {
        return branches;
    }

    /** A commit that this partition coordinated and that not all participants have acknowledged. */
    public @Nullable CommitDecision decision(TransactionName name) {
        return decisionsByName.get(name);
    }

    /** All such commits, by transaction ID. */
    public NumberMap<CommitDecision> decisions() {
        return decisions;
    }

    /** Whether a transaction must never be committed here. */
    public boolean isDenied(TransactionName name) {
        return denied.contains(name);
    }

    /** Whether the client of a prepared transaction has detached. */
    public boolean isLeftBehind(Transaction transaction) {
        return departed.get(transaction.client().number()) != null;
    }

    void forEachDenied(Consumer<TransactionName> visitor) {
        denied.forEach(visitor);
    }
}
