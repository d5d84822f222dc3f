package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The limits of a topic and its subscriptions drop and refuse exactly what lists of messages do, through restarts. */
class TopicLimitsPropertyTest {
    /** Sizes and limits are multiples of this, so that what the log adds to the messages decides nothing. */
    private static final int UNIT_BYTES = 1_000;

    private static final int MAX_LIMIT = 8;

    private enum Limit {
        MESSAGES,
        BYTES,
        PER_SUBSCRIPTION,
        REFUSED_MESSAGES,
        REFUSED_BYTES;

        boolean refuses() {
            return this == REFUSED_MESSAGES || this == REFUSED_BYTES;
        }
    }

    private record Message(int number, int priority, int units) {}

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("histories", 20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachSubscriptionGetsWhatItsListKeeps(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Topic topic = new Topic(Limit.values()[(int) (seed % Limit.values().length)], random);

        for (int step = 0; step < 60; step++) {
            switch (random.nextInt(12)) {
                case 0 -> topic.restart(random.nextBoolean());
                case 1 -> topic.setLimit(random.nextInt(1, MAX_LIMIT + 1));
                case 2, 3 -> topic.consume(random.nextInt(topic.waiting.size()));
                default -> topic.send(new Message(step, random.nextBoolean() ? 4 : 7, random.nextInt(1, 4)));
            }
        }

        IntStream.range(0, topic.waiting.size()).forEach(topic::consume);
        topic.partition.engine.assertInvariants();
        assertThat(topic.partition.liveRecords()).isZero();
    }

    /** A topic, and the messages that should wait for each of its subscriptions. The odd ones select high priorities. */
    private static final class Topic {
        final TestPartition partition;
        final List<List<Message>> waiting = new ArrayList<>();
        private final Limit kind;
        private int limit = Integer.MAX_VALUE;

        Topic(Limit kind, SplittableRandom random) {
            this.kind = kind;
            BrokerConfig.Builder config = BrokerConfig.builder();
            if (random.nextBoolean()) {
                config.tuning(new Tuning(each -> random.nextBoolean() ? each.minimum() : each.standard()))
                        .laneMemoryBytes(0)
                        .entriesPerChunk(8);
            }
            partition = new TestPartition(config.build());
            partition.checking = false;
            int count = random.nextInt(6) == 0 ? 70 : random.nextInt(1, 5);
            for (int number = 0; number < count; number++) {
                waiting.add(new ArrayList<>());
                consume(number);
            }
        }

        void restart(boolean fromCheckpoint) {
            if (fromCheckpoint) {
                partition.engine.checkpoint();
                partition.settle();
            }
            partition.crash();
            partition.advance(1_000);
        }

        void setLimit(int value) {
            limit = value;
            String bytes = (value + 1) * UNIT_BYTES - 1 + "B";
            String overflow = kind.refuses() ? "reject" : "drop-oldest";
            Map<String, String> arguments = switch (kind) {
                case MESSAGES, REFUSED_MESSAGES ->
                    Map.of("name", "news", "max-messages", String.valueOf(value), "overflow", overflow);
                case BYTES, REFUSED_BYTES -> Map.of("name", "news", "max-bytes", bytes, "overflow", overflow);
                case PER_SUBSCRIPTION ->
                    Map.of(
                            "name",
                            "news",
                            "subscription-limits",
                            "shop0=%d:drop-oldest,durable=%d:drop-oldest".formatted(2 * value, value));
            };
            TestClient client = TestClient.attached(partition);
            client.done(client.admin("topic.alter", arguments));
            leave(client);
        }

        void send(Message message) {
            List<Message> stored =
                    waiting.stream().flatMap(List::stream).distinct().toList();
            boolean fits = !kind.refuses() || stored.isEmpty() || sizeOf(stored) + sizeOf(List.of(message)) <= limit;
            TestClient client = TestClient.attached(partition);
            String text = message.number + " " + "x".repeat(message.units * UNIT_BYTES);

            client.sendAt(message.priority, true, client.producer(1), client.open(TestClient.NEWS), text);

            assertThat(client.all(ServerFrame.SendRejected.class))
                    .as("refusals of %s beside %s at %s %d", message, stored, kind, limit)
                    .hasSize(fits ? 0 : 1);
            for (int number = 0; fits && number < waiting.size(); number++) {
                if (number % 2 == 0 || message.priority > 4) {
                    waiting.get(number).add(message);
                }
            }
            leave(client);
        }

        void consume(int number) {
            TestClient client = TestClient.attached(partition);
            String selector = number % 2 == 0 ? "" : "JMSPriority > 4";
            client.subscribe(1, client.open(TestClient.NEWS), OfflineSubscribers.spec(number), selector);
            List<ServerFrame.Deliver> deliveries = client.takeDeliveries();

            List<Message> expected = waiting.get(number);
            assertThat(deliveries.stream()
                            .map(each -> TestClient.textOf(each).replaceFirst(" .*", ""))
                            .map(Integer::valueOf)
                            .toList())
                    .as("subscription %d at %s %d", number, kind, limit)
                    .containsExactlyInAnyOrderElementsOf(
                            expected.stream().map(Message::number).toList());
            if (!deliveries.isEmpty()) {
                client.acknowledge(1, deliveries);
            }
            expected.clear();
            leave(client);
        }

        private void leave(TestClient client) {
            partition.disconnect(client, true);
            partition.advance(1_000);
            for (int number = 0; !kind.refuses() && number < waiting.size(); number++) {
                List<Message> kept = waiting.get(number);
                kept.sort(Comparator.comparingInt(Message::priority).thenComparingInt(Message::number));
                long own = kind == Limit.PER_SUBSCRIPTION && number == 0 ? 2L * limit : limit;
                while (kept.size() > 1 && sizeOf(kept) > own) {
                    kept.remove(0);
                }
            }
        }

        private int sizeOf(List<Message> messages) {
            return kind == Limit.BYTES || kind == Limit.REFUSED_BYTES
                    ? messages.stream().mapToInt(Message::units).sum()
                    : messages.size();
        }
    }
}
