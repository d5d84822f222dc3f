package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ServerFrame.Deliver;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A session may live as long as its connection, so it must not collect the consumers that were closed in it. */
class ClosedConsumersTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient client = TestClient.attached(partition);

    @ParameterizedTest
    @ValueSource(strings = {"release", "acknowledge", "commit"})
    void aConsumerThatIsSettledAfterItsCloseIsForgotten(String settlement) {
        int queue = client.open(TestClient.ORDERS);
        long producer = client.producer(1);

        for (int id = 1; id <= 100; id++) {
            client.send(producer, queue, "job");
            client.consume(id, queue, 1);
            List<Deliver> held = client.takeDeliveries();
            client.closeConsumer(id, TestClient.rangesOf(held));
            switch (settlement) {
                case "release" -> client.release(id, true, held);
                case "acknowledge" -> client.acknowledge(id, held);
                default -> {
                    client.done(client.acknowledgment(id, id, held));
                    client.done(client.commit(id, 0, 1));
                }
            }
        }

        assertThat(Objects.requireNonNull(partition.engine.parts.clients.find(client.id))
                        .consumers
                        .size())
                .isLessThan(40);
    }
}
