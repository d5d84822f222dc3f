package io.corduroy.cli.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.StompClient;
import io.corduroy.server.EmbeddedBroker;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a gateway's client may have seen comes back flagged after an orderly end, and has not used up a delivery attempt. */
@Tag("slow")
class RestartTest {
    private static final int ORDERS = 8;
    private static final int WAIT_MS = 30_000;

    private final int port = LocalPorts.reserve();
    private final String address = "127.0.0.1:" + port;

    @TempDir
    Path directory;

    private EmbeddedBroker start(String protocol) throws IOException {
        return EmbeddedBroker.onDirectory(
                directory,
                Map.of(
                        protocol + ".address",
                        address,
                        "delivery.grace-period",
                        "5m",
                        "destinations.defaults.max-deliveries",
                        "2",
                        "log.segment-size",
                        "8MiB"));
    }

    private static void send(EmbeddedBroker broker, String queue, String... texts) {
        try (JMSContext ours = new CorduroyConnectionFactory(broker.url()).createContext()) {
            for (String text : texts) {
                ours.createProducer().send(ours.createQueue(queue), text);
            }
        }
    }

    private static String show(Message order) throws JMSException {
        assertThat(order).isNotNull();
        return order.getBody(String.class) + (order.getJMSRedelivered() ? "*" : "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"openwire", "amqp", "artemis"})
    void aMessageThatWasBeingProcessedComesAgainFlagged(String protocol) throws Exception {
        ConnectionFactory factory = switch (protocol) {
            case "amqp" -> new JmsConnectionFactory("amqp://" + address);
            case "openwire" -> new ActiveMQConnectionFactory("tcp://" + address);
            default -> new ActiveMQJMSConnectionFactory("tcp://" + address);
        };
        List<String> seen = new ArrayList<>();

        for (int run = 0; run < 4; run++) {
            Connection connection;
            try (EmbeddedBroker broker = start(protocol)) {
                if (run == 0) {
                    send(broker, "payments", "pay");
                }
                connection = factory.createConnection();
                connection.start();
                Session session = connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
                Message payment =
                        session.createConsumer(session.createQueue("payments")).receive(WAIT_MS);
                seen.add(show(payment) + payment.getIntProperty("JMSXDeliveryCount"));
            }
            closeLost(connection);
        }

        assertThat(seen).containsExactly("pay1", "pay*2", "pay*2", "pay*2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFlaggedMessageKeepsAllItsAttempts(boolean restarts) throws Exception {
        EmbeddedBroker broker = start("stomp");
        try (StompClient first = new StompClient(port).connect("1.2")) {
            send(broker, "payments", "pay");
            first.subscribe("/queue/payments", "ack:client");
            first.receive();
            if (restarts) {
                broker.close();
                broker = start("stomp");
            } else {
                first.request("DISCONNECT");
            }
            try (StompClient second = new StompClient(port).connect("1.2")) {
                second.subscribe("/queue/DLQ");
                second.subscribe("/queue/payments", "ack:client");

                for (int attempt = 0; attempt < 2; attempt++) {
                    StompClient.Frame payment = second.receive();
                    assertThat(payment.headers())
                            .containsEntry("destination", "/queue/payments")
                            .containsEntry("redelivered", "true");
                    second.settle("NACK", payment);
                }

                assertThat(second.receive().headers()).containsEntry("destination", "/queue/DLQ");
            }
        } finally {
            broker.close();
        }
    }

    @Test
    void onlyTheWrittenMessagesAreFlagged() throws Exception {
        try (EmbeddedBroker broker = start("stomp");
                StompClient client = new StompClient(port).connect("1.2")) {
            send(broker, "orders", "written", "waiting");
            client.subscribe("/queue/orders", "ack:client", "activemq.prefetchSize:1");
            client.receive();
            client.request("DISCONNECT");
        }

        try (EmbeddedBroker broker = start("stomp");
                JMSContext ours = new CorduroyConnectionFactory(broker.url()).createContext()) {
            JMSConsumer consumer = ours.createConsumer(ours.createQueue("orders"));
            assertThat(List.of(show(consumer.receive(WAIT_MS)), show(consumer.receive(WAIT_MS))))
                    .containsExactly("written*", "waiting");
        }
    }

    @Test
    void classicsClientWithoutRedeliveriesGetsEveryOrderAcrossRestarts() throws Exception {
        ConnectionFactory factory =
                new ActiveMQConnectionFactory("tcp://" + address + "?jms.redeliveryPolicy.maximumRedeliveries=0");
        List<String> seen = new ArrayList<>();

        while (seen.size() < ORDERS) {
            Connection connection;
            try (EmbeddedBroker broker = start("openwire")) {
                for (int i = 0; i < ORDERS && seen.isEmpty(); i++) {
                    send(broker, "orders", "" + i);
                }
                connection = factory.createConnection();
                connection.start();
                Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
                MessageConsumer consumer = session.createConsumer(session.createQueue("orders"));
                for (int i = 0; i < 3 && seen.size() < ORDERS; i++) {
                    Message order = consumer.receive(WAIT_MS);
                    assertThat(order).as("the order after %s", seen).isNotNull();
                    seen.add(order.getBody(String.class));
                    session.commit();
                }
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
