package io.corduroy.kafka.data;

import io.corduroy.kafka.api.ApiTable;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.record.StoredBatch;
import io.corduroy.kafka.topic.TopicIds;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.HeapLimit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs of this package. */
public final class DataApis {

    private static final int MAX_POOLED_BUFFERS = 32;

    /** Decoding a batch takes three times its expanded size. */
    private static final int EXPANDED_HEAP_PART = 32;

    private DataApis() {}

    public static void register(ApiTable apis, NodeConfig config) {
        Heap heap = Heap.of(config);
        ProduceHandler produce = new ProduceHandler(Math.toIntExact(config.get(KafkaSettings.MAX_REQUEST_SIZE)), (int)
                Math.min(StoredBatch.MAX_MESSAGE_BYTES, heap.bytes() / EXPANDED_HEAP_PART));
        // Clients use version 3 or later, but librdkafka compresses only if version 0 is advertised.
        // Version 12 lets a Produce request add its partition to a transaction (KIP-890).
        apis.add(ApiKeys.PRODUCE, 0, 11, ProduceRequestData.class, produce);
        int batches = (int) (heap.bytes(HeapLimit.KAFKA_READ_AHEAD) / PartitionFetch.MAX_BYTES);
        Semaphore permits = new Semaphore(batches);
        BufferPool pool = new BufferPool(Math.min(batches, MAX_POOLED_BUFFERS));
        apis.add(ApiKeys.FETCH, 4, 18, FetchRequestData.class, (call, request) -> {
            NextFetches ahead = call.connection()
                    .get(NextFetches.class, () -> new NextFetches(call.session().loop(), permits, pool));
            ResponseMemory responses = call.listener()
                    .get(
                            ResponseMemory.class,
                            () -> new ResponseMemory(call.memory().buffers()));
            return withNames(call, request)
                    .thenCompose(named -> new FetchOperation(call, ahead, responses, named).start());
        });
        apis.add(ApiKeys.LIST_OFFSETS, 1, 11, ListOffsetsRequestData.class, new ListOffsetsHandler());
        apis.add(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2, 4, OffsetForLeaderEpochRequestData.class, new EpochEndsHandler());
    }

    /** Adds the names to a request that has topic IDs. The name of an unknown ID stays empty. */
    private static CompletableFuture<FetchRequestData> withNames(Call call, FetchRequestData request) {
        if (call.version() < PartitionFetch.FIRST_ID_VERSION) {
            return CompletableFuture.completedFuture(request);
        }
        return TopicIds.resolve(
                        call, request.topics().stream().map(FetchTopic::topicId).toList())
                .thenApply(ids -> {
                    request.topics()
                            .forEach(topic -> ids.nameOf(topic.topicId()).ifPresent(topic::setTopic));
                    return request;
                });
    }
}
