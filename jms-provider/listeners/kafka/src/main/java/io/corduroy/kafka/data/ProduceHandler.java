package io.corduroy.kafka.data;

import io.corduroy.kafka.api.ApiHandler;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.FailureLog;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.kafka.api.RequestMemory;
import io.corduroy.kafka.record.BatchReader;
import io.corduroy.kafka.record.ProducedBatch;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.AppendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.ApiError;

/**
 * Appends each partition's batch with one frame. Requests of a connection overlap, and are appended in their order.
 *
 * @param maxExpandedBytes how far a batch may expand, if that is more than a frame holds
 */
record ProduceHandler(int maxRequestBytes, int maxExpandedBytes) implements ApiHandler<ProduceRequestData> {

    @Override
    public CompletableFuture<ProduceResponseData> handle(Call call, ProduceRequestData request) {
        if (request.acks() < -1 || request.acks() > 1) {
            throw Errors.INVALID_REQUIRED_ACKS.exception("acks is " + request.acks() + "; allowed: 0, 1 and -1");
        }
        ServerFrame.Welcome login = call.session().welcome();
        BatchReader reader = new BatchReader(
                maxRequestBytes,
                Math.max(maxExpandedBytes, login.maxFrameBytes()),
                login.wholeBytes(),
                login.userIdRequired() ? login.user() : "");
        BatchConversion conversion = new BatchConversion(call.session().loop(), call.memory(), reader);
        ProduceResponseData response = new ProduceResponseData();
        List<CompletableFuture<PartitionProduceResponse>> results = new ArrayList<>();
        List<TopicProduceResponse> topics = new ArrayList<>();
        OversizedBatches oversized = call.connection().get(OversizedBatches.class, OversizedBatches::new);
        for (TopicProduceData topic : request.topicData()) {
            String name = topic.name();
            TopicProduceResponse ofTopic = new TopicProduceResponse().setName(name);
            topics.add(ofTopic);
            for (PartitionProduceData partition : topic.partitionData()) {
                PartitionProduceResponse result = new PartitionProduceResponse().setIndex(partition.index());
                ofTopic.partitionResponses().add(result);
                int producedBytes =
                        partition.records() == null ? 0 : partition.records().sizeInBytes();
                OversizedBatches.Sent sent = OversizedBatches.Sent.of(name, partition.index(), partition.records());
                results.add(conversion
                        .add(partition.records())
                        .thenCompose(batch -> append(call, name, partition.index(), batch, producedBytes))
                        .handle((appended, failure) -> {
                            if (failure != null) {
                                ApiError error =
                                        oversized.onFailed(sent, OpenStreamPartitions.onFailure(call, name, failure));
                                return reject(call, result.setRecordErrors(KeylessRecords.in(failure)), error);
                            }
                            if (appended.status() == AppendStatus.STORED) {
                                oversized.onStored(sent);
                            }
                            return report(result, appended);
                        }));
                partition.setRecords(MemoryRecords.EMPTY); // the request is kept until its response
            }
        }
        KeyedLists.fill(response.responses(), topics, TopicProduceResponse::name, TopicProduceResponse::setName);
        call.connection().startsUntil(conversion.start());
        return Futures.all(results).thenApply(all -> {
            for (PartitionProduceResponse result : all) {
                if (request.acks() == 0 && result.errorCode() != 0) { // closes the connection: the only way to tell
                    throw Errors.forCode(result.errorCode()).exception(result.errorMessage());
                }
            }
            return response.setThrottleTimeMs(call.session().throttleMs()); // the client waits that long (KIP-219)
        });
    }

    private static CompletableFuture<ServerFrame.Appended> append(
            Call call, String topic, int partition, ProducedBatch batch, int producedBytes) {
        int bytes = batch.bufferBytes();
        long weightBytes = RequestMemory.weightOf(bytes, batch.count());
        call.connection().hold(bytes);
        call.memory().holdConverted(weightBytes);
        boolean resumes = resumesOnRetry(call, batch) && oldestBatches(call).onArrived(topic, partition, batch);
        return AppendOrder.of(call)
                .add(
                        call,
                        topic,
                        partition,
                        queuePartition -> submit(call, queuePartition, batch, resumes, producedBytes))
                .whenComplete((appended, failure) -> {
                    call.connection().hold(-bytes);
                    call.memory().holdConverted(-weightBytes);
                    if (appended != null && appended.status() == AppendStatus.KEY_MISSING) {
                        throw new KeylessRecords(topic, partition, batch.converted());
                    }
                    if (appended != null
                            && appended.status() == AppendStatus.UNKNOWN_PRODUCER
                            && resumesOnRetry(call, batch)) {
                        throw Errors.KAFKA_STORAGE_ERROR.exception(
                                "the producer is not known here; it continues when it retries its oldest batch");
                    }
                    if (appended != null && appended.baseOffset() >= 0 && resumesOnRetry(call, batch)) {
                        oldestBatches(call).onStored(topic, partition);
                    }
                });
    }

    private static CompletableFuture<ServerFrame.Appended> submit(
            Call call, PartitionAddress queuePartition, ProducedBatch batch, boolean resumes, int producedBytes) {
        return call.session()
                .request(
                        queuePartition.logPartition(),
                        ServerFrame.Appended.class,
                        id -> new ClientFrame.Append(
                                queuePartition.logPartition(),
                                id,
                                queuePartition.destinationId(),
                                batch.producerId(),
                                batch.producerEpoch(),
                                batch.baseSequence(),
                                batch.messages(),
                                resumes,
                                batch.transactional(),
                                producedBytes,
                                batch.stored(),
                                batch.summary(),
                                defaultMaxBytes(call, batch)));
    }

    /**
     * Without {@code max.message.bytes}, a batch with a large record must be as small as Kafka's default asks: 1 MiB and the
     * batch's offset and length. Any other batch may be larger.
     */
    private static int defaultMaxBytes(Call call, ProducedBatch batch) {
        return batch.hasLargeRecord()
                ? call.session().welcome().wholeBytes() + Records.LOG_OVERHEAD
                : Integer.MAX_VALUE;
    }

    /** UNKNOWN_PRODUCER_ID aborts a transaction, and for librdkafka it is fatal after any other error. */
    private static boolean resumesOnRetry(Call call, ProducedBatch batch) {
        return batch.transactional() || call.connection().isLibrdkafka();
    }

    private static OldestBatches oldestBatches(Call call) {
        return call.connection().get(OldestBatches.class, OldestBatches::new);
    }

    private static PartitionProduceResponse report(PartitionProduceResponse result, ServerFrame.Appended appended) {

        Errors error = switch (appended.status()) {
            case STORED, DUPLICATE -> Errors.NONE;
            case OUT_OF_ORDER -> Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
            case KEY_MISSING -> Errors.INVALID_RECORD;
            case INVALID_TIMESTAMP -> Errors.INVALID_TIMESTAMP;
            case STALE_EPOCH -> Errors.INVALID_PRODUCER_EPOCH;
            case NOT_IN_TRANSACTION -> Errors.INVALID_TXN_STATE;
            case UNKNOWN_PRODUCER -> Errors.UNKNOWN_PRODUCER_ID;
        };

        return result.setErrorCode(error.code())
                .setBaseOffset(appended.baseOffset())
                .setLogAppendTimeMs(appended.appendTimeMs())
                .setLogStartOffset(appended.startOffset());
    }

    private static PartitionProduceResponse reject(Call call, PartitionProduceResponse result, ApiError error) {
        FailureLog.report(call, "produce", error);
        return result.setErrorCode(error.error().code())
                .setErrorMessage(error.message())
                .setBaseOffset(-1);
    }
}
