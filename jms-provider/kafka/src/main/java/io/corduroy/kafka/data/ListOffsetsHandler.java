package io.corduroy.kafka.data;

import io.corduroy.kafka.api.ApiHandler;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Finds the first offset, the end offset, or the first offset at or after a time. */
final class ListOffsetsHandler implements ApiHandler<ListOffsetsRequestData> {

    @Override
    public CompletableFuture<ListOffsetsResponseData> handle(Call call, ListOffsetsRequestData request) {
        return Futures.throttled(
                        call,
                        request.topics(),
                        topic -> Futures.throttled(
                                        call, topic.partitions(), partition -> find(call, topic.name(), partition))
                                .thenApply(new ListOffsetsTopicResponse().setName(topic.name())::setPartitions))
                .thenApply(new ListOffsetsResponseData()::setTopics);
    }

    private static CompletableFuture<ListOffsetsPartitionResponse> find(
            Call call, String topic, ListOffsetsPartition wanted) {
        ListOffsetsPartitionResponse result =
                new ListOffsetsPartitionResponse().setPartitionIndex(wanted.partitionIndex());
        if (wanted.timestamp() < ListOffsetsRequest.EARLIEST_TIMESTAMP) {
            return CompletableFuture.completedFuture(result.setErrorCode(Errors.UNSUPPORTED_VERSION.code()));
        }
        return OpenShares.open(call, topic, wanted.partitionIndex())
                .thenCompose(share -> call.session()
                        .request(
                                share.logPartition(),
                                ServerFrame.OffsetFound.class,
                                id -> new ClientFrame.FindOffset(
                                        share.logPartition(), id, share.destinationId(), wanted.timestamp())))
                .handle((found, failure) -> failure == null
                        ? result.setOffset(found.offset()).setTimestamp(found.timestampMs())
                        : result.setErrorCode(OpenShares.onFailure(call, topic, failure)
                                .error()
                                .code()));
    }
}
