package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.BatchRecord;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.kafka.ProducerStates;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.transaction.Caller;
import io.corduroy.protocol.transaction.TransactionCodec;
import io.corduroy.protocol.transaction.TransactionRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One user fills the memory for producers, groups or transactional IDs. Others keep their state and get more. */
class UserSharesTest {
    private static final String LONG = "x".repeat(1_000);

    private final TestPartition partition = TestPartition.withMemory(8 << 20, ClusterLevel.NEWEST);

    @Test
    void aFloodOfProducersDisplacesOnlyItsOwnIdleOnes() {
        StreamAppender shop = new StreamAppender(partition, "shop");
        StreamAppender flood = new StreamAppender(partition, "flood");
        shop.append(1, 0, 0, "a");

        int admitted = flood(flood, 10_000);
        assertThat(admitted).isBetween(3_200, 3_400);
        assertThat(flood.append(10_000, 0, 0, "a")).isEqualTo("DUPLICATE 1");
        assertThat(flood.append(10_000, 0, 1, "b")).startsWith("STORED");
        assertThat(shop.append(2, 0, 0, "a")).startsWith("STORED");

        partition.advance(2 * 86_400_000L);
        assertThat(flood(flood, 20_000)).isBetween(admitted - 50, admitted);
        assertThat(flood.append(20_000, 0, 0, "a")).startsWith("DUPLICATE");
        assertThat(shop.append(1, 0, 0, "a")).isEqualTo("DUPLICATE 0");
        TestPartition withMoreHeap = TestPartition.following(1);
        withMoreHeap.copy(partition);
        assertThat(withMoreHeap.engine.state().stateHash())
                .isEqualTo(partition.engine.state().stateHash());
        partition.assertRebuilt();
    }

    @Test
    void theIdleProducersOfALargerUserGiveWay() {
        flood(new StreamAppender(partition, "gone"), 10_000);
        StreamAppender next = new StreamAppender(partition, "next");
        assertThat(flood(next, 20_000)).isBetween(750, 900);

        partition.advance(ProducerStates.PROTECTED_MS);

        assertThat(flood(next, 30_000)).isGreaterThan(1_700);
    }

    /** Starts more producers than fit, and returns how many were admitted. */
    private int flood(StreamAppender user, long firstId) {
        for (int i = 0; i < 3_500; i++) {
            user.client.tell(user.batch(firstId + i, 0, 0, List.of("a")));
        }
        partition.settle();
        assertThat(user.client.take(ServerFrame.Failed.class).text()).contains("this user's share");
        int admitted = user.client.all(ServerFrame.Appended.class).size();
        user.client.received.clear();
        return admitted;
    }

    @Test
    void producersAndOffsetsOfLevelThreeCarryOverAndExpire() {
        TestPartition old = TestPartition.atLevel(ClusterLevel.L3);
        StreamAppender appender = new StreamAppender(old, "shop");
        for (long producer : new long[] {7, 8}) {
            ClientFrame.Send send = appender.client.message(
                    old.engine.state().batchProducer(),
                    producer,
                    appender.stream,
                    0,
                    true,
                    Streams.LANE,
                    TestClient.text("unpacked"));
            old.plant(
                    new BatchRecord(appender.stream, 1, producer, 0, 0, 1_000, false, false, 0, 0).encode(),
                    old.recordOf(send));
            old.crash();
        }
        new GroupClient(old, "").commit(5);
        old.assertRebuilt();

        old.level = ClusterLevel.NEWEST;
        appender = new StreamAppender(old, "shop");
        assertThat(appender.append(7, 0, 1, "c")).isEqualTo("STORED 2");
        old.assertRebuilt();
        old.crash();

        appender = new StreamAppender(old, "shop");
        assertThat(appender.append(7, 0, 0, "a")).isEqualTo("DUPLICATE 0");
        assertThat(appender.append(8, 0, 0, "b")).isEqualTo("DUPLICATE 1");
        assertThat(new GroupClient(old, "shop").committed()).containsExactly(5L);
        old.advance(ProducerStates.EXPIRY_MS);
        appender.append(9, 0, 0, "d");
        assertThat(old.engine.state().batches().producers().size()).isOne();
    }

    @Test
    void aFloodOfGroupsStaysWithinItsShareAfterARestart() {
        GroupClient flood = new GroupClient(partition, "flood");
        int admitted = countAdmitted(i -> commit(flood, "flood" + i, 0));
        assertThat(admitted).isBetween(50, 55);
        assertThat(countAdmitted(i -> commit(flood, "flood" + i, 1)))
                .as("existing groups that grow")
                .isBetween(5, 10);
        partition.engine.checkpoint();
        partition.settle();

        partition.crash();
        flood.reconnect(partition);

        assertThat(commit(flood, "another", 0)).isFalse();
        assertThat(commit(new GroupClient(partition, "shop"), "another", 0)).isTrue();
        assertThat(countAdmitted(i -> commit(flood, "flood" + i, 0))).isEqualTo(admitted);
    }

    private static boolean commit(GroupClient user, String group, int streamPartition) {
        GroupOffset offset = new GroupOffset("t", streamPartition, "1", 1, LONG.repeat(100), 0);
        return user.ask(GroupRequest.of(GroupRequest.Operation.COMMIT, group).withOffsets(List.of(offset)))
                .succeeded();
    }

    @Test
    void aFloodOfTransactionalIdsDisplacesOnlyItsOwnIdleOnes() {
        init("shop", "idle");
        int admitted = countAdmitted(i -> init("flood", LONG + i));
        partition.crash();

        assertThat(init("flood", LONG + admitted)).isFalse();
        assertThat(init("shop", LONG + admitted)).isTrue();

        partition.advance(2 * 86_400_000L);
        assertThat(countAdmitted(i -> init("flood", i + LONG))).isBetween(admitted - 2, admitted);
        assertThat(partition.engine.state().transactionalIds().get("idle")).isNotNull();
        assertThat(partition.engine.state().transactionalIds().get(LONG + 0)).isNull();
    }

    private boolean init(String user, String id) {
        TestClient client = new TestClient(partition, "", false);
        client.user = user;
        client.attach();
        ByteBuffer request =
                TransactionCodec.encode(new TransactionRequest.Init(new Caller(id, -1, -1, 1, partition.nowMs), 1_000));
        ClientFrame.TransactionCall call = new ClientFrame.TransactionCall(1, client.nextRequest(), request);
        return TransactionCodec.response(
                        client.ask(call, ServerFrame.TransactionReply.class).response())
                .succeeded();
    }

    private static int countAdmitted(IntPredicate attempt) {
        return IntStream.range(0, 1_000).filter(attempt.negate()).findFirst().orElseThrow();
    }
}
