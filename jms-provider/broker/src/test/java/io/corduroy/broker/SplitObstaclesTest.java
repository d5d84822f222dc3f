package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.split.LogSplit;
import io.corduroy.broker.split.SplitLayouts;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.mirror.Fence;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.value.ClientInstanceId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The unfinished work for which a split refuses a log. */
class SplitObstaclesTest extends ReplayFixture {
    /** Starts transfers and calls that never end. */
    private static final class Stalled extends TopicMovesTest.Unused {
        @Override
        public void forward(
                DestinationName outbox,
                DestinationName target,
                String subscription,
                Consumer<Optional<String>> whenEnded) {}

        @Override
        public void call(int to, OperationCall call, Map<String, String> arguments, Consumer<Reply> whenEnded) {}
    }

    private LogSplit plan() throws IOException {
        return new LogSplit(
                partition.disk.copy(1).storage().directory("log"),
                partition.logConfig,
                partition.config,
                new SplitLayouts(2, List.of(), name -> DestinationSettings.DEFAULTS),
                partition.nowMs);
    }

    private void assertRefused(String... words) throws IOException {
        LogSplit plan = plan();
        SimulatedDisk target = new SimulatedDisk(2);
        assertThat(plan.obstacles()).singleElement().asString().contains(words);
        assertThatThrownBy(() -> plan.write(1, target.storage(), bytes -> {})).hasMessageContainingAll(words);
        assertThat(target.files()).isEmpty();
    }

    private TestClient service() {
        partition.forwarder = Optional.of(new Stalled());
        TestClient service = new TestClient(partition, ClientInstanceId.internal(1), "", false);
        service.attach();
        return service;
    }

    @Test
    void aFenceIsRefusedUntilItIsLifted() throws IOException {
        partition.engine.changeFence(Fence.NONE, 6, partition.nowMs, () -> {});
        partition.settle();
        assertRefused("is fenced");

        partition.engine.changeFence(6, Fence.NONE, partition.nowMs, () -> {});
        partition.settle();
        assertThat(plan().obstacles()).isEmpty();
    }

    @Test
    void aForkIsRefusedUntilItHasItsDelayedMessages() throws IOException {
        client.tell(
                client.draft(producer, orders, "late").deliveryDelayMs(5_000).frame());
        create("copy");
        run("queue.fork", "name=orders", "new=copy");
        assertRefused("copy", "awaits delayed messages");

        partition.advance(5_000);
        assertThat(texts(orders)).containsExactly("late");
        assertThat(plan().obstacles()).isEmpty();
    }

    @Test
    void aFilledOutboxIsRefused() throws IOException {
        partition.forwarder = Optional.of(new Stalled());
        partition.partitionCount = 2;
        partition.placement = name -> name.name().equals("expired") ? 2 : 1;
        client.tell(client.draft(producer, create("brief", "expiry-queue=expired"), "old")
                .timeToLiveMs(1)
                .frame());
        partition.settle();
        partition.advance(60_000);
        client.send(producer, orders, "forces the log");

        assertRefused("being forwarded", "expired");
    }

    @Test
    void aPreparedStepIsRefused() throws IOException {
        service()
                .rows(
                        "queue.delete",
                        Map.of(
                                "name",
                                "orders",
                                OperationCall.ID,
                                "op",
                                OperationCall.STEP,
                                "0",
                                OperationCall.HOME,
                                "1"));

        assertRefused("orders", "is being changed");
    }

    @Test
    void aDecidedOperationIsRefused() throws IOException {
        TestClient service = service();
        String id = service.rows(OperationCall.BEGIN.key(), Map.of(OperationCall.LOCK, "orders"))
                .get(0)
                .getOrDefault(OperationCall.ID, "");
        service.tell(
                service.admin(OperationCall.DECIDE.key(), Map.of(OperationCall.ID, id, OperationCall.PLAN, "1;1")));
        partition.settle();

        assertRefused("operation " + id + " is running");
    }
}
