package io.corduroy.kafka.data;

import io.corduroy.kafka.api.ApiHandler;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.topic.LeaderEpochs;
import io.corduroy.protocol.stream.Streams;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Finds the first offset, the end offset, the first offset at or after a time, or that with the highest timestamp. */
final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequestData> {

    private static final int FIRST_EPOCH_VERSION = 4;

    @Override
    public CompletableFuture<ListOffsetsResponseData> handle(Call call, ListOffsetsRequestData request) {
        boolean uncommitted = request.isolationLevel() == IsolationLevel.READ_UNCOMMITTED.id();
        return Futures.throttled(
                        call,
                        request.topics(),
                        topic -> Futures.throttled(
                                        call,
                                        topic.partitions(),
                                        partition -> find(call, topic.name(), partition, uncommitted))
                                .thenApply(new ListOffsetsTopicResponse().setName(topic.name())::setPartitions))
                .thenApply(new ListOffsetsResponseData()::setTopics);
    }

    private static CompletableFuture<ListOffsetsPartitionResponse> find(
            Call call, String topic, ListOffsetsPartition wanted, boolean uncommitted) {
        ListOffsetsPartitionResponse result =
                new ListOffsetsPartitionResponse().setPartitionIndex(wanted.partitionIndex());
        long timestampMs = searchFor(wanted.timestamp());
        if (timestampMs < Streams.HIGHEST_TIMESTAMP) {
            return CompletableFuture.completedFuture(result.setErrorCode(Errors.UNSUPPORTED_VERSION.code()));
        }
        return OpenStreamPartitions.use(
                        call,
                        topic,
                        wanted.partitionIndex(),
                        wanted.currentLeaderEpoch(),
                        queuePartition -> queuePartition
                                .findOffset(call, timestampMs, uncommitted)
                                .thenApply(found ->
                                        isOfRemoteStorage(wanted.timestamp()) || found.offset() == Streams.NOT_FOUND
                                                ? result
                                                : result.setOffset(found.offset())
                                                        .setTimestamp(found.timestampMs())
                                                        .setLeaderEpoch(
                                                                call.version() < FIRST_EPOCH_VERSION
                                                                        ? LeaderEpochs.NONE
                                                                        : queuePartition.leaderEpoch(call))))
                .exceptionally(failure -> result.setErrorCode(OpenStreamPartitions.onFailure(call, topic, failure)
                        .error()
                        .code()));
    }

    /** All records are local. A question about remote storage has no result, but the same errors as any other. */
    private static long searchFor(long timestamp) {
        return timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP || isOfRemoteStorage(timestamp)
                ? Streams.EARLIEST
                : timestamp;
    }

    private static boolean isOfRemoteStorage(long timestamp) {
        return timestamp == ListOffsetsRequest.LATEST_TIERED_TIMESTAMP
                || timestamp == ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP;
    }
}
