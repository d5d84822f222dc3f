package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.port.Forwarder;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One partition in each role of an operation that spans partitions; the test plays the others. */
class OperationStepsTest {
    private static final Map<String, String> STEP = Map.of(OperationCall.ID, "op", OperationCall.STEP, "0");
    private static final Map<String, String> ORDERS = Map.of("name", TestClient.ORDERS.name());

    private final ArrayDeque<Call> calls = new ArrayDeque<>();
    private final ArrayDeque<Map.Entry<String, Consumer<Forwarder.Reply>>> unsubscriptions = new ArrayDeque<>();
    private TestPartition partition = new TestPartition();
    private TestClient service = new TestClient(partition);
    private TestClient application = service;
    private int queue;
    private int services;

    private record Call(int partition, OperationCall call, Consumer<Forwarder.Reply> whenEnded) {}

    private final class Others implements Forwarder {
        @Override
        public void call(int to, OperationCall call, Map<String, String> arguments, Consumer<Reply> whenEnded) {
            calls.add(new Call(to, call, whenEnded));
        }

        @Override
        public void unsubscribe(AdminRequest deletion, int number, String ticket, Consumer<Reply> whenEnded) {
            unsubscriptions.add(Map.entry(ticket, whenEnded));
        }

        @Override
        public void openQueuePartitions(DestinationName name, Consumer<Reply> whenEnded) {
            throw new AssertionError("no fork");
        }

        @Override
        public void forward(
                DestinationName outbox,
                DestinationName target,
                String subscription,
                Consumer<Optional<String>> whenEnded) {
            throw new AssertionError("no move");
        }

        @Override
        public void checkQueuePartition(DestinationName name, int number, Consumer<Optional<String>> whenEnded) {
            throw new AssertionError("no stray share");
        }

        @Override
        public void confirmLayout(
                DestinationName name, int number, boolean create, Consumer<Optional<Map<String, String>>> whenEnded) {
            throw new AssertionError("no other home");
        }

        @Override
        public void readFullestQueuePartition(DestinationName name, Consumer<Optional<Map<String, String>>> whenEnded) {
            throw new AssertionError("no virtual topic");
        }
    }

    @BeforeEach
    void connect() {
        partition.forwarder = Optional.of(new Others());
        service = new TestClient(partition, ClientInstanceId.internal(++services), "", false);
        service.attach();
        application = TestClient.attached(partition);
        queue = application.open(TestClient.ORDERS);
    }

    private void restart() {
        partition.assertRebuilt();
        partition.crash(calls::clear);
        connect();
    }

    private ClientFrame.Admin prepare(String verb, Map<String, String> arguments) {
        Map<String, String> all = new HashMap<>(arguments);
        all.putAll(ORDERS);
        all.putAll(STEP);
        all.put(OperationCall.HOME, "2");
        return service.admin(verb, all);
    }

    private void prepared(String verb, Map<String, String> arguments) {
        service.ask(prepare(verb, arguments), ServerFrame.Rows.class);
    }

    @Test
    void theConditionOfAnIdleDeletionIsCheckedButNotRecorded() {
        Map<String, String> ifIdle = Map.of("if-idle", "1s", "with-messages", "true");
        assertThat(service.failed(prepare("queue.delete", ifIdle)).code()).isEqualTo(ErrorCode.IN_USE);
        tell(OperationCall.RELEASE, STEP);
        partition.advance(1_000);

        prepared("queue.delete", ifIdle);

        assertThat(partition.engine.state().operations().prepared())
                .singleElement()
                .satisfies(step -> assertThat(step.arguments()).isEqualTo(ORDERS));
        assertThat(application
                        .failed(application.admin("queue.delete", Map.of("name", "any", "if-idle", "1s")))
                        .text())
                .contains("administration service");
    }

    private void tell(OperationCall call, Map<String, String> arguments) {
        service.tell(service.admin(call.key(), arguments));
        partition.settle();
    }

    private void reply(int from, OperationCall expected, Forwarder.Reply reply) {
        Call call = calls.remove();
        assertThat(call.partition() + " " + call.call()).isEqualTo(from + " " + expected);
        call.whenEnded().accept(reply);
        partition.turn();
        partition.settle();
    }

    private void complete(int step) {
        reply(step, OperationCall.COMMIT, Forwarder.Reply.of(List.of()));
        reply(step, OperationCall.RELEASE, Forwarder.Reply.of(List.of()));
    }

    private void sendWithoutWaiting(long producer, String text) {
        application.tell(application.message(producer, queue, text));
        partition.settle();
    }

    private String begin() {
        return service.rows(OperationCall.BEGIN.key(), Map.of(OperationCall.LOCK, "orders"))
                .get(0)
                .getOrDefault(OperationCall.ID, "");
    }

    @Test
    void aMessageThatIsAppendedBeforeTheStepRefusesADeletion() {
        application.tell(application.message(application.producer(1), queue, "early"));

        assertThat(service.failed(prepare("queue.delete", Map.of())).code()).isEqualTo(ErrorCode.IN_USE);
    }

    @Test
    void sendsWaitForAPreparedDeletionAndKeepTheirOrderIfItIsGivenUp() {
        long producer = application.producer(1);
        prepared("queue.delete", Map.of());
        sendWithoutWaiting(producer, "first");
        sendWithoutWaiting(producer, "second");
        assertThat(partition.depth(queue)).isZero();

        tell(OperationCall.RELEASE, STEP);
        application.consume(1, queue, 2);

        assertThat(application.takeTexts()).containsExactly("first", "second");
    }

    @Test
    void aBatchThatHasWaitedInVainForAPreparedDeletionIsToBeRepeatedLikeASend() {
        StreamAppender appender = new StreamAppender(partition);
        Map<String, String> step = new HashMap<>(STEP);
        step.putAll(Map.of("name", "news", OperationCall.HOME, "2"));
        service.ask(service.admin("topic.delete", step), ServerFrame.Rows.class);
        appender.client.tell(appender.batch(-1, 0, 0, List.of("late")));

        partition.advance(20_000);

        assertThat(appender.client.take(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
    }

    @Test
    void aWaitingSendIsRejectedIfTheDeletionIsCommitted() {
        long producer = application.producer(1);
        prepared("queue.delete", Map.of());
        sendWithoutWaiting(producer, "late");

        tell(OperationCall.COMMIT, STEP);

        assertThat(application.take(ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.DESTINATION_UNKNOWN);
    }

    @Test
    void aPreparedDeletionOutlastsARestartAndTheWaitForItIsBounded() {
        prepared("queue.delete", Map.of());
        partition.assertRebuilt();
        partition.crash();
        application = TestClient.attached(partition);
        sendWithoutWaiting(application.producer(1), "refused");
        application.tell(application.consumer(1, 1, queue, "", 1));

        partition.advance(15_000);

        assertThat(application.take(ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);
        assertThat(application.take(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.IN_USE);
    }

    @Test
    void aStepIsReleasedOnlyWhenItsHomeSaysThatTheOperationHasEnded() {
        prepared("queue.delete", Map.of());
        for (Forwarder.Reply reply : List.of(
                Forwarder.Reply.failed(ErrorCode.INTERNAL, "no leader"),
                Forwarder.Reply.of(List.of(STEP)),
                Forwarder.Reply.of(List.of()))) {
            partition.advance(1_000);
            assertThat(partition.engine.state().operations().prepared()).hasSize(1);
            reply(2, OperationCall.STATUS, reply);
        }
        tell(OperationCall.COMMIT, STEP);

        assertThat(partition.engine.state().operations().prepared()).isEmpty();
        assertThat(partition.engine.state().destination(queue)).isNotNull();
    }

    @Test
    void aPurgeThatTheNextLeaderCommitsTakesOnlyTheEarlierDelayedMessages() {
        partition = new TestPartition();
        connect();
        sendDelayed(application.producer(1), "a");
        prepared("message.purge", Map.of());
        restart();
        sendDelayed(application.producer(1), "b");

        tell(OperationCall.COMMIT, STEP);

        partition.advance(600_000);
        application.consume(1, queue, 4);
        assertThat(application.takeTexts()).containsExactly("b");
    }

    @Test
    void aPurgeThatTheNextLeaderCommitsRecognizesRelocatedDelayedMessages() {
        partition = new TestPartition(
                BrokerConfig.defaults(),
                LogConfig.durable()
                        .withMaxBatchBytes(4 << 10, 8 << 10)
                        .withSegmentBytes(32 << 10, 32 << 10)
                        .withSpares(1, 2, 8 << 10),
                1);
        connect();
        long producer = application.producer(1);
        sendDelayed(producer, "earlier");
        prepared("message.purge", Map.of());
        sendDelayed(producer, "later");
        long sentBelow = partition.log.endPosition();
        int filler = application.open(new DestinationName(DestinationName.Kind.QUEUE, "filler"));
        for (int i = 0; i < 100; i++) {
            application.send(producer, filler, "x".repeat(2_000));
        }
        service.done(service.admin("queue.delete", Map.of("name", "filler", "force", "true")));
        for (int turns = 0; partition.log.segments().get(0).basePosition() < sentBelow; turns++) {
            assertThat(turns).as("turns until both are relocated").isLessThan(300);
            partition.engine.checkpoint();
            partition.advance(1_000);
        }
        partition.crash(calls::clear);
        connect();

        tell(OperationCall.COMMIT, STEP);

        partition.advance(600_000);
        application.consume(1, queue, 4);
        assertThat(application.takeTexts()).containsExactly("later");
    }

    @Test
    void aPurgeThatTheNextLeaderCommitsLeavesADelayedMessageThatWasCommittedAfterIt() {
        partition = new TestPartition();
        connect();
        long producer = application.producer(1);
        sendDelayed(producer, "earlier");
        application.tell(application
                .draft(producer, queue, "committed later")
                .deliveryDelayMs(600_000)
                .transaction(1)
                .frame());
        partition.settle();
        prepared("message.purge", Map.of());
        application.done(application.commit(1, 1, 0));
        restart();

        tell(OperationCall.COMMIT, STEP);

        partition.advance(600_000);
        application.consume(1, queue, 4);
        assertThat(application.takeTexts()).containsExactly("committed later");
    }

    @Test
    void aDelayedMessageThatIsMovedInDuringAPurgeGoesThroughAnOutbox() {
        partition = new TestPartition();
        connect();
        int other = application.open(new DestinationName(DestinationName.Kind.QUEUE, "other"));
        application.tell(application
                .draft(application.producer(1), other, "moved")
                .deliveryDelayMs(600_000)
                .frame());
        partition.settle();
        prepared("message.purge", Map.of());
        List<DestinationName> forwardedTo = new ArrayList<>();
        partition.forwarder = Optional.of((Forwarder) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Forwarder.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("forward")) {
                        forwardedTo.add((DestinationName) arguments[1]);
                    }
                    return null;
                }));

        service.tell(service.admin("message.move", Map.of("from", "other", "to", "orders", "delayed", "true")));
        partition.advance(1_000);

        assertThat(forwardedTo).containsExactly(TestClient.ORDERS);
        assertThat(Objects.requireNonNull(partition.engine.state().destination(queue))
                        .scheduledCount())
                .isZero();
    }

    private void sendDelayed(long producer, String text) {
        application.tell(application
                .draft(producer, queue, text)
                .deliveryDelayMs(600_000)
                .frame());
        partition.settle();
    }

    @Test
    void aRepeatedPurgeTakesOnlyTheMessagesThatItWasPreparedFor() {
        application.send(application.producer(1), queue, "a", "b", "c");
        prepared("message.purge", Map.of("limit", "2"));
        tell(OperationCall.COMMIT, STEP);
        restart();
        application.send(application.producer(1), queue, "d");

        tell(OperationCall.COMMIT, STEP);
        application.consume(1, queue, 4);

        assertThat(application.takeTexts()).containsExactly("c", "d");
    }

    @Test
    void theNextLeaderFinishesADecidedOperationAndLaterOnesWaitForIt() {
        tell(OperationCall.DECIDE, Map.of(OperationCall.ID, begin(), OperationCall.PLAN, "2;3"));
        restart();
        tell(OperationCall.BEGIN, Map.of(OperationCall.LOCK, "orders"));

        reply(2, OperationCall.COMMIT, Forwarder.Reply.failed(ErrorCode.INTERNAL, "no leader"));
        partition.advance(1_000);
        complete(2);
        assertThat(service.all(ServerFrame.Rows.class)).isEmpty();
        complete(3);

        assertThat(service.all(ServerFrame.Rows.class)).hasSize(1);
        assertThat(partition.engine.state().operations().decided()).isEmpty();
        partition.assertRebuilt();
    }

    @Test
    void theNextLeaderRefusesToDecideWhatItsPredecessorBegan() {
        String id = begin();
        restart();

        tell(OperationCall.DECIDE, Map.of(OperationCall.ID, id, OperationCall.PLAN, "2"));

        assertThat(service.take(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.TRANSACTION_UNKNOWN);
        assertThat(calls).isEmpty();
    }

    /** Returns the arguments that prepare this partition's step. */
    private Map<String, String> unsubscribeFromAStream() {
        Map<String, String> step = new HashMap<>(Map.of("topic", "events", "subscription", "audit", "shared", "true"));
        service.done(service.admin(
                "topic.create", Map.of("name", "events", "stream", "true", "partitions", "2", "layout", "1,1")));
        service.done(service.admin("subscription.create", step));
        application.tell(new ClientFrame.Unsubscribe(
                1,
                application.nextRequest(),
                new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "audit", false),
                true,
                ""));
        partition.settle();
        step.putAll(STEP);
        step.put(OperationCall.HOME, "2");
        step.put(OperationCall.TICKET, unsubscriptions.element().getKey());
        return step;
    }

    private void failUnsubscription(ErrorCode code) {
        unsubscriptions.remove().getValue().accept(Forwarder.Reply.failed(code, "failed"));
        partition.turn();
        partition.settle();
    }

    @Test
    void anUnsubscribeThatAFormerLeaderBeganIsNotPrepared() {
        Map<String, String> step = unsubscribeFromAStream();
        restart();

        assertThat(service.failed(service.admin("subscription.delete", step)).text())
                .contains("out of date");
        assertThat(partition.engine.state().operations().prepared()).isEmpty();
    }

    @Test
    void anUnsubscribeIsNotRefusedWhileItsStepMayStillBeCommitted() {
        service.ask(service.admin("subscription.delete", unsubscribeFromAStream()), ServerFrame.Rows.class);

        while (!unsubscriptions.isEmpty()) {
            failUnsubscription(ErrorCode.IN_USE);
        }

        assertThat(application.take(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.INTERNAL);
    }

    @Test
    void aDeepBacklogOfADeletedSubscriptionIsReleasedInSlicesAlsoAcrossARestart() {
        Map<String, String> step = new HashMap<>(Map.of("topic", "prices", "subscription", "audit", "shared", "true"));
        int topic = application.open(new DestinationName(DestinationName.Kind.TOPIC, "prices"));
        service.done(service.admin("subscription.create", step));
        partition.checking = false;
        application.send(
                application.producer(1), topic, Collections.nCopies(20_000, "").toArray(String[]::new));
        step.putAll(STEP);
        step.put(OperationCall.HOME, "2");
        service.ask(service.admin("subscription.delete", step), ServerFrame.Rows.class);

        service.tell(service.admin(OperationCall.COMMIT.key(), STEP));
        while (partition.liveRecords() == 20_000) {
            partition.turn();
            if (partition.waitingTasks() > 0) {
                partition.runOneTask();
            }
        }
        assertThat(partition.liveRecords()).isGreaterThan(10_000);
        partition.crash(calls::clear);
        connect();
        tell(OperationCall.COMMIT, STEP);

        assertThat(partition.liveRecords()).isZero();
        assertThat(service.rows("subscription.list", Map.of())).isEmpty();
    }

    @Test
    void applicationsCannotMakeTheCalls() {
        for (OperationCall call : OperationCall.values()) {
            assertThat(application.failed(application.admin(call.key(), STEP)).code())
                    .isEqualTo(ErrorCode.INVALID_ARGUMENT);
        }
    }
}
