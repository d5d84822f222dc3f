package io.corduroy.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.util.HashMap;
import java.util.Map;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.command.XATransactionId;
import org.apache.qpid.jms.JmsConnectionFactory;

/** Leaves what OpenWire, AMQP, STOMP and Kafka clients store, and checks it later. Does nothing for a release without them. */
final class GatewayWorkload {
    private static final long TIMEOUT_MS = 60_000;

    private final String name;
    private final boolean applies;
    private final boolean storesMembers;
    private final KafkaBatchWorkload batches;
    private final KafkaTransactionWorkload transactions;
    private final Map<String, String> messageIds = new HashMap<>();

    GatewayWorkload(String name, Release release) {
        this.name = "gateway-" + name;
        this.applies = release.hasGateway();
        this.storesMembers = release.level() >= 5;
        this.batches = new KafkaBatchWorkload(this.name + "-batches", release);
        this.transactions = new KafkaTransactionWorkload(this.name + "-transactions");
    }

    void write(Listeners server) throws Exception {
        if (!applies) {
            return;
        }
        write(name + ".openwire", classic(server));
        write(name + ".amqp", qpid(server));
        KafkaClients kafka = new KafkaClients(server.kafka());
        batches.write(kafka);
        transactions.write(kafka);
        if (storesMembers) {
            new KafkaGroupWorkload(name + "-kafka", kafka).write();
        }
        try (StompClient client = new StompClient(server.stomp())) {
            client.connect("1.2");
            client.send("/queue/" + name, "text", "persistent:true", "content-type:text/plain", "order-kind:rush");
            client.request("DISCONNECT");
        }
        try (XAConnection connection = classic(server).createXAConnection()) {
            XASession session = connection.createXASession();
            session.getXAResource().start(branch(), XAResource.TMNOFLAGS);
            session.createProducer(session.createQueue(name + ".xa")).send(session.createTextMessage("in doubt"));
            session.getXAResource().end(branch(), XAResource.TMSUCCESS);
            session.getXAResource().prepare(branch());
        }
    }

    private void write(String client, ConnectionFactory factory) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            connection.setClientID(client);
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            subscribe(session, client).close();
            for (int number = 1; number <= 2; number++) {
                MapMessage message = session.createMapMessage();
                message.setLong("amount", 7);
                message.setIntProperty("number", number);
                message.setJMSCorrelationID("order");
                message.setJMSReplyTo(session.createQueue("replies"));
                session.createProducer(session.createTopic(client)).send(message);
                messageIds.put(client, message.getJMSMessageID());
            }
        }
    }

    void check(Listeners server) throws Exception {
        checkRestored(server);
        if (storesMembers) {
            new KafkaGroupWorkload(name + "-kafka", new KafkaClients(server.kafka())).check();
        }
    }

    /** A restore keeps everything but the members of groups. */
    void checkRestored(Listeners server) throws Exception {
        if (!applies) {
            return;
        }
        check(name + ".openwire", classic(server));
        check(name + ".amqp", qpid(server));
        KafkaClients kafka = new KafkaClients(server.kafka());
        batches.check(kafka);
        transactions.check(kafka);
        try (StompClient client = new StompClient(server.stomp())) {
            client.connect("1.2").subscribe("/queue/" + name);
            StompClient.Frame frame = client.read();
            assertThat(frame.text()).isEqualTo("text");
            assertThat(frame.headers())
                    .containsEntry("content-type", "text/plain")
                    .containsEntry("order-kind", "rush");
            client.request("DISCONNECT");
        }
        try (XAConnection connection = classic(server).createXAConnection()) {
            connection.createXASession().getXAResource().commit(branch(), false);
        }
        try (Connection connection = qpid(server).createConnection()) {
            connection.start();
            Session session = connection.createSession();
            Message decided =
                    session.createConsumer(session.createQueue(name + ".xa")).receive(TIMEOUT_MS);
            assertThat(decided.getBody(String.class)).isEqualTo("in doubt");
        }
    }

    private void check(String client, ConnectionFactory factory) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            connection.setClientID(client);
            connection.start();
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            MapMessage message = (MapMessage) subscribe(session, client).receive(TIMEOUT_MS);
            assertThat(message).as(client).isNotNull();
            assertThat(message.getJMSMessageID()).isEqualTo(messageIds.get(client));
            assertThat(message.getObject("amount")).isEqualTo(7L);
            assertThat(message.getObjectProperty("number")).isEqualTo(2);
            assertThat(message.getJMSCorrelationID()).isEqualTo("order");
            assertThat(message.getJMSReplyTo()).isEqualTo(session.createQueue("replies"));
        }
    }

    private static MessageConsumer subscribe(Session session, String topic) throws JMSException {
        return session.createDurableSubscriber(session.createTopic(topic), "even", "number % 2 = 0", false);
    }

    /** With failover, the message IDs are also stored to detect resends. */
    private static ActiveMQXAConnectionFactory classic(Listeners server) {
        return new ActiveMQXAConnectionFactory("failover:(tcp://127.0.0.1:" + server.openWire()
                + ")?maxReconnectAttempts=10&jms.xaAckMode=" + Session.AUTO_ACKNOWLEDGE);
    }

    private static ConnectionFactory qpid(Listeners server) {
        return new JmsConnectionFactory("amqp://127.0.0.1:" + server.amqp() + "?jms.validateSelector=false");
    }

    private Xid branch() {
        XATransactionId id = new XATransactionId();
        id.setFormatId(1);
        id.setGlobalTransactionId(name.getBytes(UTF_8));
        id.setBranchQualifier(new byte[] {1});
        return id;
    }
}
