package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.journal.LingerPolicy;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests that concern more messages than one slice has. */
class SlicedRequestsTest {
    private static final int SLICE = 8;
    private static final int MESSAGES = 100;
    private static final List<String> TEXTS =
            IntStream.range(0, MESSAGES).mapToObj(Integer::toString).toList();

    private final TestPartition partition = new TestPartition();
    private final TestClient client = new TestClient(partition, "app", true);
    private final TestClient other = new TestClient(partition);
    private final int queue;
    private final List<Deliver> held;

    SlicedRequestsTest() {
        partition.messagesPerSlice = SLICE;
        partition.crash();
        client.attach();
        client.resumed();
        other.attach();
        queue = client.open(TestClient.ORDERS);
        client.send(client.producer(1), queue, TEXTS.toArray(String[]::new));
        client.consume(1, queue, MESSAGES);
        held = client.takeDeliveries();
        client.received.clear();
    }

    @AfterEach
    void theLogRebuildsTheState() {
        assertThat(partition.pausedClients).isEmpty();
        partition.assertRebuilt();
    }

    private void applyOneSlice() {
        partition.turn();
        partition.runOneTask();
        partition.turn();
    }

    @Test
    void receiptsThatFallDueDuringACloseWaitForIt() {
        held.forEach(each -> client.tell(new ClientFrame.Receipt(1, 1, each.lane(), each.sequence())));
        client.tell(new ClientFrame.CloseSession(1, client.nextRequest(), 1));

        partition.advance(LingerPolicy.MAX_MS);

        other.consume(1, queue, MESSAGES);
        assertThat(other.takeTexts()).isEqualTo(TEXTS);
    }

    private ClientFrame.Release releaseAll(boolean seen) {
        return new ClientFrame.Release(1, client.nextRequest(), 1, 1, seen, TestClient.EVERYTHING);
    }

    private void assertOtherGetsAll(int deliveryCount) {
        List<Deliver> deliveries = other.takeDeliveries();
        assertThat(deliveries).map(TestClient::textOf).isEqualTo(TEXTS);
        assertThat(deliveries).map(Deliver::deliveryCount).containsOnly(deliveryCount);
    }

    @Test
    void otherClientsAreServedBetweenTheSlices() {
        long producer = other.producer(1);
        int news = other.open(TestClient.NEWS);
        client.tell(client.acknowledgment(1, 0, held));
        assertThat(partition.pausedClients).containsExactly(client.id);

        other.tell(other.message(producer, news, "between"));
        while (other.all(ServerFrame.SendConfirmed.class).isEmpty()) {
            applyOneSlice();
        }

        assertThat(partition.depth(queue)).isBetween(MESSAGES - 4L * SLICE, (long) MESSAGES);
        assertThat(client.received).isEmpty();
        partition.settle();
        assertThat(partition.depth(queue)).isZero();
        assertThat(client.all(ServerFrame.Done.class)).hasSize(1);
    }

    @Test
    void laterCommandsOfTheClientWait() {
        List<Deliver> repeated = new ArrayList<>(held);
        repeated.addAll(held);
        Collections.shuffle(repeated, new Random(1));
        ClientFrame.Acknowledge acknowledge = client.acknowledgment(1, 1, repeated);
        ClientFrame.Commit commit = client.commit(1, 0, MESSAGES);

        client.tell(acknowledge);
        client.tell(commit);
        partition.settle();

        assertThat(client.received)
                .containsExactly(
                        new ServerFrame.Done(1, acknowledge.requestId()), new ServerFrame.Done(1, commit.requestId()));
        assertThat(partition.depth(queue)).isZero();
    }

    @Test
    void nothingIsDispatchedUntilAReleaseIsComplete() {
        other.consume(1, queue, MESSAGES + 1);
        client.tell(releaseAll(true));
        applyOneSlice();
        applyOneSlice();
        assertThat(other.deliveries()).isEmpty();

        partition.settle();

        assertOtherGetsAll(2);
    }

    @Test
    void closingAConsumerKeepsWhatItNames() {
        other.consume(1, queue, MESSAGES);

        client.closeConsumer(1, TestClient.rangesOf(held.subList(0, MESSAGES / 2)));

        assertThat(other.takeTexts()).isEqualTo(TEXTS.subList(MESSAGES / 2, MESSAGES));
    }

    @Test
    void aRollbackReturnsEverythingToTheConsumer() {
        other.consume(1, queue, MESSAGES);
        client.done(client.acknowledgment(1, 1, held));

        client.done(client.rollback(1));
        assertThat(other.deliveries()).isEmpty();

        client.done(releaseAll(true));
        assertOtherGetsAll(2);
    }

    @Test
    void aPreparedBranchReturnsAllItsMessagesBeforeTheResponse() {
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {2});
        other.consume(1, queue, MESSAGES);
        client.done(client.acknowledgment(1, 2, held));
        client.done(client.prepare(branch, 1, 2, 0, MESSAGES, 1));

        client.tell(new ClientFrame.DecideBranch(1, client.nextRequest(), branch, false));
        applyOneSlice();
        applyOneSlice();
        assertThat(other.deliveries()).isEmpty();
        assertThat(client.received).isEmpty();

        partition.settle();
        assertThat(client.take(ServerFrame.BranchDecided.class).state()).isEqualTo(BranchState.ROLLED_BACK);
        assertOtherGetsAll(2);
    }

    @Test
    void closingASessionCountsEachMessageOfItsTransactionOnce() {
        other.consume(1, queue, MESSAGES);
        client.done(client.acknowledgment(1, 1, held.subList(0, MESSAGES / 2)));

        client.closeSession(1);

        assertOtherGetsAll(2);
    }

    @Test
    void aRequestIsCompletedAfterItsLinkIsLost() {
        client.tell(client.acknowledgment(1, 0, held));
        partition.engine.onDisconnected(client.id, false, partition.nowMs);
        client.onLinkLost();

        client.attach();

        assertThat(partition.depth(queue)).isZero();
        assertThat(client.received).isEmpty();
    }

    @Test
    void aCrashBetweenSlicesLeavesTheRestToBeClaimed() {
        client.tell(client.acknowledgment(1, 1, held));
        applyOneSlice();
        applyOneSlice();
        partition.crash();
        partition.pausedClients.clear();

        client.attach();
        List<LaneRange> claims = TestClient.rangesOf(held);
        client.done(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", MESSAGES, claims));
        client.resumed();
        client.done(client.acknowledgment(1, 1, held));
        client.done(client.commit(1, 0, MESSAGES));

        assertThat(client.deliveries()).isEmpty();
        assertThat(partition.depth(queue)).isZero();
    }

    @Test
    void aClientIsGoneOnlyAfterItsLastSlice() {
        other.consume(1, queue, MESSAGES);
        AtomicBoolean gone = new AtomicBoolean();

        partition.engine.onDisconnected(client.id, true, partition.nowMs);
        partition.engine.whenGone(client.id, () -> gone.set(true));
        applyOneSlice();
        assertThat(gone).isFalse();

        partition.settle();
        assertThat(gone).isTrue();
        assertOtherGetsAll(2);
    }

    @Test
    void aClientThatReturnsWhileItIsDroppedAttachesAnewAfterwards() {
        other.consume(1, queue, MESSAGES);
        partition.engine.onDisconnected(client.id, true, partition.nowMs);

        partition.connect(client);
        assertThat(partition.pausedClients).containsExactly(client.id);

        assertThat(client.ask(new ClientFrame.Attach(1, 1, client.attachedAs(), false), ServerFrame.Attached.class)
                        .client())
                .isNotEqualTo(client.attachedAs());
        assertOtherGetsAll(2);
    }

    @Test
    void aSuccessorWithTheSameClientIdWaitsForTheEndOfItsPredecessor() {
        partition.disconnect(client, false);
        TestClient successor = partition.connect(new TestClient(partition, "app", true));

        successor.tell(new ClientFrame.Attach(1, successor.nextRequest(), 0, false));
        while (successor.received.isEmpty()) {
            applyOneSlice();
        }
        assertThat(partition.pausedClients).contains(client.id, successor.id);

        successor.consume(1, queue, MESSAGES);
        assertThat(successor.takeTexts()).isEqualTo(TEXTS);
    }

    @Test
    void aVeryLargeBatchIsAppliedBeforeTheNextOneIsAppended() {
        StreamAppender appender = new StreamAppender(partition);
        appender.client.tell(appender.batch(-1, -1, -1, TEXTS));
        appender.client.tell(appender.batch(-1, -1, -1, TEXTS));

        while (appender.client.all(ServerFrame.Appended.class).isEmpty()) {
            applyOneSlice();
        }

        assertThat(appender.client.all(ServerFrame.Appended.class)).hasSize(1);
        partition.settle();
        assertThat(appender.readAll()).hasSize(2 * MESSAGES);
    }

    @Test
    void aPlannedStopCompletesTheRequestsInProgress() {
        client.tell(client.acknowledgment(1, 0, held));

        partition.engine.prepareStop();

        assertThat(partition.pausedClients).isEmpty();
        partition.settle();
        assertThat(partition.depth(queue)).isZero();
    }
}
