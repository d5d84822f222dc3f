package io.corduroy.amqp;

import static io.corduroy.harness.AmqpClient.encode;
import static io.corduroy.harness.AmqpClient.receiver;
import static io.corduroy.harness.AmqpClient.sender;
import static io.corduroy.harness.AmqpClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import java.io.IOException;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.messaging.Released;
import org.apache.qpid.protonj2.types.transactions.Coordinator;
import org.apache.qpid.protonj2.types.transactions.Declare;
import org.apache.qpid.protonj2.types.transactions.Declared;
import org.apache.qpid.protonj2.types.transactions.Discharge;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinatorTest extends ListenerFixture {
    private AmqpClient controller() throws IOException {
        return attached(receiver(0, queue), sender(1, queue), sender(2, "").setTarget(new Coordinator()));
    }

    private static TransactionalState declare(AmqpClient client) throws IOException {
        Declared declared = (Declared) client.ask(client.transfer(2), encode(new AmqpValue<>(new Declare())));
        return new TransactionalState().setTxnId(declared.getTxnId());
    }

    /** Returns the error's condition, or an empty string. */
    private static String discharge(AmqpClient client, TransactionalState in, boolean fail) throws IOException {
        Transfer request = client.transfer(2);
        client.write(
                request,
                encode(new AmqpValue<>(new Discharge().setTxnId(in.getTxnId()).setFail(fail))));
        Disposition response;
        do {
            response = client.next(Disposition.class);
        } while (response.getRole() != Role.RECEIVER || response.getFirst() != request.getDeliveryId());
        return response.getState() instanceof Rejected rejected
                ? rejected.getError().getCondition().toString()
                : "";
    }

    private static Disposition acceptNext(AmqpClient client, TransactionalState in) throws IOException {
        client.send(client.flow(0, 1));
        return AmqpClient.settled(
                client.receive(),
                new TransactionalState().setTxnId(in.getTxnId()).setOutcome(Accepted.getInstance()));
    }

    @ParameterizedTest
    @CsvSource({"false,bc", "true,a*b"})
    void sendsAndOutcomesTakeEffectTogether(boolean fail, String left) throws Exception {
        send(queue, "a", "b");
        AmqpClient client = controller();
        TransactionalState in = declare(client);
        client.send(acceptNext(client, in));
        client.write(client.transfer(1).setState(in), text("c"));

        assertThat(discharge(client, in, fail)).isEmpty();

        assertThat(String.join("", drain(client, 0))).isEqualTo(left);
        assertThat(discharge(client, in, fail)).isEqualTo("amqp:transaction:unknown-id");
    }

    @Test
    void transactionsOfOneLinkAreIndependent() throws Exception {
        AmqpClient client = controller();
        TransactionalState first = declare(client);
        TransactionalState second = declare(client);
        client.ask(client.transfer(1).setState(first), text("a"));
        client.ask(client.transfer(1).setState(second), text("b"));
        client.ask(client.transfer(1), text("c"));

        discharge(client, second, false);

        assertThat(rest(queue)).containsExactly("c", "b");
    }

    @Test
    void anUnsettledMessageStaysWithTheClientAfterARollback() throws Exception {
        send(queue, "a");
        AmqpClient client = controller();
        TransactionalState in = declare(client);
        Disposition outcome = acceptNext(client, in).setSettled(false);
        client.send(outcome);

        discharge(client, in, true);

        assertThat(rest(queue)).isEmpty();
        client.send(outcome.setState(Released.getInstance()).setSettled(true));
        assertThat(drain(client, 0)).as("the rollback counts").containsExactly("a*");
    }

    @Test
    void theEndOfTheCoordinatorRollsBack() throws Exception {
        send(queue, "a");
        AmqpClient client = controller();
        TransactionalState in = declare(client);
        client.write(client.transfer(1).setState(in), text("b"));

        client.send(acceptNext(client, in), new Detach().setHandle(2));
        client.next(Detach.class);

        assertThat(drain(client, 0)).containsExactly("a*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"malformed", "unfinished", "on a failed link"})
    void aCommitFailsIfItLacksASend(String which) throws Exception {
        AmqpClient client = controller();
        TransactionalState in = declare(client);
        client.ask(client.transfer(1).setState(in), text("a"));

        switch (which) {
            case "malformed" -> client.write(client.transfer(1).setState(in), new byte[1]);
            case "unfinished" -> client.write(client.transfer(1).setState(in).setMore(true), text("b"));
            default -> {
                client.write(client.transfer(1).setSettled(true), new byte[1]);
                client.write(client.transfer(1).setState(in), text("b"));
            }
        }

        assertThat(discharge(client, in, false)).isEqualTo("amqp:transaction:rollback");
        assertThat(rest(queue)).isEmpty();
    }

    @Test
    void aCommitTakesALargeSendAndIgnoresAnAbortedOne() throws Exception {
        AmqpClient client = controller();
        TransactionalState in = declare(client);
        client.write(client.transfer(1).setState(in).setMore(true), text("aborted"));
        client.write(new Transfer().setHandle(1).setAborted(true), new byte[0]);
        client.write(client.transfer(1).setState(in), text("x".repeat(200_000)));

        assertThat(discharge(client, in, false)).isEmpty();

        client.send(client.flow(0, 1));
        assertThat(client.receive().show()).hasSize(200_000);
    }

    @Test
    void aFailedPresettledSendEndsItsLinkOnlyIfNoCommitCanReportIt() throws Exception {
        AmqpClient client = controller();
        TransactionalState in = declare(client);

        client.write(client.transfer(1).setState(in).setSettled(true), new byte[1]);
        assertThat(discharge(client, in, false)).isEqualTo("amqp:transaction:rollback");
        client.write(client.transfer(1).setState(in).setSettled(true), text("late"));

        assertThat(client.next(Detach.class).getError().getCondition()).isEqualTo(TransactionErrors.UNKNOWN_ID);
    }
}
