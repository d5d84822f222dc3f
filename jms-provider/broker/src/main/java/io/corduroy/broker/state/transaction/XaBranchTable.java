package io.corduroy.broker.state.transaction;

import io.corduroy.broker.record.BranchFields;
import io.corduroy.broker.record.Varints;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The durable state of the XA branches that this partition coordinates: prepared transactions and recent outcomes. A
 * heuristic outcome is kept until it is explicitly forgotten, because the transaction manager must learn of it. An
 * ordinary outcome is needed only if the response was lost.
 */
public final class XaBranchTable {
    /** Number of recent ordinary outcomes to keep. */
    static final int OUTCOMES_AT_MOST = 1_024;

    /** For look-ups only; each list is sorted by transaction ID. */
    private final Map<BranchId, List<Transaction>> prepared = new HashMap<>();

    private final Map<BranchId, Outcome> outcomes = new LinkedHashMap<>(); // oldest first
    private final Map<BranchId, Outcome> heuristic = new LinkedHashMap<>(); // oldest first
    /** The users of prepared and heuristically decided branches. */
    public final Map<BranchId, String> owners = new LinkedHashMap<>();

    /**
     * The outcome of a branch.
     *
     * @param number the ID of one of its transactions, which is unique to the branch
     */
    public record Outcome(BranchId branch, long number, BranchState state) {}

    // Applying

    public void onPrepared(BranchId branch, Transaction transaction) {
        List<Transaction> parts = prepared.computeIfAbsent(branch, name -> new ArrayList<>(1));
        parts.add(transaction);
        if (!transaction.client().user.isEmpty()) {
            owners.putIfAbsent(branch, transaction.client().user);
        }
        parts.sort(Comparator.comparingLong(Transaction::id));
    }

    /** Removes and returns the transactions prepared under a branch, sorted by ID. */
    public List<Transaction> take(BranchId branch) {
        List<Transaction> parts = prepared.remove(branch);
        return parts == null ? List.of() : parts;
    }

    public void remember(Outcome outcome) {
        if (outcome.state().isHeuristic()) {
            heuristic.put(outcome.branch(), outcome);
            return;
        }
        owners.remove(outcome.branch());
        outcomes.remove(outcome.branch());
        outcomes.put(outcome.branch(), outcome);
        if (outcomes.size() > OUTCOMES_AT_MOST) {
            outcomes.remove(outcomes.keySet().iterator().next());
        }
    }

    public void applyForgotten(ByteBuffer record) {
        BranchId branch = BranchFields.get(record);
        if (heuristic.remove(branch) != null) {
            owners.remove(branch);
        }
    }

    public static Outcome outcome(ByteBuffer in) {
        BranchState state = BranchFields.state(in);
        long number = Varints.get(in);
        return new Outcome(BranchFields.get(in), number, state);
    }

    // Queries

    /** The user who prepared a branch; empty if none is recorded. */
    public String owner(BranchId branch) {
        return owners.getOrDefault(branch, "");
    }

    public BranchState state(BranchId branch) {
        Outcome outcome = heuristic.get(branch);
        if (prepared.containsKey(branch)) {
            return BranchState.PREPARED;
        }
        outcome = outcome == null ? outcomes.get(branch) : outcome;
        return outcome == null ? BranchState.UNKNOWN : outcome.state();
    }

    /** The transactions that are prepared under a branch. */
    public List<Transaction> prepared(BranchId branch) {
        return prepared.getOrDefault(branch, List.of());
    }

    /** The heuristic outcome of a branch; null if there is none or it was forgotten. */
    public @Nullable Outcome heuristic(BranchId branch) {
        return heuristic.get(branch);
    }

    public int heuristicCount() {
        return heuristic.size();
    }

    /** Visits the heuristic outcomes, oldest first. */
    public void forEachHeuristic(Consumer<Outcome> visitor) {
        heuristic.values().forEach(visitor);
    }

    public void forEachOutcome(Consumer<Outcome> visitor) {
        outcomes.values().forEach(visitor);
        heuristic.values().forEach(visitor);
    }
}
