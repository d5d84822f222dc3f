package io.corduroy.broker;

import static io.corduroy.protocol.transaction.TransactionError.CONCURRENT_TRANSACTIONS;
import static io.corduroy.protocol.transaction.TransactionError.INVALID_PRODUCER_ID_MAPPING;
import static io.corduroy.protocol.transaction.TransactionError.INVALID_TXN_STATE;
import static io.corduroy.protocol.transaction.TransactionError.NONE;
import static io.corduroy.protocol.transaction.TransactionError.PRODUCER_FENCED;
import static io.corduroy.protocol.transaction.TransactionError.STALE_CONNECTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.kafka.TransactionStep;
import io.corduroy.broker.kafka.TransactionStep.Kind;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.transaction.Caller;
import io.corduroy.protocol.transaction.TransactionCodec;
import io.corduroy.protocol.transaction.TransactionError;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.transaction.TransactionRequest.CommitOffsets;
import io.corduroy.protocol.transaction.TransactionRequest.End;
import io.corduroy.protocol.transaction.TransactionRequest.Init;
import io.corduroy.protocol.transaction.TransactionResponse;
import io.corduroy.protocol.transaction.TransactionState;
import io.corduroy.protocol.transaction.TransactionView;
import io.corduroy.protocol.value.AppendStatus;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The protocol between producers, coordinators and participants. */
class KafkaTransactionTest {
    private final TransactionalClient.Logs logs = new TransactionalClient.Logs();
    private final int stream = TransactionalClient.createStream(TestClient.attached(logs.data), TestClient.NEWS);
    private final TransactionalClient producer = new TransactionalClient(logs, "tx").init();

    private List<String> committed() {
        return TransactionalClient.read(TestClient.attached(logs.data), stream, false);
    }

    private TransactionState state() {
        return producer.ask(new TransactionRequest.Describe("tx")).id().state();
    }

    @Test
    void onlyCommittedRecordsAreRead() {
        producer.begin("a").commit();
        producer.begin("aborted").abort();
        producer.begin("b", "c").commit();
        producer.begin("open");

        assertThat(committed()).containsExactly("a", "b", "c");
        logs.coordinator.assertRebuilt();
        logs.data.assertRebuilt();
    }

    @Test
    void aBatchOutsideItsTransactionIsRejected() {
        assertThat(producer.send("early")).isEqualTo(AppendStatus.NOT_IN_TRANSACTION);
        producer.begin("a").commit();

        assertThat(producer.send("late")).isEqualTo(AppendStatus.NOT_IN_TRANSACTION);
    }

    @Test
    void aNewProducerAbortsTheTransactionOfTheOldOneAndFencesIt() {
        producer.begin("old");

        TransactionalClient successor = new TransactionalClient(logs, "tx").init();

        assertThat(producer.send("zombie")).isEqualTo(AppendStatus.STALE_EPOCH);
        assertThat(producer.end(true)).isEqualTo(PRODUCER_FENCED);
        assertThat(producer.tryInit()).isEqualTo(PRODUCER_FENCED);
        successor.begin("new").commit();
        assertThat(committed()).containsExactly("new");
    }

    @Test
    void aRepeatedRequestForANewEpochGetsTheSameOne() {
        producer.begin("aborted");
        Init request = new Init(producer.caller(), 1_000);

        assertThat(producer.ask(request).id().producer().epoch()).isEqualTo(1);
        assertThat(producer.ask(request).id().producer().epoch()).isEqualTo(1);
        assertThat(committed()).isEmpty();
    }

    @Test
    void aRepeatedEndSucceedsOnANewConnectionAndTheOppositeFails() {
        assertThat(producer.epoch).isZero();
        assertThat(producer.end(true)).isEqualTo(INVALID_TXN_STATE);
        producer.begin("a").reconnect().commit();
        logs.coordinator.crash();

        assertThat(producer.reconnect().end(true)).isEqualTo(NONE);
        assertThat(producer.end(false)).isEqualTo(INVALID_TXN_STATE);
        assertThat(committed()).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(longs = {3_600_000, -3_600_000})
    void settingTheWallClockDoesNotMoveATimeout(long stepMs) {
        producer.begin("slow");
        logs.coordinator.clockSetByMs = stepMs;
        logs.coordinator.nowMs += stepMs;

        logs.advance(TransactionalClient.TIMEOUT_MS - 1_000);
        assertThat(state()).isEqualTo(TransactionState.ONGOING);
        logs.advance(1_000);
        assertThat(state()).isEqualTo(TransactionState.COMPLETE_ABORT);
    }

    @Test
    void aTimeoutAbortsAndFencesAlsoAfterARestart() {
        producer.begin("slow");
        logs.coordinator.crash();
        logs.advance(TransactionalClient.TIMEOUT_MS - 1_000);
        assertThat(producer.reconnect()
                        .ask(new TransactionRequest.Describe("tx"))
                        .id()
                        .state())
                .isEqualTo(TransactionState.ONGOING);

        logs.advance(1_000);

        assertThat(state()).isEqualTo(TransactionState.COMPLETE_ABORT);
        assertThat(producer.send("late")).isEqualTo(AppendStatus.STALE_EPOCH);
        assertThat(producer.end(true)).isEqualTo(PRODUCER_FENCED);
        new TransactionalClient(logs, "other").init().begin("next").commit();
        assertThat(committed()).containsExactly("next");
    }

    @Test
    void afterATimeoutAProducerMayAbortAndContinueUnlessItWasReplaced() {
        producer.begin("slow");
        logs.advance(TransactionalClient.TIMEOUT_MS);

        producer.abort();
        producer.init().begin("a").commit();
        assertThat(committed()).containsExactly("a");

        producer.begin("slow");
        logs.advance(TransactionalClient.TIMEOUT_MS);
        new TransactionalClient(logs, "tx").init();
        assertThat(producer.end(false)).isEqualTo(PRODUCER_FENCED);
        assertThat(producer.tryInit()).isEqualTo(PRODUCER_FENCED);
    }

    @Test
    void aDecisionReachesTheParticipantDespiteLostMessagesAndCrashes() {
        producer.begin("a");
        producer.tell(new End(producer.caller(), true));
        assertThat(producer.poll()).isEmpty();
        logs.inTransit.clear();
        logs.coordinator.crash();
        logs.data.crash();
        logs.inTransit.clear();
        assertThat(committed()).isEmpty();

        logs.advance(1_000);

        assertThat(committed()).containsExactly("a");
    }

    @Test
    void theNextTransactionWaitsForAnUnreachableParticipant() {
        producer.begin("a");
        producer.tell(new End(producer.caller(), true));
        logs.coordinator.advance(5_000);
        assertThat(producer.poll().orElseThrow().error()).isEqualTo(NONE);
        producer.tell(producer.addRequest());
        logs.coordinator.advance(5_000);
        assertThat(producer.poll().orElseThrow().error()).isEqualTo(CONCURRENT_TRANSACTIONS);

        producer.begin("b").abort();

        assertThat(committed()).containsExactly("a");
    }

    @Test
    void lateRequestsOfAnOlderConnectionDoNotAffectTheNextTransaction() {
        GroupClient group = new GroupClient(logs.data, "");
        Caller old = producer.begin("a").caller();
        producer.reconnect().sendOffsets(group.commitRequest(1));
        producer.commit();
        producer.begin("b").sendOffsets(group.commitRequest(2));

        assertThat(producer.ask(new End(old, true)).error()).isEqualTo(STALE_CONNECTION);
        assertThat(producer.ask(new End(old, false)).error()).isEqualTo(STALE_CONNECTION);
        assertThat(producer.ask(new CommitOffsets(old, group.commitRequest(1))).error())
                .isEqualTo(STALE_CONNECTION);
        assertThat(producer.ask(new Init(new Caller("tx", -1, -1, old.connection(), old.connectedMs()), 1))
                        .error())
                .isEqualTo(STALE_CONNECTION);

        assertThat(committed()).containsExactly("a");
        producer.commit();
        assertThat(group.committed()).containsExactly(2L);
    }

    @Test
    void offsetsThatWereGivenUpDoNotEnterTheTransactionAfterTheAbort() {
        GroupClient group = new GroupClient(logs.data, "");
        Caller abandoned = producer.begin("aborted").caller();
        logs.advance(1_000);
        producer.reconnect().abort();
        producer.begin("a");

        assertThat(producer.ask(new CommitOffsets(abandoned, group.commitRequest(1)))
                        .error())
                .isEqualTo(CONCURRENT_TRANSACTIONS);
        producer.commit();
        assertThat(group.committed()).isEmpty();
    }

    @Test
    void afterAnAbortAConnectionThatIsInUseOnlyRepeatsItsOffsets() {
        GroupClient group = new GroupClient(logs.data, "");
        producer.begin("aborted");
        logs.advance(1_000);
        producer.abort();
        producer.begin();

        assertThat(producer.sendOffsets(group.commitRequest(1)).error()).isEqualTo(CONCURRENT_TRANSACTIONS);
        assertThat(producer.sendOffsets(group.commitRequest(1)).error()).isEqualTo(NONE);
        assertThat(producer.sendOffsets(group.commitRequest(2)).error()).isEqualTo(NONE);
    }

    @Test
    void aForgedConnectionNumberCostsTheProducerOnlyAReconnect() {
        GroupClient group = new GroupClient(logs.data, "");
        Caller own = producer.begin().caller();
        Caller forged = new Caller("tx", own.producerId(), own.epoch(), Long.MAX_VALUE, Long.MAX_VALUE);
        producer.ask(new CommitOffsets(forged, group.commitRequest(1)));
        logs.advance(1);

        assertThat(producer.reconnect().sendOffsets(group.commitRequest(2)).error())
                .isEqualTo(NONE);
    }

    @Test
    void aConnectionFromBeforeThisLeaderIsStale() {
        Caller old = producer.begin("a").caller();
        logs.coordinator.advance(1_000);
        logs.coordinator.crash();

        assertThat(producer.reconnect().ask(new End(old, true)).error()).isEqualTo(STALE_CONNECTION);
        producer.commit();
    }

    @Test
    void lateStepsDoNotAffectTheNextTransaction() {
        producer.begin("a").commit();
        producer.begin("b");

        for (Kind kind : List.of(Kind.JOIN, Kind.COMMIT, Kind.ABORT)) {
            logs.deliver(new PartitionMessage.Kafka(1, new TransactionStep(kind, producer.producerId, 0, 1)));
        }
        logs.settle();

        assertThat(committed()).containsExactly("a");
        producer.commit();
        assertThat(committed()).containsExactly("a", "b");
    }

    @Test
    void aJoinThatTheCoordinatorDoesNotKnowIsAborted() {
        logs.deliver(new PartitionMessage.Kafka(1, new TransactionStep(Kind.JOIN, producer.producerId, 0, 1)));
        assertThat(producer.send("orphan")).isEqualTo(AppendStatus.STORED);
        TransactionalClient other =
                new TransactionalClient(logs, "other").init().begin("a");

        logs.advance(5_000);
        logs.advance(5_000);
        other.commit();

        assertThat(committed()).containsExactly("a");
    }

    @Test
    void offsetsAreUnstableUntilTheOutcome() {
        GroupClient group = new GroupClient(logs.data, "");
        group.commit(1);
        producer.begin().sendOffsets(group.commitRequest(2));
        logs.data.assertRebuilt();
        logs.data.crash();
        group.reconnect(logs.data);

        assertThat(group.committed()).containsExactly(1L);
        assertThat(stable(group)).containsExactly(GroupOffset.UNSTABLE);
        producer.reconnect().abort();
        assertThat(stable(group)).containsExactly(1L);

        producer.reconnect().begin().sendOffsets(group.commitRequest(3));
        producer.commit();
        assertThat(stable(group)).containsExactly(3L);
        logs.data.crash();
        group.reconnect(logs.data);
        assertThat(stable(group)).containsExactly(3L);
    }

    @Test
    void theOffsetThatWasSentLastWinsInAnyOrderOfOutcomes() {
        GroupClient group = new GroupClient(logs.data, "");
        TransactionalClient other = new TransactionalClient(logs, "other").init();

        producer.begin().sendOffsets(group.commitRequest(1));
        group.commit(2);
        logs.data.crash();
        group.reconnect(logs.data);
        producer.reconnect().commit();
        assertThat(stable(group)).as("a later plain commit").containsExactly(2L);

        producer.begin().sendOffsets(group.commitRequest(3));
        other.reconnect().begin().sendOffsets(group.commitRequest(4));
        other.commit();
        producer.commit();
        assertThat(stable(group)).as("a later transaction that ends first").containsExactly(4L);

        producer.begin().sendOffsets(group.commitRequest(6));
        other.begin().sendOffsets(group.commitRequest(5));
        logs.advance(10);
        producer.commit();
        other.commit();
        assertThat(stable(group)).as("a later transaction that ends last").containsExactly(5L);
    }

    private static List<Long> stable(GroupClient group) {
        return group.ask(Operation.FETCH_STABLE_OFFSETS).group().offsets().stream()
                .map(GroupOffset::offset)
                .toList();
    }

    @Test
    void offsetsNeedTheTransactionAndTheCurrentGeneration() {
        GroupClient member = new GroupClient(logs.data, "").join();
        logs.advance(5_000);
        member.await();
        assertThat(producer.sendOffsets(member.commitRequest(1)).error()).isEqualTo(INVALID_TXN_STATE);
        producer.begin();

        assertThat(producer.sendOffsets(member.commitRequest(1)).error()).isEqualTo(NONE);
        assertThat(producer.sendOffsets(new GroupClient(logs.data, "").commitRequest(1))
                        .error())
                .isEqualTo(NONE);
        member.generation++;
        assertThat(producer.sendOffsets(member.commitRequest(1)).groupError()).isEqualTo(GroupError.ILLEGAL_GENERATION);
        member.id = "gone";
        assertThat(producer.sendOffsets(member.commitRequest(1)).groupError()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void pendingOffsetsCountTowardTheSizeOfTheirGroup() {
        GroupClient group = new GroupClient(logs.data, "");
        List<GroupOffset> first = List.of(new GroupOffset("news", 0, "1", 1, "x".repeat(150_000), 0));
        List<GroupOffset> second = List.of(new GroupOffset("news", 1, "1", 1, "x".repeat(150_000), 0));
        assertThat(producer.begin()
                        .sendOffsets(group.request(Operation.COMMIT).withOffsets(first))
                        .error())
                .isEqualTo(NONE);

        assertThat(producer.sendOffsets(group.request(Operation.COMMIT).withOffsets(second))
                        .groupError())
                .isEqualTo(GroupError.INVALID_COMMIT_OFFSET_SIZE);
        assertThat(group.ask(group.request(Operation.COMMIT).withOffsets(second))
                        .error())
                .isEqualTo(GroupError.INVALID_COMMIT_OFFSET_SIZE);
    }

    @Test
    void aRestoreAbortsOpenTransactionsAndFencesEveryProducer() {
        TransactionalClient idle = new TransactionalClient(logs, "idle").init();
        idle.begin("a").commit();
        producer.begin("half");
        SimulatedDisk coordinator = logs.coordinator.disk.copy(1);
        SimulatedDisk data = logs.data.disk.copy(1);
        idle.init();

        logs.coordinator.restore(coordinator);
        logs.data.restore(data);

        assertThat(producer.reconnect().send("more")).isEqualTo(AppendStatus.STALE_EPOCH);
        assertThat(producer.end(true)).isEqualTo(PRODUCER_FENCED);
        assertThat(idle.reconnect().end(true)).isEqualTo(PRODUCER_FENCED);
        TransactionalClient successor = new TransactionalClient(logs, "tx").init();
        assertThat(successor.producerId).isNotEqualTo(producer.producerId);
        successor.begin("b").commit();
        assertThat(committed()).containsExactly("a", "b");
    }

    @Test
    void aTransactionOutlivesItsTopic() {
        producer.begin("deleted");
        TestClient admin = TestClient.attached(logs.data);
        admin.done(admin.admin("topic.delete", Map.of("name", "news", "force", "true")));
        int again = TransactionalClient.createStream(admin, TestClient.NEWS);
        producer.send("a");
        logs.data.assertRebuilt();
        assertThat(TransactionalClient.read(admin, again, false)).isEmpty();

        producer.commit();

        assertThat(TransactionalClient.read(admin, again, false)).containsExactly("a");
    }

    @Test
    void aTransactionCanEndOnAFullDisk() {
        TransactionalClient other =
                new TransactionalClient(logs, "other").init().begin("aborted");
        producer.begin("a");
        TestClient filler = TestClient.attached(logs.data);
        int queue = filler.open(TestClient.ORDERS);
        long sender = filler.producer(1);
        logs.data.disk.setCapacityBytes(logs.data.disk.usedBytes());
        while (filler.all(ServerFrame.SendRejected.class).isEmpty()) {
            filler.send(sender, queue, "x".repeat(100_000));
        }

        other.abort();
        producer.commit();

        assertThat(committed()).containsExactly("a");
    }

    @Test
    void aJoinedProducerKeepsItsSequenceWhenOthersAreForgotten() {
        producer.begin("a");
        logs.data.advance(8 * 86_400_000L);
        new TransactionalClient(logs, "other").init().begin("b");

        assertThat(producer.send("c")).isEqualTo(AppendStatus.STORED);
    }

    @Test
    void aProducerResumesInAStreamThatReturnsFromAnotherLogPartition() {
        producer.begin("a").commit();
        TestClient admin = TestClient.attached(logs.data);
        admin.done(admin.admin("topic.delete", Map.of("name", "news", "force", "true")));
        TransactionalClient.createStream(admin, TestClient.NEWS);
        producer.begin().sequence += 3;

        assertThat(producer.send("b")).isEqualTo(AppendStatus.UNKNOWN_PRODUCER);
        producer.resumes = true;
        assertThat(producer.send("b")).isEqualTo(AppendStatus.STORED);
        producer.sequence++;
        assertThat(producer.send("c")).isEqualTo(AppendStatus.OUT_OF_ORDER);
    }

    @Test
    void finishedIdsExpireAfterSevenDays() {
        producer.begin("a").commit();
        logs.advance(7 * 86_400_000L - 1_000);
        assertThat(producer.reconnect().end(true)).isEqualTo(NONE);

        logs.advance(1_000);

        assertThat(producer.end(true)).isEqualTo(INVALID_PRODUCER_ID_MAPPING);
        assertThat(logs.coordinator.engine.state().transactionalIds().after("")).isEmpty();
    }

    @Test
    void atTheMemoryLimitNewIdsWaitUntilOldOnesCanBeForgotten() {
        TestPartition small =
                new TestPartition(BrokerConfig.builder().memoryBytes(16 << 20).build());
        TestClient client = TestClient.attached(small);
        int created = 0;
        while (init(small, client, "x".repeat(1_000) + created).succeeded()) {
            created++;
        }
        assertThat(created).isBetween(350, 400);

        small.advance(5 * 60_000);

        assertThat(init(small, client, "x".repeat(1_000) + created).succeeded()).isTrue();
        assertThat(small.engine.state().transactionalIds().get("x".repeat(1_000) + 0))
                .isNull();
        small.assertRebuilt();
    }

    private static TransactionResponse init(TestPartition partition, TestClient client, String id) {
        return TransactionCodec.response(client.ask(initCall(partition, client, id), ServerFrame.TransactionReply.class)
                .response());
    }

    private static ClientFrame.TransactionCall initCall(TestPartition partition, TestClient client, String id) {
        Init request = new Init(new Caller(id, -1, -1, 1, partition.nowMs), 1_000);
        return new ClientFrame.TransactionCall(1, client.nextRequest(), TransactionCodec.encode(request));
    }

    @Test
    void aLeaderWithoutItsLeaseDoesNotRespondFromItsState() {
        TestPartition replica = TestPartition.following(1);
        replica.lead();
        TestClient client = TestClient.attached(replica);
        replica.cutOff = true;

        assertThat(init(replica, client, "tx").error()).isEqualTo(TransactionError.NOT_COORDINATOR);
    }

    @Test
    void invalidRequestsAreRejected() {
        assertThat(producer.ask(new Init(producer.caller(), 0)).error())
                .isEqualTo(TransactionError.INVALID_TRANSACTION_TIMEOUT);
        assertThat(producer.ask(new Init(producer.caller(), 3_600_000)).error()).isEqualTo(NONE);
        assertThat(new TransactionalClient(logs, "").tryInit()).isEqualTo(TransactionError.INVALID_REQUEST);
        assertThat(producer.ask(new TransactionRequest.Add(producer.caller(), List.of(3), List.of()))
                        .error())
                .isEqualTo(TransactionError.INVALID_REQUEST);
    }

    @Test
    void anIdBelongsToItsFirstUser() {
        TestClient service = new TestClient(logs.coordinator, ClientInstanceId.internal(1), "", false);
        service.attach();
        service.tell(service.admin("acl.grant", Map.of("principal", "user:ada", "rights", "send", "on", "news")));
        logs.settle();
        service.tell(service.admin("acl.grant", Map.of("principal", "user:eve", "rights", "send", "on", "other")));
        logs.settle();
        service.tell(service.admin("acl.enable", Map.of()));
        logs.settle();
        TransactionalClient ada = as("ada", "hers").init().begin("a");
        TransactionalClient eve = as("eve", "hers");

        assertThat(eve.tryInit()).isEqualTo(TransactionError.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        assertThat(eve.ask(new End(ada.caller(), false)).error())
                .isEqualTo(TransactionError.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        assertThat(eve.ask(new TransactionRequest.Describe("hers")).error())
                .isEqualTo(TransactionError.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
        assertThat(eve.ask(new TransactionRequest.ListIds("")).ids())
                .extracting(TransactionView::transactionalId)
                .containsExactly("tx");
        TransactionalClient own = as("eve", "own").init();
        assertThat(own.ask(own.addRequest()).error()).isEqualTo(TransactionError.TOPIC_AUTHORIZATION_FAILED);
        assertThat(as("bob", "his").tryInit()).isEqualTo(TransactionError.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    }

    private TransactionalClient as(String user, String id) {
        TransactionalClient client = new TransactionalClient(logs, id);
        client.user = user;
        return client.reconnect();
    }
}
