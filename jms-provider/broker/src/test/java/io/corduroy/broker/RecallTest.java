package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What waits unseen at a slow consumer goes to an idle one. */
class RecallTest {
    private static final long TIMEOUT_MS = 250;
    private static final long STALL_MS = 5_000;

    private final TestPartition partition = new TestPartition();
    private final TestClient slow = TestClient.attached(partition);
    private final TestClient idle = TestClient.attached(partition);
    private final int queue = slow.open(TestClient.ORDERS);
    private List<ServerFrame.Deliver> pushedAhead = List.of();

    @BeforeEach
    void aSlowConsumerHasEverything() {
        long producer = idle.producer(1);
        slow.consume(1, queue, 10);
        idle.send(producer, queue, "a", "b", "c", "d");
        pushedAhead = slow.takeDeliveries();
        idle.consume(1, queue, 10);
    }

    private void release(List<ServerFrame.Deliver> unseen) {
        List<LaneRange> ranges = TestClient.rangesOf(unseen);
        slow.done(new ClientFrame.Release(1, slow.nextRequest(), 1, 1, false, ranges));
        partition.settle();
    }

    private int recalls() {
        return slow.all(ServerFrame.Recall.class).size();
    }

    @Test
    void isRecalledForAnIdleConsumerInOrderAndUnmarked() {
        partition.advance(TIMEOUT_MS);
        assertThat(recalls()).isEqualTo(1);

        release(pushedAhead.subList(1, 4));

        List<ServerFrame.Deliver> given = idle.takeDeliveries();
        assertThat(given).extracting(TestClient::textOf).containsExactly("b", "c", "d");
        assertThat(given).extracting(ServerFrame.Deliver::deliveryCount).containsOnly(1);
        assertThat(slow.takeDeliveries()).isEmpty();
    }

    /** Sends messages and lets all consumers except the slow one process theirs. */
    private void share(int count, TestClient... others) {
        long sender = idle.producer(2);
        for (int i = 0; i < count; i++) {
            idle.send(sender, queue, "later " + i);
        }
        partition.settle();
        for (TestClient each : others) {
            each.acknowledge(1, each.takeDeliveries());
        }
        slow.takeDeliveries();
    }

    @Test
    void whoHasHadLaterMessagesCannotHelpWithoutBreakingTheOrder() {
        share(2, idle);

        partition.advance(STALL_MS - TIMEOUT_MS);

        assertThat(recalls()).isZero();
    }

    @Test
    void aReleasedMessageSkipsConsumersThatHadLaterOnes() {
        share(2, idle);
        TestClient fresh = TestClient.attached(partition);
        fresh.consume(1, queue, 1);
        partition.advance(STALL_MS - TIMEOUT_MS);
        assertThat(recalls()).isEqualTo(1);

        release(pushedAhead.subList(1, 4));

        assertThat(fresh.takeTexts()).containsExactly("b");
        assertThat(idle.takeTexts()).isEmpty();
        slow.credit(1, 1);
        assertThat(slow.takeTexts()).containsExactly("c");
        slow.closeConsumer(1, TestClient.EVERYTHING);
        assertThat(idle.takeTexts()).as("its former holder is gone").containsExactly("d");
    }

    @Test
    void returningARedeliveryDoesNotForgetTheLaterMessageThatAConsumerKeeps() {
        slow.tell(new ClientFrame.Suspend(1, 1));
        idle.send(idle.producer(2), queue, "e");
        assertThat(idle.takeTexts()).containsExactly("e");
        release(pushedAhead.subList(1, 4));
        slow.release(1, true, pushedAhead.subList(0, 1));
        List<ServerFrame.Deliver> again = idle.takeDeliveries();
        assertThat(again).extracting(TestClient::textOf).containsExactly("a");

        idle.tell(new ClientFrame.Suspend(1, 1));
        idle.release(1, false, again);
        idle.credit(1, 10);

        assertThat(idle.takeTexts()).as("it has seen e").containsExactly("a");
    }

    @Test
    void returningARedeliveryAfterAFailoverDoesNotForgetTheLaterMessageThatAConsumerKeeps() {
        slow.tell(new ClientFrame.Suspend(1, 1));
        idle.send(idle.producer(2), queue, "e");
        release(pushedAhead.subList(1, 4));
        slow.release(1, true, pushedAhead.subList(0, 1));
        List<ServerFrame.Deliver> held = idle.takeDeliveries();
        assertThat(held).extracting(TestClient::textOf).containsExactly("e", "a");
        // The new leader learns what the consumer holds, but not that "a" was dispatched after "e".
        TestPartition leader = Failover.from(partition, new Random(1));
        TestClient behind = resume(slow, leader, List.of());
        TestClient ahead = resume(idle, leader, List.of(held.get(1), held.get(0)));

        ahead.tell(new ClientFrame.Suspend(1, 1));
        ahead.take(ServerFrame.Recall.class);
        ahead.release(1, false, held.subList(1, 2));
        ahead.credit(1, 10);

        assertThat(ahead.takeTexts()).as("it has seen e").containsExactly("a");
        behind.credit(1, 10);
        assertThat(behind.takeTexts()).containsExactly("b", "c", "d");
    }

    /** Attaches a client to a new leader and reopens its consumer without credit. */
    private TestClient resume(TestClient before, TestPartition leader, List<ServerFrame.Deliver> held) {
        TestClient client = new TestClient(leader, before.id, before.clientId, before.resumable);
        client.attachedAs(before.attachedAs());
        client.attach();
        client.done(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(held)));
        client.resumed();
        return client;
    }

    @Test
    void staysWhileTheConsumerMakesProgress() {
        for (int i = 0; i < 3; i++) {
            partition.advance(TIMEOUT_MS - 1);
            slow.acknowledge(1, pushedAhead.subList(i, i + 1));
        }
        partition.advance(10 * TIMEOUT_MS);

        assertThat(recalls()).as("one message is nobody's hoard").isZero();
    }

    @Test
    void whoHasOnlySeenMessagesIsAskedLessAndLessOften() {
        partition.advance(TIMEOUT_MS);
        release(List.of());
        partition.advance(TIMEOUT_MS - 1);
        assertThat(recalls()).isEqualTo(1);

        partition.advance(60_000);
        assertThat(recalls()).isEqualTo(2);
        release(List.of());
        assertThat(recalls())
                .as("not at once, however long ago it made progress")
                .isEqualTo(2);
    }

    @Test
    void itsCreditIsUsedUpAndComesBackWithTheClientsWish() {
        partition.advance(TIMEOUT_MS);
        slow.credit(1, 1); // granted before the recall had arrived
        idle.closeConsumer(1, List.of());
        partition.settle();
        assertThat(slow.takeDeliveries()).isEmpty();

        release(pushedAhead.subList(2, 4));
        assertThat(slow.takeDeliveries()).isEmpty();
        slow.credit(1, 1);

        assertThat(slow.takeTexts()).containsExactly("c");
    }

    @Test
    void thePrefetchOfAStalledConsumerGoesOnlyToAConsumerThatSeesItInOrder() {
        share(2, idle);
        partition.advance(STALL_MS);
        assertThat(recalls()).isEqualTo(1);

        release(pushedAhead.subList(1, 4));
        partition.advance(100 * STALL_MS);

        assertThat(idle.takeTexts()).as("time ends no reservation").isEmpty();
        assertThat(recalls()).isEqualTo(1);
        TestClient fresh = TestClient.attached(partition);
        fresh.consume(1, queue, 10);
        assertThat(fresh.takeTexts()).containsExactly("b", "c", "d");
    }

    @Test
    void aStoppedConnectionReturnsItsPrefetchAtOnceAndGetsNothingMore() {
        slow.tell(new ClientFrame.Suspend(1, 1));
        assertThat(recalls()).isEqualTo(1);

        release(pushedAhead);
        idle.send(idle.producer(2), queue, "e", "f");

        assertThat(idle.takeTexts()).containsExactly("a", "b", "c", "d", "e", "f");
        assertThat(slow.takeTexts()).isEmpty();
    }

    @Test
    void aStoppedConnectionLosesTheCreditThatCrossedARecall() {
        partition.advance(TIMEOUT_MS);
        slow.credit(1, 10);

        slow.tell(new ClientFrame.Suspend(1, 1));
        release(pushedAhead);

        assertThat(recalls()).isEqualTo(1);
        assertThat(idle.takeTexts()).containsExactly("a", "b", "c", "d");
    }

    @Test
    void aMessageThatCameTooLateForAReceiveStaysInOrder() {
        TestClient pulling = TestClient.attached(partition);
        slow.closeConsumer(1, TestClient.EVERYTHING);
        pulling.consume(1, queue, 1);
        idle.send(idle.producer(2), queue, "1", "2", "3");
        List<ServerFrame.Deliver> late = pulling.takeDeliveries();
        assertThat(idle.takeTexts()).endsWith("3");

        pulling.done(
                new ClientFrame.Release(1, pulling.nextRequest(), 1, 1, false, TestClient.rangesOf(late), true, false));

        assertThat(idle.takeTexts()).isEmpty();
        pulling.credit(1, 1);
        assertThat(pulling.takeTexts()).containsExactly(TestClient.textOf(late.get(0)));
    }

    @Test
    void soDoTwoThatComeBackOneByOne() {
        TestClient pulling = TestClient.attached(partition);
        slow.closeConsumer(1, TestClient.EVERYTHING);
        pulling.consume(1, queue, 2);
        idle.send(idle.producer(2), queue, "1", "2", "3", "4", "5");
        List<ServerFrame.Deliver> late = pulling.takeDeliveries();
        assertThat(idle.takeTexts()).endsWith("5");

        for (ServerFrame.Deliver each : late) {
            List<LaneRange> one = TestClient.rangesOf(List.of(each));
            pulling.tell(new ClientFrame.Release(1, pulling.nextRequest(), 1, 1, false, one, true, false));
            partition.settle();
        }

        assertThat(idle.takeTexts()).isEmpty();
        pulling.credit(1, 2);
        assertThat(pulling.takeTexts())
                .containsExactlyElementsOf(late.stream().map(TestClient::textOf).toList());
    }

    @Test
    void aStalledConsumerIsAskedOnceForASingleMessage() {
        slow.acknowledge(1, pushedAhead.subList(0, 3));

        partition.advance(STALL_MS);
        release(List.of());
        partition.advance(10 * STALL_MS);

        assertThat(recalls()).isEqualTo(1);
    }

    @Test
    void aStalledConsumerThatContinuesGetsItsMessagesBack() {
        share(2, idle);
        partition.advance(STALL_MS);
        slow.acknowledge(1, pushedAhead.subList(0, 1));
        release(pushedAhead.subList(1, 4));
        assertThat(idle.takeTexts()).isEmpty();

        slow.credit(1, 3);

        assertThat(slow.takeTexts()).containsExactly("b", "c", "d");
    }

    @Test
    void aRedeliveryDoesNotWaitForAnotherConsumersLongJob() {
        idle.send(idle.producer(2), queue, "1", "2", "3", "4", "5", "6");
        List<ServerFrame.Deliver> failed = idle.takeDeliveries().subList(0, 1);
        partition.advance(STALL_MS);
        idle.release(1, false, List.of());
        release(Stream.concat(pushedAhead.stream().skip(1), slow.takeDeliveries().stream())
                .toList());

        idle.release(1, true, failed);
        idle.release(1, false, List.of()); // responds to the recall that follows a rollback
        idle.credit(1, 1);

        assertThat(idle.takeTexts()).containsExactly(TestClient.textOf(failed.get(0)));
    }

    @Test
    void theDiagnosisNamesTheConsumerThatMessagesAreReservedFor() {
        share(2, idle);
        partition.advance(STALL_MS);
        release(pushedAhead.subList(1, 4));

        assertThat(idle.rows("queue.diagnose", Map.of("name", "orders")))
                .filteredOn(row -> "reserved".equals(row.get("reason")))
                .singleElement()
                .satisfies(row -> {
                    assertThat(row).containsEntry("messages", "3");
                    assertThat(row.get("detail")).contains("consumer 1 of connection " + slow.id);
                });
    }

    @Test
    void aConsumerThatIsSuspendedWhileItsSubscriptionIsCreatedLearnsThatItsCreditIsVoid() {
        int topic = idle.open(new DestinationName(DestinationName.Kind.TOPIC, "news"));
        SubscriptionSpec shared = new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "readers", false);

        idle.tell(idle.consumer(2, 1, topic, shared, "", 10, List.of()));
        idle.tell(new ClientFrame.Suspend(1, 2));
        partition.settle();

        assertThat(idle.all(ServerFrame.Recall.class)).containsExactly(new ServerFrame.Recall(1, 2));
        idle.release(2, false, List.of());
        idle.credit(2, 1);
        idle.send(idle.producer(2), topic, "after the start");
        assertThat(idle.takeTexts()).containsExactly("after the start");
    }
}
