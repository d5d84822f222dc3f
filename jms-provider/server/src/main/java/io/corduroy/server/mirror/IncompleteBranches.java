package io.corduroy.server.mirror;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.Prepared;
import io.corduroy.broker.state.TransactionName;
import io.corduroy.protocol.BranchId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the XA branches that a cut has caught during their prepare. A client prepares all partitions at once, so the
 * coordinator may have the branch while a participant lacks its part. It prepares several associations one after the
 * other, so the last may be missing. The transaction manager may have decided to commit after the cut, and its recovery
 * would then commit half of the branch.
 */
final class IncompleteBranches {

    private final List<PartitionState> states;
    private final List<Set<TransactionName>> prepared = new ArrayList<>();

    /** @param states of all partitions at one cut, partition 1 first */
    IncompleteBranches(List<PartitionState> states) {
        this.states = states;
        for (PartitionState state : states) {
            Set<TransactionName> names = new HashSet<>();
            state.transactions().forEach(transaction -> {
                if (transaction.prepared() != null) {
                    names.add(transaction.name());
                }
            });
            prepared.add(names);
        }
    }

    /** Those that a partition coordinates. No participant ends its part before the coordinator has decided. */
    Set<BranchId> of(int coordinator) {
        Set<BranchId> incomplete = new LinkedHashSet<>();
        Set<BranchId> withoutLast = new LinkedHashSet<>();
        Set<BranchId> withLast = new HashSet<>();
        states.get(coordinator - 1).transactions().forEach(transaction -> {
            Prepared part = transaction.prepared();
            BranchId branch = part == null ? null : part.branch();
            if (part == null || branch == null) {
                return;
            }
            (part.isPartial() ? withoutLast : withLast).add(branch);
            if (!part.others().stream().allMatch(other -> isPreparedOn(other, transaction.name()))) {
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
                && prepared.get(partition - 1).contains(name);
    }
}
