package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The overflow policies {@code block} and {@code drop-oldest}, for destinations and for single subscriptions. */
class OverflowTest {
    private static final SubscriptionSpec AUDIT =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "audit", false);
    private static final SubscriptionSpec SCREEN = new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false);

    private final TestPartition partition = new TestPartition();
    private final TestClient client = TestClient.attached(partition);
    private final int queue = client.open(TestClient.ORDERS);
    private final int topic = client.open(TestClient.NEWS);
    private final long producer = client.producer(1);

    private void alter(String kind, String... settings) {
        Map<String, String> arguments = new HashMap<>(Map.of("name", kind.equals("queue") ? "orders" : "news"));
        for (int i = 0; i < settings.length; i += 2) {
            arguments.put(settings[i], settings[i + 1]);
        }
        client.done(client.admin(kind + ".alter", arguments));
    }

    private String stat(String column) {
        return client.rows("queue.stat", Map.of("name", "orders")).get(0).getOrDefault(column, "");
    }

    private static String[] numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new);
    }

    private long awaitRoom(TestClient sender, long number, int maxWaitMs) {
        long request = sender.nextRequest();
        sender.tell(new ClientFrame.AwaitRoom(1, request, number, maxWaitMs));
        partition.settleAtOnce();
        return request;
    }

    private static boolean isDone(TestClient sender, long request) {
        return sender.all(ServerFrame.Done.class).stream().anyMatch(done -> done.requestId() == request);
    }

    @Test
    void aLargeMessageKeepsItsTurnOnlyWhileTheBacklogShrinks() {
        alter("queue", "max-bytes", "10000B", "overflow", "block");
        client.send(producer, queue, "a".repeat(6_000), "stays");
        client.ask(client.message(producer, queue, "b".repeat(20_000)), ServerFrame.SendRejected.class);
        long large = awaitRoom(client, producer, 0);
        TestClient other = TestClient.attached(partition);
        int same = other.open(TestClient.ORDERS);
        long second = other.producer(1);

        other.ask(other.message(second, same, "c"), ServerFrame.SendConfirmed.class);
        other.ask(other.message(second, same, "d".repeat(5_000)), ServerFrame.SendRejected.class);
        long behind = awaitRoom(other, second, 0);
        TestClient worker = TestClient.attached(partition);
        worker.consume(1, worker.open(TestClient.ORDERS), 1);
        worker.acknowledge(1, worker.takeDeliveries());

        assertThat(isDone(other, behind)).isFalse();
        partition.advance(1_000);

        assertThat(List.of(isDone(client, large), isDone(other, behind))).containsExactly(false, true);
    }

    @Test
    void skipsEverythingAfterABlockedSendUntilTheClientStartsOver() {
        alter("queue", "max-messages", "1", "overflow", "block");
        client.send(producer, queue, "first");
        client.consume(1, queue, 10);
        ClientFrame.Send second = client.message(producer, queue, "second");
        ClientFrame.Send third = client.message(producer, queue, "third");

        assertThat(client.ask(second, ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.SEND_BLOCKED);
        client.acknowledge(1, client.takeDeliveries());
        client.tell(third);
        assertThat(isDone(client, awaitRoom(client, producer, 0))).isTrue();
        client.ask(second, ServerFrame.SendConfirmed.class);

        assertThat(client.takeTexts()).containsExactly("second");
    }

    @Test
    void callsBlockedProducersInTurnAndKeepsTheRoomForThem() {
        alter("queue", "max-messages", "1", "overflow", "block");
        client.send(producer, queue, "full");
        TestClient early = TestClient.attached(partition);
        TestClient late = TestClient.attached(partition);
        long earlyProducer = early.producer(1);
        long lateProducer = late.producer(1);
        ClientFrame.Send earlySend = early.message(earlyProducer, queue, "early");
        early.tell(earlySend);
        long earlyRequest = awaitRoom(early, earlyProducer, 0);
        late.tell(late.message(lateProducer, queue, "late"));
        long lateRequest = awaitRoom(late, lateProducer, 0);
        assertThat(stat("blocked-producers")).isEqualTo("2");

        client.consume(1, queue, 1);
        client.acknowledge(1, client.takeDeliveries());

        assertThat(isDone(early, earlyRequest)).isTrue();
        assertThat(isDone(late, lateRequest)).isFalse();
        assertThat(client.ask(client.message(producer, queue, "newcomer"), ServerFrame.SendRejected.class)
                        .code())
                .isEqualTo(ErrorCode.SEND_BLOCKED);
        early.ask(earlySend, ServerFrame.SendConfirmed.class);
        partition.disconnect(late, true);
        assertThat(stat("blocked-producers")).isEqualTo("0");
    }

    private long exceedLimit(ClientFrame.Send send) {
        assertThat(client.ask(send, ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.SEND_BLOCKED);
        long request = client.nextRequest();
        client.tell(new ClientFrame.ExceedLimit(1, request, producer));
        client.ask(send, ServerFrame.SendConfirmed.class);
        return request;
    }

    @Test
    void aProducerExceedsTheLimitByOneSendAtATimeAndWaitsOnce() {
        alter("queue", "max-messages", "1", "overflow", "block");
        client.send(producer, queue, "full");

        long first = exceedLimit(client.message(producer, queue, "second"));
        long second = exceedLimit(client.message(producer, queue, "third"));

        assertThat(isDone(client, second)).isTrue();
        assertThat(stat("blocked-producers")).isEqualTo("1");
        TestClient worker = TestClient.attached(partition);
        worker.consume(1, queue, 3);
        List<ServerFrame.Deliver> all = worker.takeDeliveries();
        worker.acknowledge(1, all.subList(0, 2));
        assertThat(isDone(client, first)).isFalse();
        worker.acknowledge(1, all.subList(2, 3));
        assertThat(isDone(client, first)).isTrue();
    }

    private ClientFrame.CheckRoom check(long asking) {
        return new ClientFrame.CheckRoom(1, client.nextRequest(), asking, TestClient.ORDERS);
    }

    @Test
    void aCheckFindsAQueueFullFromAnOverflowUntilItHasLongHadRoom() {
        alter("queue", "max-messages", "1", "overflow", "block");
        client.send(producer, queue, "full");
        client.done(check(0));

        exceedLimit(client.message(producer, queue, "beyond"));

        assertThat(client.failed(check(0)).code()).isEqualTo(ErrorCode.SEND_BLOCKED);
        ClientFrame.CheckRoom waiting = check(client.producer(2));
        client.tell(waiting);
        assertThat(stat("blocked-producers")).isEqualTo("2");
        client.tell(client.admin("queue.alter", Map.of("name", "orders", "max-messages", "10")));
        partition.settle();
        assertThat(isDone(client, waiting.requestId())).isTrue();
        alter("queue", "max-messages", "1", "overflow", "reject");
        assertThat(client.failed(check(0)).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);

        alter("queue", "max-messages", "10");
        partition.advance(60_000);
        client.done(check(0));
        alter("queue", "max-messages", "1");
        client.done(check(0));
    }

    @Test
    void aCommitBehindABlockedSendIsToBeRepeated() {
        alter("queue", "max-messages", "1", "overflow", "block");
        client.send(producer, queue, "full");

        client.sendIn(1, producer, queue, "blocked");

        assertThat(client.failed(client.commit(1, 1, 0)).code()).isEqualTo(ErrorCode.SEND_BLOCKED);
    }

    @Test
    void theSendsOfAnOpenTransactionDoNotCountHoweverFastTheyArrive() {
        alter("queue", "max-messages", "2");

        client.sendIn(1, producer, queue, numbers(5));
        client.done(client.commit(1, 5, 0));

        assertThat(stat("messages")).isEqualTo("5");
    }

    @Test
    void noneClearsTheSubscriptionLimits() {
        client.subscribe(1, topic, AUDIT, "");
        alter("topic", "subscription-limits", "audit=1:reject");

        alter("topic", "subscription-limits", "none");
        client.send(producer, topic, numbers(3));

        assertThat(client.all(ServerFrame.SendRejected.class)).isEmpty();
    }

    @Test
    void aClosingSessionMayExceedTheLimitAfterItsWait() {
        alter("queue", "max-messages", "1", "overflow", "block");
        client.send(producer, queue, "full");
        ClientFrame.Send blocked = client.message(producer, queue, "blocked");
        client.tell(blocked);
        long request = awaitRoom(client, producer, 5_000);

        partition.advance(4_000);
        assertThat(isDone(client, request)).isFalse();
        partition.advance(1_000);

        assertThat(isDone(client, request)).isTrue();
        client.ask(blocked, ServerFrame.SendConfirmed.class);
    }

    @Test
    void rejectsAClientThatCannotWait() {
        alter("queue", "max-messages", "1", "overflow", "block");
        TestClient service = new TestClient(partition, ClientInstanceId.internal(1), "", false);
        service.attach();

        service.send(service.producer(1), queue, "1", "2");

        assertThat(service.take(ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
    }

    @Test
    void dropsTheOldestCountsThemAndKeepsThatAfterACrash() {
        alter("queue", "max-messages", "3", "overflow", "drop-oldest");

        client.send(producer, queue, numbers(5));
        client.sendIn(1, producer, queue, "a", "b");
        client.done(client.commit(1, 2, 0));

        assertThat(stat("dropped")).isEqualTo("4");
        partition.assertRebuilt();
        partition.crash();
        client.attach();
        client.resumed();
        client.consume(1, queue, 10);
        assertThat(client.takeTexts()).containsExactly("4", "a", "b");
    }

    @Test
    void dropsNothingThatAConsumerHoldsAlsoAcrossACrash() {
        alter("queue", "max-messages", "2", "overflow", "drop-oldest");
        client.consume(1, queue, 2);
        client.send(producer, queue, "held", "held too");
        List<ServerFrame.Deliver> held = client.takeDeliveries();
        client.send(producer, queue, numbers(5));

        partition.crash();
        partition.advance(1_500);
        client.attach();
        client.done(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(held)));
        client.resumed();
        partition.advance(1_500);

        assertThat(partition.depth(queue)).isEqualTo(4);
        client.credit(1, 10);
        assertThat(client.takeTexts()).containsExactly("3", "4");
    }

    @Test
    void dropsLowPrioritiesAndNonPersistentMessagesFirst() {
        alter("queue", "max-messages", "2", "overflow", "drop-oldest");

        client.sendAt(9, false, producer, queue, "urgent");
        client.sendAt(4, true, producer, queue, "persistent");
        client.sendAt(4, false, producer, queue, "non-persistent");

        client.consume(1, queue, 10);
        assertThat(client.takeTexts()).containsExactly("urgent", "persistent");
    }

    @Test
    void aLoweredLimitTrimsABacklogLargerThanOneSlice() {
        partition.checking = false;
        client.send(producer, queue, numbers(9_000));

        alter("queue", "max-messages", "2", "overflow", "drop-oldest");
        partition.advance(1_500);

        client.consume(1, queue, 10);
        assertThat(client.takeTexts()).containsExactly("8998", "8999");
    }

    @Test
    void limitsOneSubscriptionWithoutTouchingTheOthers() {
        alter("topic", "subscription-limits", "non-durable=2:drop-oldest");
        client.done(client.consumer(1, 1, topic, AUDIT, "", 0, List.of()));
        client.done(client.consumer(2, 1, topic, SCREEN, "", 0, List.of()));

        client.send(producer, topic, numbers(5));

        client.credit(2, 10);
        assertThat(client.takeTexts()).containsExactly("3", "4");
        client.credit(1, 10);
        assertThat(client.takeTexts()).containsExactly(numbers(5));
    }

    @Test
    void messagesThatTheSelectorRejectsDropNoOthers() {
        alter("topic", "subscription-limits", "audit=2:drop-oldest");
        client.done(client.consumer(1, 1, topic, AUDIT, "JMSPriority = 9", 0, List.of()));
        client.sendAt(9, true, producer, topic, "wanted");

        client.sendIn(1, producer, topic, numbers(2_000));
        client.done(client.commit(1, 2_000, 0));

        assertThat(client.rows("topic.stat", Map.of("name", "news")).get(0)).containsEntry("dropped", "0");
    }

    @Test
    void aFullSubscriptionIsNamedAndAppliesItsOwnPolicy() {
        client.done(client.consumer(1, 1, topic, AUDIT, "", 0, List.of()));
        alter("topic", "subscription-limits", "audit=2:reject");
        client.send(producer, topic, numbers(3));
        ServerFrame.SendRejected rejected = client.take(ServerFrame.SendRejected.class);

        alter("topic", "subscription-limits", "durable=2:block");
        client.send(producer, topic, "blocked");

        assertThat(rejected.code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
        assertThat(rejected.text()).contains("durable subscription \"audit\"");
        assertThat(client.take(ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.SEND_BLOCKED);
    }

    @Test
    void refusesSubscriptionLimitsOnAQueue() {
        assertThat(client.failed(client.admin(
                                "queue.alter", Map.of("name", "orders", "subscription-limits", "durable=1:block")))
                        .text())
                .contains("applies to topics");
    }

    @Test
    void aFullSubscriptionHoldsBackOnlyWhatItSelectsAndHasItsOwnLine() {
        TestClient screen = TestClient.attached(partition);
        client.subscribe(1, topic, AUDIT, "region = 'eu'");
        screen.subscribe(1, topic, SCREEN, "region = 'us'");
        alter("topic", "subscription-limits", "audit=1:block,non-durable=1:block");
        long other = client.producer(2);
        client.ask(toRegion(producer, "eu"), ServerFrame.SendConfirmed.class);
        client.ask(toRegion(producer, "eu"), ServerFrame.SendRejected.class);
        long forEu = awaitRoom(client, producer, 0);

        client.ask(toRegion(other, "us"), ServerFrame.SendConfirmed.class);
        client.ask(toRegion(other, "us"), ServerFrame.SendRejected.class);
        long forUs = awaitRoom(client, other, 0);
        assertThat(client.rows("topic.stat", Map.of("name", "news")).get(0)).containsEntry("blocked-producers", "2");
        screen.acknowledge(1, screen.takeDeliveries());

        assertThat(List.of(isDone(client, forEu), isDone(client, forUs))).containsExactly(false, true);
    }

    private ClientFrame.Send toRegion(long number, String region) {
        MessageFields fields = new MessageFields();
        fields.property("region", region);
        return client.draft(number, topic, "").message(fields).frame();
    }
}
