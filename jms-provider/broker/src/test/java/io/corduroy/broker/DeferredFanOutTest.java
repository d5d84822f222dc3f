package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.BranchId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts what a publication costs when it reaches the subscriptions through a later record, or in a Kafka batch. */
@Tag("slow")
class DeferredFanOutTest {
    private static final int MESSAGES = 20;
    private static final int SHOPS = 10;
    private static final long DELAY_MS = 60_000;

    enum Way {
        COMMIT_AT_ONCE,
        COMMIT_DURING_THE_FLUSH,
        COMMIT_LATER,
        COMMIT_OF_NON_PERSISTENT,
        COMMIT_ACROSS_PARTITIONS,
        XA_ONE_PHASE,
        XA_TWO_PHASES,
        DELAY,
        DELAY_ACROSS_A_RESTART,
        KAFKA_BATCH
    }

    /** A leader, and a topic with durable subscriptions. */
    private static final class Rig {
        final TestPartition partition;
        final TestClient client;
        final long producer;
        final int topic;
        long mostPerTurn;
        private long visitsBefore;

        Rig(int level, boolean stream, int subscriptions, IntFunction<String> selector) {
            this(TestPartition.atLevel(level), stream, subscriptions, selector);
        }

        Rig(TestPartition partition, boolean stream, int subscriptions, IntFunction<String> selector) {
            this.partition = partition;
            partition.checking = false;
            partition.partitionCount = 2;
            partition.kafkaDecoder = Optional.of(stored -> stored);
            client = TestClient.attached(partition);
            producer = client.producer(1);
            client.done(client.admin("topic.create", Map.of("name", "news", "stream", "" + stream)));
            topic = client.open(TestClient.NEWS);
            for (int i = 0; i < subscriptions; i++) {
                client.done(client.consumer(i, 1, topic, spec(i), selector.apply(i), 0, List.of()));
                client.closeConsumer(i, List.of());
            }
            partition.afterTurn = () -> {
                mostPerTurn = Math.max(mostPerTurn, state().visits() - visitsBefore);
                visitsBefore = state().visits();
            };
        }

        static Rig withShops(int level, boolean stream, int subscriptions) {
            return new Rig(level, stream, subscriptions, i -> "shop = " + i);
        }

        static Rig withReadCache(long bytes) {
            LogConfig log = TestPartition.SMALL.withCacheBytes(64 << 10, bytes);
            return new Rig(new TestPartition(BrokerConfig.defaults(), log, 1), false, 4 * SHOPS, i -> "shop = " + i);
        }

        static SubscriptionSpec spec(int number) {
            return new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s" + number, false);
        }

        PartitionState state() {
            return partition.engine.state();
        }

        SendDraft draft(int number) {
            return client.draft(producer, topic, "").message(fields(number));
        }

        static MessageFields fields(int number) {
            return new MessageFields().property("shop", number % SHOPS).text("m" + number);
        }

        void sendAll(long transaction, boolean persistent, long delayMs) {
            for (int i = 0; i < MESSAGES; i++) {
                client.tell(draft(i).transaction(transaction)
                        .persistent(persistent)
                        .deliveryDelayMs(delayMs)
                        .frame());
            }
        }

        long depth() {
            return Objects.requireNonNull(state().destination(topic)).subscriptions().stream()
                    .mapToLong(Subscription::depth)
                    .sum();
        }

        /** Returns the visits and the records that it took. */
        long publish(Way way) {
            long before = work();
            BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {2});
            switch (way) {
                case COMMIT_AT_ONCE, COMMIT_OF_NON_PERSISTENT -> {
                    sendAll(1, way == Way.COMMIT_AT_ONCE, 0);
                    client.done(client.commit(1, MESSAGES, 0));
                }
                case COMMIT_DURING_THE_FLUSH -> {
                    sendAll(1, true, 0);
                    partition.engine.journal.requestFlush();
                    partition.turn();
                    client.done(client.commit(1, MESSAGES, 0));
                }
                case COMMIT_LATER -> {
                    sendAll(1, true, 0);
                    partition.settle();
                    client.done(client.commit(1, MESSAGES, 0));
                }
                case COMMIT_ACROSS_PARTITIONS -> {
                    sendAll(1, true, 0);
                    client.done(client.prepare(1, MESSAGES, 0, 2, 1, 2));
                    client.done(client.commit(1, MESSAGES, 0));
                }
                case XA_ONE_PHASE -> {
                    sendAll(2, true, 0);
                    partition.settle();
                    client.done(client.commitAtOnce(branch, 2, MESSAGES, 0));
                }
                case XA_TWO_PHASES -> {
                    sendAll(2, true, 0);
                    client.done(client.prepare(branch, 1, 2, MESSAGES, 0, 1));
                    client.decide(branch, true);
                }
                case DELAY, DELAY_ACROSS_A_RESTART -> {
                    sendAll(0, true, DELAY_MS);
                    partition.settle();
                    if (way == Way.DELAY_ACROSS_A_RESTART) {
                        partition.engine.checkpoint();
                        partition.settle();
                        partition.crash();
                        before = work();
                    }
                    partition.advance(2 * DELAY_MS);
                }
                case KAFKA_BATCH -> client.ask(kafkaBatch(), ServerFrame.Appended.class);
            }
            partition.settle();
            return work() - before;
        }

        private long work() {
            return state().visits() + partition.engine.journal.appendedRecords();
        }

        private ClientFrame.Append kafkaBatch() {
            ByteBuffer packed = ByteBuffer.allocate(100 * MESSAGES);
            for (int i = 0; i < MESSAGES; i++) {
                MessageBatch.put(packed, 1_000, MessageEncoder.encode(fields(i)));
            }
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
    }

    @ParameterizedTest
    @EnumSource
    void costsNoMoreWithAHundredTimesTheSelectiveSubscriptions(Way way) {
        Rig few = Rig.withShops(ClusterLevel.NEWEST, way == Way.KAFKA_BATCH, SHOPS);
        Rig many = Rig.withShops(ClusterLevel.NEWEST, way == Way.KAFKA_BATCH, 100 * SHOPS);

        assertThat(many.publish(way)).isLessThanOrEqualTo(2 * few.publish(way));

        assertThat(many.depth()).isEqualTo(MESSAGES);
        many.partition.engine.assertInvariants();
        TestClient reader = TestClient.attached(many.partition);
        reader.subscribe(1, many.topic, Rig.spec(3), "shop = 3");
        assertThat(reader.takeTexts()).containsExactly("m3", "m13");
    }

    @ParameterizedTest
    @EnumSource(names = "DELAY_ACROSS_A_RESTART", mode = EnumSource.Mode.EXCLUDE)
    void aFollowerAndARecoveryReachTheSameState(Way way) {
        Rig rig = Rig.withShops(ClusterLevel.NEWEST, way == Way.KAFKA_BATCH, 5 * SHOPS);
        TestPartition follower = TestPartition.following(2);
        follower.checking = false;

        rig.publish(way);
        follower.copy(rig.partition);

        assertThat(follower.engine.state().stateHash()).isEqualTo(rig.state().stateHash());
        rig.partition.assertRebuilt();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void copiesKeepTheOrderAmongRollbacksDelaysAndCheckpoints(long seed) {
        BrokerConfig paging =
                BrokerConfig.builder().entriesPerChunk(4).laneMemoryBytes(0).build();
        Rig rig = new Rig(new TestPartition(paging), false, 4 * SHOPS, i -> "shop = " + i);
        int queue = rig.client.open(TestClient.ORDERS);
        Random random = new Random(seed);
        List<String> atOnce = new ArrayList<>();
        List<String> delayed = new ArrayList<>();
        long dueMs = rig.partition.nowMs + DELAY_MS;
        int number = 0;
        for (long transaction = 1; transaction < 200; transaction += 2) {
            boolean commits = random.nextInt(5) > 0;
            int sends = 1 + random.nextInt(6);
            for (int i = 0; i < sends; i++, number++) {
                long delayMs = random.nextBoolean() ? dueMs - rig.partition.nowMs : 0;
                boolean toTopic = random.nextInt(4) > 0;
                SendDraft draft = toTopic ? rig.draft(number) : rig.client.draft(rig.producer, queue, "");
                rig.client.tell(
                        draft.transaction(transaction).deliveryDelayMs(delayMs).frame());
                if (commits && toTopic && number % SHOPS == 3) {
                    (delayMs == 0 ? atOnce : delayed).add("m" + number);
                }
                switch (random.nextInt(12)) {
                    case 0 -> rig.partition.engine.checkpoint();
                    case 1 -> rig.partition.settle();
                    case 2 -> rig.partition.engine.journal.sealForFollowers();
                    default -> {}
                }
            }
            rig.client.done(commits ? rig.client.commit(transaction, sends, 0) : rig.client.rollback(transaction));
        }

        rig.partition.advance(2 * DELAY_MS);

        assertThat(Objects.requireNonNull(rig.state().destination(rig.topic)).subscriptions())
                .noneMatch(Subscription::hasUnfiltered);
        rig.partition.engine.assertInvariants();
        rig.partition.assertRebuilt();
        rig.client.subscribe(100, rig.topic, Rig.spec(3), "shop = 3");
        atOnce.addAll(delayed);
        assertThat(rig.client.takeTexts()).isEqualTo(atOnce);
    }

    @Test
    void aSendToAnotherDestinationDoesNotSeparateACommitFromItsMessages() {
        Rig rig = Rig.withShops(ClusterLevel.NEWEST, false, 100 * SHOPS);
        int queue = rig.client.open(TestClient.ORDERS);
        long before = rig.partition.disk.fsyncCount();

        rig.sendAll(1, true, 0);
        rig.client.tell(rig.client
                .draft(rig.producer, queue, "x".repeat(1_000))
                .transaction(1)
                .frame());
        rig.client.done(rig.client.commit(1, MESSAGES + 1, 0));

        assertThat(rig.partition.disk.fsyncCount() - before).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void dueMessagesWhoseBatchesExceedTheCacheAreReadAFewTimesOnly(int smallBatches) {
        int messages = 200;
        Rig rig = Rig.withReadCache(256 << 10);
        int queue = rig.client.open(TestClient.ORDERS);
        long dueMs = rig.partition.nowMs + DELAY_MS;
        for (int i = 0; i < messages; i++) {
            rig.client.tell(
                    rig.draft(i).deliveryDelayMs(dueMs - rig.partition.nowMs).frame());
            rig.client.send(rig.producer, queue, i < smallBatches ? "x" : "x".repeat(30_000));
        }
        int before = rig.partition.reads;

        rig.partition.advance(2 * DELAY_MS);

        assertThat(rig.partition.reads - before).isLessThanOrEqualTo(2 * messages);
        assertThat(rig.depth()).isEqualTo(messages);
    }

    @ParameterizedTest
    @ValueSource(ints = {10_000, 50_000})
    void dueMessagesThatAreTooLongToCopyAreNotReadForEachSubscription(int bodyBytes) {
        int messages = 5_000_000 / bodyBytes;
        Rig rig = Rig.withReadCache(4 << 20);
        long dueMs = rig.partition.nowMs + DELAY_MS;
        for (int i = 0; i < messages; i++) {
            rig.client.tell(rig.draft(i)
                    .message(Rig.fields(i).text("x".repeat(bodyBytes)))
                    .deliveryDelayMs(dueMs - rig.partition.nowMs)
                    .frame());
            rig.partition.settle();
        }

        rig.partition.advance(2 * DELAY_MS);

        assertThat(rig.depth()).isEqualTo(messages);
        assertThat(rig.partition.readBytes).isLessThan(3L * messages * bodyBytes);
    }

    @Test
    void theSweepAfterARestartDoesNotReadAheadForSparseSubscriptions() {
        int messages = 200;
        int bodyBytes = 20_000;
        Rig rig = Rig.withReadCache(256 << 10);
        for (int i = 0; i < messages; i++) {
            MessageFields fields = new MessageFields().property("shop", i % (4 * SHOPS));
            rig.client.tell(rig.draft(i)
                    .message(fields.text("x".repeat(bodyBytes)))
                    .transaction(2L * i + 1)
                    .frame());
            rig.partition.settle();
            rig.client.done(rig.client.commit(2L * i + 1, 1, 0));
        }
        rig.partition.engine.checkpoint();
        rig.partition.settle();
        long before = rig.partition.readBytes;

        rig.partition.crash();
        rig.partition.advance(1);

        assertThat(rig.depth()).isEqualTo(messages);
        assertThat(rig.partition.readBytes - before).isBetween(1L, 2L * messages * bodyBytes);
    }

    @Test
    void aSubscriberDoesNotReadTheWholeTransactionOfItsMessage() {
        int shops = 200;
        int rounds = 10;
        LogConfig log = CostRun.LOG.withCacheBytes(320 << 10, 256 << 10);
        Rig rig = new Rig(new TestPartition(BrokerConfig.defaults(), log, 1), false, shops, i -> "shop = " + i);
        for (int round = 0; round < rounds; round++) {
            for (int shop = 0; shop < shops; shop++) {
                rig.client.tell(rig.draft(shop)
                        .message(new MessageFields().property("shop", shop).text("x".repeat(1_000)))
                        .transaction(2L * round + 1)
                        .frame());
            }
            rig.client.done(rig.client.commit(2L * round + 1, shops, 0));
        }
        assertThat(Objects.requireNonNull(rig.state().destination(rig.topic)).subscriptions())
                .noneMatch(Subscription::hasUnfiltered);
        long before = rig.partition.disk.readBytes();

        rig.client.subscribe(shops, rig.topic, Rig.spec(3), "shop = 3");

        assertThat(rig.client.takeTexts()).hasSize(rounds).containsOnly("x".repeat(1_000));
        assertThat(rig.partition.disk.readBytes() - before).isLessThan(2L * rounds * log.maxBatchBytes());
    }

    @Test
    void manyCommitsToManySubscriptionsAreAppliedInSlices() {
        Rig rig = new Rig(ClusterLevel.NEWEST, false, 200, i -> "");

        for (int i = 0; i < 1_000; i++) {
            rig.client.tell(rig.draft(i).transaction(2L * i + 1).frame());
            rig.client.tell(rig.client.commit(2L * i + 1, 1, 0));
        }
        rig.partition.settle();

        assertThat(rig.depth()).isEqualTo(200 * 1_000);
        assertThat(rig.mostPerTurn).isLessThan(2L * Threshold.VISITS_PER_TURN.standard());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void manyDueMessagesForManySubscriptionsAreAppliedInSlices(boolean persistent) {
        Rig rig = new Rig(ClusterLevel.NEWEST, false, 200, i -> "");
        for (int i = 0; i < 600; i++) {
            rig.client.tell(rig.draft(i)
                    .persistent(persistent)
                    .deliveryDelayMs(DELAY_MS)
                    .frame());
        }
        rig.partition.settle();

        rig.partition.advance(2 * DELAY_MS);

        assertThat(rig.depth()).isEqualTo(200 * 600);
        assertThat(rig.mostPerTurn).isLessThan(2L * Threshold.VISITS_PER_TURN.standard());
    }
}
