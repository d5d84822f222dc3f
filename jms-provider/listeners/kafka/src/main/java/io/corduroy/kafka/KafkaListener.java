package io.corduroy.kafka;

import io.corduroy.kafka.api.ApiTable;
import io.corduroy.kafka.api.MemoryBudget;
import io.corduroy.kafka.api.RequestMemory;
import io.corduroy.kafka.wire.KafkaCodec;
import io.corduroy.kafka.wire.KafkaConnection;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.HeapLimit;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.ListenerService;
import io.corduroy.transport.PortProtocol;
import io.corduroy.transport.RefusalLog;
import io.corduroy.transport.TcpTransport;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.MemoryPool;
import java.io.IOException;

/** Serves {@code kafka.address}. */
public final class KafkaListener implements ListenerService {

    /** Kafka's default for connections.max.idle.ms; its clients close an idle connection a minute earlier. */
    private static final int IDLE_MS = 600_000;

    /** For the service loader. */
    public KafkaListener() {}

    @Override
    public String protocol() {
        return "kafka";
    }

    @Override
    public PortProtocol<?> open(ListenerContext context) throws IOException {
        ApiTable apis = KafkaApis.of(context);
        Heap heap = context.heap();
        MemoryPool pool = context.buffers().pool();
        MemoryBudget records = new MemoryBudget(pool.open(heap.bytes(HeapLimit.KAFKA_RECORDS)));
        BufferBudget buffers = new BufferBudget(heap.bytes(HeapLimit.INPUT), heap.bytes(HeapLimit.KAFKA_OUTPUT), pool);
        RequestMemory.Budgets requests = new RequestMemory.Budgets(
                buffers,
                new MemoryBudget(pool.open(heap.bytes(HeapLimit.KAFKA_RUNNING_REQUESTS))),
                new MemoryBudget(pool.open(heap.bytes(HeapLimit.KAFKA_BATCHES))),
                new MemoryBudget(pool.open(heap.bytes(HeapLimit.KAFKA_ABANDONED))));
        RefusalLog refusals = new RefusalLog();
        KafkaCodec codec = new KafkaCodec(Math.toIntExact(context.config().get(KafkaSettings.MAX_REQUEST_SIZE)));
        return new PortProtocol<>(
                new TcpTransport<>(codec, context.linkOptions().withIdle(IDLE_MS, 0)),
                buffers,
                context.sockets(),
                link -> new KafkaConnection(context, apis, records, requests, refusals, link));
    }
}
