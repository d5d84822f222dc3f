package io.corduroy.kafka.data;

import io.corduroy.kafka.api.Apis;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.NodeConfig;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs of this package. */
public final class DataApis {

    /** Prepared batches take at most this part of the heap. */
    private static final int READ_AHEAD_HEAP_PART = 32;

    /**
     * The records in Fetch responses take at most this part of the heap. Long polls hold up to 1/16, so at this limit more
     * than 1/8 is unsent, and the transport closes the connections that have stopped reading.
     */
    private static final int RESPONSES_HEAP_PART = 4;

    private static final int MAX_POOLED_BUFFERS = 32;

    private DataApis() {}

    public static void register(Apis apis, NodeConfig config) {
        ProduceHandler produce = new ProduceHandler(Math.toIntExact(config.get(KafkaSettings.MAX_REQUEST_SIZE)));
        // Clients use version 3 or later, but librdkafka compresses only if version 0 is advertised.
        apis.add(ApiKeys.PRODUCE, 0, 8, ProduceRequestData.class, produce);
        apis.add(ApiKeys.INIT_PRODUCER_ID, 0, 4, InitProducerIdRequestData.class, produce::initProducerId);
        int batches = (int) (Runtime.getRuntime().maxMemory() / READ_AHEAD_HEAP_PART / PartitionFetch.MAX_BYTES);
        Semaphore permits = new Semaphore(batches);
        BufferPool pool = new BufferPool(Math.min(batches, MAX_POOLED_BUFFERS));
        ResponseMemory responses = new ResponseMemory(Runtime.getRuntime().maxMemory() / RESPONSES_HEAP_PART);
        apis.add(ApiKeys.FETCH, 4, 11, FetchRequestData.class, (call, request) -> {
            ReadAhead ahead = call.connection()
                    .get(ReadAhead.class, () -> new ReadAhead(call.session().loop(), permits, pool));
            return new FetchOperation(call, ahead, responses, request).start();
        });
        apis.add(ApiKeys.LIST_OFFSETS, 1, 5, ListOffsetsRequestData.class, new ListOffsetsHandler());
    }
}
