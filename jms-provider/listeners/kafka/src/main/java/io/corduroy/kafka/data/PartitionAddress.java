package io.corduroy.kafka.data;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.topic.LeaderEpochs;
import io.corduroy.kafka.topic.Topic;
import io.corduroy.protocol.frame.ClientFrame.FindOffset;
import io.corduroy.protocol.frame.ServerFrame.OffsetFound;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;

/**
 * A Kafka partition as native frames address it.
 *
 * @param firstEpoch see {@link Topic#firstEpoch}
 */
record PartitionAddress(int logPartition, int destinationId, Uuid topicId, int firstEpoch) {

    int leaderEpoch(Call call) {
        return LeaderEpochs.of(call.session().image(), firstEpoch);
    }

    /** Asks the leader for the offset of a timestamp; see {@link FindOffset}. */
    CompletableFuture<OffsetFound> findOffset(Call call, long timestampMs, boolean uncommitted) {
        return call.session()
                .request(
                        logPartition,
                        OffsetFound.class,
                        id -> new FindOffset(logPartition, id, destinationId, timestampMs, uncommitted));
    }
}
