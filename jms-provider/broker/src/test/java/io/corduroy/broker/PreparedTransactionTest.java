package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.broker.transaction.InDoubtTransactions;
import io.corduroy.broker.transaction.TransactionCoordinator;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One partition coordinates a multi-partition transaction, and prepared participants follow its decision. */
class PreparedTransactionTest {
    private final TestPartitions partitions = new TestPartitions(2, BrokerConfig.defaults());
    private final List<TestClient> client = partitions.client();
    private final TestClient coordinator = client.get(0);
    private final TestClient other = client.get(1);
    private final int[] queues = new int[2];
    private final long[] producers = new long[2];

    PreparedTransactionTest() {
        for (int i = 0; i < 2; i++) {
            client.get(i).attach();
            queues[i] = client.get(i).open(TestClient.ORDERS);
            producers[i] = client.get(i).producer(1);
        }
    }

    /** The participant consumes and sends a message; the coordinator sends one. */
    private List<ServerFrame.Deliver> work() {
        other.send(producers[1], queues[1], "in");
        other.consume(1, queues[1], 1);
        List<ServerFrame.Deliver> in = other.takeDeliveries();
        other.done(other.acknowledgment(1, 1, in));
        other.sendIn(1, producers[1], queues[1], "out");
        coordinator.sendIn(1, producers[0], queues[0], "out");
        return in;
    }

    private void prepare() {
        coordinator.done(coordinator.prepare(1, 1, 0, 1, 1, 2));
        other.done(other.prepare(1, 1, 1, 1, 1, 2));
    }

    /** A restart has lost its NON_PERSISTENT work there, and the record that began it. */
    @Test
    void aPartWithNothingLeftDoesNotRollTheOthersBack() {
        coordinator.sendIn(1, producers[0], queues[0], "out");

        coordinator.done(coordinator.prepare(1, 1, 0, 1, 1, 2));
        other.done(other.prepare(1, 0, 0, 1, 1, 2));
        coordinator.done(coordinator.commit(1, 1, 0));
        other.done(other.commit(1, 0, 0));

        assertThat(left(1)).containsExactly("out");
    }

    private void vanish() {
        partitions.of(1).disconnect(coordinator, true);
        partitions.of(2).disconnect(other, true);
        partitions.settle();
    }

    private List<String> left(int number) {
        TestClient reader = TestClient.attached(partitions.of(number));
        reader.consume(1, queues[number - 1], 10);
        List<String> texts = reader.takeTexts();
        partitions.of(number).disconnect(reader, true);
        return texts;
    }

    private void assertNothingIsRemembered() {
        partitions.settle();
        partitions.advance(5_000);
        for (TestPartition each : partitions.all()) {
            assertThat(each.engine.state().transactions().size()).isZero();
            assertThat(each.engine.state().preparations().decisions().size()).isZero();
            each.assertRebuilt();
        }
    }

    @Test
    void theClientBringsTheDecisionToAll() {
        work();
        prepare();
        assertThat(partitions.of(2).depth(queues[1])).isEqualTo(1);

        coordinator.done(coordinator.commit(1, 1, 0));
        other.done(other.commit(1, 1, 1));
        partitions.settle();

        assertThat(left(1)).containsExactly("out");
        assertThat(left(2)).containsExactly("out");
        assertNothingIsRemembered();
    }

    @Test
    void whatIsPreparedIsNeitherSeenNorDeliveredToOthersWhateverHappens() {
        work();
        prepare();
        partitions.loses = () -> true;

        partitions.of(2).crash();
        partitions.of(2).advance(60_000);
        partitions.of(2).assertRebuilt();

        assertThat(left(2)).isEmpty();
        assertThat(partitions.of(2).engine.state().transactions().size()).isEqualTo(1);
    }

    @Test
    void whatWasToldToBeUndoneIsNotCommittedByAClientThatWasForgottenMeanwhile() {
        work();
        other.done(other.prepare(1, 1, 1, 1, 1, 2));
        partitions.of(2).disconnect(other, true);
        partitions.advance(5_000); // the participant asks, and the coordinator rolls back
        partitions.of(1).disconnect(coordinator, true);

        partitions.of(1).connect(coordinator);
        coordinator.attach();
        queues[0] = coordinator.open(TestClient.ORDERS);
        producers[0] = coordinator.producer(1);
        coordinator.sendIn(1, producers[0], queues[0], "out");

        assertThat(coordinator.take(ServerFrame.SendRejected.class).code())
                .isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertThat(left(1)).isEmpty();
        assertThat(left(2)).containsExactly("in");
    }

    @Test
    void whoIsPreparedLearnsTheCommitFromTheCoordinatorIfTheClientIsGone() {
        work();
        prepare();
        coordinator.done(coordinator.commit(1, 1, 0));

        vanish();

        assertThat(left(1)).containsExactly("out");
        assertThat(left(2)).containsExactly("out");
        assertNothingIsRemembered();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSoleSuccessorWaitsForTheOutcomeDuringTheGracePeriod(boolean reachable) {
        work();
        prepare();
        partitions.loses = () -> true;
        TestClient successor = TestClient.attached(partitions.of(2));
        successor.send(successor.producer(1), queues[1], "later");
        vanish();
        successor.consume(1, queues[1], 10);

        partitions.loses = () -> !reachable;
        partitions.advance(reachable ? 2_000 : 12_000);

        assertThat(successor.takeTexts()).isEqualTo(reachable ? List.of("in", "later") : List.of("later"));
    }

    /** A gateway's client is lost together with the leader if they are on the same node. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aSoleSuccessorAlsoWaitsIfTheLeaderIsLostWithTheClient(int coordinating) {
        work();
        coordinator.done(coordinator.prepare(1, 1, 0, coordinating, 1, 2));
        other.done(other.prepare(1, 1, 1, coordinating, 1, 2));
        partitions.all().forEach(TestPartition::crash);
        TestClient successor = TestClient.attached(partitions.of(2));
        successor.consume(1, queues[1], 10);
        successor.send(successor.producer(1), queues[1], "later");

        partitions.advance(12_000);

        assertThat(successor.takeTexts()).containsExactly("in", "later");
    }

    @Test
    void withoutADecisionItIsRolledBack() {
        work();
        prepare();

        vanish();

        assertThat(left(1)).isEmpty();
        TestClient reader = TestClient.attached(partitions.of(2));
        reader.consume(1, queues[1], 10);
        List<ServerFrame.Deliver> back = reader.takeDeliveries();
        assertThat(back).extracting(TestClient::textOf).containsExactly("in");
        assertThat(back.get(0).deliveryCount()).isEqualTo(2);
        assertNothingIsRemembered();
    }

    @Test
    void aDecisionIsToldUntilItIsConfirmedAndSurvivesTheCoordinator() {
        work();
        prepare();
        partitions.loses = () -> true;
        coordinator.done(coordinator.commit(1, 1, 0));
        partitions.of(1).crash();
        partitions.of(2).crash();
        partitions.advance(20_000);
        assertThat(left(2)).isEmpty();
        partitions.of(1).assertRebuilt();

        partitions.loses = () -> false;
        partitions.advance(TransactionCoordinator.RESEND_MS);

        assertThat(left(2)).containsExactly("out");
        assertNothingIsRemembered();
    }

    @Test
    void whatGotAResponseAsRolledBackCannotBeCommittedAnyMore() {
        work();
        prepare();
        partitions.of(2).disconnect(other, true); // the link to the coordinator stays open
        partitions.settle();
        assertThat(left(2)).containsExactly("in");

        ServerFrame.Failed failed = coordinator.failed(coordinator.commit(1, 1, 0));

        assertThat(failed.code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertThat(left(1)).isEmpty();
        assertNothingIsRemembered();
    }

    @Test
    void whatTheCoordinatorHasNeverHeardOfCannotBeCommittedLaterEither() {
        TestPartitions two = new TestPartitions(2, BrokerConfig.defaults());
        List<TestClient> late = two.client();
        TestClient there = late.get(1);
        there.attach();
        int queue = there.open(TestClient.ORDERS);
        there.sendIn(1, there.producer(1), queue, "out");
        there.done(there.prepare(1, 1, 0, 1, 1, 2));
        two.of(2).disconnect(there, true);
        two.settle();
        assertThat(two.of(2).engine.state().transactions().size()).isZero();
        two.of(1).assertRebuilt();
        two.of(1).crash();

        TestClient here = late.get(0);
        here.attach();
        int queueHere = here.open(TestClient.ORDERS);
        here.tell(here.message(here.producer(1), 1, queueHere, 1, true, 4, TestClient.text("out")));
        two.settle();

        assertThat(here.take(ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertThat(here.failed(here.prepare(1, 1, 0, 1, 1, 2)).code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertThat(here.failed(here.commit(1, 1, 0)).code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
    }

    @Test
    void aClientThatReturnsGoesOnWhereItWas() {
        work();
        prepare();

        partitions.all().forEach(TestPartition::crash);
        client.forEach(TestClient::attach);
        client.forEach(TestClient::resumed);
        other.done(other.prepare(1, 1, 1, 1, 1, 2));
        coordinator.done(coordinator.commit(1, 1, 0));
        other.done(other.commit(1, 1, 1));

        assertThat(left(1)).containsExactly("out");
        assertThat(left(2)).containsExactly("out");
        assertNothingIsRemembered();
    }

    @Test
    void aRolledBackPartReturnsWhatItAcknowledgedCountedOnceTheCoordinatorAgrees() {
        List<ServerFrame.Deliver> in = work();
        prepare();

        other.tell(other.rollback(1));
        other.release(1, true, in);
        assertThat(partitions.of(2).engine.state().transactions().size()).isEqualTo(1);
        assertThat(other.all(ServerFrame.Done.class))
                .as("the rollback waits for the outcome")
                .isEmpty();
        coordinator.done(coordinator.rollback(1));
        partitions.settle();
        other.take(ServerFrame.Done.class);

        other.credit(1, 1);
        List<ServerFrame.Deliver> back = other.takeDeliveries();
        assertThat(back).extracting(TestClient::textOf).containsExactly("in");
        assertThat(back.get(0).deliveryCount()).isEqualTo(2);
        assertNothingIsRemembered();
    }

    @Test
    void aRolledBackPartsMessageIsNotResentToItsHolderBeforeItsRelease() {
        List<ServerFrame.Deliver> in = work();
        prepare();
        other.credit(1, 1);

        other.tell(other.rollback(1));
        coordinator.done(coordinator.rollback(1));
        partitions.settle();
        other.take(ServerFrame.Done.class);
        assertThat(other.takeTexts()).as("its release may be on the way").isEmpty();
        other.release(1, true, in);

        assertThat(other.takeDeliveries())
                .extracting(ServerFrame.Deliver::deliveryCount)
                .containsExactly(2);
        assertNothingIsRemembered();
    }

    @Test
    void aForgottenClientIsNotSentWhatItClaimsOfAPreparedPartBeforeItHasReleasedIt() {
        List<ServerFrame.Deliver> in = work();
        prepare();
        partitions.loses = () -> true;
        partitions.of(2).disconnect(other, false);
        partitions.of(2).advance(partitions.of(2).config.graceMs());
        assertThat(other.attach().known()).isFalse();
        other.done(other.consumer(1, 1, queues[1], SubscriptionSpec.OF_QUEUE, "", 1, TestClient.rangesOf(in)));

        partitions.loses = () -> false;
        partitions.advance(InDoubtTransactions.POLL_INTERVAL_MS);
        assertThat(partitions.of(2).engine.state().transactions().size()).isZero();
        assertThat(other.takeTexts()).as("its release may be on the way").isEmpty();
        other.release(1, true, in);

        assertThat(other.takeDeliveries())
                .extracting(ServerFrame.Deliver::deliveryCount)
                .containsExactly(2);
    }

    @Test
    void aClientKeepsWhatItClaimsWhileTheRollbackOfAnEarlierEpochsTransactionIsNotYetApplied() {
        TestPartition partition = partitions.of(1);
        coordinator.send(producers[0], queues[0], "in");
        coordinator.consume(1, queues[0], 1);
        List<ServerFrame.Deliver> in = coordinator.takeDeliveries();
        coordinator.done(coordinator.acknowledgment(1, 1, in));
        partition.crash();
        coordinator.attach();

        partition.engine.onPartitionMessage(
                new PartitionMessage.AskOutcome(2, new TransactionName(coordinator.id, 1, 1)), partition.nowMs);
        coordinator.done(
                coordinator.consumer(1, 1, queues[0], SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(in)));
        coordinator.resumed();

        assertThat(partition.engine.state().transactions().size()).isZero();
        assertThat(left(1)).isEmpty();
        coordinator.release(1, true, in);
        assertThat(left(1)).containsExactly("in");
    }

    /** The coordinator may roll back the acknowledgment, and that message must be redelivered first. */
    @Test
    void releasingAMessageReleasesTheRestOfItsGroup() {
        for (String text : List.of("first", "second")) {
            other.tell(other.draft(producers[1], queues[1], text).groupId("g").frame());
        }
        partitions.settle();
        other.consume(1, queues[1], 2);
        List<ServerFrame.Deliver> both = other.takeDeliveries();
        assertThat(both).hasSize(2);
        other.done(other.acknowledgment(1, 1, both.subList(0, 1)));
        other.done(other.prepare(1, 0, 1, 1, 1, 2));

        other.tell(other.rollback(1));

        assertThat(other.all(ServerFrame.Recall.class)).hasSize(1);
    }

    @Test
    void aRollbackThatOneParticipantHearsOfAloneIsNoRollbackIfTheCoordinatorHasCommitted() {
        work();
        prepare();
        coordinator.done(coordinator.commit(1, 1, 0));

        other.tell(other.rollback(1));
        partitions.settle();

        other.take(ServerFrame.Done.class);
        assertThat(left(2)).containsExactly("out");
        assertNothingIsRemembered();
    }

    @Test
    void theNextTransactionOfASessionLeavesAPreparedOneToItsCoordinator() {
        work();
        prepare();

        other.sendIn(2, producers[1], queues[1], "second");
        other.done(other.commit(2, 1, 0));
        partitions.settle();

        assertThat(left(2)).containsExactlyInAnyOrder("in", "second");
        assertThat(coordinator.failed(coordinator.commit(1, 1, 0)).code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertNothingIsRemembered();
    }

    @Test
    void aPartThatIsNotWholeIsRefusedAndRolledBack() {
        work();

        ServerFrame.Failed failed = other.failed(other.prepare(1, 2, 1, 1, 1, 2));

        assertThat(failed.code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertThat(partitions.of(2).engine.state().transactions().size()).isZero();
    }

    @Test
    void participantsThatMakeNoSenseAreRefused() {
        work();

        assertThat(other.failed(other.prepare(1, 1, 1, 1)).code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
        assertThat(other.failed(other.prepare(1, 1, 1, 1, 2)).code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
        assertThat(other.failed(other.prepare(1, 1, 1, 3, 1, 2)).code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
        assertThat(other.failed(other.prepare(1, 1, 1, 1, 1, 2, 2)).code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
    }

    @Test
    void nothingIsAddedToAPreparedTransaction() {
        work();
        prepare();

        other.tell(other.message(
                producers[1], other.nextSequence(producers[1]), queues[1], 1, true, 4, TestClient.text("late")));
        partitions.settle();

        assertThat(other.take(ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        coordinator.done(coordinator.commit(1, 1, 0));
        other.done(other.commit(1, 1, 1));
        assertThat(left(2)).containsExactly("out");
    }

    @Test
    void nonPersistentMessagesOfAPreparedTransactionAppearWithTheOthersAndMayBeLostInACrash() {
        other.tell(other.message(
                producers[1], other.nextSequence(producers[1]), queues[1], 1, false, 4, TestClient.text("fleeting")));
        other.sendIn(1, producers[1], queues[1], "lasting");
        coordinator.sendIn(1, producers[0], queues[0], "out");
        coordinator.done(coordinator.prepare(1, 1, 0, 1, 1, 2));
        other.done(other.prepare(1, 2, 0, 1, 1, 2));
        coordinator.done(coordinator.commit(1, 1, 0));

        partitions.loses = () -> true;
        partitions.of(2).crash();
        other.attach();
        other.resumed();
        other.done(other.commit(1, 2, 0));

        assertThat(left(2)).containsExactly("lasting");
    }

    @Test
    void confirmedCommitsAreForgottenByOneRecordForMany() {
        for (int tx = 1; tx <= 200; tx++) {
            coordinator.sendIn(tx, producers[0], queues[0], "out");
            other.sendIn(tx, producers[1], queues[1], "out");
            coordinator.tell(coordinator.prepare(tx, 1, 0, 1, 1, 2));
            other.tell(other.prepare(tx, 1, 0, 1, 1, 2));
            partitions.settle();
            coordinator.tell(coordinator.commit(tx, 1, 0));
            partitions.settle();
            other.tell(other.commit(tx, 1, 0));
            partitions.settle();
            assertThat(partitions
                            .of(1)
                            .engine
                            .state()
                            .preparations()
                            .decisions()
                            .size())
                    .isLessThanOrEqualTo(65);
        }

        assertThat(partitions.said).isEqualTo(200);
        assertNothingIsRemembered();
    }

    @Test
    void anAdministratorSeesWhatIsPreparedAndWhatIsAskedAbout() {
        work();
        prepare();
        partitions.loses = () -> true;
        partitions.of(2).disconnect(other, true);

        TestClient admin = TestClient.attached(partitions.of(2));
        List<Map<String, String>> rows = admin.rows("transaction.list", Map.of());

        assertThat(rows).hasSize(1);
        assertThat(rows.get(0)).containsEntry("state", "in doubt").containsEntry("decider", "1");
        assertThat(admin.ask(
                                new ClientFrame.Admin(2, admin.nextRequest(), "node.stat", Map.of()),
                                ServerFrame.Rows.class)
                        .rows()
                        .get(0))
                .containsEntry("transactions", "1");
    }

    @Test
    void anExclusiveQueueWaitsForWhatIsInDoubtAndTheListOfTransactionsShowsIt() {
        work();
        prepare();
        other.send(producers[1], queues[1], "next");
        partitions.loses = () -> true;
        vanish();

        TestClient successor = TestClient.attached(partitions.of(2));
        successor.done(TestFrames.openConsumer(
                2,
                successor.nextRequest(),
                1,
                1,
                queues[1],
                SubscriptionSpec.OF_QUEUE,
                "",
                10,
                ClientFrame.OpenConsumer.Mode.EXCLUSIVE,
                List.of()));
        partitions.advance(60_000);

        assertThat(successor.takeTexts()).isEmpty();
        assertThat(successor.rows("transaction.list", Map.of()).get(0))
                .containsEntry("state", "in doubt")
                .containsEntry("acknowledgments", "1");
        partitions.loses = () -> false;
        partitions.advance(5_000);
        assertThat(successor.takeTexts()).containsExactly("in", "next");
    }

    @Test
    void aRedeliveryDoesNotOvertakeTheResponseToThePrepare() {
        TestPartition partition = partitions.of(2);
        other.sendAt(4, false, producers[1], queues[1], "in");
        other.consume(1, queues[1], 2);
        other.done(other.acknowledgment(1, 2, other.takeDeliveries()));
        other.received.clear();

        other.tell(other.prepare(2, 0, 1, 1, 1, 2));
        partition.engine.onPartitionMessage(
                new PartitionMessage.TellOutcome(1, new TransactionName(other.id, 1, 2), false), partition.nowMs);
        partition.settle();

        assertThat(other.received).hasExactlyElementsOfTypes(ServerFrame.Done.class, ServerFrame.Deliver.class);
    }
}
