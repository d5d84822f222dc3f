package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.port.Forwarder;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.routing.Binding;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Limits judge only the subscriptions that a message reaches, and visit none that the selector index rules out. */
class SelectiveLimitsTest {
    private static final int DEVICES = 40;
    private static final int LIMIT = 10;

    enum Way {
        PERSISTENT,
        NON_PERSISTENT,
        TRANSACTED,
        DELAYED,
        LARGE,
        KAFKA_BATCH,
        TO_BINDINGS,
        TO_A_PATTERN
    }

    /** A topic with a subscription or binding for each device. */
    private static final class Fleet {
        final TestPartition partition = new TestPartition();
        final TestClient client = TestClient.attached(partition);
        final long producer = client.producer(1);
        final int topic;

        /** The topic, or the pattern, that has the subscriptions. */
        private final DestinationName subscribed;

        private final Way way;
        private long transaction = -1;

        Fleet(Way way, int devices, int limit, String policy) {
            this.way = way;
            partition.checking = false;
            partition.kafkaDecoder = Optional.of(stored -> stored);
            partition.forwarder = Optional.of((Forwarder) Proxy.newProxyInstance( // nothing leaves this partition
                    getClass().getClassLoader(), new Class<?>[] {Forwarder.class}, (proxy, method, arguments) -> null));
            client.done(client.admin("topic.create", Map.of("name", "news", "stream", "" + (way == Way.KAFKA_BATCH))));
            topic = client.open(TestClient.NEWS);
            subscribed = way == Way.TO_A_PATTERN
                    ? new DestinationName(DestinationName.Kind.TOPIC, TopicPattern.PREFIX + "#")
                    : TestClient.NEWS;
            int subscribedId = client.open(subscribed);
            if (way != Way.TO_BINDINGS) {
                alter("subscription-limits", "durable=" + limit + ":" + policy);
            }
            for (int i = 0; i < devices; i++) {
                if (way == Way.TO_BINDINGS) {
                    bind(i, Map.of("name", "q" + i, "max-messages", "" + limit, "overflow", policy));
                } else {
                    SubscriptionSpec spec =
                            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s" + i, false);
                    client.done(client.consumer(i, 1, subscribedId, spec, "device = " + i, 0, List.of()));
                    client.closeConsumer(i, List.of());
                }
            }
        }

        private void bind(int device, Map<String, String> queue) {
            client.done(client.admin("queue.create", queue));
            Map<String, String> arguments = new HashMap<>(new Binding("news", "q" + device).arguments());
            arguments.put("selector", "device = " + device);
            client.done(client.admin("subscription.create", arguments));
        }

        void alter(String setting, String value) {
            client.done(client.admin("topic.alter", Map.of("name", subscribed.name(), setting, value)));
        }

        /** Sends messages without waiting for a response in between. */
        void tell(int count, IntUnaryOperator device) {
            transaction += 2;
            for (int i = 0; i < count; i++) {
                MessageFields fields = new MessageFields().property("device", device.applyAsInt(i));
                SendDraft draft = client.draft(producer, topic, "").message(fields);
                if (way == Way.LARGE) {
                    client.tell(new ClientFrame.SendChunk(
                            1, producer, draft.frame().sequence(), 0, true, ByteBuffer.allocate(5_000)));
                }
                client.tell(
                        switch (way) {
                            case PERSISTENT, TO_BINDINGS, TO_A_PATTERN -> draft.frame();
                            case NON_PERSISTENT -> draft.persistent(false).frame();
                            case TRANSACTED -> draft.transaction(transaction).frame();
                            case DELAYED -> draft.deliveryDelayMs(10).frame();
                            case LARGE -> draft.chunks(1).frame();
                            case KAFKA_BATCH -> batchOf(fields);
                        });
            }
            if (way == Way.TRANSACTED) {
                client.tell(client.commit(transaction, count, 0));
            }
        }

        private ClientFrame.Append batchOf(MessageFields fields) {
            ByteBuffer packed = ByteBuffer.allocate(100);
            MessageBatch.put(packed, 1_000, MessageEncoder.encode(fields));
            packed.flip();
            return new ClientFrame.Append(
                    1,
                    client.nextRequest(),
                    topic,
                    -1,
                    0,
                    0,
                    packed,
                    false,
                    false,
                    0,
                    Optional.of(packed.duplicate()),
                    Optional.empty(),
                    Integer.MAX_VALUE);
        }

        void publish(int count, IntUnaryOperator device) {
            tell(count, device);
            partition.settle();
            partition.advance(way == Way.DELAYED ? 10 : 0);
        }

        List<ErrorCode> refusals() {
            return Stream.concat(
                            client.all(ServerFrame.SendRejected.class).stream().map(ServerFrame.SendRejected::code),
                            client.all(ServerFrame.Failed.class).stream().map(ServerFrame.Failed::code))
                    .toList();
        }

        long depth(int device) {
            return way == Way.TO_BINDINGS
                    ? partition.depth(client.open(new DestinationName(DestinationName.Kind.QUEUE, "q" + device)))
                    : Objects.requireNonNull(partition.engine.state().destination(subscribed))
                            .subscriptions()
                            .get(device)
                            .depth();
        }

        /** The visits of subscriptions for a burst of messages, each in turns of its own. */
        long visitsFor(int count) {
            long before = partition.engine.state().visits();
            for (int i = 0; i < count; i++) {
                int device = i % DEVICES;
                tell(1, any -> device);
                partition.settleAtOnce();
            }
            partition.advance(way == Way.DELAYED ? 10 : 0);
            return partition.engine.state().visits() - before;
        }
    }

    @ParameterizedTest
    @EnumSource
    void messagesOnTheirWayToOtherSubscriptionsFillNone(Way way) {
        Fleet fleet = new Fleet(way, DEVICES, LIMIT, "reject");

        fleet.publish(DEVICES * LIMIT, i -> i % DEVICES);

        assertThat(fleet.refusals()).isEmpty();
        assertThat(fleet.depth(7)).isEqualTo(LIMIT);
    }

    @ParameterizedTest
    @EnumSource(names = {"PERSISTENT", "NON_PERSISTENT", "LARGE", "KAFKA_BATCH", "TO_A_PATTERN"})
    void messagesOnTheirWayToOneSubscriptionFillItExactly(Way way) {
        for (int devices : List.of(3, DEVICES)) {
            Fleet fleet = new Fleet(way, devices, LIMIT, "reject");

            fleet.publish(2 * LIMIT, i -> 1);
            fleet.publish(LIMIT, i -> 2);

            assertThat(fleet.refusals()).hasSize(LIMIT).containsOnly(ErrorCode.RESOURCE_EXHAUSTED);
            assertThat(List.of(fleet.depth(0), fleet.depth(1), fleet.depth(2))).containsExactly(0L, 10L, 10L);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PERSISTENT", "NON_PERSISTENT", "LARGE", "KAFKA_BATCH", "TO_A_PATTERN"})
    void messagesThatNoSelectorAcceptsDoNotFillTheTopic(Way way) {
        Fleet fleet = new Fleet(way, DEVICES, 1_000, "drop-oldest");
        fleet.alter("max-messages", "" + LIMIT);

        fleet.publish(10 * LIMIT, i -> i < 9 * LIMIT ? DEVICES : 1);

        assertThat(fleet.refusals()).isEmpty();
        assertThat(fleet.depth(1)).isEqualTo(LIMIT);
    }

    @Test
    void messagesThatASelectorHasYetToDiscardRefuseNoSend() {
        Fleet fleet = new Fleet(Way.PERSISTENT, 3, LIMIT, "reject");
        TestClient client = fleet.client;
        for (int i = 0; i < 2 * LIMIT; i++) {
            client.tell(
                    client.draft(fleet.producer, fleet.topic, "").transaction(1).frame());
        }
        fleet.partition.settle();
        client.tell(client.commit(1, 2 * LIMIT, 0));
        while (client.all(ServerFrame.Done.class).isEmpty()) {
            fleet.partition.turn();
            fleet.partition.runOneTask();
        }
        assertThat(fleet.depth(1)).isEqualTo(2 * LIMIT);

        fleet.tell(1, i -> 1);
        fleet.partition.turn();
        long other = client.producer(2);
        client.tell(client.draft(other, fleet.topic, "")
                .message(new MessageFields().property("device", 1))
                .frame());
        fleet.partition.settle();

        assertThat(fleet.refusals()).containsExactly(ErrorCode.SEND_BLOCKED);
        client.done(new ClientFrame.AwaitRoom(1, client.nextRequest(), fleet.producer, 0));
        assertThat(fleet.depth(1)).isEqualTo(1);
    }

    static Stream<Arguments> waysAndPolicies() {
        return Stream.of(Way.values())
                .flatMap(way -> Stream.of("reject", "block", "drop-oldest").map(policy -> Arguments.of(way, policy)));
    }

    @ParameterizedTest
    @MethodSource("waysAndPolicies")
    void aLimitCostsNoMoreWithTenTimesTheSubscriptions(Way way, String policy) {
        Fleet few = new Fleet(way, DEVICES, 100_000, policy);
        Fleet many = new Fleet(way, 10 * DEVICES, 100_000, policy);

        assertThat(many.visitsFor(400)).isLessThanOrEqualTo(2 * few.visitsFor(400));
        assertThat(many.refusals()).isEmpty();
        assertThat(many.depth(7)).isEqualTo(10);
    }
}
