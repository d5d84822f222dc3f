package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.journal.LingerPolicy;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LingerPolicyTest {

    private final TestPartition partition = new TestPartition();
    private final TestClient client = TestClient.attached(partition);
    private int queue;
    private long producer;
    private List<ServerFrame.Deliver> held = List.of();

    @BeforeEach
    void deliverOne() {
        queue = client.open(TestClient.ORDERS);
        producer = client.producer(1);
        client.send(producer, queue, "first");
        client.consume(1, queue, 10);
        partition.advance(LingerPolicy.MAX_MS);
        held = client.takeDeliveries();
        client.received.clear();
    }

    @Test
    void anUnawaitedAcknowledgmentLingersBeforeItIsWritten() {
        long before = partition.log.writtenPosition();

        client.tell(patient(held));
        partition.settleAtOnce();
        assertThat(partition.log.writtenPosition()).isEqualTo(before);
        assertThat(client.all(ServerFrame.Done.class)).isEmpty();

        partition.advance(LingerPolicy.MAX_MS);
        assertThat(partition.log.writtenPosition()).isGreaterThan(before);
        assertThat(client.all(ServerFrame.Done.class)).hasSize(1);
    }

    @Test
    void doesNotWaitForAClockThatIsSetBack() {
        client.tell(patient(held));
        partition.settleAtOnce();

        partition.nowMs -= 3_600_000;
        partition.engine.onTimer(partition.nowMs);
        partition.settleAtOnce();

        assertThat(partition.engine.isSettled()).isTrue();
    }

    @Test
    void asksToBeWokenForWhatWaits() {
        client.tell(patient(held));
        partition.settleAtOnce();

        assertThat(partition.wakeAtMs).isLessThanOrEqualTo(partition.nowMs + LingerPolicy.MAX_MS);
    }

    @Test
    void asksForNothingWhileTheDiskIsBusyForLonger() {
        client.tell(client.message(producer, queue, "second"));
        partition.turn(); // its flush is under way
        client.tell(patient(held));
        partition.turn();

        partition.nowMs += LingerPolicy.MAX_MS;
        partition.wakeAtMs = Long.MAX_VALUE;
        partition.engine.onTimer(partition.nowMs);
        partition.turn();

        assertThat(partition.wakeAtMs).isGreaterThan(partition.nowMs); // the end of the flush will see to it
    }

    @Test
    void whoWaitsWhileASlowFlushRunsGoesNextAtOnce() {
        client.tell(client.message(producer, queue, "of the first"));
        partition.turn();
        client.tell(client.message(producer, queue, "of the second"));
        partition.turn();
        partition.nowMs += 10;
        partition.runOneTask();
        partition.turn();

        assertThat(partition.waitingTasks()).isOne();
    }

    @Test
    void goesWithTheNextAwaitedMessage() {
        client.tell(patient(held));
        client.send(producer, queue, "second");

        assertThat(client.all(ServerFrame.Done.class)).hasSize(1);
        assertThat(client.all(ServerFrame.SendConfirmed.class)).isNotEmpty();
        assertThat(partition.engine.isSettled()).isTrue();
    }

    @Test
    void anAcknowledgmentDuringASlowFlushGoesWithTheNextMessage() {
        client.tell(client.message(producer, queue, "second"));
        partition.turn();
        client.tell(patient(held));
        partition.turn();

        partition.nowMs += LingerPolicy.MAX_MS;
        assertThat(finishSlowFsync()).isOne();

        assertThat(partition.waitingTasks()).isZero();
        client.send(producer, queue, "third");
        assertThat(client.all(ServerFrame.Done.class)).hasSize(1);
    }

    @Test
    void anAcknowledgmentDuringASlowFlushIsWrittenWithoutAFurtherMessage() {
        client.tell(client.message(producer, queue, "second"));
        partition.turn();
        client.tell(patient(held));
        partition.turn();
        finishSlowFsync();

        partition.advance(LingerPolicy.MAX_MS);

        assertThat(client.all(ServerFrame.Done.class)).hasSize(1);
    }

    @Test
    void tellsTheSenderFirst() {
        client.tell(patient(held));
        client.send(producer, queue, "second");

        assertThat(client.received)
                .extracting(frame -> (Object) frame.getClass())
                .containsExactly(ServerFrame.SendConfirmed.class, ServerFrame.Done.class, ServerFrame.Deliver.class);
    }

    @Test
    void anAwaitedAcknowledgmentGoesAtOnce() {
        client.acknowledge(1, held);

        assertThat(partition.engine.isSettled()).isTrue();
    }

    @Test
    void whatIsPartOfATransactionWaitsForItsCommit() {
        client.tell(client.message(producer, 2, queue, 1, true, 4, TestClient.text("in it")));
        partition.settleAtOnce();
        assertThat(partition.engine.isSettled()).isFalse();

        client.done(client.commit(1, 1, 0));
        assertThat(partition.engine.isSettled()).isTrue();
    }

    @Test
    void aLaterRequestWaitsForAllEarlierOnes() {
        client.tell(patient(held));
        client.done(new ClientFrame.CloseSession(partition.number, client.nextRequest(), 1));

        assertThat(partition.engine.isSettled()).isTrue();
    }

    private ClientFrame.Acknowledge patient(List<ServerFrame.Deliver> deliveries) {
        ClientFrame.Acknowledge awaited = client.acknowledgment(1, 0, deliveries);
        return new ClientFrame.Acknowledge(
                awaited.partition(),
                awaited.requestId(),
                awaited.sessionId(),
                awaited.consumerId(),
                awaited.transaction(),
                awaited.ranges(),
                true);
    }

    @Test
    void blockingSendersComeToShareEachFsyncOfASlowDisk() {
        client.done(new ClientFrame.CloseSession(partition.number, client.nextRequest(), 1));
        producer = client.producer(2);
        sendOneByOne(4);

        long confirmed = 0;
        for (int fsyncs = 0; fsyncs < 40; fsyncs++) {
            confirmed = finishSlowFsync();
            sendOneByOne(confirmed);
        }

        assertThat(confirmed).isEqualTo(4);
    }

    @Test
    void sendersThatDoNotComeBackRarelyDelayAnFsync() {
        client.done(new ClientFrame.CloseSession(partition.number, client.nextRequest(), 1));
        producer = client.producer(2);
        sendOneByOne(1);

        int delays = 0;
        for (int fsyncs = 0; fsyncs < 200; fsyncs++) {
            sendOneByOne(1);
            finishSlowFsync();
            if (partition.waitingTasks() == 0) {
                delays++;
                assertThat(partition.wakeAtMs).isLessThanOrEqualTo(partition.nowMs + 2);
                partition.nowMs += 2;
                partition.engine.onTimer(partition.nowMs);
                partition.turn();
            }
        }

        assertThat(delays).isBetween(1, 4);
    }

    private void sendOneByOne(long count) {
        for (long i = 0; i < count; i++) {
            client.tell(client.message(producer, queue, "order"));
            partition.turn();
        }
    }

    /** Returns the number of sends that it confirms. */
    private long finishSlowFsync() {
        client.received.clear();
        partition.nowMs += 2;
        while (partition.waitingTasks() > 0) {
            partition.runOneTask();
        }
        partition.turn();
        return client.all(ServerFrame.SendConfirmed.class).stream()
                .mapToLong(each -> each.lastSequence() - each.firstSequence() + 1)
                .sum();
    }
}
