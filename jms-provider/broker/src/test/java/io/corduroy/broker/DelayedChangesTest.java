package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageFields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Listing, deleting, moving and delivering delayed messages, on pages of four. */
@Tag("slow")
class DelayedChangesTest {
    private static final long HOUR_MS = 3_600_000;
    private static final LogConfig TINY = LogConfig.durable()
            .withMaxBatchBytes(4 << 10, 8 << 10)
            .withSegmentBytes(32 << 10, 32 << 10)
            .withSpares(1, 2, 8 << 10);

    private TestPartition partition = new TestPartition(
            BrokerConfig.builder().entriesPerChunk(4).checkpointBytes(8 << 10).build(), TINY, 1);
    private TestClient client = TestClient.attached(partition);
    private long producer = client.producer(1);
    private int consumers;

    private record Sent(String text, int hours, String group) {}

    @Test
    void aPurgeRemovesEveryKindOfDelayedMessage() {
        oneOfEachKind();
        client.send(producer, id("orders"), "available");

        assertThat(run("purge", "name=orders")).isEqualTo(5);

        assertThat(partition.liveRecords()).isZero();
        partition.assertRebuilt();
        partition.advance(3 * HOUR_MS);
        assertThat(receive("orders")).isEmpty();
    }

    @Test
    void everyKindIsListedAndDeliveredNowButOnlyOnce() {
        oneOfEachKind();
        assertThat(list("orders", "")).containsExactly("failed", "failed transient", "later transient", "later");

        assertThat(run("deliver", "name=orders")).isEqualTo(4);

        assertThat(receive("orders")).hasSize(4);
        partition.advance(3 * HOUR_MS);
        assertThat(client.takeTexts()).isEmpty();
        assertThat(run("purge", "name=orders")).isZero();
    }

    @Test
    void aMoveKeepsADeliveryDelayAndEndsARedeliveryDelay() {
        oneOfEachKind();
        id("other");
        assertThat(run("move", "from=orders", "to=other")).isZero();

        assertThat(run("move", "from=orders", "to=other", "delayed=true")).isEqualTo(4);

        assertThat(receive("other")).containsExactlyInAnyOrder("failed", "failed transient");
        partition.advance(HOUR_MS);
        assertThat(client.takeTexts()).containsExactly("later transient");
        partition.assertRebuilt();
    }

    @Test
    void aMessageWhoseDelayHasEndedStaysWithItsConsumer() {
        oneOfEachKind();
        partition.advance(3 * HOUR_MS);
        assertThat(receive("orders")).hasSize(4);

        assertThat(run("purge", "name=orders")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"limit=9", "available-only=true"})
    void aRestrictedPurgeLeavesThem(String restriction) {
        oneOfEachKind();

        assertThat(run("purge", "name=orders", restriction)).isZero();
    }

    @Test
    void aForkDoesNotLoseThem() {
        delay("orders", new Sent("later", 1, "g"));
        id("trial");
        client.rows("queue.fork", Map.of("name", "orders", "new", "trial"));

        assertThat(run("purge", "name=orders")).isZero();
        assertThat(client.failed(request("purge", "name=orders", "delayed=true"))
                        .text())
                .contains("its fork");
        assertThat(run("deliver", "name=orders")).isOne();
        assertThat(receive("trial")).containsExactly("later");
    }

    @Test
    void aLongPurgeIsSlicedAndLeavesLaterMessages() {
        partition.checking = false;
        for (int i = 0; i < 1_500; i++) {
            delay("orders", new Sent("m", 1 + i % 7, "g"));
        }
        int queue = id("orders");
        Destination orders = Objects.requireNonNull(partition.engine.state().destination(queue));
        client.tell(request("purge", "name=orders"));
        client.tell(client.draft(producer, queue, "new")
                .deliveryDelayMs(9 * HOUR_MS)
                .frame());
        while (orders.scheduledCount() >= 1_500
                && client.all(ServerFrame.Rows.class).isEmpty()) {
            step();
        }
        assertThat(orders.scheduledCount()).isBetween(1_000, 1_499);

        partition.settle();
        assertThat(list("orders", "")).containsExactly("new");
    }

    @Test
    void aPurgeFindsMessagesThatAreRelocatedMeanwhile() {
        partition.checking = false;
        for (int i = 0; i < 60; i++) {
            delay("orders", new Sent("m".repeat(50), 1, "g"));
            for (int n = 0; n < 12; n++) {
                delay("filler", new Sent("x".repeat(200), 1, "g"));
            }
        }
        long beyondDeletion = partition.log.endPosition() + 400;
        client.tell(client.admin("queue.delete", Map.of("name", "filler", "force", "true")));
        for (int turns = 0; partition.log.endPosition() < beyondDeletion; turns++) {
            assertThat(turns).as("turns until a relocation is appended").isLessThan(1_000);
            if (partition.waitingTasks() > 0) {
                partition.runOneTask();
            } else {
                partition.nowMs += 1_000;
                partition.engine.checkpoint();
                partition.engine.onTimer(partition.nowMs);
            }
            partition.turn();
        }

        assertThat(run("purge", "name=orders")).isEqualTo(60);
        assertThat(partition.liveRecords()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void randomCommandsAgreeWithAModelAcrossRestarts(int seed) {
        Random random = new Random(seed);
        partition = new TestPartition(partition.config);
        connect();
        partition.checking = false;
        List<List<Sent>> delayed = List.of(new ArrayList<>(), new ArrayList<>());
        List<List<String>> delivered = List.of(new ArrayList<>(), new ArrayList<>());
        long startMs = partition.nowMs;
        id("q0");
        id("q1");
        for (int round = 0; round < 25; round++) {
            int from = random.nextInt(2);
            for (int i = random.nextInt(30); i > 0; i--) {
                Sent sent = new Sent(round + "-" + i, 1 + random.nextInt(seed * seed), "g" + random.nextInt(3));
                delay("q" + from, sent, partition.nowMs - startMs);
                delayed.get(from).add(sent);
            }
            delayed.get(from).sort(Comparator.comparingInt(Sent::hours));
            String group = "g" + random.nextInt(3);
            String selector = "JMSType = '" + group + "'";
            List<Sent> matching = delayed.get(from).stream()
                    .filter(each -> each.group.equals(group))
                    .toList();
            assertThat(list("q" + from, selector)).isEqualTo(texts(matching));
            int limit = 1 + random.nextInt(12);
            List<Sent> taken = matching.stream().limit(limit).toList();
            delayed.get(from).removeAll(taken);
            long affected = switch (random.nextInt(3)) {
                case 0 -> run("purge", "name=q" + from, "delayed=true", "selector=" + selector, "limit=" + limit);
                case 1 -> {
                    delivered.get(from).addAll(texts(taken));
                    yield run("deliver", "name=q" + from, "selector=" + selector, "limit=" + limit);
                }
                default -> {
                    delayed.get(1 - from).addAll(taken);
                    yield run(
                            "move",
                            "from=q" + from,
                            "to=q" + (1 - from),
                            "delayed=true",
                            "selector=" + selector,
                            "limit=" + limit);
                }
            };
            assertThat(affected).isEqualTo(taken.size());
            if (random.nextInt(6) == 0) {
                partition.assertRebuilt();
                partition.crash();
                connect();
            }
        }
        partition.assertRebuilt();
        partition.advance(10 * HOUR_MS);
        for (int queue = 0; queue < 2; queue++) {
            delayed.get(queue).sort(Comparator.comparingInt(Sent::hours));
            delivered.get(queue).addAll(texts(delayed.get(queue)));
            assertThat(receive("q" + queue)).isEqualTo(delivered.get(queue));
        }
    }

    private static List<String> texts(List<Sent> messages) {
        return messages.stream().map(Sent::text).toList();
    }

    private void step() {
        partition.turn();
        if (partition.waitingTasks() > 0) {
            partition.runOneTask();
        }
    }

    private void connect() {
        client = TestClient.attached(partition);
        producer = client.producer(1);
    }

    private void oneOfEachKind() {
        client.done(client.admin("queue.create", Map.of("name", "orders", "redelivery-delay", "1m")));
        int queue = id("orders");
        client.send(producer, queue, "failed");
        client.sendAt(4, false, producer, queue, "failed transient");
        client.consume(++consumers, queue, 2);
        client.release(consumers, true, client.takeDeliveries());
        client.closeConsumer(consumers, List.of());
        delay("orders", new Sent("later", 2, ""));
        client.tell(client.draft(producer, queue, "later transient")
                .persistent(false)
                .deliveryDelayMs(HOUR_MS)
                .frame());
        partition.settle();
    }

    private int id(String queue) {
        return client.open(new DestinationName(DestinationName.Kind.QUEUE, queue));
    }

    private void delay(String queue, Sent sent) {
        delay(queue, sent, 0);
    }

    private void delay(String queue, Sent sent, long elapsedMs) {
        client.tell(client.draft(producer, id(queue), sent.text)
                .message(new MessageFields().text(sent.text).type(sent.group))
                .deliveryDelayMs(sent.hours * HOUR_MS - elapsedMs)
                .frame());
        partition.settle();
    }

    private ClientFrame.Admin request(String verb, String... arguments) {
        return client.admin(
                "message." + verb,
                Arrays.stream(arguments)
                        .map(each -> each.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    private long run(String verb, String... arguments) {
        return Long.parseLong(client.ask(request(verb, arguments), ServerFrame.Rows.class)
                .rows()
                .get(0)
                .get("affected"));
    }

    private List<String> list(String queue, String selector) {
        int id = id(queue);
        client.done(new ClientFrame.OpenConsumer(
                1,
                client.nextRequest(),
                ++consumers,
                1,
                id,
                SubscriptionSpec.OF_QUEUE,
                selector,
                1_000,
                ClientFrame.OpenConsumer.Mode.BROWSE,
                List.of(),
                ConsumerOptions.NONE.withBrowsesDelayed().map()));
        return client.takeTexts();
    }

    private List<String> receive(String queue) {
        client.consume(++consumers, id(queue), 1_000);
        return client.takeTexts();
    }
}
