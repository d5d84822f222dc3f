package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.StompClient;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Names of destinations and of properties, as OpenWire, AMQP and STOMP clients write them. */
@Tag("slow")
class GatewayNamesTest {
    private static final long WAIT_MS = 30_000;

    private static SecuredNode server(String syntax) throws IOException {
        return new SecuredNode(
                "openwire.address=127.0.0.1:0",
                "amqp.address=127.0.0.1:0",
                "stomp.address=127.0.0.1:0",
                syntax.isEmpty() ? "node.partitions=2" : "gateway.name-syntax=" + syntax);
    }

    private static Session classic(SecuredNode server) throws JMSException {
        return server.connectOpenWire("ada", SecuredNode.PASSWORD).createSession();
    }

    private static StompClient stomp(SecuredNode server) throws IOException {
        return new StompClient(SecuredNode.socketOf(
                                server.node.address(ListenerProtocol.STOMP).orElseThrow())
                        .getPort())
                .connect("1.2", "login:ada", "passcode:" + SecuredNode.PASSWORD, "client-id:stomp");
    }

    private static void send(Session session, Destination to, String text) throws JMSException {
        session.createProducer(to).send(session.createTextMessage(text));
    }

    private static String next(MessageConsumer consumer) throws JMSException {
        return consumer.receive(WAIT_MS).getBody(String.class);
    }

    @Test
    void withClassicsSyntaxColonsAndHashAreOrdinary() throws Exception {
        try (SecuredNode server = server("classic")) {
            Session session = classic(server);
            MessageConsumer pattern = session.createConsumer(session.createTopic("Shop::Events.>"));
            MessageConsumer bound = session.createConsumer(session.createQueue("Consumer.A.VirtualTopic.a::b"));
            for (Destination each : List.of(
                    session.createQueue("Shop::Orders"),
                    session.createQueue("Shop::Offers?consumer.prefetchSize=1"),
                    session.createTopic("Shop::Events"),
                    session.createTopic("keypad.#"))) {
                MessageConsumer consumer = session.createConsumer(each);
                send(session, session.createTopic("keypad.1"), "other");
                send(session, each, each.toString());

                assertThat(next(consumer)).isEqualTo(each.toString());
            }
            send(session, session.createTopic("VirtualTopic.a::b"), "virtual");

            assertThat(next(pattern)).isEqualTo("topic://Shop::Events");
            assertThat(next(bound)).isEqualTo("virtual");
            assertThatThrownBy(() -> session.createConsumer(session.createTopic("keypad.#.>")))
                    .isInstanceOf(InvalidDestinationException.class)
                    .hasMessageContaining("literal #");
        }
    }

    @Test
    void aRefusalAdvisesWhatTheClientsOwnerCanSet() throws Exception {
        try (SecuredNode server = server("")) {
            Session session = classic(server);
            Session own = server.connect("ada", "?routing=true").createSession();

            assertThatThrownBy(() -> session.createConsumer(session.createQueue("Shop::Orders")))
                    .hasMessageContaining("gateway.name-syntax=classic")
                    .hasMessageNotContaining("routing=");
            assertThatThrownBy(() -> send(session, session.createTopic("keypad.#"), "x"))
                    .hasMessageContaining("gateway.name-syntax=classic");
            assertThatThrownBy(() -> session.createConsumer(session.createQueue("a,b")))
                    .hasMessageNotContainingAny("routing=", "name-syntax");
            assertThatThrownBy(() -> own.createConsumer(own.createQueue("Shop::Orders")))
                    .hasMessageContaining("routing=false");
        }
    }

    @Test
    void withArtemissSyntaxABareNameFindsItsTopic() throws Exception {
        try (SecuredNode server = server("artemis");
                StompClient client = stomp(server)) {
            server.administer("topic create prices", "topic create both", "queue create both");
            Session session = classic(server);
            MessageConsumer subscriber = session.createConsumer(session.createTopic("prices"));
            client.subscribe("prices", "durable-subscription-name:kept");
            client.subscribe("prices.#");

            client.send("both", "to the queue");
            client.send("/queue/prices.eu", "to a stated queue");
            client.send("prices", "42");

            assertThat(next(subscriber)).isEqualTo("42");
            assertThat(List.of(client.read(), client.read()))
                    .allMatch(frame -> frame.text().equals("42"));
            assertThat(next(session.createConsumer(session.createQueue("both"))))
                    .isEqualTo("to the queue");
            assertThat(server.run("ada", "subscription list").out()).contains("kept");
            assertThat(server.run("ada", "queue list").out()).doesNotContainPattern("prices\\s");
        }
    }

    @Test
    void aWildcardConsumerQueueDoesNotLeaveABacklogBehind() throws Exception {
        try (SecuredNode server = server("")) {
            Session session = classic(server);
            Queue narrow = session.createQueue("Consumer.ci.VirtualTopic.build.done");
            Queue wide = session.createQueue("Consumer.ci.VirtualTopic.build.>");
            session.createConsumer(narrow).close();
            send(session, session.createTopic("VirtualTopic.build.done"), "waiting");

            assertThatThrownBy(() -> session.createConsumer(wide))
                    .isInstanceOf(InvalidDestinationException.class)
                    .hasMessageContaining(narrow.getQueueName());

            session.createConsumer(session.createQueue("Consumer.ci.VirtualTopic.test.>"));
            session.createConsumer(session.createQueue("Consumer.other.VirtualTopic.build.>"));
            server.administer("queue delete " + narrow.getQueueName() + " --force");
            MessageConsumer all = session.createConsumer(wide);
            send(session, session.createTopic("VirtualTopic.build.done"), "later");
            assertThat(next(all)).isEqualTo("later");
        }
    }

    @Test
    void selectorsNameHeadersWithHyphens() throws Exception {
        try (SecuredNode server = server("");
                StompClient client = stomp(server)) {
            Session qpid = server.connectAmqp("ada", SecuredNode.PASSWORD).createSession();
            MessageConsumer quoted =
                    qpid.createDurableSubscriber(qpid.createTopic("t"), "s", "\"order-size\" = '12'", false);
            client.subscribe("/topic/t", "selector:hyphenated_props:order-size > 10");

            client.send("/topic/t", "small", "order-size:3");
            client.send("/topic/t", "large", "order-size:12");

            assertThat(next(quoted)).isEqualTo("large");
            assertThat(client.read().text()).isEqualTo("large");
        }
    }

    @Test
    void aSelectorOnTheDeliveryCountIsRefusedUnlessItIsStored() throws Exception {
        String selector = "JMSXDeliveryCount IS NULL OR JMSXDeliveryCount < 3";
        try (SecuredNode server = server("")) {
            Connection classic = server.connectOpenWire("ada", SecuredNode.PASSWORD);
            try (Connection own =
                    new CorduroyConnectionFactory(server.url).createConnection("ada", SecuredNode.PASSWORD)) {
                Session session = own.createSession();
                ((AdminConnection) own).administer(AdminVerb.TOPIC_CREATE, Map.of("name", "t"));
                ((AdminConnection) own)
                        .administer(
                                AdminVerb.SUBSCRIPTION_CREATE,
                                Map.of("topic", "t", "subscription", "stored", "shared", "true", "selector", selector));
                send(session, session.createTopic("t"), "kept");
            }
            Session session = classic.createSession();

            assertThatThrownBy(() -> session.createConsumer(session.createQueue("q"), selector))
                    .isInstanceOf(InvalidSelectorException.class)
                    .hasMessageContaining("max-deliveries");
            assertThatThrownBy(() -> session.createDurableSubscriber(session.createTopic("t"), "new", selector, false))
                    .isInstanceOf(InvalidSelectorException.class);
            session.createConsumer(session.createQueue("q"), "note = 'JMSXDeliveryCount'");
            assertThat(next(session.createConsumer(session.createTopic("t::stored"))))
                    .isEqualTo("kept");
        }
    }
}
