package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.BranchEntry;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A prepared XA branch waits for its transaction manager, whatever happens to clients and partitions. */
class GlobalBranchesTest {
    private static final BranchId A = branch(1);
    private static final BranchId B = branch(2);

    private final TestPartitions partitions = new TestPartitions(2, BrokerConfig.defaults());
    private final List<TestClient> client = partitions.client();
    private final TestClient coordinator = client.get(0);
    private final TestClient other = client.get(1);
    private final int[] queues = new int[2];
    private final long[] producers = new long[2];

    GlobalBranchesTest() {
        for (int i = 0; i < 2; i++) {
            client.get(i).attach();
            queues[i] = client.get(i).open(TestClient.ORDERS);
            producers[i] = client.get(i).producer(1);
        }
    }

    private static BranchId branch(int number) {
        return new BranchId(7, new byte[] {(byte) number}, new byte[] {1});
    }

    private void send(long transaction, String text) {
        coordinator.sendIn(transaction, producers[0], queues[0], text);
    }

    /** Sends and does not wait. */
    private void tell(long transaction, String text) {
        long sequence = coordinator.nextSequence(producers[0]);
        coordinator.tell(
                coordinator.message(producers[0], sequence, queues[0], transaction, true, 4, TestClient.text(text)));
    }

    /** Consumes one message as a part of a transaction. */
    private void consume(long transaction) {
        coordinator.send(producers[0], queues[0], "in");
        coordinator.consume(1, queues[0], 1);
        coordinator.done(coordinator.acknowledgment(1, transaction, coordinator.takeDeliveries()));
    }

    private List<ServerFrame.Deliver> read(int partition) {
        TestClient reader = TestClient.attached(partitions.of(partition));
        reader.consume(1, queues[partition - 1], 10);
        List<ServerFrame.Deliver> found = reader.takeDeliveries();
        partitions.of(partition).disconnect(reader, true);
        return found;
    }

    private List<String> left(int partition) {
        return read(partition).stream().map(TestClient::textOf).toList();
    }

    private TestClient outsider() {
        return TestClient.attached(partitions.of(1));
    }

    private void vanish() {
        partitions.of(1).disconnect(coordinator, true);
        partitions.of(2).disconnect(other, true);
        partitions.settle();
    }

    private void assertNothingIsLeft() {
        partitions.settle();
        partitions.advance(5_000);
        for (TestPartition each : partitions.all()) {
            assertThat(each.engine.state().transactions().size()).isZero();
            assertThat(each.engine.state().preparations().decisions().size()).isZero();
            each.assertRebuilt();
        }
    }

    // Recovering

    @Test
    void aPreparedBranchIsListedAndInvisibleUntilItIsDecidedWhateverHappens() {
        send(2, "out");
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 0, 1));

        partitions.of(1).crash();
        partitions.of(1).advance(600_000);

        assertThat(left(1)).isEmpty();
        assertThat(outsider().recover()).containsExactly(new BranchEntry(A, BranchState.PREPARED));
        partitions.of(1).assertRebuilt();
    }

    @Test
    void anyResourceOfTheTransactionManagerDecides() {
        consume(2);
        send(2, "out");
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 1, 1));
        vanish();
        partitions.of(1).crash();

        TestClient recovering = outsider();
        assertThat(recovering.decide(A, true)).isEqualTo(BranchState.COMMITTED);

        assertThat(left(1)).containsExactly("out");
        assertThat(recovering.recover()).isEmpty();
        assertNothingIsLeft();
    }

    @Test
    void whatWasConsumedComesBackCountedWhenTheBranchIsRolledBack() {
        consume(2);
        send(2, "out");
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 1, 1));

        assertThat(coordinator.decide(A, false)).isEqualTo(BranchState.ROLLED_BACK);

        List<ServerFrame.Deliver> back = read(1);
        assertThat(back).extracting(TestClient::textOf).containsExactly("in");
        assertThat(back.get(0).deliveryCount()).isEqualTo(2);
        assertNothingIsLeft();
    }

    /** The next leader may not have the rollback, and be told to commit. */
    @Test
    void whatIsNotPersistentComesBackNoSoonerThanTheRollbackIsDurable() {
        coordinator.tell(coordinator
                .draft(producers[0], queues[0], "in")
                .persistent(false)
                .frame());
        coordinator.consume(1, queues[0], 1);
        coordinator.done(coordinator.acknowledgment(1, 2, coordinator.takeDeliveries()));
        coordinator.done(coordinator.prepare(A, 1, 2, 0, 1, 1));
        TestClient reader = outsider();
        reader.consume(1, queues[0], 10);

        coordinator.tell(new ClientFrame.DecideBranch(1, coordinator.nextRequest(), A, false));
        partitions.of(1).turn();
        assertThat(reader.takeTexts()).isEmpty();
        partitions.settle();

        assertThat(reader.takeTexts()).containsExactly("in");
    }

    @Test
    void itComesBackCountedAfterARestartToo() {
        consume(2);
        coordinator.done(coordinator.prepare(A, 1, 2, 0, 1, 1));
        partitions.of(1).crash();
        partitions.of(1).advance(60_000);

        assertThat(outsider().decide(A, false)).isEqualTo(BranchState.ROLLED_BACK);

        List<ServerFrame.Deliver> back = read(1);
        assertThat(back).extracting(TestClient::textOf).containsExactly("in");
        assertThat(back.get(0).deliveryCount()).isGreaterThanOrEqualTo(2);
        partitions.of(1).assertRebuilt();
    }

    @Test
    void whatIsNotPreparedGoesWithItsClient() {
        consume(2);
        send(2, "out");

        vanish();

        assertThat(left(1)).containsExactly("in");
        assertNothingIsLeft();
    }

    @Test
    void manyBranchesAreListedPageByPage() {
        for (int i = 1; i <= 1_001; i++) {
            BranchId each = new BranchId(7, new byte[] {(byte) (i >> 8), (byte) i}, new byte[0]);
            coordinator.done(coordinator.prepare(each, 1, 2L * i, 0, 0, 1));
        }

        ServerFrame.Branches first = coordinator.recoverAfter(0);
        ServerFrame.Branches last = coordinator.recoverAfter(first.next());

        assertThat(first.branches()).hasSize(1_000);
        assertThat(last.branches()).hasSize(1);
        assertThat(last.next()).isZero();
    }

    // A session that goes on

    @Test
    void aSessionIsInOneBranchAfterTheOtherAndTheyEndInAnyOrder() {
        send(2, "a");
        send(4, "b");
        send(6, "c");
        coordinator.done(coordinator.prepare(B, 1, 4, 1, 0, 1));
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 0, 1));
        coordinator.done(coordinator.rollback(6));

        assertThat(coordinator.decide(A, true)).isEqualTo(BranchState.COMMITTED);
        assertThat(coordinator.decide(B, true)).isEqualTo(BranchState.COMMITTED);

        assertThat(left(1)).containsExactly("a", "b");
        assertNothingIsLeft();
    }

    @Test
    void whatWasConsumedInABranchIsStillTheSessionsWhenItIsRolledBackLater() {
        coordinator.send(producers[0], queues[0], "in");
        coordinator.consume(1, queues[0], 1);
        List<ServerFrame.Deliver> held = coordinator.takeDeliveries();
        coordinator.done(coordinator.acknowledgment(1, 2, held));
        tell(4, "b");
        coordinator.tell(coordinator.prepare(A, 1, 4, 1, 0, 1)); // nothing of 4 is applied yet
        tell(6, "c");
        partitions.settle();

        coordinator.done(coordinator.rollback(2));

        assertThat(left(1)).isEmpty();
        coordinator.release(1, true, held);
        assertThat(read(1)).singleElement().matches(back -> back.deliveryCount() == 2);
    }

    @Test
    void aSessionIsSentAgainWhatItClaimedBeforeItHeardThatItsBranchIsPrepared() {
        coordinator.send(producers[0], queues[0], "in");
        coordinator.consume(1, queues[0], 1);
        List<ServerFrame.Deliver> in = coordinator.takeDeliveries();
        coordinator.done(coordinator.acknowledgment(1, 2, in));
        coordinator.done(coordinator.prepare(A, 1, 2, 0, 1, 1)); // the response is lost
        partitions.of(1).disconnect(coordinator, false);
        coordinator.attach();
        coordinator.done(
                coordinator.consumer(1, 1, queues[0], SubscriptionSpec.OF_QUEUE, "", 1, TestClient.rangesOf(in)));
        coordinator.done(coordinator.prepare(A, 1, 2, 0, 1, 1));
        coordinator.resumed();

        coordinator.decide(A, false);

        assertThat(coordinator.takeDeliveries()).singleElement().matches(back -> back.deliveryCount() == 2);
    }

    @Test
    void workInABranchIsFoundAgainAfterARestart() {
        send(2, "a");
        send(4, "b");
        partitions.of(1).crash();
        partitions.of(1).connect(coordinator);
        coordinator.attach();
        coordinator.resumed();

        coordinator.done(coordinator.prepare(A, 1, 2, 1, 0, 1));
        coordinator.done(coordinator.commitAtOnce(B, 4, 1, 0));
        coordinator.decide(A, true);

        assertThat(left(1)).containsExactly("b", "a");
        assertNothingIsLeft();
    }

    @Test
    void workInABranchIsNotFoundByAClientThatWasForgottenMeanwhile() {
        send(2, "a");
        partitions.of(1).crash();
        partitions.of(1).advance(partitions.of(1).config.graceMs());
        partitions.of(1).connect(coordinator);
        coordinator.attach();
        coordinator.resumed();

        ServerFrame.Failed failed = coordinator.failed(coordinator.prepare(A, 1, 2, 1, 0, 1));

        assertThat(failed.code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertNothingIsLeft();
    }

    @Test
    void theEndOfASessionUndoesAllItsUnpreparedBranches() {
        send(2, "a");
        send(4, "b");
        coordinator.closeSession(1);

        assertThat(left(1)).isEmpty();
        assertNothingIsLeft();
    }

    @Test
    void aRollbackOfTheTransactionDoesNotUndoWhatIsPreparedUnderABranch() {
        send(2, "a");
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 0, 1));

        coordinator.done(coordinator.rollback(2));
        coordinator.closeSession(1);

        assertThat(coordinator.decide(A, true)).isEqualTo(BranchState.COMMITTED);
        assertThat(left(1)).containsExactly("a");
    }

    // One phase

    @Test
    void aBranchIsCommittedInOnePhaseAndTheOutcomeIsRemembered() {
        send(2, "a");

        coordinator.done(coordinator.commitAtOnce(A, 2, 1, 0));
        coordinator.done(coordinator.commitAtOnce(A, 2, 1, 0));
        partitions.of(1).crash();

        TestClient later = outsider();
        assertThat(later.decide(A, true)).isEqualTo(BranchState.COMMITTED);
        assertThat(left(1)).containsExactly("a");
    }

    @Test
    void onePhaseIsRefusedWhenSomethingIsMissing() {
        send(2, "a");

        ServerFrame.Failed failed = coordinator.failed(coordinator.commitAtOnce(A, 2, 2, 0));

        assertThat(failed.code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertThat(left(1)).isEmpty();
    }

    // Several transactions and partitions

    @Test
    void transactionsOfSeveralSessionsUnderOneBranchAreDecidedAsOne() {
        TestClient second = outsider();
        long producer = second.producer(1);
        send(2, "a");
        second.sendIn(2, producer, queues[0], "b");
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 0, 1));
        second.done(second.prepare(A, 1, 2, 1, 0, 1));
        partitions.of(1).crash();

        TestClient recovering = outsider();
        assertThat(recovering.recover()).hasSize(1);
        assertThat(recovering.decide(A, true)).isEqualTo(BranchState.COMMITTED);

        assertThat(left(1)).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void otherPartitionsDoWhatTheOneThatKeepsTheBranchIsTold() {
        send(2, "a");
        other.sendIn(2, producers[1], queues[1], "b");
        other.done(other.prepare(2, 1, 0, 1, 1, 2));
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 0, 1, 2));
        vanish();
        partitions.of(1).crash();
        partitions.of(2).crash();
        partitions.advance(60_000);
        assertThat(left(2)).isEmpty();

        outsider().decide(A, true);
        partitions.settle();

        assertThat(left(1)).containsExactly("a");
        assertThat(left(2)).containsExactly("b");
        assertNothingIsLeft();
    }

    @Test
    void otherPartitionsRollBackWithTheOneThatKeepsTheBranch() {
        other.sendIn(2, producers[1], queues[1], "b");
        other.done(other.prepare(2, 1, 0, 1, 1, 2));
        coordinator.done(coordinator.prepare(A, 1, 2, 0, 0, 1, 2)); // nothing is there but the decision
        vanish();

        outsider().decide(A, false);
        partitions.advance(2_000);

        assertThat(left(2)).isEmpty();
        assertNothingIsLeft();
    }

    @Test
    void otherPartitionsReleaseCountedWhatWasConsumedThereThoughTheClientSaysNothingAndGoesOn() {
        other.send(producers[1], queues[1], "in");
        other.consume(1, queues[1], 1);
        other.done(other.acknowledgment(1, 2, other.takeDeliveries()));
        other.done(other.prepare(2, 0, 1, 1, 1, 2));
        coordinator.done(coordinator.prepare(A, 1, 2, 0, 0, 1, 2));

        outsider().decide(A, false);
        partitions.settle();

        List<ServerFrame.Deliver> back = read(2);
        assertThat(back).extracting(TestClient::textOf).containsExactly("in");
        assertThat(back.get(0).deliveryCount()).isEqualTo(2);
        assertNothingIsLeft();
    }

    @Test
    void otherPartitionsDoSoAfterARestartToo() {
        other.send(producers[1], queues[1], "in");
        other.consume(1, queues[1], 1);
        other.done(other.acknowledgment(1, 2, other.takeDeliveries()));
        other.done(other.prepare(2, 0, 1, 1, 1, 2));
        coordinator.done(coordinator.prepare(A, 1, 2, 0, 0, 1, 2));
        partitions.of(2).crash();
        partitions.of(2).connect(other); // within the grace period
        other.attach();
        other.consume(1, queues[1], 0);
        other.resumed();

        outsider().decide(A, false);
        partitions.settle();

        List<ServerFrame.Deliver> back = read(2);
        assertThat(back).extracting(TestClient::textOf).containsExactly("in");
        assertThat(back.get(0).deliveryCount()).isGreaterThanOrEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterARestartTheyRecallThePrefetchThatWouldPassIt(boolean rolledBackBeforeReconnect) {
        other.send(producers[1], queues[1], "in", "prefetched");
        other.consume(1, queues[1], 2);
        List<ServerFrame.Deliver> both = other.takeDeliveries();
        other.done(other.acknowledgment(1, 2, both.subList(0, 1)));
        other.done(other.prepare(2, 0, 1, 1, 1, 2));
        coordinator.done(coordinator.prepare(A, 1, 2, 0, 0, 1, 2));
        partitions.of(2).crash();
        if (rolledBackBeforeReconnect) {
            coordinator.decide(A, false);
            partitions.settle();
        }
        partitions.of(2).connect(other);
        other.attach();
        other.done(other.consumer(
                1, 1, queues[1], SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(both.subList(1, 2))));
        other.resumed();

        coordinator.decide(A, false);
        partitions.settle();

        assertThat(other.received).hasAtLeastOneElementOfType(ServerFrame.Recall.class);
    }

    @Test
    void otherPartitionsHearOfARollbackWithoutWaitingForALostClient() {
        other.sendIn(2, producers[1], queues[1], "b");
        other.done(other.prepare(2, 1, 0, 1, 1, 2));
        coordinator.done(coordinator.prepare(A, 1, 2, 0, 0, 1, 2));
        partitions.of(1).disconnect(coordinator, false);
        partitions.of(2).disconnect(other, false);

        outsider().decide(A, false);
        partitions.settle();

        assertThat(partitions.of(2).engine.state().transactions().size()).isZero();
    }

    @Test
    void aPartWhoseBranchWasNeverPreparedIsRolledBack() {
        other.sendIn(2, producers[1], queues[1], "b");
        other.done(other.prepare(2, 1, 0, 1, 1, 2));

        vanish();
        partitions.advance(2_000);

        assertThat(left(2)).isEmpty();
        assertNothingIsLeft();
    }

    /** The client's question was lost, and nothing of the transaction is where the branch is kept. */
    @Test
    void aBranchIsNotPreparedAfterAPartOfItWasToldToBeUndone() {
        other.sendIn(2, producers[1], queues[1], "b");
        other.done(other.prepare(2, 1, 0, 1, 1, 2));
        partitions.of(2).disconnect(other, true);
        partitions.advance(5_000); // the part asks, and is rolled back

        ServerFrame.Failed failed = coordinator.failed(coordinator.prepare(A, 1, 2, 0, 0, 1, 2));

        assertThat(failed.code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertThat(left(2)).isEmpty();
    }

    // The first decision stands

    @Test
    void whoComesLaterIsToldWhatWasDecided() {
        send(2, "a");
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 0, 1));

        assertThat(coordinator.decide(A, false)).isEqualTo(BranchState.ROLLED_BACK);
        assertThat(coordinator.decide(A, true)).isEqualTo(BranchState.ROLLED_BACK);
        assertThat(coordinator.decide(B, true)).isEqualTo(BranchState.UNKNOWN);
        assertThat(left(1)).isEmpty();
    }

    @Test
    void workThatComesAfterTheDecisionIsRefused() {
        send(2, "a");
        coordinator.done(coordinator.commitAtOnce(A, 2, 1, 0));
        send(4, "late");

        ServerFrame.Failed failed = coordinator.failed(coordinator.prepare(A, 1, 4, 1, 0, 1));

        assertThat(failed.code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertThat(left(1)).containsExactly("a");
    }

    @Test
    void anOperatorsDecisionIsKeptAndListedUntilItIsForgotten() {
        send(2, "a");
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 0, 1));
        Map<String, String> named = Map.of("branch", A.toString());

        assertThat(coordinator.rows("transaction.list", Map.of()))
                .singleElement()
                .satisfies(row ->
                        assertThat(row).containsEntry("branch", A.toString()).containsEntry("state", "prepared"));
        assertThat(coordinator.rows("transaction.commit", named))
                .singleElement()
                .satisfies(row -> assertThat(row).containsEntry("state", "heuristically committed"));
        assertThat(left(1)).containsExactly("a");
        partitions.of(1).assertRebuilt();
        partitions.of(1).crash();

        TestClient recovering = outsider();
        assertThat(recovering.recover()).containsExactly(new BranchEntry(A, BranchState.HEURISTICALLY_COMMITTED));
        assertThat(recovering.decide(A, false)).isEqualTo(BranchState.HEURISTICALLY_COMMITTED);
        assertThat(recovering.forget(A)).isEqualTo(BranchState.HEURISTICALLY_COMMITTED);
        assertThat(recovering.recover()).isEmpty();
        assertThat(recovering.forget(A)).isEqualTo(BranchState.UNKNOWN);
        partitions.of(1).assertRebuilt();
    }

    @Test
    void anOperatorHearsThatTheTransactionManagerWasFirst() {
        send(2, "a");
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 0, 1));
        coordinator.decide(A, true);

        ServerFrame.Failed failed =
                coordinator.failed(coordinator.admin("transaction.rollback", Map.of("branch", A.toString())));

        assertThat(failed.text()).contains("committed already");
        assertThat(coordinator.rows("transaction.rollback", Map.of("branch", B.toString())))
                .isEmpty();
    }

    // Mistakes

    @Test
    void refusesWhatCannotBe() {
        send(2, "a");

        assertThat(coordinator.failed(coordinator.prepare(A, 1, 2, 1, 0, 2)).text())
                .contains("participants");
        assertThat(coordinator
                        .failed(coordinator.prepare(A, 1, 2, 1, 0, 1, 2, 2))
                        .text())
                .contains("participants");
        assertThat(coordinator.failed(coordinator.prepare(A, 1, 1, 1, 0, 1)).text())
                .contains("even");
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 0, 1));
        coordinator.done(coordinator.prepare(A, 1, 2, 1, 0, 1)); // repeated
        assertThat(coordinator.failed(coordinator.prepare(B, 1, 2, 1, 0, 1)).text())
                .contains("already prepared");
    }

    @Test
    void itRemembersThatAFurtherTransactionOfABranchFollows() {
        send(2, "first");
        coordinator.done(new ClientFrame.PrepareBranch(
                1, coordinator.nextRequest(), 1, 2, 1, 0, false, branch(1), List.of(1), true));
        send(4, "last");
        coordinator.done(coordinator.prepare(branch(1), 1, 4, 1, 0, 1));

        partitions.of(1).assertRebuilt();
        partitions.of(1).crash();

        assertThat(partitions.of(1).engine.state().preparations().branches().prepared(branch(1)))
                .map(transaction ->
                        Objects.requireNonNull(transaction.prepared()).isPartial())
                .containsExactly(true, false);
        assertThat(outsider().decide(branch(1), true)).isEqualTo(BranchState.COMMITTED);
        assertThat(left(1)).containsExactly("first", "last");
    }
}
