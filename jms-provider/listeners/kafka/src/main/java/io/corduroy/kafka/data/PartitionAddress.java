package io.corduroy.kafka.data;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.topic.LeaderEpochs;
import io.corduroy.kafka.topic.Topic;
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
}
