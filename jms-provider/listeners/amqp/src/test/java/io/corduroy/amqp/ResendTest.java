package io.corduroy.amqp;

import static io.corduroy.harness.AmqpClient.sender;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.TcpProxy;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.Header;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which repeated message IDs are stored once. */
class ResendTest extends ListenerFixture {

    private final AtomicBoolean losesNextResponse = new AtomicBoolean();

    @ParameterizedTest
    @ValueSource(strings = {"1", "4"})
    void aSendThatQpidJmsRepeatsAfterAFailoverIsStoredOnce(String partitions) throws Exception {
        createQueue(Map.of("partitions", partitions));
        String url = "failover:(amqp://127.0.0.1:" + startProxy() + "?amqp.idleTimeout=0)";
        Session session =
                started(new JmsConnectionFactory(url).createConnection()).createSession();
        MessageProducer producer = session.createProducer(session.createQueue(queue));

        for (String text : new String[] {"a", "b", "c"}) {
            losesNextResponse.set(true);
            producer.send(session.createTextMessage(text));
        }

        assertThat(rest(queue)).containsExactly("a", "b", "c");
    }

    @ParameterizedTest
    @CsvSource({"orders,ID:p:1:1-7,2", "qpid-jms:sender:ID:p:1:1:q,order-7,2", "qpid-jms:sender:ID:p:1:1:q,ID:p:1:1-7,1"
    })
    void anIdThatAnApplicationChoseMayRepeat(String linkName, String id, int links) throws Exception {
        AmqpClient client = attached();
        for (int i = 0; i < links; i++) {
            client.attach(sender(i, queue).setName(linkName).setSource(new Source().setAddress("ID:p:1:1")));
        }

        for (int i = 0; i < 2; i++) {
            client.ask(
                    client.transfer(i % links),
                    AmqpClient.encode(
                            new Header().setDurable(true), new Properties().setMessageId(id), new AmqpValue<>("a")));
        }

        assertThat(rest(queue)).containsExactly("a", "a");
    }

    private int startProxy() throws IOException {
        TcpProxy proxy = closedLater(new TcpProxy(address().getPort()));
        proxy.toClient().filter((connection, bytes) -> {
            boolean lost = losesNextResponse.getAndSet(false);
            if (lost) {
                connection.cut();
            }
            return !lost;
        });
        return proxy.port();
    }
}
