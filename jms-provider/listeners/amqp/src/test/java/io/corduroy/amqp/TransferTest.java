package io.corduroy.amqp;

import static io.corduroy.harness.AmqpClient.encode;
import static io.corduroy.harness.AmqpClient.frame;
import static io.corduroy.harness.AmqpClient.receiver;
import static io.corduroy.harness.AmqpClient.sender;
import static io.corduroy.harness.AmqpClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Session;
import java.util.Arrays;
import java.util.Map;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.security.SaslInit;
import org.apache.qpid.protonj2.types.security.SaslOutcome;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.End;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Performative;
import org.apache.qpid.protonj2.types.transport.ReceiverSettleMode;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How senders' frames become messages. */
@Tag("slow")
class TransferTest extends ListenerFixture {
    private static final byte[] HEAD = encode(new Header());

    TransferTest() {
        super(Map.of("amqp.force-durable", "true"));
    }

    @Test
    void theOverrideMakesAMessageDurable() throws Exception {
        AmqpClient client = attached(sender(0, queue));
        client.write(client.transfer(0), encode(new AmqpValue<>("a")));

        Session session = ours().createSession();

        assertThat(session.createConsumer(session.createQueue(queue))
                        .receive(WAIT_MS)
                        .getJMSDeliveryMode())
                .isEqualTo(DeliveryMode.PERSISTENT);
    }

    @Test
    void linksInterleaveAndAnAbortedMessageLeavesNothing() throws Exception {
        AmqpClient client = attached(sender(0, queue), sender(1, queue));

        client.write(client.transfer(0).setMore(true), text("aborted"));
        client.write(client.transfer(1).setMore(true), HEAD);
        client.write(new Transfer().setHandle(0).setMore(true).setAborted(true), HEAD);
        client.ask(client.transfer(0), text("a"));
        client.write(new Transfer().setHandle(1).setMore(true), encode(new AmqpValue<>("b")));
        client.ask(new Transfer().setHandle(1), new byte[0]);
        client.write(client.transfer(0).setMore(true), text("unfinished".repeat(20_000)));

        assertThat(rest(queue)).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource({"1,0", "0,1"})
    void aDeliveryKeepsItsIdAndFormat(int id, int format) throws Exception {
        AmqpClient client = attached(sender(0, queue));

        client.write(client.transfer(0).setMore(true), HEAD);
        client.write(client.transfer(0).setDeliveryId(id).setMessageFormat(format), text("a"));

        assertThat(client.awaitClose()).startsWith("amqp:invalid-field");
        assertThat(rest(queue)).isEmpty();
    }

    @Test
    void respondsOnlyToUnsettledSendsAndInTheAnnouncedMode() throws Exception {
        AmqpClient client = attached();
        Attach response = client.attach(sender(0, queue).setReceiverSettleMode(ReceiverSettleMode.SECOND));

        client.write(client.transfer(0).setSettled(true), text("a"));
        client.write(client.transfer(0), text("b"));

        Disposition outcome = client.next(Disposition.class);
        assertThat(outcome.getFirst()).isOne();
        assertThat(outcome.getSettled()).isEqualTo(response.getReceiverSettleMode() == ReceiverSettleMode.FIRST);
        assertThat(rest(queue)).containsExactly("a", "b");
    }

    @Test
    void aFailedSendIsRejectedOrElseEndsItsLink() throws Exception {
        createQueue(Map.of("max-messages", "1", "overflow", "reject"));
        send(queue, "a");
        AmqpClient client = attached(sender(0, queue));

        Rejected rejected = (Rejected) client.ask(client.transfer(0), text("b"));
        client.write(client.transfer(0).setSettled(true), text("c"));

        assertThat(rejected.getError().getInfo())
                .containsEntry(Symbol.valueOf("delivery-tag"), new Binary(new byte[4]));
        assertThat(client.next(Detach.class).getError().getCondition())
                .isEqualTo(rejected.getError().getCondition())
                .isEqualTo(AmqpError.RESOURCE_LIMIT_EXCEEDED);
        assertThat(rest(queue)).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10_000})
    void aClientMayPipelineItsWholeConnection(int bytesPerWrite) throws Exception {
        AmqpClient client = raw();
        byte[] all = encode(
                AmqpClient.header(AmqpClient.SASL),
                frame(0, new SaslInit().setMechanism(Symbol.valueOf("ANONYMOUS"))),
                AmqpClient.header(AmqpClient.AMQP),
                frame(0, new Open().setContainerId(queue)),
                frame(7, AmqpClient.begin(1)),
                frame(7, new End()),
                frame(7, AmqpClient.begin(1)),
                frame(7, receiver(3, queue)),
                frame(7, new Detach().setHandle(3).setClosed(true)),
                frame(7, sender(3, queue)),
                frame(0),
                frame(7, client.transfer(3), text("a")),
                frame(0, new Close()));

        for (int at = 0; at < all.length; at += bytesPerWrite) {
            client.write(Arrays.copyOfRange(all, at, Math.min(all.length, at + bytesPerWrite)));
        }

        client.readHeader();
        client.next(SaslOutcome.class);
        client.readHeader();
        assertThat(client.awaitClose()).isEmpty();
        assertThat(client.take(Performative.class))
                .map(each -> each.getClass().getSimpleName())
                .containsExactly("Open", "Begin", "End", "Begin", "Attach", "Detach", "Attach", "Flow", "Disposition");
        assertThat(rest(queue)).containsExactly("a");
    }
}
