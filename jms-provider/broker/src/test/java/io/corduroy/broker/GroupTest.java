package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageFields;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Message groups stay with one consumer, exclusive consumers have a queue to themselves. */
class GroupTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient client = TestClient.attached(partition);
    private final TestClient other = TestClient.attached(partition);
    private final int queue = client.open(TestClient.ORDERS);
    private final long producer = client.producer(1);

    private void sendTo(String group, String... texts) {
        for (String text : texts) {
            client.tell(client.draft(producer, queue, text).groupId(group).frame());
        }
        partition.settle();
    }

    private void consumeExclusively(TestClient by, int consumer, int credit, List<ServerFrame.Deliver> held) {
        by.done(TestFrames.openConsumer(
                1,
                by.nextRequest(),
                consumer,
                1,
                queue,
                SubscriptionSpec.OF_QUEUE,
                "",
                credit,
                Mode.EXCLUSIVE,
                TestClient.rangesOf(held)));
    }

    @Test
    void aGroupStaysWithTheConsumerOfItsFirstMessageAndOthersAreShared() {
        client.consume(1, queue, 1);
        sendTo("a", "a1", "a2", "a3");
        other.consume(1, queue, 10);
        List<ServerFrame.Deliver> first = client.takeDeliveries();
        sendTo("", "free 1", "free 2");

        assertThat(first).extracting(TestClient::textOf).containsExactly("a1");
        assertThat(other.takeTexts()).containsExactly("free 1", "free 2");
        client.acknowledge(1, first);
        client.credit(1, 10);
        assertThat(client.takeTexts()).containsExactly("a2", "a3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"customer %d", ""})
    void otherMessagesAreSharedEquallyBesideASteadyGroup(String group) {
        int[] received = new int[4];
        for (int worker = 1; worker <= received.length; worker++) {
            client.done(client.consumer(worker, worker, queue, "", 100));
        }

        for (int i = 0; i < 40; i++) {
            sendTo("steady", "another order");
            client.acknowledge(1, client.takeDeliveries());
            sendTo(group.formatted(i), "first order");
            client.takeDeliveries().forEach(delivery -> received[delivery.consumerId() - 1]++);
        }

        assertThat(received).containsOnly(10);
    }

    private void close(String group, String text) {
        MessageFields fields = new MessageFields().text(text).groupId(group).groupSeq(-1);
        client.tell(client.draft(producer, queue, text)
                .groupId(group)
                .message(fields)
                .frame());
        partition.settle();
    }

    @Test
    void aNegativeSequenceClosesAGroupOnceItsMessageIsSettled() {
        client.consume(1, queue, 2);
        sendTo("a", "a1");
        client.acknowledge(1, client.takeDeliveries());
        other.consume(1, queue, 10);
        close("a", "last");
        sendTo("a", "reopened");
        assertThat(other.takeTexts()).isEmpty();

        client.acknowledge(1, client.takeDeliveries());

        assertThat(other.takeTexts()).containsExactly("reopened");
    }

    @Test
    void aClosedGroupMovesOnlyWhenItsPrefetchIsBackWhileOtherMessagesGoOn() {
        client.consume(1, queue, 2);
        close("a", "last");
        sendTo("a", "prefetched");
        other.consume(1, queue, 10);
        List<ServerFrame.Deliver> held = client.takeDeliveries();

        client.release(1, true, held.subList(0, 1));
        sendTo("a", "after the rollback");
        sendTo("b", "latest");
        assertThat(other.takeTexts()).containsExactly("latest");

        client.release(1, false, held.subList(1, 2));
        assertThat(other.takeTexts()).containsExactly("last", "prefetched", "after the rollback");
    }

    @Test
    void aGroupIsClosedByAMessageThatWasDeliveredBeforeARestart() {
        client.consume(1, queue, 1);
        close("a", "last");
        sendTo("a", "reopened");
        List<ServerFrame.Deliver> held = client.takeDeliveries();
        partition.crash();
        client.attach();
        client.done(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(held)));
        client.resumed();
        other.attach();
        other.resumed();
        other.consume(1, queue, 10);
        assertThat(other.takeTexts()).isEmpty();

        client.acknowledge(1, held);

        assertThat(other.takeTexts()).containsExactly("reopened");
    }

    @Test
    void aReturnedGroupStaysWithItsConsumerAcrossARestart() {
        client.consume(1, queue, 1);
        sendTo("a", "a1");
        other.consume(1, queue, 1);
        sendTo("b", "b1");
        List<ServerFrame.Deliver> later = other.takeDeliveries();
        other.acknowledge(1, later);
        client.release(1, false, client.takeDeliveries());

        partition.crash();
        for (TestClient each : List.of(client, other)) {
            each.attach();
            each.consume(1, queue, 0);
        }
        other.release(1, true, later); // how a client reports its progress
        client.resumed();
        other.resumed();
        other.credit(1, 10);
        assertThat(other.takeTexts()).isEmpty();

        client.credit(1, 10);
        assertThat(client.takeTexts()).containsExactly("a1");
    }

    @Test
    void groupsAreSpreadOverConsumers() {
        client.consume(1, queue, 10);
        other.consume(1, queue, 10);

        sendTo("a", "a1");
        sendTo("b", "b1");
        sendTo("a", "a2", "a3");
        sendTo("b", "b2", "b3");

        assertThat(List.of(client.takeTexts(), other.takeTexts()))
                .containsExactlyInAnyOrder(List.of("a1", "a2", "a3"), List.of("b1", "b2", "b3"));
    }

    @Test
    void aGroupMovesOnOnlyWhenNothingOfItIsInFlightWithTheClosedConsumer() {
        client.consume(1, queue, 1);
        sendTo("a", "a1", "a2");
        other.consume(1, queue, 10);
        List<ServerFrame.Deliver> seen = client.takeDeliveries();

        client.closeConsumer(1, TestClient.EVERYTHING);
        assertThat(other.takeTexts()).isEmpty();
        client.acknowledge(1, seen);
        partition.settle();

        assertThat(other.takeTexts()).containsExactly("a2");
    }

    @Test
    void whatAClosedConsumerHadNotSeenGoesOnInOrder() {
        client.consume(1, queue, 10);
        sendTo("a", "a1", "a2", "a3");
        other.consume(1, queue, 10);

        client.closeConsumer(1, List.of());

        assertThat(other.takeTexts()).containsExactly("a1", "a2", "a3");
    }

    @Test
    void whatIsOnItsWayToAConsumerThatClosesIsNotOvertakenInItsGroup() {
        client.consume(1, queue, 10);
        client.consume(2, queue, 10);
        sendTo("a", "a1");
        List<ServerFrame.Deliver> crossing = client.takeDeliveries();

        client.closeConsumer(1, List.of()); // said before the delivery has arrived
        sendTo("a", "a2");

        assertThat(crossing).extracting(ServerFrame.Deliver::consumerId).containsExactly(1);
        assertThat(client.takeDeliveries())
                .extracting(TestClient::textOf, ServerFrame.Deliver::deliveryCount)
                .containsExactly(tuple("a1", 1), tuple("a2", 1));
    }

    @Test
    void aReconnectedConsumerKeepsItsGroup() {
        client.consume(1, queue, 1);
        sendTo("a", "a1", "a2", "a3");
        other.consume(1, queue, 10);
        List<ServerFrame.Deliver> held = client.takeDeliveries();

        partition.disconnect(client, false);
        client.attach();
        client.done(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 10, TestClient.rangesOf(held)));
        client.resumed();

        assertThat(client.takeTexts()).containsExactly("a2", "a3");
        assertThat(other.takeTexts()).isEmpty();
    }

    @Test
    void theFirstExclusiveConsumerGetsEverythingAndTheNextOneFollowsWhenItHasFinished() {
        consumeExclusively(client, 1, 1, List.of());
        consumeExclusively(other, 1, 10, List.of());
        client.send(producer, queue, "1", "2");
        List<ServerFrame.Deliver> seen = client.takeDeliveries();
        assertThat(seen).extracting(TestClient::textOf).containsExactly("1");
        assertThat(other.takeTexts()).isEmpty();

        client.closeConsumer(1, TestClient.EVERYTHING);
        assertThat(other.takeTexts()).isEmpty();
        client.acknowledge(1, seen);
        partition.settle();

        assertThat(other.takeTexts()).containsExactly("2");
    }

    @Test
    void theConsumerListNamesAStandby() {
        consumeExclusively(client, 1, 1, List.of());
        consumeExclusively(other, 1, 10, List.of());

        assertThat(client.rows("consumer.list", Map.of()))
                .extracting(row -> row.get("status"))
                .containsExactly("active", "standby");
    }

    @Test
    void anExclusiveConsumerThatReconnectsIsStillTheOne() {
        consumeExclusively(client, 1, 1, List.of());
        consumeExclusively(other, 1, 10, List.of());
        client.send(producer, queue, "1", "2");
        List<ServerFrame.Deliver> held = client.takeDeliveries();

        partition.disconnect(client, false);
        client.attach();
        consumeExclusively(client, 1, 5, held);
        client.resumed();

        assertThat(client.takeTexts()).containsExactly("2");
        assertThat(other.takeTexts()).isEmpty();
    }

    @Test
    void anExclusiveConsumerWithMessagesKeepsItsRoleIfTheStandbyReturnsFirstAfterACrash() {
        consumeExclusively(client, 1, 1, List.of());
        consumeExclusively(other, 1, 10, List.of());
        client.send(producer, queue, "1", "2", "3");
        List<ServerFrame.Deliver> held = client.takeDeliveries();

        partition.crash();
        other.attach();
        consumeExclusively(other, 1, 10, List.of());
        other.resumed();
        client.attach();
        consumeExclusively(client, 1, 1, held);
        client.resumed();

        List<ServerFrame.Deliver> next = client.takeDeliveries();
        assertThat(next).extracting(TestClient::textOf).containsExactly("2");
        client.acknowledge(1, held);
        client.acknowledge(1, next);
        partition.settle();
        client.credit(1, 1);
        assertThat(client.takeTexts()).containsExactly("3");
        assertThat(other.takeTexts()).isEmpty();
    }

    @Test
    void aConsumerThatStandsByIsToldThatThereIsNothingForIt() {
        consumeExclusively(client, 1, 1, List.of());
        consumeExclusively(other, 1, 10, List.of());
        client.send(producer, queue, "1", "2");

        ServerFrame.Drained drained =
                other.ask(new ClientFrame.Drain(1, other.nextRequest(), 1), ServerFrame.Drained.class);

        assertThat(drained.consumerId()).isEqualTo(1);
        assertThat(other.takeTexts()).isEmpty();
    }

    @Test
    void aGroupStaysWithItsConsumerEvenForMessagesThatItsSelectorRejects() {
        client.done(client.consumer(1, 1, queue, "JMSPriority = 4", 10));
        sendTo("a", "a1");
        client.acknowledge(1, client.takeDeliveries());
        other.consume(1, queue, 10);
        client.tell(SendDraft.like(client.message(
                        producer, client.nextSequence(producer), queue, 0, true, 3, TestClient.text("a2")))
                .groupId("a")
                .frame());
        sendTo("a", "a3");
        assertThat(client.takeTexts()).containsExactly("a3");
        assertThat(other.takeTexts()).isEmpty();

        client.closeConsumer(1, List.of());

        assertThat(other.takeTexts()).containsExactly("a3", "a2");
    }

    @Test
    void aRollbackLetsNoOtherGroupPassAtAnOnlyConsumer() {
        sendTo("a", "a1", "a2");
        sendTo("b", "b1");
        client.consume(1, queue, 1);

        client.tell(new ClientFrame.Release(
                1, client.nextRequest(), 1, 1, true, TestClient.rangesOf(client.takeDeliveries())));
        client.tell(new ClientFrame.Credit(1, 1, 3));
        partition.turn();
        partition.settle();

        assertThat(client.takeTexts()).containsExactly("a1", "a2", "b1");
    }
}
