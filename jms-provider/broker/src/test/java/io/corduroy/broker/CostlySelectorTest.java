package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.stream.StreamCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scans yield by the work that selectors do. The tests count turns of the event loop, not time. */
@Tag("slow")
class CostlySelectorTest {
    /** About eight steps for each message: it searches the property 200 times. */
    private static final String COSTLY = "s LIKE '%x%' OR ".repeat(200) + "keep";

    private static final int MESSAGES = 4;
    private static final int LEAST_TURNS = 5 * MESSAGES;
    private static final List<String> KEPT = List.of("0", "2");

    private TestPartition partition = new TestPartition();
    private TestClient client = TestClient.attached(partition);

    @Test
    void dispatchYieldsAndServesOtherQueuesMeanwhile() {
        int queue = fill(TestClient.ORDERS);
        TestClient bystander = TestClient.attached(partition);
        int other = bystander.open(new DestinationName(DestinationName.Kind.QUEUE, "other"));
        bystander.sendAt(4, false, bystander.producer(1), other, "x");
        bystander.consume(1, other, 0);
        for (int consumer = 1; consumer <= 10; consumer++) {
            client.done(client.consumer(consumer, 1, queue, COSTLY + " AND " + consumer + " = 1", 0));
        }

        IntStream.rangeClosed(1, 10).forEach(consumer -> client.tell(new ClientFrame.Credit(1, consumer, 10)));
        partition.engine.onTurnEnd(partition.nowMs);
        bystander.tell(new ClientFrame.Credit(1, 1, 1));
        partition.engine.onTurnEnd(partition.nowMs);

        assertThat(bystander.takeTexts()).containsExactly("x");
        assertThat(turns()).isGreaterThan(5 * LEAST_TURNS);
        assertThat(client.takeTexts()).isEqualTo(KEPT);
    }

    @Test
    void aBrowserYields() {
        int queue = fill(TestClient.ORDERS);

        client.tell(TestFrames.openConsumer(
                1,
                client.nextRequest(),
                1,
                1,
                queue,
                SubscriptionSpec.OF_QUEUE,
                COSTLY,
                10,
                ClientFrame.OpenConsumer.Mode.BROWSE,
                List.of()));

        assertThat(turns()).isGreaterThan(LEAST_TURNS);
        assertThat(client.takeTexts()).isEqualTo(KEPT);
    }

    @Test
    void theSearchForAPropertyAmongManyYields() {
        MessageFields fields = new MessageFields().text("crowded");
        IntStream.range(0, 28_000).forEach(i -> fields.property("p" + i, true));
        fields.property("keep", true);
        int queue = client.open(TestClient.ORDERS);
        client.tell(client.draft(client.producer(1), queue, "").message(fields).frame());
        partition.settle();
        client.received.clear();

        client.tell(client.admin("message.purge", Map.of("name", "orders", "selector", "a OR b OR keep")));

        assertThat(turns()).isPositive();
        assertThat(client.take(ServerFrame.Rows.class).rows().get(0)).containsEntry("affected", "1");
    }

    @Test
    void purgeAndMoveYield() {
        fill(TestClient.ORDERS);
        client.open(new DestinationName(DestinationName.Kind.QUEUE, "other"));

        assertAffectsTwoSlowly("message.move", Map.of("from", "orders", "to", "other", "selector", COSTLY));
        assertAffectsTwoSlowly("message.purge", Map.of("name", "orders", "selector", COSTLY + " = FALSE"));
    }

    @Test
    void aForkYields() {
        fill(TestClient.ORDERS);
        client.open(new DestinationName(DestinationName.Kind.QUEUE, "fork"));

        assertAffectsTwoSlowly("queue.fork", Map.of("name", "orders", "new", "fork", "selector", COSTLY));
    }

    @Test
    void aStreamReadYields() {
        client.done(client.admin("topic.create", Map.of("name", "news", "stream", "true")));
        int stream = fill(TestClient.NEWS);
        List<String> texts = new ArrayList<>();
        int turns = 0;

        for (long offset = 0; offset < MESSAGES; ) {
            client.tell(TestFrames.read(1, client.nextRequest(), stream, 0, offset, 1 << 20, 0, COSTLY, false, false));
            turns += turns();
            ServerFrame.Fetched fetched = client.take(ServerFrame.Fetched.class);
            for (StreamCursor cursor = new StreamCursor(fetched.messages(), offset); cursor.next(); ) {
                texts.add(EncodedMessage.of(cursor.message()).text().orElseThrow());
            }
            offset += fetched.count();
        }

        assertThat(turns).isGreaterThan(LEAST_TURNS);
        assertThat(texts).isEqualTo(KEPT);
    }

    @Test
    void fanOutPostponesCostlySelectorsAndAllReplicasAgree() {
        int topic = subscribe(3);
        client.subscribe(1, topic, new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false), COSTLY);

        send(topic);

        assertThat(turns()).isGreaterThan(3 * LEAST_TURNS);
        assertThat(client.takeTexts()).isEqualTo(KEPT);
        assertThat(client.rows("subscription.list", Map.of("pattern", "s*")))
                .extracting(row -> row.get("messages"))
                .containsExactly("2", "2", "2");
        partition.assertRebuilt();
    }

    @Test
    void belowLevelThreeADurableSubscriptionIsFilteredOnArrivalAsOlderReplicasDo() {
        partition = TestPartition.atLevel(ClusterLevel.L2);
        client = TestClient.attached(partition);

        send(subscribe(1));
        partition.settle();

        assertThat(client.rows("subscription.list", Map.of()).get(0)).containsEntry("messages", "2");
        partition
                .engine
                .state()
                .subscriptions()
                .forEach(each -> assertThat(each.hasUnfiltered()).isFalse());
    }

    private int subscribe(int count) {
        int topic = client.open(TestClient.NEWS);
        for (int i = 0; i < count; i++) {
            client.done(client.admin(
                    "subscription.create",
                    Map.of("topic", "news", "subscription", "s" + i, "shared", "true", "selector", COSTLY)));
        }
        return topic;
    }

    private void assertAffectsTwoSlowly(String verb, Map<String, String> arguments) {
        client.tell(client.admin(verb, arguments));

        assertThat(turns()).as(verb).isGreaterThan(LEAST_TURNS / 2 + 3);
        assertThat(client.take(ServerFrame.Rows.class).rows().get(0)).containsEntry("affected", "2");
    }

    private int fill(DestinationName name) {
        int destination = client.open(name);
        send(destination);
        partition.settle();
        return destination;
    }

    private void send(int destination) {
        long producer = client.producer(1);
        for (int i = 0; i < MESSAGES; i++) {
            MessageFields fields = new MessageFields().text(String.valueOf(i));
            fields.property("s", "a".repeat(50_000));
            fields.property("keep", i % 2 == 0);
            client.tell(client.draft(producer, destination, "").message(fields).frame());
        }
    }

    /** Runs the partition until it is idle; returns how often it has asked to continue. */
    private int turns() {
        int turns = 0;
        while (true) {
            partition.again = false;
            partition.engine.onTurnEnd(partition.nowMs);
            if (partition.again) {
                turns++;
            } else if (partition.waitingTasks() > 0) {
                partition.runOneTask();
            } else if (partition.engine.isSettled()) {
                return turns;
            } else {
                partition.nowMs++;
            }
        }
    }
}
