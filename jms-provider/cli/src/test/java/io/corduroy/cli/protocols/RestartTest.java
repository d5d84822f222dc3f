package io.corduroy.cli.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.EmbeddedBroker;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An orderly restart does not charge the messages that a gateway client has only prefetched. */
@Tag("slow")
class RestartTest {
    private static final int ORDERS = 8;

    @ParameterizedTest
    @ValueSource(strings = {"openwire", "amqp"})
    void aClientThatAllowsNoRedeliveryGetsEveryOrderAcrossRestarts(String protocol, @TempDir Path directory)
            throws Exception {
        String address = "127.0.0.1:" + LocalPorts.reserve();
        Map<String, String> settings =
                Map.of(protocol + ".address", address, "delivery.grace-period", "5m", "log.segment-size", "8MiB");
        ConnectionFactory factory = protocol.equals("amqp")
                ? new JmsConnectionFactory("amqp://" + address + "?jms.redeliveryPolicy.maxRedeliveries=0")
                : new ActiveMQConnectionFactory("tcp://" + address + "?jms.redeliveryPolicy.maximumRedeliveries=0");
        List<String> seen = new ArrayList<>();

        while (seen.size() < ORDERS) {
            EmbeddedBroker broker = EmbeddedBroker.onDirectory(directory, settings);
            Connection connection = factory.createConnection();
            try {
                connection.start();
                Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
                for (int i = 0; i < ORDERS && seen.isEmpty(); i++) {
                    session.createProducer(session.createQueue("orders")).send(session.createTextMessage("" + i));
                }
                session.commit();
                MessageConsumer consumer = session.createConsumer(session.createQueue("orders"));
                for (int i = 0; i < 3 && seen.size() < ORDERS; i++) {
                    Message order = consumer.receive(30_000);
                    assertThat(order).as("the order after %s", seen).isNotNull();
                    seen.add(order.getBody(String.class) + (order.getJMSRedelivered() ? "*" : ""));
                    session.commit();
                }
            } finally {
                broker.close();
            }
            closeLost(connection);
        }

        assertThat(seen).containsExactly("0", "1", "2", "3", "4", "5", "6", "7");
    }

    private static void closeLost(Connection connection) {
        try {
            connection.close();
        } catch (JMSException lost) {
            // Classic's client reports the stop here, and frees its threads all the same.
        }
    }
}
