package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.port.Forwarder;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.RelayDirection;
import io.corduroy.protocol.BranchId;
import io.corduroy.protocol.BranchState;
import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.MessageIdentity;
import io.corduroy.protocol.Origin;
import io.corduroy.protocol.ProtocolVersion;
import io.corduroy.protocol.ShareLayout;
import io.corduroy.protocol.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.routing.TopicPattern;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each side of a gathered topic's relay. The test plays the transfers, and passes on the calls when it chooses to. */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class RelayTest {
    private static final DestinationName TOPIC = TestClient.NEWS;
    private static final DestinationName PATTERN =
            new DestinationName(DestinationName.Kind.TOPIC, TopicPattern.PREFIX + ">");
    private static final Map<String, String> NAMED = Map.of("name", "news");
    private static final SubscriptionSpec DURABLE =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s", false);
    private static final SubscriptionSpec PLAIN = new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false);
    private static final BranchId BRANCH = new BranchId(7, new byte[] {1}, new byte[] {1});

    private final Side home = new Side(2, ClusterLevel.NEWEST);
    private final Side gathered = new Side(1, ClusterLevel.NEWEST);
    private TestClient old;
    private TestClient current;

    private record Call(OperationCall call, Map<String, String> arguments, Consumer<Forwarder.Reply> whenEnded) {}

    private static final class Side extends TopicMovesTest.Unused {
        final TestPartition partition;
        final ArrayDeque<Call> calls = new ArrayDeque<>();
        private int services;

        Side(int number, int level) {
            partition = new TestPartition(number, BrokerConfig.defaults(), TestPartition.SMALL, number, level);
            partition.partitionCount = 2;
            partition.placement = name -> name.equals(TOPIC) ? 2 : number;
            partition.forwarder = Optional.of(this);
        }

        @Override
        public void call(int number, OperationCall call, Map<String, String> arguments, Consumer<Reply> whenEnded) {
            calls.add(new Call(call, arguments, whenEnded));
        }

        @Override
        public void openShares(DestinationName name, Consumer<Reply> whenEnded) {
            whenEnded.accept(Reply.of(List.of()));
        }

        @Override
        public void confirmLayout(
                DestinationName name, int number, boolean create, Consumer<Optional<Map<String, String>>> whenEnded) {
            whenEnded.accept(Optional.of(Map.of("layout", ShareLayout.OF_GATHERED.text())));
        }

        @Override
        public void forward(DestinationName outbox, DestinationName target, Consumer<Optional<String>> whenEnded) {
            assertThat(target).isEqualTo(TOPIC);
        }

        TestClient client(int version) {
            TestClient client = new TestClient(partition);
            client.protocolVersion = version;
            client.user = "ann";
            client.attach();
            client.resumed();
            return client;
        }

        TestClient service() {
            TestClient client = new TestClient(partition, ClientInstanceId.internal(++services), "", false);
            client.attach();
            return client;
        }

        Reply execute(String verb, Map<String, String> arguments) {
            TestClient service = service();
            service.tell(service.admin(verb, arguments));
            partition.settle();
            return service.all(ServerFrame.Failed.class).stream()
                    .findFirst()
                    .map(failed -> Reply.failed(failed.code(), failed.text()))
                    .orElse(Reply.of(List.of()));
        }

        void change(String verb, Map<String, String> arguments) {
            assertThat(execute(verb, arguments).text()).isEmpty();
        }

        /** Executes this side's next call on the other, and returns what delivers the reply. */
        Runnable passCallTo(Side other) {
            Call call = calls.remove();
            Reply reply = other.execute(call.call().key(), call.arguments());
            return () -> {
                call.whenEnded().accept(reply);
                partition.advance(0);
            };
        }

        Destination topic() {
            return Objects.requireNonNull(partition.engine.state().destination(TOPIC));
        }

        int id() {
            return topic().id();
        }

        long outboxDepth() {
            long[] depth = {0};
            partition
                    .engine
                    .state()
                    .destinations()
                    .forEach(each -> depth[0] += each.name().isOutbox() ? each.waitingCount() : 0);
            return depth[0];
        }

        /** Sends as a transfer from the other side does; returns whether the message was accepted. */
        boolean receive(ByteBuffer message) {
            TestClient transfer = service();
            Origin origin = new Origin(Origin.textOf(TOPIC), "COMMAND", Optional.of(new MessageIdentity(2, 3, 4)));
            transfer.tell(new ClientFrame.Send(
                    partition.number,
                    transfer.producer(1),
                    1,
                    id(),
                    1,
                    true,
                    false,
                    4,
                    5,
                    0,
                    0,
                    "",
                    0,
                    origin,
                    message));
            transfer.tell(transfer.commit(1, 1, 0));
            partition.settle();
            return transfer.all(ServerFrame.SendRejected.class).isEmpty();
        }
    }

    @BeforeEach
    void aTopicIsGathered() {
        home.change("topic.create", Map.of("name", "news", "layout", "gathered"));
        current = gathered.client(ProtocolVersion.NEWEST);
        current.ask(
                new ClientFrame.OpenDestination(
                        1, current.nextRequest(), TOPIC, false, home.topic().settingsForClients()),
                ServerFrame.DestinationOpened.class);
        old = home.client(ProtocolVersion.OLDEST);
    }

    private void beginToSubscribe(int consumer, SubscriptionSpec spec) {
        old.tell(old.consumer(consumer, 1, old.open(TOPIC), spec, "", 10, List.of()));
        home.partition.settle();
    }

    private void subscribe(int consumer, SubscriptionSpec spec) {
        beginToSubscribe(consumer, spec);
        assertThat(old.all(ServerFrame.Done.class))
                .as("responses before the relay runs")
                .isEmpty();
        home.passCallTo(gathered).run();
        old.take(ServerFrame.Done.class);
    }

    private void publish(String... texts) {
        int topic = old.open(TOPIC);
        long producer = old.producer(1);
        for (String text : texts) {
            old.tell(old.message(producer, topic, text));
        }
        home.partition.settle();
    }

    private Runnable askToStop() {
        home.partition.advance(3_000);
        gathered.partition.advance(3_000);
        return gathered.passCallTo(home);
    }

    @Test
    void laterClientsStartNoRelay() {
        home.client(ProtocolVersion.V2).open(TOPIC);
        current.subscribe(1, gathered.id(), DURABLE, "");
        gathered.partition.advance(10_000);

        assertThat(home.topic().subscriptions()).isEmpty();
        assertThat(gathered.topic().subscriptions()).hasSize(1);
        assertThat(gathered.calls).isEmpty();
    }

    @Test
    void needsLevel4() {
        Side older = new Side(2, ClusterLevel.L3);
        older.change("topic.create", Map.of("name", "news", "layout", "gathered"));
        TestClient client = older.client(ProtocolVersion.OLDEST);

        assertThat(client.failed(new ClientFrame.OpenDestination(2, client.nextRequest(), TOPIC, true))
                        .text())
                .contains("cluster upgrade");
        assertThat(older.topic().subscriptions()).isEmpty();
    }

    @Test
    void aPatternMatchesOnlyOnTheGatheringPartition() {
        TestClient watcher = home.client(ProtocolVersion.NEWEST);
        watcher.subscribe(1, watcher.open(PATTERN), PLAIN, "");
        current.subscribe(1, current.open(PATTERN), PLAIN, "");

        publish("a");
        gathered.receive(TestClient.text("a"));

        assertThat(watcher.deliveries()).isEmpty();
        assertThat(current.deliveries())
                .extracting(each -> each.origin().reason())
                .containsExactly(Origin.WILDCARD);
    }

    @Test
    void relaysWhatTheHttpApiSendsButNothingRelayed() {
        subscribe(1, DURABLE);
        TestClient http = gathered.service();

        http.send(http.producer(1), gathered.id(), "a");
        home.receive(TestClient.text("a"));
        gathered.receive(TestClient.text("b"));

        assertThat(old.takeTexts()).containsExactly("a");
        for (Side side : List.of(home, gathered)) {
            side.partition.assertRebuilt();
            side.partition.crash();
        }
        assertThat(gathered.outboxDepth()).isOne();
        assertThat(home.outboxDepth()).isZero();
    }

    @Test
    void stopsOnceTheLastSubscriberIsGone() {
        subscribe(1, PLAIN);
        askToStop().run();
        assertThat(gathered.execute("topic.delete", NAMED).text()).contains("subscribers of release 1");

        home.partition.crash();
        askToStop().run();

        assertThat(gathered.topic().subscriptions()).isEmpty();
    }

    @Test
    void aStartOvertakesAnOlderConsentToStop() {
        subscribe(1, PLAIN);
        old.closeConsumer(1, List.of());
        Runnable consent = askToStop();

        subscribe(2, PLAIN);
        consent.run();

        assertThat(gathered.topic().relay()).isNotNull();
    }

    @Test
    void doesNotStopWhileASubscriberAwaitsTheStart() {
        beginToSubscribe(1, PLAIN);
        home.passCallTo(gathered);

        askToStop().run();

        assertThat(gathered.topic().relay()).isNotNull();
    }

    @Test
    void subscribingFailsIfTheGatheringPartitionStaysAway() {
        beginToSubscribe(1, DURABLE);

        home.partition.advance(30_000);
        home.calls.remove().whenEnded().accept(Forwarder.Reply.failed(ErrorCode.INTERNAL, "no leader"));
        home.partition.advance(0);

        assertThat(old.take(ServerFrame.Failed.class).text()).contains("log partition 1", "no leader");
        assertThat(home.topic().subscriptionCount()).isZero();
    }

    @Test
    void aFullTopicStopsTheTransferAndTheBacklogStopsThePublisher() {
        List.of(home, gathered)
                .forEach(side -> side.change("topic.alter", Map.of("name", "news", "max-messages", "1")));
        current.subscribe(1, gathered.id(), DURABLE, "");

        assertThat(gathered.receive(TestClient.text("a"))).isTrue();
        assertThat(gathered.receive(TestClient.text("b"))).isFalse();
        publish("b");
        publish("c");

        assertThat(old.take(ServerFrame.SendRejected.class).text()).contains("max-messages");
        assertThat(home.outboxDepth()).isOne();
        assertThat(home.receive(TestClient.text("the other direction"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theBacklogOfATopicWithoutLimitsIsBounded(boolean fromHome) {
        subscribe(1, PLAIN);
        old.closeConsumer(1, List.of());
        Side side = fromHome ? home : gathered;
        side.partition.checking = false; // it would visit the whole backlog on every turn
        TestClient publisher = fromHome ? old : current;
        long producer = publisher.producer(1);
        for (int sent = 1; sent <= 100_000; sent++) {
            publisher.tell(publisher.message(producer, side.id(), ""));
            if (sent % 500 == 0) {
                side.partition.settle();
            }
        }
        assertThat(publisher.all(ServerFrame.SendRejected.class)).isEmpty();

        ServerFrame.SendRejected full =
                publisher.ask(publisher.message(producer, side.id(), ""), ServerFrame.SendRejected.class);

        assertThat(full.code()).isEqualTo(fromHome ? ErrorCode.RESOURCE_EXHAUSTED : ErrorCode.SEND_BLOCKED);
        assertThat(full.text()).contains("100000 messages wait to be relayed");
        assertThat(side.receive(TestClient.text("the other direction"))).isTrue();
        assertThat(side.outboxDepth()).isEqualTo(100_000);

        TestClient transfer = side.service();
        transfer.consume(1, transfer.open(RelayDirection.outboxOf(side.topic(), 1)), 10);
        transfer.acknowledge(1, transfer.takeDeliveries());
        publisher.send(publisher.producer(2), side.id(), "there is room again");
        assertThat(side.outboxDepth()).isEqualTo(99_991);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anXaBranchIsRelayedOnlyIfItCommitsAlsoAfterACrash(boolean commit) {
        old.sendIn(2, old.producer(1), old.open(TOPIC), "a", "b");
        old.done(old.prepare(BRANCH, 1, 2, 2, 0, 2));
        home.partition.crash();
        home.partition.advance(home.partition.config.graceMs());
        assertThat(home.outboxDepth()).isZero();

        recoverAndDecide(commit);

        assertThat(home.outboxDepth()).isEqualTo(commit ? 2 : 0);
    }

    @Test
    void aOnePhaseXaCommitIsRelayed() {
        old.sendIn(2, old.producer(1), old.open(TOPIC), "a");
        assertThat(home.outboxDepth()).isZero();

        old.tell(old.commitAtOnce(BRANCH, 2, 1, 0));
        home.partition.settle();

        assertThat(home.outboxDepth()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anXaBranchConsumesARelayedMessageOnlyIfItCommitsAlsoAfterACrash(boolean commit) {
        subscribe(1, DURABLE);
        home.receive(TestClient.text("a"));
        old.done(old.acknowledgment(1, 2, old.takeDeliveries()));
        old.done(old.prepare(BRANCH, 1, 2, 0, 1, 2));
        home.partition.crash();
        home.partition.advance(home.partition.config.graceMs());
        old = home.client(ProtocolVersion.OLDEST);
        old.subscribe(1, old.open(TOPIC), DURABLE, "");
        assertThat(old.deliveries()).isEmpty();

        recoverAndDecide(commit);

        assertThat(old.takeTexts()).isEqualTo(commit ? List.of() : List.of("a"));
        old.closeConsumer(1, List.of());
        assertThat(Objects.requireNonNull(home.partition.engine.state().subscription(DURABLE))
                        .depth())
                .isEqualTo(commit ? 0 : 1);
        assertThat(home.outboxDepth()).isZero();
    }

    private void recoverAndDecide(boolean commit) {
        TestClient manager = home.client(ProtocolVersion.OLDEST);
        assertThat(manager.recover()).hasSize(1);
        assertThat(manager.decide(BRANCH, commit)).isEqualTo(commit ? BranchState.COMMITTED : BranchState.ROLLED_BACK);
        home.partition.assertRebuilt();
    }

    @Test
    void detectsDuplicatesOnEntryAndAcrossTheRelay() {
        home.change("topic.alter", Map.of("name", "news", "duplicate-ids", "10"));
        subscribe(1, DURABLE);
        MessageFields fields = new MessageFields().property("_AMQ_DUPL_ID", "x");
        long producer = old.producer(1);

        old.tell(old.draft(producer, home.id(), "").message(fields).frame());
        old.tell(old.draft(producer, home.id(), "").message(fields).frame());
        assertThat(home.receive(MessageEncoder.encode(fields))).isTrue();

        assertThat(old.deliveries()).hasSize(1);
        assertThat(home.outboxDepth()).isOne();
    }

    @Test
    void onlyAForcedDeletionDiscardsTheBacklog() {
        publish("a");

        assertThat(home.execute("topic.delete", NAMED).text()).contains("being relayed");
        home.change("topic.delete", Map.of("name", "news", "force", "true"));
        home.change("topic.create", Map.of("name", "news", "layout", "gathered"));
        home.partition.advance(10_000);

        assertThat(home.outboxDepth()).isZero();
    }

    @Test
    void noClientReachesTheReservedSubscriptionOrCalls() {
        subscribe(1, PLAIN);
        SubscriptionSpec reserved = RelayDirection.TO_HOME.specFor(gathered.topic());

        for (ClientFrame.Command command : List.of(
                current.consumer(1, 1, gathered.id(), reserved, "", 10, List.of()),
                new ClientFrame.Unsubscribe(1, current.nextRequest(), reserved, true),
                current.admin(
                        "subscription.delete",
                        Map.of(
                                "topic",
                                "news",
                                "subscription",
                                reserved.name(),
                                "client-id",
                                reserved.clientId(),
                                "shared",
                                "true")))) {
            assertThat(current.failed(command).text()).contains("reserved");
        }
        assertThat(current.failed(current.admin(OperationCall.RELAY_START.key(), Map.of("topic", "news")))
                        .code())
                .isEqualTo(ErrorCode.INVALID_ARGUMENT);
        assertThat(current.rows("subscription.list", Map.of())).isEmpty();
    }

    @Test
    void theTopicsRightsApplyOnItsHomeAndDoNotCoverTheOutbox() {
        publish("a");
        gathered.partition.neighbours =
                (to, message) -> home.partition.engine.onPartitionMessage(message, home.partition.nowMs);
        gathered.change("acl.grant", Map.of("principal", "user:ann", "rights", "browse", "on", "topic:news"));
        gathered.change("acl.grant", Map.of("principal", "user:ann", "rights", "consume", "on", "queue:*"));
        gathered.change("acl.enable", Map.of());
        gathered.partition.advance(5_000);
        home.partition.settle();

        publish("b");
        beginToSubscribe(1, PLAIN);

        assertThat(old.take(ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.NOT_AUTHORIZED);
        assertThat(old.take(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.NOT_AUTHORIZED);
        assertThat(home.calls).isEmpty();
        assertThat(old.failed(new ClientFrame.OpenDestination(
                                2, old.nextRequest(), RelayDirection.outboxOf(home.topic(), 1), false))
                        .code())
                .isEqualTo(ErrorCode.NOT_AUTHORIZED);
        assertThat(gathered.receive(TestClient.text("a"))).isTrue();
    }
}
