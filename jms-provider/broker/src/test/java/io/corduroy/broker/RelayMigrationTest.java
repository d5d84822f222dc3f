package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.RelayDirection;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.MessageIdentity;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Upgrades the two logs of a gathered topic that clients of release 1 have used. Without a forwarder and as partition 1, each log
 * takes the sends and subscriptions that a leader of 0.8.0 took. Afterwards the test carries the calls and transfers.
 */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class RelayMigrationTest {
    private static final DestinationName TOPIC = TestClient.NEWS;
    private static final SubscriptionSpec OLD =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "app", "old", false);
    private static final SubscriptionSpec CURRENT =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "current", false);
    private static final String BACKLOG = "backlog.news.app.old";
    private static final BranchId BRANCH = new BranchId(7, new byte[] {1}, new byte[] {1});
    private static final int DELAY_MS = 600_000;

    private BrokerConfig config = BrokerConfig.defaults();
    private final Side home = new Side(2);
    private final Side gathered = new Side(1);
    private TestClient old;
    private TestClient current;
    private int services;

    private final class Side extends TopicMovesTest.Unused {
        final int number;
        final ArrayDeque<Runnable> requests = new ArrayDeque<>();
        TestPartition partition;

        Side(int number) {
            this.number = number;
            partition = open(number, ClusterLevel.L8, true);
        }

        private TestPartition open(int as, int level, boolean forwards) {
            TestPartition opened = new TestPartition(as, config, TestPartition.SMALL, number, level);
            opened.partitionCount = 2;
            opened.placement = name -> name.equals(TOPIC) ? 2 : as;
            opened.forwarder = forwards ? Optional.of(this) : Optional.empty();
            return opened;
        }

        /** Hands the disk to another leader. */
        void restart(int as, int level, boolean forwards) {
            TestPartition next = open(as, level, forwards);
            next.disk = partition.disk;
            next.nowMs = partition.nowMs;
            partition = next;
            requests.clear();
            next.crash();
        }

        TestClient startRelay(RelayDirection direction) {
            partition.plant(new RecordWriter().subscriptionCreated(id(), direction.specFor(topic()), ""));
            restart(1, ClusterLevel.L8, false);
            return client();
        }

        Side other() {
            return this == home ? gathered : home;
        }

        @Override
        public void confirmLayout(
                DestinationName name, int to, boolean create, Consumer<Optional<Map<String, String>>> whenEnded) {
            whenEnded.accept(Optional.of(Map.of("layout", QueueLayout.OF_GATHERED.text())));
        }

        @Override
        public void call(int to, OperationCall call, Map<String, String> arguments, Consumer<Reply> whenEnded) {
            assertThat(to).isEqualTo(other().number);
            requests.add(() -> whenEnded.accept(other().execute(call.key(), arguments)));
        }

        @Override
        public void forward(
                DestinationName outbox,
                DestinationName target,
                String subscription,
                Consumer<Optional<String>> whenEnded) {
            assertThat(target).isEqualTo(TOPIC);
            requests.add(() -> {
                TestClient transfer = service();
                transfer.consume(1, transfer.open(outbox), 100);
                List<ServerFrame.Deliver> batch = transfer.takeDeliveries();
                batch.forEach(other()::receive);
                transfer.acknowledge(1, batch);
                transfer.closeConsumer(1, List.of());
                whenEnded.accept(Optional.empty());
            });
        }

        private void receive(ServerFrame.Deliver delivery) {
            Origin origin =
                    new Origin(Origin.textOf(TOPIC), "COMMAND", Optional.of(new MessageIdentity(2, 3, services)));
            TestClient transfer = service();
            transfer.tell(new ClientFrame.Send(
                    number,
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
                    delivery.message(),
                    false));
            transfer.tell(transfer.commit(1, 1, 0));
            partition.settle();
            assertThat(transfer.all(ServerFrame.SendRejected.class)).isEmpty();
        }

        TestClient client() {
            TestClient client = new TestClient(partition, "", false);
            client.attach();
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

        Destination topic() {
            return Objects.requireNonNull(partition.engine.state().destination(TOPIC));
        }

        int id() {
            return topic().id();
        }

        List<String> queues() {
            List<String> names = new ArrayList<>();
            partition.engine.state().destinations().forEach(each -> {
                if (each.isQueue()) {
                    names.add(each.name().name());
                }
            });
            return names;
        }
    }

    @BeforeEach
    void bothSidesHaveARelayAndASubscription() {
        assertThat(home.execute("topic.create", Map.of("name", "news", "layout", "gathered"))
                        .text())
                .isEmpty();
        TestClient opener = gathered.client();
        opener.ask(
                new ClientFrame.OpenDestination(
                        1, opener.nextRequest(), TOPIC, false, home.topic().settingsForClients(), false),
                ServerFrame.DestinationOpened.class);
        old = home.startRelay(RelayDirection.FROM_HOME);
        current = gathered.startRelay(RelayDirection.TO_HOME);
        subscribe(old, home, OLD, "");
        subscribe(current, gathered, CURRENT, "");
    }

    private static void subscribe(TestClient client, Side side, SubscriptionSpec spec, String selector) {
        client.subscribe(1, side.id(), spec, selector);
        client.closeConsumer(1, List.of());
    }

    private void upgrade() {
        List.of(home, gathered).forEach(side -> side.restart(side.number, ClusterLevel.NEWEST, true));
    }

    private void step(Side side) {
        side.partition.advance(200);
        if (!side.requests.isEmpty()) {
            side.requests.remove().run();
        }
    }

    /** Long enough for a scan that finds waiting messages, and the next, which deletes the outboxes. */
    private void runAWhile() {
        for (int i = 0; i < 120; i++) {
            step(home);
            step(gathered);
        }
    }

    /** The queue's name ends with the subscription's number. */
    private List<String> backlogQueues(String prefix) {
        return home.queues().stream().filter(name -> name.startsWith(prefix)).toList();
    }

    private List<String> backlog(String prefix) {
        assertThat(backlogQueues(prefix)).hasSize(1);
        return textsOf(backlogQueues(prefix).get(0));
    }

    /** It exists already, because a consumer would create it with the configured limits. */
    private void assertBacklogQueueAwaitsItsFirstMessage() {
        assertThat(backlogQueues(BACKLOG)).map(this::depthOf).containsExactly(0L);
    }

    private long depthOf(String queue) {
        return home.partition.depth(home.client().open(new DestinationName(DestinationName.Kind.QUEUE, queue)));
    }

    private List<String> textsOf(String queue) {
        TestClient reader = home.client();
        reader.consume(1, reader.open(new DestinationName(DestinationName.Kind.QUEUE, queue)), 100);
        return reader.takeTexts();
    }

    private List<String> ofCurrentSubscriber() {
        TestClient reader = gathered.client();
        reader.subscribe(1, gathered.id(), CURRENT, "");
        return reader.takeTexts();
    }

    private void assertRelayEnded() {
        assertThat(home.topic().subscriptions()).isEmpty();
        assertThat(gathered.topic().relay()).isNull();
        for (Side side : List.of(home, gathered)) {
            assertThat(side.queues()).allMatch(name -> name.startsWith("backlog."));
            side.partition.assertRebuilt();
        }
    }

    @Test
    void bothSubscriptionsGetWhatEitherSideHasPublished() {
        old.send(old.producer(1), home.id(), "a", "b");
        current.send(current.producer(1), gathered.id(), "x", "y");

        upgrade();
        runAWhile();

        assertRelayEnded();
        assertThat(backlog(BACKLOG)).containsExactly("a", "b", "x", "y");
        assertThat(ofCurrentSubscriber()).containsExactly("x", "y", "a", "b");
    }

    static IntStream killPoints() {
        return IntStream.range(0, 16);
    }

    /** Each leader loses its power after it has appended a turn's records, and before it has flushed them. */
    @ParameterizedTest
    @MethodSource("killPoints")
    void aKilledLeaderLosesAndRepeatsNothing(int point) {
        old.send(old.producer(1), home.id(), "a", "b");
        current.send(current.producer(1), gathered.id(), "x", "y");
        upgrade();

        for (int i = 0; i < point / 2; i++) {
            step(home);
            step(gathered);
        }
        Side killed = point % 2 == 0 ? home : gathered;
        killed.partition.nowMs += 200;
        killed.partition.turn();
        killed.requests.clear();
        killed.partition.crash();
        runAWhile();

        assertRelayEnded();
        assertThat(backlog(BACKLOG)).containsExactly("a", "b", "x", "y");
        assertThat(ofCurrentSubscriber()).containsExactly("x", "y", "a", "b");
    }

    @Test
    void theHomeWaitsForAGatheringPartitionThatIsAway() {
        current.send(current.producer(1), gathered.id(), "x");
        upgrade();

        for (int i = 0; i < 120; i++) {
            step(home);
        }
        assertThat(home.topic().subscriptionCount()).isOne();
        assertThat(home.execute("topic.delete", Map.of("name", "news")).failure())
                .contains(ErrorCode.IN_USE);
        runAWhile();

        assertRelayEnded();
        assertThat(backlog(BACKLOG)).containsExactly("x");
    }

    @Test
    void theRulesForNewQueuesDropNothingOfABacklog() throws Exception {
        old.send(old.producer(1), home.id(), "a", "b", "c");
        DestinationSettings ring =
                DestinationSettings.DEFAULTS.with(Map.of("max-messages", "1", "overflow", "drop-oldest"));
        config = BrokerConfig.builder().newDestinations(any -> ring).build();

        upgrade();
        runAWhile();

        assertRelayEnded();
        assertThat(backlog(BACKLOG)).containsExactly("a", "b", "c");
    }

    @Test
    void aBacklogKeepsTheTopicsExpiryAndDeadLetterSettings() {
        Map<String, String> settings =
                Map.of("expiry-queue", "late", "dead-letter-queue", "dead", "max-deliveries", "3");
        Map<String, String> alteration = new TreeMap<>(settings);
        alteration.put("name", "news");
        assertThat(home.execute("topic.alter", alteration).text()).isEmpty();
        old.send(old.producer(1), home.id(), "a");

        upgrade();
        runAWhile();

        DestinationName queue = new DestinationName(
                DestinationName.Kind.QUEUE, backlogQueues(BACKLOG).get(0));
        assertThat(Objects.requireNonNull(home.partition.engine.state().destination(queue))
                        .settings()
                        .toMap())
                .containsAllEntriesOf(settings);
    }

    @Test
    void subscriptionsWhoseNamesReadAlikeGetAQueueEach() {
        subscribe(old, home, new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "app.old", false), "");
        old.send(old.producer(1), home.id(), "a");

        upgrade();
        runAWhile();

        assertThat(backlogQueues(BACKLOG)).map(this::textsOf).containsExactly(List.of("a"), List.of("a"));
    }

    @Test
    void aQueueGetsOnlyWhatItsSelectorAcceptsAndANameThatClientsCanUse() {
        subscribe(old, home, new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "a,b*", false), "n = 1");
        subscribe(old, home, new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "none", false), "n = 7");
        long producer = current.producer(1);
        for (int n = 0; n < 3; n++) {
            current.tell(current.draft(producer, gathered.id(), "")
                    .message(new MessageFields().property("n", n))
                    .frame());
        }
        gathered.partition.settle();

        upgrade();
        runAWhile();

        assertRelayEnded();
        assertThat(backlogQueues(BACKLOG)).hasSize(1);
        assertThat(backlogQueues("backlog.news.a_b_-")).map(this::depthOf).containsExactly(1L);
        assertThat(backlogQueues("backlog.news.none-")).map(this::depthOf).containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDelayedMessageReachesBothSubscriptionsWhenItIsDue(boolean onHome) {
        TestClient sender = onHome ? old : current;
        Side side = onHome ? home : gathered;
        sender.tell(sender.draft(sender.producer(1), side.id(), "late")
                .deliveryDelayMs(DELAY_MS)
                .frame());
        side.partition.settle();
        upgrade();
        runAWhile();
        assertBacklogQueueAwaitsItsFirstMessage();

        side.partition.advance(DELAY_MS);
        runAWhile();

        assertRelayEnded();
        assertThat(backlog(BACKLOG)).containsExactly("late");
        assertThat(ofCurrentSubscriber()).containsExactly("late");
    }

    @Test
    void aDelayedMessageKeepsNoRelayToAHomeWithoutSubscriptions() {
        old.done(new ClientFrame.Unsubscribe(1, old.nextRequest(), OLD, true, ""));
        current.tell(current.draft(current.producer(1), gathered.id(), "late")
                .deliveryDelayMs(DELAY_MS)
                .frame());
        gathered.partition.settle();

        upgrade();
        runAWhile();

        assertRelayEnded();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPreparedBranchReachesBothSubscriptionsWhenItCommits(boolean onHome) {
        TestClient sender = onHome ? old : current;
        Side side = onHome ? home : gathered;
        sender.sendIn(2, sender.producer(1), side.id(), "a", "b");
        sender.done(sender.prepare(BRANCH, 1, 2, 2, 0, 1));
        upgrade();
        runAWhile();
        assertBacklogQueueAwaitsItsFirstMessage();

        side.client().decide(BRANCH, true);
        runAWhile();

        assertRelayEnded();
        assertThat(backlog(BACKLOG)).containsExactly("a", "b");
        assertThat(ofCurrentSubscriber()).containsExactly("a", "b");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMessageThatAPreparedBranchHasConsumedMovesOnlyAfterARollback(boolean commit) {
        old.send(old.producer(1), home.id(), "a", "b");
        old.subscribe(1, home.id(), OLD, "");
        old.done(old.acknowledgment(1, 2, old.takeDeliveries().subList(0, 1)));
        old.done(old.prepare(BRANCH, 1, 2, 0, 1, 1));
        upgrade();
        runAWhile();

        home.client().decide(BRANCH, commit);
        runAWhile();

        assertRelayEnded();
        assertThat(backlog(BACKLOG)).isEqualTo(commit ? List.of("b") : List.of("b", "a"));
    }

    @Test
    void aMessageInItsRedeliveryDelayMovesAfterIt() {
        old.done(old.admin("topic.alter", Map.of("name", "news", "redelivery-delay", "30s")));
        old.send(old.producer(1), home.id(), "a");
        old.subscribe(1, home.id(), OLD, "");
        old.release(1, true, old.takeDeliveries());
        upgrade();
        runAWhile();
        assertBacklogQueueAwaitsItsFirstMessage();

        home.partition.advance(30_000);
        runAWhile();

        assertRelayEnded();
        assertThat(backlog(BACKLOG)).containsExactly("a");
    }

    @Test
    void aClientThatClaimsTheNameForTheSameTopicLeavesTheBacklog() {
        current.send(current.producer(1), gathered.id(), "x");
        upgrade();
        TestClient upgraded = home.client();

        ServerFrame.Failed claim =
                upgraded.failed(new ClientFrame.Unsubscribe(2, upgraded.nextRequest(), OLD, false, "news"));
        runAWhile();

        assertThat(claim.code()).isEqualTo(ErrorCode.SUBSCRIPTION_UNKNOWN);
        assertThat(backlog(BACKLOG)).containsExactly("x");
    }

    @Test
    void aForcedDeletionEndsTheRelay() {
        old.send(old.producer(1), home.id(), "a");
        upgrade();

        for (Side side : List.of(home, gathered)) {
            assertThat(side.execute("topic.delete", Map.of("name", "news", "force", "true"))
                            .text())
                    .isEmpty();
            side.partition.advance(10_000);
            assertThat(side.partition.engine.state().routes().relays()).isEmpty();
        }

        assertThat(home.queues()).singleElement().asString().startsWith(BACKLOG);
    }

    @Test
    void noClientReachesARelayOrItsCall() {
        SubscriptionSpec reserved = RelayDirection.TO_HOME.specFor(gathered.topic());
        Map<String, String> named = Map.of(
                "topic", "news", "subscription", reserved.name(), "client-id", reserved.clientId(), "shared", "true");

        for (ClientFrame.Command command : List.of(
                current.consumer(1, 1, gathered.id(), reserved, "", 10, List.of()),
                new ClientFrame.Unsubscribe(1, current.nextRequest(), reserved, true, ""),
                current.admin("subscription.delete", named))) {
            assertThat(current.failed(command).text()).contains("reserved");
        }
        assertThat(current.failed(current.admin(OperationCall.RELAY_DRAINED.key(), Map.of("topic", "news")))
                        .code())
                .isEqualTo(ErrorCode.INVALID_ARGUMENT);
    }
}
