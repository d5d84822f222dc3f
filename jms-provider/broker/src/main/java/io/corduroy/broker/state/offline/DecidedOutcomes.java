package io.corduroy.broker.state.offline;

import io.corduroy.broker.collection.RangesByKey;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.kafka.JoinedProducer;
import io.corduroy.broker.state.transaction.PreparedTransaction;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.protocol.transaction.TransactionState;
import io.corduroy.protocol.transaction.TransactionView;
import io.corduroy.protocol.value.BranchId;
import java.util.List;
import java.util.Optional;

/**
 * What coordinators have decided about transactions that a participant still has open.
 *
 * @param logs all of a site, partition 1 first
 */
record DecidedOutcomes(List<OfflineLog> logs) {
    private PartitionState stateOf(int partition) {
        return logs.get(partition - 1).state;
    }

    boolean isCommitted(Transaction part) {
        PreparedTransaction prepared = part.prepared();
        return prepared != null
                && !prepared.isDecidedHere()
                && stateOf(prepared.coordinator()).preparations.decision(part.name()) != null;
    }

    /** The XA branch that it is prepared in, if that is undecided. */
    Optional<BranchId> branchOf(Transaction part) {
        PreparedTransaction prepared = part.prepared();
        if (prepared == null || prepared.isDecidedHere()) {
            return Optional.ofNullable(prepared).map(PreparedTransaction::branch);
        }
        return stateOf(prepared.coordinator())
                .transactions()
                .select(each -> each.name().equals(part.name()))
                .stream()
                .findFirst()
                .map(Transaction::prepared)
                .map(PreparedTransaction::branch);
    }

    /** By stream, the offsets of Kafka transactions that are open or aborted. */
    RangesByKey uncommittedOffsets(PartitionState state) {
        RangesByKey offsets = new RangesByKey();
        for (JoinedProducer joined : state.joinedProducers().open()) {
            TransactionView view =
                    stateOf(joined.coordinator()).transactionalIds().unfinished(joined.producerId());
            if (view == null || view.number() != joined.number() || view.state() != TransactionState.PREPARE_COMMIT) {
                joined.ranges.values().forEach(ranges -> ranges.addTo(offsets));
            }
        }
        state.joinedProducers().stable.decided.stream()
                .filter(each -> !each.committed())
                .forEach(each -> each.ranges().addTo(offsets));
        return offsets;
    }
}
