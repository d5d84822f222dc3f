package io.corduroy.amqp;

import static io.corduroy.harness.AmqpClient.receiver;
import static io.corduroy.harness.AmqpClient.settled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.UnsignedInteger;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Modified;
import org.apache.qpid.protonj2.types.messaging.Outcome;
import org.apache.qpid.protonj2.types.messaging.Received;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.messaging.Released;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.End;
import org.apache.qpid.protonj2.types.transport.ReceiverSettleMode;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How receivers settle. */
@Tag("slow")
class OutcomeTest extends ListenerFixture {
    @BeforeEach
    void fillQueue() throws Exception {
        createQueue(Map.of("max-deliveries", "3", "dead-letter-queue", queue + "dead"));
        send(queue, "a", "b", "c");
    }

    private static AmqpClient.Delivery firstOf(AmqpClient client, int count) throws IOException {
        client.send(client.flow(0, count));
        AmqpClient.Delivery first = client.receive();
        for (int i = 1; i < count; i++) {
            client.receive();
        }
        return first;
    }

    private String afterDetach(AmqpClient client) throws IOException {
        client.send(new Detach().setHandle(0));
        assertThat(client.next(Detach.class).getError()).isNull();
        return String.join("", rest(queue));
    }

    /** They may be on their way from another partition. */
    private void assertDeadLetters(int count) throws IOException {
        AmqpClient client = attached(receiver(0, queue + "dead"));
        if (count > 0) {
            assertThat(firstOf(client, count).show()).startsWith("a");
        }
        assertThat(drain(client, 0)).isEmpty();
    }

    static Stream<Arguments> outcomes() {
        return Stream.of(
                arguments(Accepted.getInstance(), "bc", 0),
                arguments(Released.getInstance(), "abc", 0),
                arguments(new Modified(false, false), "abc", 0),
                arguments(new Modified(true, false), "a*bc", 0),
                arguments(new Modified(true, true), "bc", 1),
                arguments(new Rejected(), "bc", 1));
    }

    @ParameterizedTest
    @MethodSource("outcomes")
    void anOutcomeKeepsTheOrder(DeliveryState outcome, String next, int dead) throws Exception {
        AmqpClient client = attached(receiver(0, queue));

        client.send(settled(firstOf(client, 1), outcome));

        assertThat(String.join("", drain(client, 0))).isEqualTo(next);
        assertDeadLetters(dead);
    }

    @ParameterizedTest
    @MethodSource("outcomes")
    void aSettlementWithoutStateTakesTheDefault(Outcome outcome, String next, int dead) throws Exception {
        AmqpClient client = attached(withDefault(outcome));

        client.send(settled(firstOf(client, 1), null));

        assertThat(afterDetach(client)).isEqualTo(next);
        assertDeadLetters(dead);
    }

    private Attach withDefault(Outcome outcome) {
        return receiver(0, queue).setSource(new Source().setAddress(queue).setDefaultOutcome(outcome));
    }

    @ParameterizedTest
    @MethodSource("outcomes")
    void aReceiverThatSettlesSecondIsToldWhenTheOutcomeApplies(DeliveryState outcome, String next, int dead)
            throws Exception {
        AmqpClient client = attached(receiver(0, queue).setReceiverSettleMode(ReceiverSettleMode.SECOND));

        client.send(settled(firstOf(client, 1), outcome).setSettled(false));

        assertThat(client.next(Disposition.class).getSettled()).isTrue();
        assertDeadLetters(dead);
        assertThat(afterDetach(client)).isEqualTo(next);
    }

    static Stream<Arguments> defaults() {
        return Stream.of(
                        null, Released.getInstance(), Accepted.getInstance(), new Rejected(), new Modified(true, false))
                .map(outcome -> arguments(outcome));
    }

    @ParameterizedTest
    @MethodSource("defaults")
    void aDetachReleasesUndecidedMessagesWhateverTheDefault(Outcome outcome) throws Exception {
        AmqpClient client = attached(withDefault(outcome));
        Received part = new Received().setSectionNumber(UnsignedInteger.ZERO).setSectionOffset(UnsignedLong.ZERO);

        client.send(settled(firstOf(client, 1), part).setSettled(false));

        assertThat(afterDetach(client)).isEqualTo("a*bc");
    }

    @Test
    void orderlyEndsFlagThePrefetchWithoutCountingIt() throws Exception {
        List<String> firsts = new ArrayList<>();
        for (Object end : List.of(new Detach().setHandle(0).setClosed(true), new End(), new Close())) {
            AmqpClient client = attached(receiver(0, queue));
            firsts.add(firstOf(client, 3).show());
            client.send(end);
            client.next(end.getClass());
        }

        assertThat(firsts).containsExactly("a", "a*", "a*");
        assertThat(rest(queue)).containsExactly("a*", "b*", "c*");
    }

    @ParameterizedTest
    @CsvSource({"0,1,c*", "1,1,a*c*", "1,2000000000,a*", "4294967290,0,b*c*", "7,9,a*b*c*"})
    void aRangeSettlesItsDeliveriesOnce(long first, long last, String left) throws Exception {
        AmqpClient client = attached(receiver(0, queue));
        Disposition range = settled(firstOf(client, 3), Accepted.getInstance())
                .setFirst(first)
                .setLast(last);

        client.send(range, range.copy().setState(Released.getInstance()));

        assertThat(afterDetach(client)).isEqualTo(left);
    }

    @Test
    void aReversedRangeConsumesNothing() throws Exception {
        AmqpClient client = attached(receiver(0, queue));

        client.send(
                settled(firstOf(client, 3), Accepted.getInstance()).setFirst(1).setLast(0), new Close());

        assertThat(client.awaitClose()).startsWith("amqp:invalid-field");
        assertThat(firstOf(attached(receiver(0, queue)), 3).show()).isEqualTo("a*");
    }

    @Test
    void aCrashingConsumersMessageBecomesADeadLetterAndItsPrefetchDoesNot() throws Exception {
        for (int crashes = 0; crashes < 3; crashes++) {
            assertThat(firstOf(attached(receiver(0, queue)), 3).show()).startsWith("a");
            closeClients();
        }

        assertThat(firstOf(attached(receiver(0, queue)), 2).show()).startsWith("b*");
        assertDeadLetters(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void aScriptThatExitsAfterItsMessagesDoesNotBuryTheNext(int handled) throws Exception {
        send(queue, Collections.nCopies(handled, "d").toArray(String[]::new));
        for (int crashes = 0; crashes < 2; crashes++) {
            firstOf(attached(receiver(0, queue)), handled + 3);
            closeClients();
        }
        AmqpClient script = attached(receiver(0, queue));

        script.send(settled(firstOf(script, handled + 3), Accepted.getInstance())
                .setLast(handled - 1)
                .setSettled(false));
        script.next(Disposition.class);
        closeClients();

        AmqpClient next = attached(receiver(0, queue).setSenderSettleMode(SenderSettleMode.SETTLED));
        assertThat(firstOf(next, 3).show()).endsWith("***");
        assertDeadLetters(0);
    }

    @Test
    void aWorkerThatHasBeenIdleIsNoScript() throws Exception {
        for (int crashes = 0; crashes < 2; crashes++) {
            firstOf(attached(receiver(0, queue)), 3);
            closeClients();
        }
        AmqpClient worker = attached(receiver(0, queue));
        worker.send(settled(firstOf(worker, 1), Accepted.getInstance()).setSettled(false));
        worker.next(Disposition.class);
        long settledMs = System.currentTimeMillis();

        Await.until("it has been idle", () -> System.currentTimeMillis() > settledMs + 1_100);
        assertThat(firstOf(worker, 1).show()).isEqualTo("b**");
        closeClients();

        assertThat(firstOf(attached(receiver(0, queue)), 1).show()).isEqualTo("c**");
    }
}
