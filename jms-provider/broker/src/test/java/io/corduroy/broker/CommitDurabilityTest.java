package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.Durability;
import io.corduroy.protocol.value.BranchId;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A destination's {@code durability=fsync} covers the commit, on a node whose own durability is weaker. */
class CommitDurabilityTest {
    private static final BrokerConfig WEAK =
            BrokerConfig.builder().durability(Durability.WRITTEN).build();
    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {2});
    private static final long XA = 2;

    private final TestPartition partition = new TestPartition(WEAK);
    private final TestClient client = TestClient.attached(partition);
    private final long producer = client.producer(1);
    private final int queue = client.open(TestClient.ORDERS);

    private void setDurability(String durability) {
        client.done(client.admin("queue.alter", Map.of("name", "orders", "durability", durability)));
    }

    private boolean fsyncs(Runnable request) {
        partition.advance(10); // flushes the lingering records, whose fsync would cover the request too
        long before = partition.disk.fsyncCount();
        request.run();
        return partition.disk.fsyncCount() > before;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCommitHasTheDurabilityOfItsSendsAndAcknowledgments(boolean fsync) {
        setDurability(fsync ? "fsync" : "node");

        client.sendIn(1, producer, queue, "a");
        assertThat(fsyncs(() -> client.done(client.commit(1, 1, 0)))).isEqualTo(fsync);

        client.consume(1, queue, 1);
        client.done(client.acknowledgment(1, 2, client.takeDeliveries()));
        assertThat(fsyncs(() -> client.done(client.commit(2, 0, 1)))).isEqualTo(fsync);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void soHasAPartOfATransactionOverSeveralPartitions(boolean fsync) {
        setDurability(fsync ? "fsync" : "node");
        client.sendIn(1, producer, queue, "a");

        assertThat(fsyncs(() -> client.done(client.prepare(1, 1, 0, 2, 1, 2)))).isEqualTo(fsync);
        assertThat(fsyncs(() -> client.done(client.commit(1, 1, 0)))).isEqualTo(fsync);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void soHaveBothPhasesOfABranch(boolean fsync) {
        setDurability(fsync ? "fsync" : "node");
        client.sendIn(XA, producer, queue, "a");

        assertThat(fsyncs(() -> client.done(client.prepare(BRANCH, 1, XA, 1, 0, 1))))
                .isEqualTo(fsync);
        assertThat(fsyncs(() -> client.decide(BRANCH, true))).isEqualTo(fsync);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void soHasAOnePhaseCommit(boolean fsync) {
        setDurability(fsync ? "fsync" : "node");
        client.sendIn(XA, producer, queue, "a");

        assertThat(fsyncs(() -> client.done(client.commitAtOnce(BRANCH, XA, 1, 0))))
                .isEqualTo(fsync);
    }

    @Test
    void theCoordinatorOfALocalTransactionFsyncsForTheOtherPartitions() {
        client.sendIn(1, producer, queue, "a");
        client.done(client.prepare(1, 1, 0, 1, 1, 2));

        assertThat(fsyncs(() -> client.done(client.commit(1, 1, 0)))).isTrue();
    }

    @Test
    void theCoordinatorOfABranchFsyncsForTheOtherPartitionsAndAfterARestart() {
        client.sendIn(XA, producer, queue, "a");
        assertThat(fsyncs(() -> client.done(client.prepare(BRANCH, 1, XA, 1, 0, 1, 2))))
                .isTrue();

        partition.crash();
        TestClient manager = TestClient.attached(partition);

        assertThat(fsyncs(() -> manager.decide(BRANCH, true))).isTrue();
        assertThat(partition.depth(queue)).isEqualTo(1);
    }

    @Test
    void aKafkaCommitIsFsyncedAtItsCoordinatorAndWhereItsRecordsAre() {
        TransactionalClient.Logs logs = new TransactionalClient.Logs(WEAK);
        TransactionalClient.createStream(TestClient.attached(logs.data), TestClient.NEWS);
        TransactionalClient kafka = new TransactionalClient(logs, "tx").init().begin("a");
        long before = logs.data.disk.fsyncCount();
        long coordinatorBefore = logs.coordinator.disk.fsyncCount();

        kafka.commit();

        assertThat(logs.data.disk.fsyncCount()).isGreaterThan(before);
        assertThat(logs.coordinator.disk.fsyncCount()).isGreaterThan(coordinatorBefore);
    }
}
