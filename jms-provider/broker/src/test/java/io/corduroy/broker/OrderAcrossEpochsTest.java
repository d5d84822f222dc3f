package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.frame.ClientFrame.Release;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.value.BranchId;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** First deliveries keep send order across restarts. The sender never reconnects, and is never waited for. */
@Tag("slow")
class OrderAcrossEpochsTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient sender = TestClient.attached(partition);
    private final int queue = sender.open(TestClient.ORDERS);
    private final long producer = sender.producer(1);

    private TestClient consuming(int credit) {
        TestClient client = TestClient.attached(partition);
        client.consume(1, queue, credit);
        return client;
    }

    private static String[] numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(String::valueOf).toArray(String[]::new);
    }

    private void reopen(TestClient client, List<Deliver> held) {
        client.attach();
        client.done(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(held)));
    }

    private void restartCleanly() {
        partition.engine.prepareStop();
        partition.settle();
        partition.assertRebuilt();
        partition.crash();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostConsumersMessageStaysInOrderAcrossARestart(boolean clean) {
        sender.send(producer, queue, numbers(0, 2));
        partition.disconnect(consuming(1), false);
        partition.advance(partition.config.graceMs());

        if (clean) {
            restartCleanly();
        } else {
            partition.crash();
        }
        sender.attach();
        sender.resumed();
        partition.advance(partition.config.graceMs());
        TestClient slow = consuming(1);
        List<Deliver> prefetched = slow.takeDeliveries();
        TestClient other = consuming(10);
        assertThat(other.takeTexts()).containsExactly("1");
        slow.release(1, false, prefetched);
        slow.credit(1, 1);

        assertThat(other.takeTexts()).isEmpty();
        assertThat(slow.takeTexts()).containsExactly("0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatAStoppedConnectionReturnedStaysInOrderAcrossARestart(boolean clean) {
        sender.send(producer, queue, numbers(0, 4));
        TestClient stopped = consuming(2);
        TestClient competitor = consuming(10);
        List<Deliver> later = competitor.takeDeliveries();
        competitor.acknowledge(1, later);
        stopped.tell(new ClientFrame.Suspend(1, 1));
        stopped.release(1, false, stopped.takeDeliveries());

        if (clean) {
            restartCleanly();
        } else {
            partition.crash();
        }
        reopen(stopped, List.of());
        stopped.resumed();
        reopen(competitor, List.of());
        competitor.release(1, true, later);
        competitor.resumed();
        competitor.credit(1, 10);
        partition.advance(60_000);

        assertThat(competitor.takeTexts()).isEmpty();
        stopped.credit(1, 10);
        assertThat(stopped.deliveries()).allMatch(each -> !clean || each.deliveryCount() == 1);
        assertThat(stopped.takeTexts()).containsExactly("0", "1");
    }

    @Test
    void aConsumerThatNeverHadCreditDelaysNothingAfterACrash() {
        sender.send(producer, queue, numbers(0, 4));
        TestClient standby = consuming(0);
        consuming(2);
        TestClient survivor = consuming(10);
        List<Deliver> held = survivor.takeDeliveries();

        partition.crash();
        standby.attach();
        standby.done(new OpenConsumer(
                1,
                standby.nextRequest(),
                1,
                1,
                queue,
                SubscriptionSpec.OF_QUEUE,
                "",
                0,
                OpenConsumer.Mode.SHARED,
                List.of(),
                Map.of(OpenConsumer.NO_CREDIT_YET_OPTION, "true")));
        standby.resumed();
        reopen(survivor, held);
        survivor.resumed();
        survivor.credit(1, 10);
        partition.advance(partition.config.graceMs());

        assertThat(survivor.takeTexts()).containsExactly("0", "1");
    }

    @Test
    void aQueueWaitsOnlyForItsOwnConsumers() {
        sender.consume(1, sender.open(new DestinationName(DestinationName.Kind.QUEUE, "other")), 1);
        sender.send(producer, queue, numbers(0, 600));
        TestClient client = consuming(8);
        List<Deliver> held = client.takeDeliveries();
        partition.assertRebuilt();

        partition.crash();
        reopen(client, held);
        client.resumed();
        client.credit(1, 1_000);

        assertThat(client.takeTexts()).containsExactly(numbers(8, 600));
    }

    @Test
    void aQueueWaitsForEveryClientOfLevelOneAndKeepsItsOrder() {
        TestPartition old = TestPartition.atLevel(1);
        TestClient lost = TestClient.attached(old);
        int orders = lost.open(TestClient.ORDERS);
        lost.send(lost.producer(1), orders, numbers(0, 600));

        old.plant(new RecordWriter().dispatchMark(1, 4, 8));
        old.level = ClusterLevel.NEWEST;
        old.crash();
        TestClient next = TestClient.attached(old);
        next.consume(1, orders, 1_000);
        assertThat(next.deliveries()).isEmpty();
        old.advance(old.config.graceMs());

        assertThat(next.takeTexts()).containsExactly(numbers(0, 600));
    }

    @Test
    void aCleanRestartFlagsNothingWhenTheConsumerResumes() {
        sender.send(producer, queue, numbers(0, 300));
        TestClient client = consuming(8);
        List<Deliver> arrived = client.takeDeliveries().subList(0, 3);

        restartCleanly();
        reopen(client, arrived);
        client.resumed();
        client.credit(1, 1_000);

        List<Deliver> rest = client.takeDeliveries();
        assertThat(rest).hasSize(297).allMatch(each -> each.deliveryCount() == 1);
        client.acknowledge(1, rest);
        client.release(1, true, arrived);
        assertThat(client.takeDeliveries()).extracting(Deliver::deliveryCount).containsExactly(2, 2, 2);
        partition.assertRebuilt();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatARefusedConsumerClaimsComesBackFlagged(boolean restart) {
        sender.send(producer, queue, numbers(0, 3));
        TestClient client = consuming(3);
        List<Deliver> seen = client.takeDeliveries();
        if (restart) {
            restartCleanly();
        } else {
            partition.disconnect(client, false);
        }

        client.attach();
        client.failed(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "(", 0, TestClient.rangesOf(seen)));
        client.resumed();

        assertThat(consuming(3).takeDeliveries())
                .extracting(Deliver::deliveryCount)
                .containsExactly(2, 2, 2);
    }

    @Test
    void aCleanRestartFlagsOnlyWhatAMissingConsumerHeld() {
        sender.send(producer, queue, numbers(0, 300));
        consuming(3);

        restartCleanly();
        partition.advance(partition.config.graceMs());
        restartCleanly();

        assertThat(consuming(1_000).deliveries())
                .hasSize(300)
                .filteredOn(each -> each.deliveryCount() > 1)
                .extracting(TestClient::textOf)
                .containsExactly("0", "1", "2");
    }

    /** Its goodbye may be lost with the leader. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPlannedEndDoesNotAwaitAClientThatHasClosedItsConsumers(boolean transfer) {
        sender.send(producer, queue, numbers(0, 6));
        TestClient leaving = consuming(3);
        TestClient staying = consuming(3);
        List<Deliver> held = staying.takeDeliveries();
        leaving.closeConsumer(1, List.of());
        leaving.closeSession(1);

        if (transfer) {
            partition.engine.prepareTransfer();
            partition.settle();
            partition.crash();
        } else {
            restartCleanly();
        }
        reopen(staying, held);
        staying.resumed();

        assertThat(consuming(10).deliveries())
                .extracting(Deliver::deliveryCount)
                .containsExactly(1, 1, 1);
        partition.assertRebuilt();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerThatClosesBeforeItsRegistrationIsAppliedIsNotAwaitedAfterATransfer(boolean transferFirst) {
        sender.send(producer, queue, numbers(0, 3));
        consuming(3).closeConsumer(1, List.of());
        TestClient leaving = TestClient.attached(partition);
        if (transferFirst) {
            partition.engine.prepareTransfer();
        }

        leaving.tell(leaving.consumer(1, 1, queue, "", 0));
        leaving.tell(new ClientFrame.CloseConsumer(partition.number, leaving.nextRequest(), 1, List.of()));
        if (!transferFirst) {
            partition.engine.prepareTransfer();
        }
        partition.settle();
        partition.crash();

        assertThat(consuming(10).deliveries())
                .extracting(Deliver::deliveryCount)
                .containsExactly(1, 1, 1);
    }

    /** The client is told that it has closed, and its goodbye is lost with the leader. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void aClientThatClosesDuringATransferIsNotAwaited(boolean keeps, boolean closesSession) {
        sender.send(producer, queue, numbers(0, 3));
        TestClient leaving = consuming(3);
        List<Deliver> kept = leaving.takeDeliveries().subList(0, keeps ? 1 : 0);
        partition.engine.prepareTransfer();
        partition.settle();

        leaving.closeConsumer(1, TestClient.rangesOf(kept));
        if (closesSession) {
            leaving.closeSession(1);
        } else if (keeps) {
            leaving.release(1, true, kept);
        }
        partition.crash();

        assertThat(consuming(10).deliveries())
                .extracting(Deliver::deliveryCount)
                .containsExactly(keeps ? 2 : 1, 1, 1);
    }

    @Test
    void aClientThatConsumesAgainDuringATransferIsAwaited() {
        sender.send(producer, queue, numbers(0, 3));
        TestClient client = consuming(1);
        client.closeConsumer(1, List.of());

        partition.engine.prepareTransfer();
        client.consume(2, queue, 1);
        partition.crash();

        assertThat(consuming(10).deliveries()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "3, false"})
    void aPreparedBranchDoesNotFlagTheMessagesBeforeItsOwn(int restarts, boolean commit) {
        sender.send(producer, queue, numbers(0, 3));
        TestClient client = consuming(3);
        List<Deliver> deliveries = client.takeDeliveries();
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {2});
        client.done(client.acknowledgment(1, 2, deliveries.subList(1, 2)));
        client.done(client.prepare(branch, 1, 2, 0, 1, partition.number));
        client.closeConsumer(1, List.of());
        partition.disconnect(client, true);

        for (int i = 0; i < restarts; i++) {
            restartCleanly();
        }
        TestClient.attached(partition).decide(branch, commit);

        assertThat(consuming(10).deliveries())
                .extracting(Deliver::deliveryCount)
                .isEqualTo(commit ? List.of(1, 1) : List.of(1, 2, 1));
        partition.assertRebuilt();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anOpenTransactionDoesNotFlagTheMessagesBeforeItsOwn(int restarts) {
        sender.send(producer, queue, numbers(0, 3));
        TestClient client = consuming(3);
        client.done(client.acknowledgment(1, 1, client.takeDeliveries().subList(1, 2)));
        client.closeConsumer(1, List.of());

        for (int i = 0; i < restarts; i++) {
            restartCleanly();
            client.attach();
            client.resumed();
        }
        client.done(client.rollback(1));

        assertThat(consuming(10).deliveries())
                .extracting(Deliver::deliveryCount)
                .containsExactly(1, 2, 1);
        partition.assertRebuilt();
    }

    @Test
    void aSecondTransferFlagsNothingIfItWaitsForTheResumptions() {
        sender.send(producer, queue, numbers(0, 6));
        TestClient client = consuming(3);
        List<Deliver> held = client.takeDeliveries();

        for (int transfer = 0; transfer < 2; transfer++) {
            assertThat(partition.engine.awaitsResumptions()).isFalse();
            partition.engine.prepareTransfer();
            partition.settle();
            partition.crash();
            assertThat(partition.engine.awaitsResumptions()).isTrue();
            reopen(client, held);
            client.resumed();
        }

        assertThat(consuming(10).deliveries())
                .extracting(Deliver::deliveryCount)
                .containsExactly(1, 1, 1);
    }

    @Test
    void aLeadershipTransferFlagsNothing() {
        sender.send(producer, queue, numbers(0, 300));
        TestClient client = consuming(1);
        client.acknowledge(1, client.takeDeliveries());
        partition.disconnect(client, true);

        partition.engine.prepareTransfer();
        partition.settle();
        partition.crash();

        assertThat(consuming(1_000).deliveries()).hasSize(299).allMatch(each -> each.deliveryCount() == 1);
    }

    @Test
    void aDeliveryLostWithTheLeaderGoesToTheConsumerThatSeesItInOrder() {
        sender.send(producer, queue, numbers(0, 3));
        TestClient behind = consuming(1);
        TestClient ahead = consuming(1);
        List<Deliver> finished = ahead.takeDeliveries();
        ahead.acknowledge(1, finished);

        partition.crash();
        reopen(ahead, List.of());
        ahead.release(1, true, finished);
        ahead.resumed();
        ahead.credit(1, 10);
        reopen(behind, List.of());
        behind.resumed();
        behind.credit(1, 10);

        assertThat(ahead.takeTexts()).containsExactly("2");
        assertThat(behind.takeTexts()).containsExactly("0");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 300, 9_000})
    void aConsumerGetsWhatItRolledBackBeforeACrashInOrderBesideAnIdleCompetitor(int count) {
        TestClient rolling = consuming(count);
        TestClient idle = consuming(count);
        sender.send(producer, queue, numbers(0, 2 * count + 1));
        List<Deliver> seen = rolling.takeDeliveries();
        idle.acknowledge(1, idle.takeDeliveries());
        rolling.release(1, true, seen);
        assertThat(TestClient.rangesOf(seen)).hasSize(count);

        partition.crash();
        reopen(idle, List.of());
        idle.resumed();
        reopen(rolling, List.of());
        rolling.release(1, true, seen.subList(count - 1, count));
        rolling.done(Release.report(partition.number, rolling.nextRequest(), 1, TestClient.rangesOf(seen)));
        rolling.resumed();
        rolling.credit(1, count + 1);

        List<Deliver> again = rolling.takeDeliveries();
        assertThat(again).hasSize(count + 1).extracting(Deliver::sequence).isSorted();
    }

    @Test
    void aReservationEndsOnlyWhenItsConsumerCloses() {
        sender.send(producer, queue, numbers(0, 2));
        TestClient behind = consuming(1);
        TestClient ahead = consuming(10);
        ahead.acknowledge(1, ahead.takeDeliveries());

        partition.disconnect(behind, false);
        reopen(behind, List.of());
        behind.resumed();
        partition.advance(60_000);
        assertThat(ahead.deliveries()).isEmpty();
        behind.closeConsumer(1, List.of());

        assertThat(ahead.takeTexts()).containsExactly("0");
    }

    @Test
    void aRestartedApplicationContinuesInOrderDespiteARedeliveryDelay() {
        sender.done(sender.admin("queue.alter", Map.of("name", "orders", "redelivery-delay", "1m")));
        sender.send(producer, queue, numbers(0, 20));
        partition.disconnect(consuming(8), false);

        TestClient restarted = consuming(100);
        partition.advance(partition.config.graceMs());

        assertThat(restarted.takeTexts()).containsExactly(numbers(0, 20));
    }

    @Test
    void aRestartedDurableSubscriberTakesOverAtOnce() {
        int topic = sender.open(TestClient.NEWS);
        TestClient first = subscriber(topic, 8);
        sender.send(producer, topic, numbers(0, 600));

        partition.disconnect(first, false);
        assertThat(subscriber(topic, 12).takeTexts()).containsExactly(numbers(0, 12));

        partition.crash();
        assertThat(subscriber(topic, 1_000).takeTexts()).containsExactly(numbers(0, 600));
    }

    private TestClient subscriber(int topic, int credit) {
        TestClient client = new TestClient(partition, "app", true);
        client.attach();
        SubscriptionSpec audit = new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED_DURABLE, "app", "audit", false);
        client.done(client.consumer(1, 1, topic, audit, "", credit, List.of()));
        return client;
    }
}
