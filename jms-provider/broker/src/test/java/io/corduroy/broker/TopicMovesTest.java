package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.port.Forwarder;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.RelayDirection;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.MessageIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Partition 2 hands the topics of a new pattern over to partition 1. */
@SuppressWarnings("NullAway.Init")
class TopicMovesTest {
    private static final int HOME = 2;
    private static final DestinationName TOPIC = topic("a.b");
    private static final DestinationName PATTERN = topic(TopicPattern.PREFIX + "a.*");
    private static final SubscriptionSpec DURABLE =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s", false);
    private static final SubscriptionSpec NON_DURABLE =
            new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false);

    private final TestPartition partition = new TestPartition(HOME, BrokerConfig.defaults(), TestPartition.SMALL, 1);
    private TestClient publisher;
    private TestClient subscriber;
    private int topic;
    private int wildcard;
    private long producer;

    /** Topics are gathered only on a node that can reach other partitions. A move itself asks none. */
    static class Unused implements Forwarder {
        @Override
        public void call(int number, OperationCall call, Map<String, String> arguments, Consumer<Reply> whenEnded) {
            throw new AssertionError();
        }

        @Override
        public void unsubscribe(AdminRequest deletion, int number, String ticket, Consumer<Reply> whenEnded) {
            throw new AssertionError();
        }

        @Override
        public void openQueuePartitions(DestinationName name, Consumer<Reply> whenEnded) {
            throw new AssertionError();
        }

        @Override
        public void confirmLayout(
                DestinationName name, int number, boolean create, Consumer<Optional<Map<String, String>>> whenEnded) {
            throw new AssertionError();
        }

        @Override
        public void forward(
                DestinationName outbox,
                DestinationName target,
                String subscription,
                Consumer<Optional<String>> whenEnded) {
            throw new AssertionError();
        }

        @Override
        public void checkQueuePartition(DestinationName queue, int number, Consumer<Optional<String>> whenEnded) {
            throw new AssertionError();
        }

        @Override
        public void readFullestQueuePartition(
                DestinationName queue, Consumer<Optional<Map<String, String>>> whenEnded) {
            throw new AssertionError();
        }
    }

    private static DestinationName topic(String name) {
        return new DestinationName(DestinationName.Kind.TOPIC, name);
    }

    @BeforeEach
    void aTopicIsInUse() {
        partition.partitionCount = 2;
        partition.forwarder = Optional.of(new Unused());
        publisher = TestClient.attached(partition);
        topic = publisher.open(TOPIC);
        producer = publisher.producer(1);
        subscriber = TestClient.attached(partition);
        wildcard = subscriber.open(PATTERN);
    }

    private void gather() {
        gather(PATTERN);
    }

    private void gather(DestinationName pattern) {
        subscriber.tell(new ClientFrame.GatherTopics(HOME, subscriber.nextRequest(), pattern));
        partition.settle();
    }

    private void tellForgotten(TestClient client) {
        long round = client.take(ServerFrame.ForgetRoutes.class).round();
        client.tell(new ClientFrame.RoutesForgotten(HOME, round));
    }

    private void forget(TestClient client) {
        tellForgotten(client);
        partition.settle();
    }

    private void tellOpen(TestClient client) {
        client.tell(new ClientFrame.OpenDestination(HOME, client.nextRequest(), TOPIC, true));
        partition.settle();
    }

    private boolean mayHaveSubscribed() {
        return !subscriber.all(ServerFrame.Done.class).isEmpty();
    }

    private boolean hasMoved(int id) {
        Destination home = Objects.requireNonNull(partition.engine.state().destination(id));
        return home.hasMoved();
    }

    @Test
    void aTopicMovesOnceItsPublishersHaveForgottenIt() {
        int unmatched = publisher.open(topic("c.d"));

        gather();
        tellOpen(publisher);
        assertThat(mayHaveSubscribed()).isFalse();
        assertThat(publisher.all(ServerFrame.DestinationOpened.class)).isEmpty();
        forget(publisher);

        assertThat(mayHaveSubscribed()).isTrue();
        assertThat(QueueLayout.textIn(
                        publisher.take(ServerFrame.DestinationOpened.class).settings()))
                .isEqualTo(QueueLayout.OF_GATHERED.text());
        assertThat(hasMoved(unmatched)).isFalse();
        partition.assertRebuilt();
    }

    @Test
    void aSendThatWasUnderWayIsConfirmedAndCannotBeOvertakenAlsoAfterACrash() {
        gather();
        forget(publisher);
        subscriber.subscribe(1, wildcard, DURABLE, "");
        partition.assertRebuilt();
        partition.crash();
        publisher.attach();

        publisher.ask(publisher.message(producer, topic, "late"), ServerFrame.SendConfirmed.class);

        assertThat(partition.depth(wildcard)).isZero();
    }

    @Test
    void aClientThatWasDroppedBeforeTheMoveHasItsSendsRejected() {
        partition.disconnect(publisher, false);
        gather();
        assertThat(mayHaveSubscribed()).isFalse();
        partition.advance(partition.config.graceMs());
        assertThat(mayHaveSubscribed()).isTrue();

        publisher.attach();
        ClientFrame.Send stale = publisher.message(publisher.producer(1), topic, "stale");

        assertThat(publisher.ask(stale, ServerFrame.SendRejected.class).code())
                .isEqualTo(ErrorCode.DESTINATION_UNKNOWN);
    }

    @Test
    void aClientGetsARouteOnlyWhenTheNextLeaderWouldAskItToForgetIt() {
        TestClient early = new TestClient(partition);
        partition.connect(early).tell(new ClientFrame.Attach(HOME, early.nextRequest(), 0, true));
        early.tell(new ClientFrame.OpenDestination(HOME, early.nextRequest(), TOPIC, true));
        assertThat(early.all(ServerFrame.Attached.class)).hasSize(1);
        assertThat(early.all(ServerFrame.DestinationOpened.class)).isEmpty();

        partition.settle();
        assertThat(early.all(ServerFrame.DestinationOpened.class)).hasSize(1);
        partition.crash();

        assertThat(partition.engine.state().client(early.id)).isNotNull();
    }

    @Test
    void aSilentClientHoldsUpOthersBrieflyAndTheMoveUntilItResponds() {
        TestClient silent = TestClient.attached(partition);
        silent.open(TOPIC);
        gather();
        forget(publisher);
        tellOpen(publisher);

        partition.advance(2_000);
        assertThat(publisher.take(ServerFrame.DestinationOpened.class).settings())
                .isEmpty();
        forget(silent);
        forget(silent);
        assertThat(hasMoved(topic)).isFalse();
        forget(publisher);

        assertThat(hasMoved(topic)).isTrue();
    }

    @Test
    void aTopicStaysIfAClientNeverResponds() {
        gather();
        partition.advance(60_000);
        subscriber.subscribe(1, wildcard, DURABLE, "");

        publisher.send(producer, topic, "here");

        assertThat(subscriber.takeTexts()).containsExactly("here");
    }

    @Test
    void aSubscriberThatResumesAfterACrashKeepsItsTopic() {
        publisher.subscribe(1, topic, NON_DURABLE, "");
        partition.crash();
        subscriber.attach();
        subscriber.resumed();
        gather();
        publisher.attach();
        partition.advance(100);
        assertThat(publisher.all(ServerFrame.ForgetRoutes.class)).isEmpty();

        publisher.subscribe(1, publisher.open(TOPIC), NON_DURABLE, "");
        publisher.resumed();
        partition.advance(100);
        forget(subscriber);
        forget(publisher);

        assertThat(mayHaveSubscribed()).isTrue();
        assertThat(hasMoved(topic)).isFalse();
    }

    @Test
    void theMoveWaitsForAnEarlierTransactionAndTheSubscriptionForOneThatOverlaps() {
        publisher.sendIn(1, producer, topic, "earlier");
        gather();
        assertThat(publisher.all(ServerFrame.ForgetRoutes.class)).isEmpty();
        publisher.done(publisher.commit(1, 1, 0));
        publisher.sendIn(2, producer, topic, "overlapping");
        partition.advance(100);
        forget(publisher);
        assertThat(hasMoved(topic)).isTrue();
        assertThat(mayHaveSubscribed()).isFalse();

        publisher.done(publisher.commit(2, 1, 0));
        partition.advance(100);

        assertThat(mayHaveSubscribed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noSubscriptionBeginsWhileATransactionThatOverlapsTheMoveStaysOpen(boolean crash) {
        gather();
        publisher.sendIn(1, producer, topic, "overlapping");
        forget(publisher);
        partition.advance(partition.config.graceMs() + 5_100);
        assertThat(subscriber.take(ServerFrame.Failed.class).text()).contains("transaction", "a.b");
        if (crash) {
            partition.crash();
            publisher.attach();
            subscriber.attach();
        }

        gather();
        assertThat(mayHaveSubscribed()).isFalse();
        publisher.done(publisher.commit(1, 1, 0));
        partition.advance(100);

        assertThat(mayHaveSubscribed()).isTrue();
    }

    /** A subscriber must not be able to stop a topic's publishers, which may not wait for the result of a send. */
    @Test
    void aTopicThatCannotMoveStillDeliversItsGroupsToAPattern() {
        publisher.subscribe(1, topic, DURABLE, "");
        gather();
        subscriber.subscribe(1, wildcard, NON_DURABLE, "");

        publisher.ask(
                publisher.draft(producer, topic, "grouped").groupId("g").frame(), ServerFrame.SendConfirmed.class);

        assertThat(subscriber.takeTexts()).containsExactly("grouped");
    }

    @Test
    void aTransactionThatStaysOpenKeepsItsTopicHereAndReachesTheSubscription() {
        publisher.sendIn(1, producer, topic, "long");
        gather();
        partition.advance(partition.config.graceMs() + 5_000);
        assertThat(mayHaveSubscribed()).isTrue();
        subscriber.subscribe(1, wildcard, DURABLE, "");

        publisher.done(publisher.commit(1, 1, 0));

        assertThat(subscriber.takeTexts()).containsExactly("long");
    }

    @Test
    void aSubscriptionThatIsRecordedFirstKeepsTheTopicHere() {
        gather();
        subscriber.tell(subscriber.consumer(1, 1, topic, DURABLE, "", 10, List.of()));

        forget(publisher);

        assertThat(hasMoved(topic)).isFalse();
        partition.assertRebuilt();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noSubscriptionBeginsWhileTheMoveIsBeingRecorded(boolean ofPattern) {
        TestClient other = TestClient.attached(partition);
        gather();
        tellForgotten(publisher);
        partition.turn();

        other.tell(other.consumer(1, 1, ofPattern ? wildcard : topic, NON_DURABLE, "", 10, List.of()));
        publisher.tell(publisher.message(producer, topic, "late"));
        partition.settle();

        assertThat(hasMoved(topic)).isTrue();
        assertThat(other.deliveries()).isEmpty();
        assertThat(other.all(ServerFrame.Failed.class).stream().map(ServerFrame.Failed::code))
                .isEqualTo(ofPattern ? List.of() : List.of(ErrorCode.DESTINATION_UNKNOWN));
    }

    @Test
    void aTopicThatAnOldLogHasFixedStays() {
        partition.disconnect(publisher, true);
        partition.plant(new RecordWriter().topicFixed(topic));
        partition.crash();
        partition.assertRebuilt();
        subscriber.attach();
        subscriber.resumed();

        gather();

        assertThat(mayHaveSubscribed()).isTrue();
        assertThat(hasMoved(topic)).isFalse();
    }

    /** Restarts with a relay that an earlier leader has created. The gathering partition does not respond. */
    private void restartWithRelay() {
        partition.forwarder = Optional.of(new Unused() {
            @Override
            public void call(
                    int number, OperationCall call, Map<String, String> arguments, Consumer<Reply> whenEnded) {}
        });
        SubscriptionSpec relay = RelayDirection.FROM_HOME.specFor(
                Objects.requireNonNull(partition.engine.state().destination(topic)));
        partition.plant(new RecordWriter().subscriptionCreated(topic, relay, ""));
        partition.crash();
    }

    @Test
    void aMovedTopicsHomeTakesWhatIsRelayedToIt() {
        gather();
        forget(publisher);
        restartWithRelay();
        partition.plant(new RecordWriter().subscriptionCreated(topic, DURABLE, ""));
        partition.crash();
        TestClient transfer = new TestClient(partition, ClientInstanceId.internal(1), "", false);
        transfer.attach();
        Origin origin = new Origin(Origin.textOf(TOPIC), "COMMAND", Optional.of(new MessageIdentity(2, 3, 4)));

        transfer.tell(new ClientFrame.Send(
                HOME,
                transfer.producer(1),
                1,
                topic,
                1,
                true,
                true,
                4,
                5,
                0,
                0,
                "",
                0,
                origin,
                TestClient.text("a"),
                false));
        transfer.done(transfer.commit(1, 1, 0));

        List<Destination> backlogs = new ArrayList<>();
        partition.engine.state().destinations().forEach(backlogs::add);
        backlogs.removeIf(each -> !each.name().name().startsWith("backlog." + TOPIC.name() + "." + DURABLE.name()));
        assertThat(backlogs).hasSize(1);
        assertThat(partition.depth(backlogs.get(0).id())).isOne();
    }

    /** The session's later sends go straight to the gathering partition, and would overtake relayed ones. */
    @Test
    void aTransactionsSendsFromBeforeTheMoveAreNotRelayed() {
        int queue = publisher.open(TestClient.ORDERS);
        gather();
        publisher.sendIn(1, producer, topic, "arrives before the move");
        publisher.sendIn(1, producer, queue, "unaffected");
        forget(publisher);

        restartWithRelay();
        publisher.attach();
        publisher.sendIn(1, producer, topic, "arrives later");
        publisher.done(publisher.commit(1, 3, 0));

        assertThat(partition
                        .engine
                        .state()
                        .destination(RelayDirection.outboxOf(
                                Objects.requireNonNull(partition.engine.state().destination(topic)), 1)))
                .isNull();
        assertThat(partition.depth(queue)).isOne();
        partition.assertRebuilt();
    }

    @Test
    void moreTopicsMoveThanOneTurnHandles() {
        int last = 0;
        for (int i = 0; i < 600; i++) {
            last = publisher.open(topic("b." + i));
        }
        DestinationName everything = topic(TopicPattern.PREFIX + ">");
        subscriber.open(everything);

        gather(everything);
        forget(publisher);

        assertThat(mayHaveSubscribed()).isTrue();
        assertThat(hasMoved(topic) && hasMoved(last)).isTrue();
    }
}
