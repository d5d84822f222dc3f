package io.corduroy.broker.storage;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.transaction.PreparedTransaction;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the XA branches that a backup or a mirror's cut has caught during their prepare. A client prepares all partitions
 * at once, so the coordinator may have the branch while a participant lacks its part. It prepares several associations
 * one after the other, so the last may be missing. The transaction manager may have decided to commit after the cut, and
 * its recovery would then commit half of the branch.
 */
public final class IncompleteBranches {

    private static final Logger LOG = LoggerFactory.getLogger(IncompleteBranches.class);

    /** A client prepares the next association within this time, even across a failover. */
    private static final long RECENT_MS = 10_000;

    private final Set<ClientInstanceId> withUnpreparedWork = new HashSet<>();
    private long endMs;

    /** By partition, starting with the first. */
    private final List<Map<TransactionName, PreparedTransaction>> prepared = new ArrayList<>();

    /** Adds the next partition at the cut. The state is not kept. */
    public void add(PartitionState state) {
        Map<TransactionName, PreparedTransaction> parts = new LinkedHashMap<>();
        state.transactions().forEach(transaction -> {
            PreparedTransaction part = transaction.prepared();
            if (part != null) {
                parts.put(transaction.name(), part);
            } else {
                withUnpreparedWork.add(transaction.name().instance());
            }
        });
        prepared.add(parts);
        endMs = Math.max(endMs, state.appliedMs());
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

    /** Those of all coordinators. */
    public Set<BranchId> all() {
        Set<BranchId> all = new LinkedHashSet<>();
        for (int coordinator = 1; coordinator <= prepared.size(); coordinator++) {
            all.addAll(of(coordinator));
        }
        return all;
    }

    /**
     * The branches that look complete and may not be. Below protocol version 3 or cluster level 3, nothing says that another
     * association follows, and unprepared work has no XID. A rollback on suspicion would destroy complete branches.
     */
    public Set<BranchId> suspects() {
        Set<BranchId> suspects = new LinkedHashSet<>();
        Set<BranchId> certain = all();
        prepared.forEach(parts -> parts.forEach((name, part) -> {
            BranchId branch = part.branch();
            if (branch != null && part.isPartial()) {
                certain.add(branch);
            } else if (branch != null
                    && (endMs - part.timeMs() < RECENT_MS || withUnpreparedWork.contains(name.instance()))) {
                suspects.add(branch);
            }
        }));
        suspects.removeAll(certain);
        return suspects;
    }

    public void warnOfSuspects() {
        for (BranchId branch : suspects()) {
            LOG.warn(
                    "a prepared XA branch may lack joined or resumed work, if its client or cluster level is of an earlier release; check it before its transaction manager reconnects: branch={}",
                    branch);
        }
    }

    private boolean isPreparedOn(int partition, TransactionName name) {
        return partition >= 1
                && partition <= prepared.size()
                && prepared.get(partition - 1).containsKey(name);
    }
}
