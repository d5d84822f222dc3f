package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.value.BranchId;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A rolled-back message goes to a competitor, and does not return to its consumer behind later ones. */
class RollbackBesideCompetitorTest {
    private static final int PLENTY = 100_000;

    private TestPartition partition = new TestPartition();
    private TestClient failing = new TestClient(partition);
    private TestClient competitor = new TestClient(partition);
    private int queue;

    private List<String> rolledBack = List.of();
    /** The competitor's application has this message, which is later than the rolled-back ones. */
    private List<Deliver> later = List.of();
    /** What the failing consumer has acknowledged since its rollback. */
    private List<Deliver> last = List.of();

    private static String[] numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new);
    }

    /** Sends {@code held + 2} messages. The failing consumer gets the first ones, and the competitor the next. */
    private List<Deliver> start(int held) {
        partition.checking = held < 10;
        TestClient sender = TestClient.attached(partition);
        queue = sender.open(TestClient.ORDERS);
        sender.send(sender.producer(1), queue, numbers(held + 2));
        partition.disconnect(sender, true);
        failing.attach();
        failing.consume(1, queue, held);
        competitor.attach();
        competitor.consume(1, queue, 1);
        later = competitor.takeDeliveries();
        return failing.takeDeliveries();
    }

    /** Rolls back every {@code step}th message. They are dispatched to the competitor, and the failing consumer goes on. */
    private void rollBackAndPass(int count, int step) {
        List<Deliver> held = start(count * step);
        List<Deliver> returned =
                held.stream().filter(each -> each.sequence() % step == 0).toList();
        failing.acknowledge(
                1, held.stream().filter(each -> each.sequence() % step != 0).toList());
        rollBack(failing, returned);
        rolledBack = returned.stream().map(TestClient::textOf).toList();
        pass();
    }

    private void pass() {
        competitor.credit(1, rolledBack.size());
        assertThat(competitor.deliveries()).hasSameSizeAs(rolledBack);
        failing.credit(1, 1);
        last = failing.takeDeliveries();
        assertThat(last).hasSize(1);
        failing.acknowledge(1, last);
    }

    private void resume(TestClient client, List<Deliver> held, List<Deliver> settled) {
        client.attach();
        client.done(client.consumer(1, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(held)));
        if (!settled.isEmpty()) {
            client.release(1, true, settled);
        }
        client.resumed();
        respondToRecall(client);
    }

    private static void rollBack(TestClient client, List<Deliver> seen) {
        client.release(1, true, seen);
        respondToRecall(client);
    }

    /** The application has seen all that the client holds. */
    private static void respondToRecall(TestClient client) {
        if (client.received.removeIf(ServerFrame.Recall.class::isInstance)) {
            client.release(1, false, List.of());
        }
    }

    private void crashAndResume() {
        partition.crash();
        resume(failing, List.of(), last);
        resume(competitor, later, List.of());
    }

    private void assertOnlyTheCompetitorGetsThem() {
        failing.credit(1, PLENTY);
        assertThat(failing.takeTexts().size()).as("behind a later message").isZero();
        competitor.credit(1, PLENTY);
        assertThat(competitor.takeTexts()).isEqualTo(rolledBack);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300, 9_000})
    void aHealthyCompetitorTakesThemAlthoughItHasLaterMessages(int count) {
        rollBack(failing, start(count));

        competitor.credit(1, count);

        assertThat(competitor.takeTexts()).isEqualTo(List.of(numbers(count)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300, 9_000})
    void theConsumerGetsThemAgainInOrderBesideABusyCompetitor(int count) {
        rollBack(failing, start(count));

        failing.credit(1, PLENTY);

        assertThat(failing.takeTexts()).startsWith(numbers(count)).hasSize(count + 1);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "300, 1", "1500, 2", "9000, 1"})
    void afterACrashTheyWaitForTheCompetitor(int count, int step) {
        rollBackAndPass(count, step);

        crashAndResume();

        assertOnlyTheCompetitorGetsThem();
    }

    @ParameterizedTest
    @ValueSource(ints = {300, 9_000})
    void aCheckpointKeepsWhoRolledThemBack(int count) {
        rollBackAndPass(count, 1);
        partition.assertRebuilt();

        crashAndResume();

        assertOnlyTheCompetitorGetsThem();
    }

    @Test
    void theyWaitThroughASecondCrash() {
        rollBackAndPass(300, 1);
        crashAndResume();

        crashAndResume();

        assertOnlyTheCompetitorGetsThem();
    }

    @Test
    void theRollbackOfAPreparedBranchCountsToo() {
        BranchId branch = new BranchId(1, new byte[] {1}, new byte[] {1});
        failing.done(failing.acknowledgment(1, 2, start(300)));
        failing.done(failing.prepare(branch, 1, 2, 0, 300, 1));
        failing.decide(branch, false);
        rolledBack = List.of(numbers(300));
        pass();

        crashAndResume();

        assertOnlyTheCompetitorGetsThem();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1500, 2"})
    void theyWaitForACompetitorThatLostThemWithItsLink(int count, int step) {
        rollBackAndPass(count, step);

        partition.disconnect(competitor, false);
        resume(competitor, later, List.of());

        assertOnlyTheCompetitorGetsThem();
    }

    @Test
    void theyWaitForACompetitorThatReturnedThemUnseenAndAcknowledgedALaterOne() {
        rollBackAndPass(300, 1);

        competitor.tell(new ClientFrame.Suspend(1, 1));
        competitor.release(1, false, competitor.takeDeliveries());
        competitor.acknowledge(1, later);

        assertOnlyTheCompetitorGetsThem();
    }

    @Test
    void eachOfTwoFailingConsumersGetsWhatTheOtherRolledBack() {
        rollBackAndPass(4, 1);
        rollBack(competitor, competitor.takeDeliveries().subList(0, 2));

        crashAndResume();
        failing.credit(1, PLENTY);
        competitor.credit(1, PLENTY);

        assertThat(failing.takeTexts()).containsExactly("0", "1");
        assertThat(competitor.takeTexts()).containsExactly("2", "3");
    }

    @Test
    void theyReturnToTheirConsumerWhenTheCompetitorCloses() {
        rollBackAndPass(300, 1);
        crashAndResume();
        failing.credit(1, PLENTY);

        competitor.closeConsumer(1, TestClient.rangesOf(later));

        assertThat(failing.takeTexts()).isEqualTo(rolledBack);
    }

    @Test
    void theyDoNotWaitForAConsumerThatCannotHaveHadThem() {
        rollBackAndPass(300, 1);
        crashAndResume();
        TestClient.attached(partition).consume(1, queue, 0);
        competitor.closeConsumer(1, TestClient.rangesOf(later));

        failing.credit(1, PLENTY);

        assertThat(failing.takeTexts()).isEqualTo(rolledBack);
    }

    @Test
    void theDiagnosisNamesTheCompetitor() {
        rollBackAndPass(300, 1);
        crashAndResume();
        failing.credit(1, PLENTY);

        assertThat(failing.rows("queue.diagnose", Map.of("name", "orders")))
                .filteredOn(row -> "reserved".equals(row.get("reason")))
                .singleElement()
                .satisfies(row -> {
                    assertThat(row).containsEntry("messages", "300");
                    assertThat(row.get("detail")).contains("connection " + competitor.id);
                });
    }

    /** A closed competitor's message has to be late for one consumer. It stays with that one, and is not late for a second. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReturnedMessageStaysReservedWhenItsConsumerSettlesWhatItGotBefore(boolean acknowledges) {
        start(1);
        failing.closeConsumer(1, List.of());
        competitor.credit(1, 1);
        List<Deliver> late = competitor.takeDeliveries();
        assertThat(late).extracting(TestClient::textOf).containsExactly("0");
        TestClient third = TestClient.attached(partition);
        third.consume(1, queue, PLENTY);
        assertThat(third.takeTexts()).containsExactly("2");

        competitor.release(1, false, late);
        if (acknowledges) {
            competitor.acknowledge(1, later);
        } else {
            competitor.release(1, true, later);
        }
        assertThat(third.takeTexts()).doesNotContain("0");

        competitor.credit(1, 1);
        assertThat(competitor.takeTexts()).containsExactly("0");
    }
}
