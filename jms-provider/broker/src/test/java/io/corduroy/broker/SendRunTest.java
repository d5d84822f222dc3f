package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.ClientInstanceId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A run of sends has the outcome that its sends would have one by one. */
class SendRunTest {
    private static final int MAX_MESSAGE_BYTES = 1_000;
    private static final SubscriptionSpec DURABLE =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s", false);

    private final TestPartition partition = new TestPartition();
    private final TestClient client = TestClient.attached(partition);

    static IntStream seeds() {
        return IntStream.range(0, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void hasTheResponsesRecordsAndDeliveriesOfSingleSends(int seed) {
        assertThat(new History(seed, true).play()).isEqualTo(new History(seed, false).play());
    }

    @Test
    void isConfirmedOnlyWhenAllOfItIsDurable() {
        int queue = client.open(TestClient.ORDERS);
        long producer = client.producer(1);

        client.tell(runOf(ClientFrame.SendRun.MAX_SENDS, producer, queue, "x"));
        partition.turn();
        assertThat(client.all(ServerFrame.SendConfirmed.class)).isEmpty();
        partition.settle();
        assertThat(client.take(ServerFrame.SendConfirmed.class).lastSequence())
                .isEqualTo(ClientFrame.SendRun.MAX_SENDS);
        partition.crash();

        assertThat(partition.depth(queue)).isEqualTo(ClientFrame.SendRun.MAX_SENDS);
    }

    @Test
    void waitsForSegmentsWhenItIsLongerThanARecord() {
        int queue = client.open(TestClient.ORDERS);

        client.tell(runOf(300, client.producer(1), queue, "x".repeat(50_000)));
        partition.settle();
        partition.advance(1_000);

        assertThat(client.all(ServerFrame.SendRejected.class)).isEmpty();
        assertThat(partition.depth(queue)).isEqualTo(300);
        partition.assertRebuilt();
    }

    private ClientFrame.SendRun runOf(int count, long producer, int queue, String text) {
        return new ClientFrame.SendRun(IntStream.range(0, count)
                .mapToObj(i -> client.message(producer, queue, text))
                .toList());
    }

    /** Random runs to one destination, with lost links and crashes after which the client repeats them. */
    private static final class History {
        private final SplittableRandom random;
        private final boolean inRuns;
        private final TestPartition partition = new TestPartition(
                BrokerConfig.builder().maxMessageBytes(MAX_MESSAGE_BYTES).build());
        private final TestClient client = new TestClient(partition, new ClientInstanceId(1, 1), "", true);
        private final List<String> outcome = new ArrayList<>();
        private final boolean toTopic;
        private final int destination;
        private final long producer;

        History(int seed, boolean inRuns) {
            this.random = new SplittableRandom(seed);
            this.inRuns = inRuns;
            client.user = "ann";
            client.attach();
            toTopic = random.nextBoolean();
            destination = client.open(toTopic ? TestClient.NEWS : TestClient.ORDERS);
            producer = client.producer(1);
        }

        List<String> play() {
            if (toTopic) {
                client.subscribe(1, destination, DURABLE, "");
                client.closeConsumer(1, List.of());
            }
            if (random.nextInt(3) == 0) {
                String verb = toTopic ? "topic.alter" : "queue.alter";
                client.done(client.admin(verb, Map.of("name", toTopic ? "news" : "orders", "max-messages", "40")));
            }

            for (int i = 0; i < 8; i++) {
                sendAndPerhapsRepeat(nextRun());
            }

            partition.advance(100);
            client.done(client.consumer(
                    2, 2, destination, toTopic ? DURABLE : SubscriptionSpec.OF_QUEUE, "", 1_000, List.of()));
            partition.advance(100);
            outcome.addAll(client.takeTexts());
            return outcome;
        }

        private void sendAndPerhapsRepeat(List<Send> sends) {
            int fault = random.nextInt(6);
            if (fault < 2) {
                tell(sends.subList(0, random.nextInt(1, sends.size() + 1)));
                partition.settle();
                if (fault == 0) {
                    partition.crash();
                } else {
                    partition.disconnect(client, false);
                }
                client.attach();
                client.producer(1);
                client.resumed();
            }

            tell(sends);
            partition.settle();
            client.all(ServerFrame.SendRejected.class)
                    .forEach(each -> outcome.add(each.sequence() + " " + each.code()));
            client.all(ServerFrame.SendConfirmed.class).stream()
                    .flatMapToLong(each -> LongStream.rangeClosed(each.firstSequence(), each.lastSequence()))
                    .sorted()
                    .forEach(sequence -> outcome.add(sequence + " confirmed"));
            client.received.clear();
            outcome.add("the log ends at " + partition.log.endPosition());
        }

        private void tell(List<Send> sends) {
            if (inRuns) {
                client.tell(new ClientFrame.SendRun(sends));
            } else {
                sends.forEach(client::tell);
            }
        }

        private List<Send> nextRun() {
            boolean persistent = random.nextInt(5) > 0;
            long delayMs = random.nextInt(6) == 0 ? 50 : 0;
            String group = random.nextBoolean() ? "g" : "";
            return IntStream.range(0, random.nextInt(1, 30))
                    .mapToObj(i -> client.draft(producer, destination, "")
                            .persistent(persistent)
                            .deliveryDelayMs(delayMs)
                            .groupId(group)
                            .message(nextMessage())
                            .frame())
                    .toList();
        }

        private MessageFields nextMessage() {
            MessageFields fields = new MessageFields().text("message " + random.nextInt());
            String id = "ID:" + random.nextInt(3);
            return switch (random.nextInt(30)) {
                case 0 -> fields.text("x".repeat(MAX_MESSAGE_BYTES));
                case 1 -> fields.property("JMSXUserID", "bob");
                case 2, 3 -> fields.property(DuplicateDetection.PROPERTY, id);
                case 4, 5 -> fields.opaque(new ForeignHeader(id, true, ByteBuffer.allocate(0)).encode());
                default -> fields;
            };
        }
    }
}
