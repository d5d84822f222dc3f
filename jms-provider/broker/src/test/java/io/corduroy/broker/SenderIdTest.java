package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that carry their sender's own JMSMessageID. */
class SenderIdTest {
    private static final String ID = "ID:host-1234-1:1:1:1:1";

    private final TestPartition partition = TestPartition.withMemory(4 << 20, ClusterLevel.NEWEST);
    private final TestClient client = TestClient.attached(partition);
    private final int queue = client.open(TestClient.ORDERS);
    private final long producer = client.producer(1);

    private static MessageFields message(String id, boolean deduplicated) {
        return new MessageFields()
                .text(id)
                .opaque(new ForeignHeader(id, deduplicated, ByteBuffer.allocate(0)).encode());
    }

    private static void send(TestClient sender, long from, int to, MessageFields fields) {
        sender.tell(sender.message(from, sender.nextSequence(from), to, 0, true, 4, MessageEncoder.encode(fields)));
    }

    private void send(int to, MessageFields... messages) {
        for (MessageFields each : messages) {
            send(client, producer, to, each);
        }
        partition.settle();
    }

    @Test
    void selectorsOfConsumersAndVerbsSeeIt() {
        int other = client.open(new DestinationName(DestinationName.Kind.QUEUE, "other"));
        String selector = "JMSMessageID = '" + ID + "'";
        send(queue, message(ID + 0, true), message(ID, true));
        send(other, message(ID, true));

        client.rows("message.move", Map.of("from", "orders", "to", "other", "selector", selector));
        client.done(client.consumer(1, 1, other, selector, 5));

        assertThat(client.takeTexts()).containsExactly(ID, ID);
        assertThat(partition.depth(queue)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"3, 0, 2", "4, 1, 1"})
    void replicatedStateDependsOnItOnlyFromLevel4(int level, int selected, int stored) {
        TestPartition at = TestPartition.atLevel(level);
        TestClient sender = TestClient.attached(at);
        int topic = sender.open(TestClient.NEWS);
        int orders = sender.open(TestClient.ORDERS);
        long from = sender.producer(1);
        sender.subscribe(
                1,
                topic,
                new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s", false),
                "JMSMessageID = '" + ID + "'");

        send(sender, from, topic, message(ID, false));
        at.settle();
        assertThat(sender.takeTexts()).hasSize(selected);

        if (level >= ClusterLevel.L4) {
            at.plant(new RecordWriter().duplicateIdLimit(1_000));
            at.crash();
        }
        at.plant(
                at.recordOf(sender.message(from, 2, orders, 0, true, 4, MessageEncoder.encode(message(ID, true)))),
                at.recordOf(sender.message(from, 3, orders, 0, true, 4, MessageEncoder.encode(message(ID, true)))));
        at.crash();
        assertThat(at.depth(orders)).isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {ID, "ID:host-1234-1:1:1:1:4711", "prefix-1234-1:1:1:1:1", "ID:AMQP_UUID:0b1c-ff"})
    void tracesAndRewindsByIt(String id) {
        client.done(client.admin("queue.alter", Map.of("name", "orders", "retention-time", "1h")));
        send(queue, message(id + 0, false), message(id, false));
        client.consume(1, queue, 10);
        client.acknowledge(1, client.takeDeliveries());

        assertThat(client.rows("message.trace", Map.of("id", id)))
                .extracting(row -> row.get("event"))
                .containsExactly("sent", "acknowledged", "retained");
        client.closeConsumer(1, List.of());
        client.rows("queue.rewind", Map.of("name", "orders", "to", id));
        client.consume(2, queue, 10);
        assertThat(client.takeTexts()).containsExactly(id);
    }

    @Test
    void aResendIsConfirmedAndStoredOnceEvenIfTheQueueIsFullAfterARestart() {
        send(queue, message(ID, true), message(ID, true));
        client.done(client.admin("queue.alter", Map.of("name", "orders", "max-messages", "1")));
        partition.crash();
        TestClient next = TestClient.attached(partition);

        send(next, next.producer(1), queue, message(ID, true));
        partition.settle();

        assertThat(next.all(ServerFrame.SendConfirmed.class)).hasSize(1);
        assertThat(partition.depth(queue)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneUsersIdDoesNotDropAnotherUsersMessage(boolean persistent) {
        for (String user : List.of("", "ada", "bob", "ada", "bob", "")) {
            sendAs(partition, user, persistent);
        }

        assertThat(partition.depth(queue)).isEqualTo(3);
    }

    @Test
    void aResendIsRecognizedAcrossTheUpgradeToLevel6() {
        TestPartition old = TestPartition.atLevel(ClusterLevel.L5);
        sendAs(old, "ada", true);
        old.level = ClusterLevel.L6;
        old.crash();

        assertThat(old.depth(sendAs(old, "ada", true))).isEqualTo(1);
    }

    /** Sends on a new connection, and returns the queue. */
    private static int sendAs(TestPartition to, String user, boolean persistent) {
        TestClient sender = new TestClient(to);
        sender.user = user;
        sender.attach();
        int orders = sender.open(TestClient.ORDERS);
        long from = sender.producer(1);
        sender.tell(sender.message(
                from, sender.nextSequence(from), orders, 0, persistent, 4, MessageEncoder.encode(message(ID, true))));
        to.settle();
        return orders;
    }

    @Test
    void anIdThatIsEmptyOrNotMarkedDropsNothing() {
        send(queue, message(ID, false), message(ID, false), message("", true), message("", true));

        assertThat(partition.depth(queue)).isEqualTo(4);
    }

    @Test
    void theApplicationsDuplicateIdWins() {
        send(queue, message(ID, true).property(DuplicateDetection.PROPERTY, "a"));
        send(queue, message(ID, true).property(DuplicateDetection.PROPERTY, "b"));
        send(queue, message(ID + 0, true).property(DuplicateDetection.PROPERTY, "a"));

        client.consume(1, queue, 5);
        assertThat(client.takeTexts()).containsExactly(ID, ID);
    }

    @ParameterizedTest
    @CsvSource({"20, 0", "10000, 1"})
    void aFloodIsAcceptedAndDisplacesNoApplicationsId(int producers, int forgotten) {
        MessageFields own = new MessageFields().property(DuplicateDetection.PROPERTY, "own");
        send(queue, own, message(ID, true));
        partition.checking = false;
        for (int i = 0; i < 10_000; i++) {
            send(client, producer, queue, message("ID:busy-1:1:1:" + i % producers + ":" + i, true));
            if (i % 200 == 0) {
                partition.settle();
            }
        }
        partition.settle();

        send(queue, own, message(ID, true));

        assertThat(partition.depth(queue)).isEqualTo(10_002 + forgotten);
        partition.assertRebuilt();
    }
}
