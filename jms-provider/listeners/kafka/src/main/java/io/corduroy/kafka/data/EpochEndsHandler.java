package io.corduroy.kafka.data;

import io.corduroy.kafka.api.ApiHandler;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.protocol.stream.Streams;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;

/**
 * OffsetForLeaderEpoch, by which a consumer asks a new leader whether its position has been truncated. Consumers read only
 * committed records, so a failover truncates none. The end offset of an earlier epoch is not recorded, and any guess could make a
 * consumer of a restored or re-created topic skip records. So only the current epoch has an end. For any other, the consumer
 * keeps its position, and its next Fetch tells it whether that is out of range.
 */
final class EpochEndsHandler implements ApiHandler<OffsetForLeaderEpochRequestData> {

    private static final long NO_END = Long.MAX_VALUE;

    @Override
    public CompletableFuture<OffsetForLeaderEpochResponseData> handle(
            Call call, OffsetForLeaderEpochRequestData request) {
        return Futures.throttled(
                        call,
                        request.topics(),
                        topic -> Futures.throttled(
                                        call, topic.partitions(), partition -> find(call, topic.topic(), partition))
                                .thenApply(new OffsetForLeaderTopicResult().setTopic(topic.topic())::setPartitions))
                .thenApply(topics -> {
                    OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
                    KeyedLists.fill(
                            response.topics(),
                            topics,
                            OffsetForLeaderTopicResult::topic,
                            OffsetForLeaderTopicResult::setTopic);
                    return response;
                });
    }

    private static CompletableFuture<EpochEndOffset> find(Call call, String topic, OffsetForLeaderPartition wanted) {
        EpochEndOffset result = new EpochEndOffset().setPartition(wanted.partition());
        int epoch = wanted.leaderEpoch();
        return OpenStreamPartitions.use(
                        call,
                        topic,
                        wanted.partition(),
                        wanted.currentLeaderEpoch(),
                        queuePartition -> queuePartition
                                .findOffset(call, Streams.LATEST, true)
                                .thenApply(found -> epoch < 0
                                        ? result
                                        : result.setLeaderEpoch(epoch)
                                                .setEndOffset(
                                                        epoch == queuePartition.leaderEpoch(call)
                                                                ? found.endOffset()
                                                                : NO_END)))
                .exceptionally(failure -> result.setErrorCode(OpenStreamPartitions.onFailure(call, topic, failure)
                        .error()
                        .code()));
    }
}
