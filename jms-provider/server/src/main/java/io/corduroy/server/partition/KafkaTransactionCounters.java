package io.corduroy.server.partition;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.kafka.TransactionalIds;
import io.corduroy.protocol.transaction.TransactionView;
import io.corduroy.server.metrics.KafkaTransactionSnapshot;

/**
 * Samples the Kafka transactions of a partition. The engine's counters restart with each leadership, so these add up the
 * increases. Only a leader reports, which makes the sum over all nodes correct.
 */
final class KafkaTransactionCounters {
    private long epoch = -1;
    private long earlierCommits;
    private long earlierAborts;
    private KafkaTransactionSnapshot last = KafkaTransactionSnapshot.NONE;

    KafkaTransactionSnapshot sample(PartitionState state, boolean leading, long nowMs) {
        if (!leading) {
            return new KafkaTransactionSnapshot(0, 0, last.commits(), last.aborts());
        }
        if (state.epoch() != epoch) {
            epoch = state.epoch();
            earlierCommits = last.commits();
            earlierAborts = last.aborts();
        }
        TransactionalIds ids = state.transactionalIds();
        long oldestMs =
                ids.unfinished().stream().mapToLong(TransactionView::startedMs).reduce(nowMs, Math::min);
        last = new KafkaTransactionSnapshot(
                ids.unfinished().size(),
                nowMs - oldestMs,
                earlierCommits + ids.commits(),
                earlierAborts + ids.aborts());
        return last;
    }
}
