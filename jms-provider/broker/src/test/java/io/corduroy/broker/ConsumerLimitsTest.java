package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What consumers leave behind in the broker is bounded. */
class ConsumerLimitsTest {
    @Test
    void onlyTheLatestDrainRequestsWait() {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        client.consume(1, client.open(TestClient.ORDERS), 1);
        partition.setWritable(client, false);

        for (int i = 0; i < 100; i++) {
            client.tell(new ClientFrame.Drain(1, client.nextRequest(), 1));
        }
        partition.settle();
        assertThat(client.all(ServerFrame.Drained.class)).hasSize(92);

        partition.setWritable(client, true);
        partition.settle();
        assertThat(client.all(ServerFrame.Drained.class)).hasSize(100);
    }

    @Test
    void registrationsOfClosedConsumersCountTowardsTheSessionLimit() {
        TestPartition partition =
                new TestPartition(BrokerConfig.builder().memoryBytes(16 << 20).build());
        partition.checking = false;
        TestClient small = TestClient.attached(partition);
        int[] queues = new int[200];
        for (int i = 0; i < queues.length; i++) {
            queues[i] = small.open(new DestinationName(DestinationName.Kind.QUEUE, "q" + i));
        }
        TestClient last = small;
        for (int n = 0; n < 120 && last.all(ServerFrame.Failed.class).isEmpty(); n++) {
            last = TestClient.attached(partition);
            for (int queue : queues) {
                last.tell(last.consumer(1, 1, queue, "", 1));
                last.closeConsumer(1, List.of());
                last.received.removeIf(ServerFrame.Done.class::isInstance);
            }
        }

        assertThat(last.all(ServerFrame.Failed.class))
                .extracting(ServerFrame.Failed::code)
                .containsOnly(ErrorCode.RESOURCE_EXHAUSTED);
        small.consume(1, queues[0], 1);
    }
}
