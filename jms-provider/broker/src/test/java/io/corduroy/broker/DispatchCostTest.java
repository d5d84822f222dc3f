package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.message.MessageFields;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the entries and subscriptions that are visited for a message (invariant 20). */
@Tag("slow")
class DispatchCostTest {
    private static final int CONSUMED = 400;
    private static final int PREFETCH = 4;

    enum Pattern {
        GROUPS_WITH_ROLLBACKS,
        SLOW_GROUP,
        SELECTORS_WITH_ROLLBACKS,
        REOPENED_GROUP_CONSUMERS,
        REOPENED_SELECTORS
    }

    /** One partition with one client. */
    private static final class Rig {
        final TestPartition partition;
        final TestClient client;
        final long producer;
        long mostPerStep;
        private long visitsBefore;

        Rig() {
            this(new TestPartition());
        }

        Rig(TestPartition partition) {
            this.partition = partition;
            client = TestClient.attached(partition);
            producer = client.producer(1);
            partition.checking = false;
            partition.afterTurn = () -> {
                mostPerStep = Math.max(mostPerStep, visits() - visitsBefore);
                visitsBefore = visits();
            };
        }

        long visits() {
            return partition.engine.parts.dispatcher.visits()
                    + partition.engine.state().visits();
        }

        void send(int destination, int count, int perTurn, IntFunction<MessageFields> fields) {
            send(destination, count, perTurn, fields, i -> "");
        }

        void send(
                int destination, int count, int perTurn, IntFunction<MessageFields> fields, IntFunction<String> group) {
            for (int i = 0; i < count; i++) {
                client.tell(client.draft(producer, destination, "")
                        .message(fields.apply(i))
                        .groupId(group.apply(i))
                        .frame());
                if (i % perTurn == perTurn - 1) {
                    partition.settle();
                }
            }
            partition.settle();
        }

        int topicWith(int subscriptions, IntFunction<String> selector) {
            int topic = client.open(TestClient.NEWS);
            for (int i = 0; i < subscriptions; i++) {
                SubscriptionSpec spec = new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s" + i, false);
                client.done(client.consumer(i, 1, topic, spec, selector.apply(i), 0, List.of()));
                client.closeConsumer(i, List.of());
            }
            return topic;
        }

        long depth(int topic) {
            return Objects.requireNonNull(partition.engine.state().destination(topic)).subscriptions().stream()
                    .mapToLong(each -> each.depth())
                    .sum();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDeliveryCostsTheSameWithTenTimesTheBacklog(Pattern pattern) {
        assertThat(visitsPerMessage(pattern, 20_000, 10)).isLessThanOrEqualTo(2 * visitsPerMessage(pattern, 2_000, 10));
    }

    @ParameterizedTest
    @EnumSource(names = {"GROUPS_WITH_ROLLBACKS", "SLOW_GROUP", "SELECTORS_WITH_ROLLBACKS"})
    void aDeliveryCostsTheSameWithTenTimesTheConsumers(Pattern pattern) {
        assertThat(visitsPerMessage(pattern, 4_000, 100)).isLessThanOrEqualTo(2 * visitsPerMessage(pattern, 4_000, 10));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void idleConsumersCostAnArrivingMessageNothing(boolean selects) {
        assertThat(visitsPerArrival(200, selects)).isLessThanOrEqualTo(2 * visitsPerArrival(20, selects));
    }

    private static long visitsPerArrival(int consumers, boolean selects) {
        Rig rig = new Rig();
        int queue = rig.client.open(TestClient.ORDERS);
        for (int id = 0; id < consumers; id++) {
            rig.client.done(rig.client.consumer(id, 1, queue, selects ? "key = " + id : "", 1_000));
        }
        long before = rig.visits();

        rig.send(queue, 200, 1, i -> new MessageFields().property("key", i % consumers));

        assertThat(rig.client.takeDeliveries()).hasSize(200);
        return rig.visits() - before;
    }

    /** Leaves out the first reading of the backlog, which a consumer without work makes at once. */
    private static double visitsPerMessage(Pattern pattern, int backlog, int consumers) {
        Rig rig = new Rig();
        TestClient client = rig.client;
        int queue = client.open(TestClient.ORDERS);
        boolean selects = pattern == Pattern.SELECTORS_WITH_ROLLBACKS || pattern == Pattern.REOPENED_SELECTORS;
        boolean reopens = pattern == Pattern.REOPENED_GROUP_CONSUMERS || pattern == Pattern.REOPENED_SELECTORS;
        int keys = consumers * 4 / 5;
        rig.send(
                queue,
                backlog,
                500,
                i -> new MessageFields().property("key", "k" + i % keys).text("" + i),
                i -> selects ? "" : "k" + i % keys);
        IntFunction<ClientFrame.OpenConsumer> open = id -> client.consumer(
                id,
                1 + id % consumers,
                queue,
                selects ? "key " + (reopens ? "LIKE" : "=") + " 'k" + id % consumers + "'" : "",
                PREFETCH);
        for (int id = 0; id < consumers; id++) {
            client.done(open.apply(id));
        }
        long before = rig.visits();
        Map<Integer, ArrayDeque<Deliver>> held = new HashMap<>();
        Map<Integer, Integer> lastByKey = new HashMap<>();
        int done = 0;
        for (int round = 0; done < CONSUMED; round++) {
            assertThat(round).as("rounds without progress").isLessThan(2 * CONSUMED);
            client.takeDeliveries()
                    .forEach(each -> held.computeIfAbsent(each.consumerId(), any -> new ArrayDeque<>())
                            .add(each));
            for (int id : List.copyOf(held.keySet())) {
                ArrayDeque<Deliver> own = Objects.requireNonNull(held.get(id));
                if (own.isEmpty() || (pattern == Pattern.SLOW_GROUP && id == 0)) {
                    continue;
                }
                Deliver first = own.remove();
                int number = Integer.parseInt(TestClient.textOf(first));
                assertThat(lastByKey.put(number % keys, number)).isIn(null, number - keys);
                client.done(TestFrames.acknowledge(
                        1, client.nextRequest(), 1 + id % consumers, id, 0, TestClient.rangesOf(List.of(first))));
                if (++done % 10 != 0 || pattern == Pattern.SLOW_GROUP) {
                    client.credit(id, 1);
                    continue;
                }
                client.takeDeliveries()
                        .forEach(each -> held.computeIfAbsent(each.consumerId(), any -> new ArrayDeque<>())
                                .add(each));
                List<Deliver> returned = new ArrayList<>(own);
                own.clear();
                if (reopens) {
                    client.closeConsumer(id, List.of());
                    client.done(open.apply(id + consumers));
                } else {
                    client.done(new ClientFrame.Release(
                            1, client.nextRequest(), 1 + id % consumers, id, false, TestClient.rangesOf(returned)));
                    client.credit(id, 1 + returned.size());
                }
            }
        }
        return (double) (rig.visits() - before) / done;
    }

    @Test
    void aPublicationCostsTheSameWithManyMoreSelectiveSubscriptions() {
        assertThat(visitsPerPublication(1_000)).isEqualTo(visitsPerPublication(10));
    }

    private static long visitsPerPublication(int subscriptions) {
        Rig rig = new Rig();
        int topic = rig.topicWith(
                subscriptions,
                i -> i % 2 == 0
                        ? "kind = 'price' AND shop = " + (2_000_000_000L + i)
                        : "city IN ('a" + i + "', 'b" + i + "')");
        long before = rig.visits();
        rig.send(
                topic,
                5_000,
                500,
                i -> new MessageFields()
                        .property("kind", "price")
                        .property("padding", "x".repeat(400))
                        .property("shop", 2_000_000_000L + i % subscriptions)
                        .property("city", "b" + i % subscriptions));
        long visits = rig.visits() - before;

        assertThat(rig.depth(topic)).isEqualTo(5_000);
        rig.partition.engine.checkpoint();
        rig.partition.settle();
        rig.partition.crash();
        rig.partition.engine.assertInvariants();
        assertThat(rig.depth(topic)).isEqualTo(5_000);
        return visits;
    }

    @ParameterizedTest
    @CsvSource({"7, shop >= # AND shop <= #", "7, country = 1 AND shop + 0 = #", "6, shop = #"})
    void aBurstToManySubscriptionsIsAppliedInSlices(int level, String selector) {
        Rig rig = new Rig(TestPartition.atLevel(level));
        int topic = rig.topicWith(200, i -> selector.replace("#", Integer.toString(i)));

        rig.send(
                topic,
                2_000,
                2_000,
                i -> new MessageFields().property("country", 1).property("shop", i % 200));

        assertThat(rig.depth(topic)).isEqualTo(2_000);
        assertThat(rig.mostPerStep).isLessThan(2L * Threshold.VISITS_PER_TURN.standard());
    }

    @Test
    void anExpiredCopyCostsTheSameAtTenTimesTheSize() {
        double small = visitsPerExpiredCopy(5, 1_000);

        assertThat(visitsPerExpiredCopy(50, 1_000)).isLessThanOrEqualTo(2 * small);
        assertThat(visitsPerExpiredCopy(5, 10_000)).isLessThanOrEqualTo(2 * small);
    }

    private static double visitsPerExpiredCopy(int subscriptions, int backlog) {
        Rig rig = new Rig();
        int topic = rig.topicWith(subscriptions, i -> "");
        for (int i = 0; i < backlog; i++) {
            rig.client.tell(rig.client
                    .draft(rig.producer, topic, "price")
                    .timeToLiveMs(60_000)
                    .frame());
        }
        rig.partition.settle();
        assertThat(rig.depth(topic)).isEqualTo((long) subscriptions * backlog);
        long before = rig.visits();

        rig.partition.advance(61_000);

        assertThat(rig.depth(topic)).isZero();
        return (double) (rig.visits() - before) / subscriptions / backlog;
    }
}
