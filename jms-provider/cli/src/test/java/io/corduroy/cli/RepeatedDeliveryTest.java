package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.StompClient;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ActiveMQ Classic's repeating schedules, through each client. */
@Tag("slow")
class RepeatedDeliveryTest {
    private static final String DELAY = "AMQ_SCHEDULED_DELAY";
    private static final String PERIOD = "AMQ_SCHEDULED_PERIOD";
    private static final String REPEAT = "AMQ_SCHEDULED_REPEAT";
    private static final long WAIT_MS = 30_000;
    private static final long LIFE_MS = 3_600_000;

    private static SecuredNode server;

    private final String queue = "q" + UUID.randomUUID();

    @BeforeAll
    static void start() throws IOException {
        server = new SecuredNode(
                "openwire.address=127.0.0.1:0",
                "amqp.address=127.0.0.1:0",
                "stomp.address=127.0.0.1:0",
                "destinations.defaults.max-messages=110",
                "destinations.defaults.overflow=reject");
    }

    @AfterAll
    static void stop() throws JMSException {
        server.close();
    }

    private static Connection connect(String client) throws JMSException {
        return switch (client) {
            case "openwire" -> server.connectOpenWire("ada", SecuredNode.PASSWORD);
            case "amqp" -> server.connectAmqp("ada", SecuredNode.PASSWORD);
            default -> server.connect("ada", "");
        };
    }

    private static Message send(Session session, String to, String text, Map<String, ?> properties)
            throws JMSException {
        Message message = session.createTextMessage(text);
        for (Map.Entry<String, ?> property : properties.entrySet()) {
            message.setObjectProperty(property.getKey(), property.getValue());
        }
        session.createProducer(session.createQueue(to)).send(message, DeliveryMode.PERSISTENT, 4, LIFE_MS);
        return message;
    }

    /** Takes so many messages, and checks that the broker stores no other. */
    private static List<Message> take(String client, String from, int count) throws JMSException {
        List<Message> messages = new ArrayList<>();
        try (Session session = connect(client).createSession(Session.SESSION_TRANSACTED)) {
            MessageConsumer consumer = session.createConsumer(session.createQueue(from));
            for (int i = 0; i < count; i++) {
                messages.add(consumer.receive(WAIT_MS));
            }
            assertThat(messages).doesNotContainNull();
            session.commit();
            send(session, from, "end", Map.of());
            session.commit();
            assertThat(consumer.receive(WAIT_MS).getBody(String.class)).isEqualTo("end");
        }
        assertThat(server.run("admin", "message peek " + from + " --delayed").out())
                .doesNotContain("ID:");
        return messages;
    }

    private static Set<String> idsOf(List<Message> messages) throws JMSException {
        Set<String> ids = new HashSet<>();
        for (Message message : messages) {
            ids.add(message.getJMSMessageID());
        }
        return ids;
    }

    @ParameterizedTest
    @ValueSource(strings = {"corduroy", "openwire", "amqp"})
    void eachRepeatHasItsOwnIdAndNoSchedule(String client) throws JMSException {
        Session session = connect(client).createSession();

        Message sent = send(session, queue, "a", Map.of(DELAY, 1L, PERIOD, 1L, REPEAT, 100, "kept", 7));

        List<Message> received = take(client, queue, 101);
        assertThat(idsOf(received)).hasSize(101).doesNotContainNull();
        assertThat(received.get(0).getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
        assertThat(received).allSatisfy(message -> {
            assertThat(message.getBody(String.class)).isEqualTo("a");
            assertThat(message.getIntProperty("kept")).isEqualTo(7);
            for (String name : List.of(DELAY, PERIOD, REPEAT)) {
                assertThat(message.propertyExists(name)).as(name).isFalse();
            }
        });
    }

    @Test
    void theClientDelaysEachRepeatByOneMorePeriod() throws JMSException {
        Message sent = send(connect("corduroy").createSession(), queue, "a", Map.of(DELAY, 5, PERIOD, 20, REPEAT, 2));

        List<Long> delaysMs = new ArrayList<>();
        for (Message message : take("corduroy", queue, 3)) {
            delaysMs.add(message.getJMSDeliveryTime() - message.getJMSTimestamp());
            assertThat(message.getJMSExpiration() - message.getJMSDeliveryTime())
                    .isEqualTo(LIFE_MS);
        }
        assertThat(delaysMs).containsExactly(5L, 25L, 45L);
        assertThat(sent.getJMSDeliveryTime() - sent.getJMSTimestamp()).isEqualTo(5);
    }

    @Test
    void theGatewayDelaysEachRepeatByOneMorePeriod() throws Exception {
        int port = SecuredNode.socketOf(
                        server.node.address(ListenerProtocol.STOMP).orElseThrow())
                .getPort();
        try (StompClient stomp = new StompClient(port)) {
            stomp.connect("1.2", "login:ada", "passcode:" + SecuredNode.PASSWORD);
            stomp.send(queue, "a", PERIOD + ":20", REPEAT + ":2", "expires:" + (System.currentTimeMillis() + LIFE_MS));
        }

        List<Message> received = take("corduroy", queue, 3);
        Message first = received.get(0);
        assertThat(idsOf(received)).hasSize(3);
        assertThat(first.getJMSDeliveryTime() - first.getJMSTimestamp()).isEqualTo(20);
        assertThat(received.get(2).getJMSDeliveryTime()).isEqualTo(first.getJMSDeliveryTime() + 40);
        assertThat(received.get(2).getJMSExpiration()).isEqualTo(first.getJMSExpiration() + 40);
    }

    /** Separate sends would stop at the limit, which a commit can exceed. */
    private void checkAllOrNone(Session session) throws JMSException {
        send(session, queue, "below the limit", Map.of(PERIOD, 0, REPEAT, 49));
        send(session, queue, "across the limit", Map.of(PERIOD, 0, REPEAT, 100));

        assertThatThrownBy(() -> send(session, queue, "beyond the limit", Map.of(PERIOD, 0, REPEAT, 5)))
                .hasMessageContaining("max-messages");

        take("corduroy", queue, 50 + 101);
    }

    @ParameterizedTest
    @ValueSource(strings = {"corduroy", "openwire", "amqp"})
    void aQueueGetsAllRepeatsOrNone(String client) throws JMSException {
        checkAllOrNone(connect(client).createSession());
    }

    @Test
    void aFailoverClientAlsoStoresAllOrNone() throws JMSException {
        String url = "failover:(tcp://"
                + server.node.address(ListenerProtocol.OPENWIRE).orElseThrow() + ")?jms.watchTopicAdvisories=false";
        try (Connection connection = new ActiveMQConnectionFactory(url).createConnection("ada", SecuredNode.PASSWORD)) {
            checkAllOrNone(connection.createSession());
        }
    }

    @Test
    void aForeignMessageKeepsTheHeadersOfTheFirstDelivery() throws JMSException {
        Session session = connect("corduroy").createSession();
        Message foreign = connect("amqp").createSession().createTextMessage("a");
        foreign.setIntProperty(PERIOD, 1);
        foreign.setIntProperty(REPEAT, 2);

        session.createProducer(session.createQueue(queue)).send(foreign);

        assertThat(take("corduroy", queue, 3).get(0).getJMSMessageID()).isEqualTo(foreign.getJMSMessageID());
    }

    @ParameterizedTest
    @ValueSource(strings = {"corduroy", "openwire", "amqp"})
    void repeatsBelongToTheSessionsTransaction(String client) throws JMSException {
        Session session = connect(client).createSession(Session.SESSION_TRANSACTED);

        send(session, queue, "undone", Map.of(PERIOD, 0, REPEAT, 5));
        session.rollback();
        send(session, queue, "x".repeat(1_500_000), Map.of(PERIOD, 0, REPEAT, 2));
        session.commit();

        assertThat(take(client, queue, 3))
                .allSatisfy(message ->
                        assertThat(message.getBody(String.class).length()).isEqualTo(1_500_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"?routing=true", "openwire"})
    void eachMemberOfACompositeGetsTheRepeats(String client) throws JMSException {
        Session session = (client.equals("openwire") ? connect(client) : server.connect("ada", client)).createSession();
        String both = queue + "," + queue + "2";

        send(session, both, "a", Map.of(PERIOD, 1, REPEAT, 2));

        assertThatThrownBy(() -> send(session, both, "b", Map.of(PERIOD, 1, REPEAT, 51)))
                .hasMessageContaining("at most 100");
        assertThat(idsOf(take("corduroy", queue, 3))).hasSize(3);
        assertThat(idsOf(take("corduroy", queue + "2", 3))).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"corduroy", "openwire", "amqp"})
    void withoutADelayOrPeriodNothingRepeats(String client) throws JMSException {
        send(connect(client).createSession(), queue, "a", Map.of(REPEAT, 3));

        take(client, queue, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"corduroy", "openwire", "amqp"})
    void whatCannotBeStoredIsRefusedByName(String client) throws JMSException {
        Session session = connect(client).createSession();
        Map<Map<String, ?>, String> refusals = Map.of(
                Map.of(PERIOD, 1, REPEAT, 101),
                REPEAT + " is 101, expected 0 to 100",
                Map.of(PERIOD, 1, REPEAT, -1),
                REPEAT,
                Map.of(PERIOD, -1, REPEAT, 1),
                PERIOD,
                Map.of(PERIOD, 1, REPEAT, 1, "_AMQ_DUPL_ID", "x"),
                "duplicate ID",
                Map.of("AMQ_SCHEDULED_CRON", "* * * * *", REPEAT, 1),
                "AMQ_SCHEDULED_CRON");

        refusals.forEach((properties, text) ->
                assertThatThrownBy(() -> send(session, queue, "a", properties)).hasMessageContaining(text));

        take(client, queue, 0);
    }
}
