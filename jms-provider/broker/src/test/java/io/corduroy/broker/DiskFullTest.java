package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.Admission;
import io.corduroy.log.LogConfig;
import io.corduroy.log.sim.DiskFault;
import io.corduroy.log.storage.DiskFullException;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a partition does on a full disk, and how it gets out of that. */
class DiskFullTest {
    private static final LogConfig TINY = LogConfig.durable()
            .withMaxBatchBytes(2 << 10, 6 << 10)
            .withSegmentBytes(16 << 10, 16 << 10)
            .withSpares(1, 2, 4 << 10)
            .withCacheBytes(8 << 10, 1 << 20);
    private static final String FILLER = "x".repeat(1_000);
    private static final int CONSUMER = 1;

    private final TestPartition partition = new TestPartition(
            BrokerConfig.builder()
                    .checkpointBytes(32 << 10)
                    .relocationBytesPerSecond(1L << 30)
                    .build(),
            TINY,
            1);
    private final TestClient client = TestClient.attached(partition);
    private final int queue = client.open(TestClient.ORDERS);
    private final long producer = client.producer(1);

    /** Sends until it is refused; returns how many were confirmed. */
    private int fill() {
        partition.disk.setCapacityBytes(12 * TINY.segmentBytes() + (8 << 10));
        for (int i = 0; i < 1_000; i++) {
            client.send(producer, queue, FILLER);
            partition.advance(1);
            if (!rejections().isEmpty()) {
                return i;
            }
        }
        throw new AssertionError("the disk is not full");
    }

    private List<ServerFrame.SendRejected> rejections() {
        return client.received.stream()
                .filter(ServerFrame.SendRejected.class::isInstance)
                .map(ServerFrame.SendRejected.class::cast)
                .toList();
    }

    private int consumeAll() {
        client.consume(CONSUMER, queue, 10);
        int count = 0;
        for (List<ServerFrame.Deliver> some = client.takeDeliveries();
                !some.isEmpty();
                some = client.takeDeliveries()) {
            count += some.size();
            client.acknowledge(CONSUMER, some);
            client.credit(CONSUMER, some.size());
        }
        return count;
    }

    @Test
    void refusesSendsAndGoesOnConsuming() {
        int confirmed = fill();

        assertThat(rejections().get(0).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
        assertThat(rejections().get(0).text()).contains("disk").contains("full");
        assertThat(consumeAll()).isEqualTo(confirmed);
        assertThat(partition.failure).isNull();
    }

    @Test
    void takesSendsAgainAfterItWasConsumedThoughNothingElseHappens() {
        fill();
        consumeAll();
        client.received.clear();

        for (int second = 0; second < 5; second++) {
            partition.advance(1_000);
        }

        assertThat(partition.log.admission()).isEqualTo(Admission.OPEN);
        client.send(producer, queue, "after");
        assertThat(rejections()).isEmpty();
        assertThat(client.takeTexts()).containsExactly("after");
    }

    @Test
    void aForgottenMessageInEachSegmentDoesNotKeepItFull() {
        partition.disk.setCapacityBytes(12 * TINY.segmentBytes() + (8 << 10));
        int forgotten = client.open(new DestinationName(DestinationName.Kind.QUEUE, "forgotten"));
        int confirmed = 0;
        for (; rejections().isEmpty(); confirmed++) {
            client.send(producer, confirmed % 5 == 0 ? forgotten : queue, confirmed % 5 == 0 ? "forgotten" : FILLER);
            partition.advance(1);
        }
        consumeAll();
        client.received.clear();

        for (int second = 0; second < 60; second++) {
            partition.advance(1_000);
        }

        assertThat(partition.failure).isNull();
        assertThat(partition.log.admission()).isEqualTo(Admission.OPEN);
        client.send(producer, queue, "after");
        assertThat(rejections()).isEmpty();
        client.consume(10, forgotten, 1_000);
        assertThat(client.takeTexts().stream().filter("forgotten"::equals))
                .hasSizeBetween(confirmed / 5 - 1, confirmed / 5 + 1);
    }

    /** Keeps the reserve from being renewed. */
    private void failCheckpoints() {
        partition.disk.setFault((operation, path) -> {
            if (operation == DiskFault.Operation.WRITE && path.endsWith(".tmp")) {
                throw new DiskFullException("no space left for " + path);
            }
        });
    }

    private void freeSpace() {
        partition.disk.setFault(DiskFault.NONE);
        partition.disk.setCapacityBytes(Long.MAX_VALUE);
    }

    private void appendSmallRecord() {
        client.tell(client.admin("queue.alter", Map.of("name", "orders", "max-deliveries", "" + client.nextRequest())));
        partition.settle();
    }

    /** Appends small records until one has to wait; returns how many. */
    private int useUpTheReserve() {
        failCheckpoints();
        int count = 0;
        for (; !partition.engine.journal.isWaitingForSpace(); count++) {
            appendSmallRecord();
        }
        return count;
    }

    @Test
    void theLastHalfOfTheReserveIsForConsumingAndDeleting() {
        fill();
        failCheckpoints();
        while (!partition.engine.journal.isReserveLow()) {
            appendSmallRecord();
        }
        TestClient other = TestClient.attached(partition);

        assertThat(List.of(
                        other.failed(new ClientFrame.OpenProducer(1, other.nextRequest(), 1, 0)),
                        other.failed(new ClientFrame.OpenDestination(1, other.nextRequest(), TestClient.NEWS, true)),
                        other.failed(other.admin("queue.create", Map.of("name", "another")))))
                .allSatisfy(failed -> assertThat(failed.text()).contains("disk", "full"));
        assertThat(new GroupClient(partition, "").commit(1)).isEqualTo(GroupError.COORDINATOR_NOT_AVAILABLE);
        other.consume(CONSUMER, other.open(TestClient.ORDERS), 10);
        other.acknowledge(CONSUMER, other.takeDeliveries());
        other.rows("message.purge", Map.of("name", "orders"));
        assertThat(partition.depth(queue)).isZero();
    }

    private void failFsyncsOf(String file) {
        partition.disk.setFault((operation, path) -> {
            if (operation == DiskFault.Operation.FSYNC && path.contains(file)) {
                throw new DiskFullException("no space left for " + path);
            }
        });
    }

    @Test
    void aFileSystemThatReportsALackOfSpaceOnlyAtTheFsyncIsFull() {
        failFsyncsOf("spare-");
        int confirmed = fill();

        assertThat(partition.log.space().isOutOfSpace()).isTrue();
        assertThat(confirmed).as("what the prepared segments hold").isLessThan(32);
        assertThat(consumeAll()).isEqualTo(confirmed);
        assertThat(partition.failure).isNull();
    }

    @Test
    void aSendWhoseFsyncFindsNoSpaceIsNotConfirmedAndEarlierOnesSurvive() {
        client.send(producer, queue, "confirmed");
        client.received.clear();
        failFsyncsOf("");

        client.send(producer, queue, "in doubt");

        assertThat(client.all(ServerFrame.SendConfirmed.class)).isEmpty();
        assertThat(partition.failure).isInstanceOf(DiskFullException.class);
        freeSpace();
        partition.crash();
        TestClient other = TestClient.attached(partition);
        other.consume(CONSUMER, queue, 10);
        assertThat(other.takeTexts()).containsExactly("confirmed");
    }

    @Test
    void waitsWhenTheReserveIsUsedUpAndGoesOnWhenThereIsSpace() {
        int confirmed = fill();
        client.consume(CONSUMER, queue, 10);
        List<ServerFrame.Deliver> some = client.takeDeliveries();
        int appended = useUpTheReserve();
        client.received.clear();

        client.tell(client.acknowledgment(CONSUMER, 0, some));
        client.credit(CONSUMER, 1_000);
        partition.advance(10_000);

        assertThat(client.received).isEmpty();
        assertThat(partition.failure).isNull();

        freeSpace();
        partition.advance(1_000);

        assertThat(client.all(ServerFrame.Done.class)).hasSize(2);
        assertThat(client.takeDeliveries()).hasSize(confirmed - some.size());
        assertThat(appended).isGreaterThan(10);
        partition.assertRebuilt();
    }

    @Test
    void theAcknowledgmentOfAnExitedClientWaitsForSpace() {
        int confirmed = fill();
        client.consume(CONSUMER, queue, 10);
        useUpTheReserve();
        client.tell(client.acknowledgment(CONSUMER, 0, client.takeDeliveries()));

        partition.disconnect(client, false);
        partition.advance(2 * partition.config.graceMs());
        freeSpace();
        partition.advance(1_000);

        assertThat(partition.depth(queue)).isEqualTo(confirmed - 10);
    }

    @Test
    void aRestartWithoutAnySpaceWaitsForSomeAndLosesNothing() {
        int confirmed = fill();
        useUpTheReserve();
        do {
            partition.crash(); // each start takes a little
        } while (!partition.engine.journal.isWaitingForSpace());
        TestClient other = new TestClient(partition);
        partition.connect(other);
        other.tell(new ClientFrame.Attach(1, other.nextRequest()));
        partition.advance(10_000);
        assertThat(other.received).isEmpty();

        freeSpace();
        partition.advance(1_000);
        partition.advance(partition.config.graceMs());

        assertThat(other.all(ServerFrame.Attached.class)).hasSize(1);
        int found = other.open(TestClient.ORDERS);
        other.consume(CONSUMER, found, 10_000);
        assertThat(other.takeDeliveries()).hasSize(confirmed);
    }

    @Test
    void startsOnAFullDisk() {
        int confirmed = fill();
        partition.crash();
        TestClient other = TestClient.attached(partition);
        partition.advance(partition.config.graceMs());

        other.consume(CONSUMER, queue, 10_000);

        assertThat(other.takeDeliveries()).hasSize(confirmed);
        assertThat(partition.failure).isNull();
    }
}
