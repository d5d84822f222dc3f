package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Deleting an unused queue, or changing its partition count, while messages arrive or the power fails. */
class DeletionsTest {
    private static final Map<String, String> ORDERS = Map.of("name", "orders");
    private static final Map<String, String> REPARTITION = Map.of("name", "orders", "partitions", "3");

    private static TestClient service(TestPartition partition) {
        TestClient service = new TestClient(partition, ClientInstanceId.internal(1), "", false);
        service.attach();
        return service;
    }

    @Test
    void aConcurrentSendIsKeptOrRejected() {
        for (String verb : List.of("queue.delete", "queue.alter")) {
            for (String order : List.of("send,admin", "admin,send", "other,admin,send")) {
                TestPartition partition = new TestPartition();
                TestClient client = TestClient.attached(partition);
                TestClient service = service(partition);
                int queue = client.open(TestClient.ORDERS);
                long producer = client.producer(1);

                for (String step : order.split(",", -1)) {
                    switch (step) {
                        case "send" -> partition.command(client, client.message(producer, queue, "m"));
                        case "admin" ->
                            partition.command(
                                    service, service.admin(verb, verb.equals("queue.alter") ? REPARTITION : ORDERS));
                        default -> partition.command(client, client.admin("queue.create", Map.of("name", "other")));
                    }
                }
                partition.settle();

                boolean sendWins = !order.startsWith("admin");
                assertThat(client.received)
                        .as(verb + " " + order)
                        .hasAtLeastOneElementOfType(
                                sendWins ? ServerFrame.SendConfirmed.class : ServerFrame.SendRejected.class);
                assertThat(partition.depth(client.open(TestClient.ORDERS))).isEqualTo(sendWins ? 1 : 0);
                partition.assertRebuilt();
            }
        }
    }

    @Test
    void aPowerCutLeavesTheOldQueueOrTheNewOne() {
        for (boolean flushed : List.of(false, true)) {
            TestPartition partition = new TestPartition();
            TestClient service = service(partition);
            service.done(service.admin("queue.create", Map.of("name", "orders", "max-deliveries", "4")));

            partition.command(service, service.admin("queue.alter", REPARTITION));
            partition.turn();
            if (flushed) {
                partition.runOneTask();
            }
            partition.crash();

            assertThat(TestClient.attached(partition).rows("queue.stat", ORDERS).get(0))
                    .containsEntry("max-deliveries", "4")
                    .containsEntry("partitions", flushed ? "3" : "1");
        }
    }

    @Test
    void confirmingTheOldCountOrRestartingCancelsAnAnnouncedChange() {
        for (String event : List.of("none", "confirmation", "restart")) {
            TestPartition partition = new TestPartition();
            TestClient service = service(partition);
            service.done(service.admin("queue.create", REPARTITION));
            service.done(service.admin("queue.alter", REPARTITION));
            if (event.equals("confirmation")) {
                service.done(service.admin("queue.alter", ORDERS));
            } else if (event.equals("restart")) {
                partition.crash();
                service = service(partition);
            }

            partition.command(service, service.admin("queue.alter", Map.of("name", "orders", "partitions", "2")));
            partition.settle();

            assertThat(TestClient.attached(partition).rows("queue.stat", ORDERS).get(0))
                    .as(event)
                    .containsEntry("partitions", event.equals("none") ? "2" : "3");
        }
    }
}
