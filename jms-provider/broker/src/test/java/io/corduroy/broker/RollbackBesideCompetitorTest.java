package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.SubscriptionSpec;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rolled-back message goes to a competitor, and does not return to its consumer behind later ones. */
class RollbackBesideCompetitorTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient sender = TestClient.attached(partition);
    private final int queue = sender.open(TestClient.ORDERS);
    private final long producer = sender.producer(1);

    private TestClient consuming(int credit) {
        TestClient client = TestClient.attached(partition);
        client.consume(1, queue, credit);
        return client;
    }

    private static String[] numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new);
    }

    private ClientFrame.OpenConsumer open(TestClient client, List<Deliver> held, Map<String, String> options) {
        return new ClientFrame.OpenConsumer(
                1,
                client.nextRequest(),
                1,
                1,
                queue,
                SubscriptionSpec.OF_QUEUE,
                "",
                0,
                ClientFrame.OpenConsumer.Mode.SHARED,
                TestClient.rangesOf(held),
                options);
    }

    private void resume(TestClient client, List<Deliver> held, ConsumerOptions options) {
        client.attach();
        client.done(open(client, held, options.map()));
        client.resumed();
    }

    @Test
    void aHealthyCompetitorTakesItAlthoughItHasLaterMessages() {
        sender.send(producer, queue, numbers(3));
        TestClient failing = consuming(2);
        TestClient competitor = consuming(10);

        failing.release(1, true, failing.takeDeliveries().subList(0, 1));

        assertThat(competitor.takeTexts()).containsExactly("2", "0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterACrashItWaitsForTheCompetitorUntilThatCloses(boolean competitorRuns) {
        sender.send(producer, queue, numbers(6));
        TestClient failing = consuming(5);
        TestClient competitor = consuming(10);
        List<Deliver> later = competitor.takeDeliveries();
        List<Deliver> held = failing.takeDeliveries();
        failing.release(1, true, held.subList(0, 4));
        assertThat(competitor.takeTexts()).as("lost in the crash").containsExactly(numbers(4));

        partition.crash();
        ConsumerOptions rolledBack = ConsumerOptions.NONE.withRolledBack(TestClient.rangesOf(held.subList(0, 4)));
        resume(failing, held.subList(4, 5), rolledBack);
        failing.release(1, false, List.of()); // responds to the recall
        failing.credit(1, 10);
        resume(competitor, later, ConsumerOptions.NONE);
        competitor.release(1, false, List.of());
        if (competitorRuns) {
            competitor.credit(1, 10);
        } else {
            competitor.done(new ClientFrame.CloseConsumer(1, competitor.nextRequest(), 1, TestClient.rangesOf(later)));
        }

        assertThat((competitorRuns ? failing : competitor).takeTexts()).isEmpty();
        assertThat((competitorRuns ? competitor : failing).takeTexts()).containsExactly(numbers(4));
    }

    @Test
    void malformedRangesAreRejected() {
        for (String text : List.of("", "4:1", "4:1+", "30:1+0", "4:1+-1", "4:1+0,".repeat(1_024) + "4:1+0")) {
            assertThat(sender.failed(open(sender, List.of(), Map.of("consumer.rolled-back", text)))
                            .code())
                    .isEqualTo(ErrorCode.INVALID_ARGUMENT);
        }
    }
}
