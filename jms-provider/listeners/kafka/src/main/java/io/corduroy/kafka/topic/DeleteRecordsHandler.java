package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.ApiHandler;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.FailureLog;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.value.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteRecordsResponse;

/** Deletes the records before an offset, with {@link AdminVerb#STREAM_TRIM}. It responds when the new start is committed. */
final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequestData> {

    /** Stands in for offsets that the verb cannot express, so that it checks rights and policy before the range. */
    private static final long OUT_OF_RANGE = 999_999_999_999_999_999L;

    @Override
    public CompletableFuture<DeleteRecordsResponseData> handle(Call call, DeleteRecordsRequestData request) {
        return Futures.throttled(
                        call,
                        1,
                        request.topics(),
                        topic -> Futures.throttled(
                                        call, topic.partitions(), partition -> trim(call, topic.name(), partition))
                                .thenApply(results -> resultOf(topic.name(), results)))
                .thenApply(topics -> {
                    DeleteRecordsResponseData response = new DeleteRecordsResponseData();
                    KeyedLists.fill(
                            response.topics(),
                            topics,
                            DeleteRecordsTopicResult::name,
                            DeleteRecordsTopicResult::setName);
                    return response;
                });
    }

    private static DeleteRecordsTopicResult resultOf(String name, List<DeleteRecordsPartitionResult> partitions) {
        DeleteRecordsTopicResult topic = new DeleteRecordsTopicResult().setName(name);
        KeyedLists.fillByNumber(
                topic.partitions(),
                partitions,
                DeleteRecordsPartitionResult::partitionIndex,
                DeleteRecordsPartitionResult::setPartitionIndex);
        return topic;
    }

    private static CompletableFuture<DeleteRecordsPartitionResult> trim(
            Call call, String topic, DeleteRecordsPartition wanted) {
        DeleteRecordsPartitionResult result =
                new DeleteRecordsPartitionResult().setPartitionIndex(wanted.partitionIndex());
        return Futures.attempt(() -> call.session().admin(AdminVerb.STREAM_TRIM, arguments(topic, wanted)))
                .thenApply(rows -> {
                    if (rows.isEmpty()) {
                        throw Errors.LEADER_NOT_AVAILABLE.exception("the partition is still being created");
                    }
                    return Long.parseLong(AdminColumn.START_OFFSET.textIn(rows.get(0)));
                })
                .handle((startOffset, failure) -> failure == null
                        ? result.setLowWatermark(startOffset)
                        : result.setLowWatermark(DeleteRecordsResponse.INVALID_LOW_WATERMARK)
                                .setErrorCode(errorOf(call, failure).code()));
    }

    private static Map<String, String> arguments(String topic, DeleteRecordsPartition wanted) {
        long offset = wanted.offset() < 0 ? OUT_OF_RANGE : Math.min(OUT_OF_RANGE, wanted.offset());
        Map<String, String> arguments = new HashMap<>(TopicResolver.named(topic));
        arguments.put(AdminArgument.REWIND_PARTITION.key(), Integer.toString(wanted.partitionIndex()));
        arguments.put(
                AdminArgument.BEFORE.key(),
                wanted.offset() == DeleteRecordsRequest.HIGH_WATERMARK ? "latest" : Long.toString(offset));
        return arguments;
    }

    /** The response has no field for a message, so the reason goes to the log. */
    private static Errors errorOf(Call call, Throwable failure) {
        ApiError error = KafkaErrors.of(failure);
        FailureLog.report(call, "delete records", error);
        return KafkaErrors.is(failure, ErrorCode.INVALID_ARGUMENT) ? Errors.OFFSET_OUT_OF_RANGE : error.error();
    }
}
