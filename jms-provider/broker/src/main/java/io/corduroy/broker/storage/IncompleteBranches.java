package io.corduroy.broker.storage;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.Prepared;
import io.corduroy.broker.state.TransactionName;
import io.corduroy.protocol.BranchId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the XA branches that a backup or a mirror's cut has caught during their prepare. A client prepares all partitions
 * at once, so the coordinator may have the branch while a participant lacks its part. It prepares several associations
 * one after the other, so the last may be missing. The transaction manager may have decided to commit after the cut, and
 * its recovery would then commit half of the branch.
 */
public final class IncompleteBranches {

    /** By partition, starting with the first. */
    private final List<Map<TransactionName, Prepared>> prepared = new ArrayList<>();

    /** Adds the next partition at the cut. The state is not kept. */
    public void add(PartitionState state) {
        Map<TransactionName, Prepared> parts = new LinkedHashMap<>();
        state.transactions().forEach(transaction -> {
            Prepared part = transaction.prepared();
            if (part != null) {
                parts.put(transaction.name(), part);
            }
        });
        prepared.add(parts);
    }

    /** Those that a partition coordinates. No participant ends its part before the coordinator has decided. */
    public Set<BranchId> of(int coordinator) {
        Set<BranchId> incomplete = new LinkedHashSet<>();
        Set<BranchId> withoutLast = new LinkedHashSet<>();
        Set<BranchId> withLast = new HashSet<>();
        prepared.get(coordinator - 1).forEach((name, part) -> {
            BranchId branch = part.branch();
            if (branch == null) {
                return;
            }
            (part.isPartial() ? withoutLast : withLast).add(branch);
            if (!part.others().stream().allMatch(other -> isPreparedOn(other, name))) {
                incomplete.add(branch);
            }
        });
        withoutLast.removeAll(withLast);
        incomplete.addAll(withoutLast);
        return incomplete;
    }

    private boolean isPreparedOn(int partition, TransactionName name) {
        return partition >= 1
                && partition <= prepared.size()
                && prepared.get(partition - 1).containsKey(name);
    }
}
