package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.server.cluster.Topology;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** Widens and deletes streams. */
record TopicAdministration(Topology topology) {

    /** Spreading a topic over the log partitions visits their destinations, and creates up to 64 more. */
    static final int PARALLEL_LAYOUTS = 4;

    CompletableFuture<CreatePartitionsResponseData> createPartitions(Call call, CreatePartitionsRequestData request) {
        return EntryOutcomes.of(
                        call,
                        PARALLEL_LAYOUTS,
                        request.topics(),
                        topic -> widen(call, topic, request.validateOnly()),
                        (topic, error) -> new CreatePartitionsTopicResult()
                                .setName(topic.name())
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message()))
                .thenApply(new CreatePartitionsResponseData()::setResults);
    }

    private CompletableFuture<Void> widen(Call call, CreatePartitionsTopic wanted, boolean validateOnly) {
        return TopicResolver.find(call, wanted.name()).thenCompose(topic -> {
            requirePartitions(wanted.count(), topic.partitionCount() + 1);
            if (wanted.assignments() != null && !wanted.assignments().isEmpty()) {
                ReplicaAssignments.requireHarmless(
                        wanted.assignments().stream()
                                .map(CreatePartitionsAssignment::brokerIds)
                                .toList(),
                        wanted.count() - topic.partitionCount(),
                        topology.partitions());
            }
            return validateOnly
                    ? Futures.done()
                    : TopicResolver.change(
                            call,
                            AdminVerb.TOPIC_ALTER,
                            topic.name(),
                            Map.of(DestinationSetting.PARTITIONS.key(), String.valueOf(wanted.count())));
        });
    }

    static void requirePartitions(int count, int min) {
        if (count < min || count > QueueLayout.MAX_QUEUE_PARTITIONS) {
            throw Errors.INVALID_PARTITIONS.exception("the number of partitions is " + count + "; it must be at least "
                    + min + " and at most " + QueueLayout.MAX_QUEUE_PARTITIONS);
        }
    }
}
