package io.corduroy.amqp;

import static io.corduroy.harness.AmqpClient.receiver;
import static io.corduroy.harness.AmqpClient.sender;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import java.util.Map;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.MessageAnnotations;
import org.apache.qpid.protonj2.types.messaging.Modified;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.apache.qpid.protonj2.types.transport.Open;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients whose clocks differ from the server's. */
@Tag("slow")
class TimesTest extends ListenerFixture {

    @Test
    void aDelayCountsFromTheArrival() throws Exception {
        AmqpClient client = attached(sender(0, queue), receiver(1, queue));
        long sentMs = System.currentTimeMillis();

        client.ask(
                client.transfer(0),
                AmqpClient.encode(
                        new MessageAnnotations(Map.of(Symbol.valueOf("x-opt-delivery-delay"), 100L)),
                        new Properties().setCreationTime(sentMs + 3_600_000),
                        new AmqpValue<>("a")));
        client.send(client.flow(1, 1));

        assertThat(client.receive().show()).isEqualTo("a");
        assertThat(System.currentTimeMillis()).isGreaterThanOrEqualTo(sentMs + 100);
    }

    @ParameterizedTest
    @CsvSource({"QpidJMS,1500,expired", "QpidJMS,3600000,dead", "other,30000,dead"})
    void aMessageThatQpidJmsFindsExpiredEarlyIsNoDeadLetter(String product, long lifeMs, String to) throws Exception {
        createQueue(Map.of("dead-letter-queue", queue + "dead", "expiry-queue", queue + "expired"));
        AmqpClient client = raw().logIn(
                        new Open().setContainerId(queue).setProperties(Map.of(Symbol.valueOf("product"), product)),
                        AmqpClient.begin(100));
        client.attach(receiver(0, queue));
        client.attach(receiver(1, queue + "dead"));
        client.attach(receiver(2, queue + "expired"));
        client.attach(sender(3, queue));
        client.send(client.flow(0, 1), client.flow(1, 1), client.flow(2, 1));

        client.write(client.transfer(3), AmqpClient.encode(new Header().setTimeToLive(lifeMs), new AmqpValue<>("a")));
        AmqpClient.Delivery last = client.receive();
        if (last.transfer().getHandle() == 0) { // on a busy machine it may expire in the queue
            client.send(AmqpClient.settled(last, new Modified(true, true)));
            last = client.receive();
        }

        assertThat(last.transfer().getHandle()).isEqualTo(to.equals("dead") ? 1 : 2);
    }
}
