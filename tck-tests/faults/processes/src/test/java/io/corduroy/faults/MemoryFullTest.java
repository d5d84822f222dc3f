package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationRuntimeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node without a data directory treats its full memory like a full disk. */
@Tag("slow")
class MemoryFullTest {
    private static final int MEMORY_MIB = 16;
    private static final int PREPARED_MIB = 16;
    private static final int PER_MIB = 8;
    private static final String BODY = "x".repeat((1 << 20) / PER_MIB);

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void rejectsSendsUntilTheBacklogIsConsumed(int partitions) throws Exception {
        try (Node node = Node.start(NodeConfig.defaults()
                        .with("node.memory", MEMORY_MIB + "MiB", "test")
                        .with("node.partitions", "" + partitions, "test")
                        .with("listen.address", "127.0.0.1:0", "test"));
                JMSContext context = new CorduroyConnectionFactory(node.listen()).createContext()) {
            Queue queue = context.createQueue("orders");
            int stored = 0;
            while (trySend(context, queue, stored)) {
                stored++;
            }
            assertThat(stored / PER_MIB).isBetween(MEMORY_MIB - 1, MEMORY_MIB + partitions * PREPARED_MIB);

            JMSConsumer consumer = context.createConsumer(queue);
            for (int number = 0; number < stored; number++) {
                assertThat(consumer.receive(20_000).getIntProperty("number")).isEqualTo(number);
            }
            int next = stored;
            Await.until("checkpoints have freed the segments", () -> trySend(context, queue, next));
            assertThat(consumer.receive(20_000).getIntProperty("number")).isEqualTo(stored);
        }
    }

    private static boolean trySend(JMSContext context, Queue queue, int number) {
        try {
            context.createProducer().setProperty("number", number).send(queue, BODY);
            return true;
        } catch (ResourceAllocationRuntimeException e) {
            return false;
        }
    }
}
