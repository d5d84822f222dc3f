package io.corduroy.endurance;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.activemq.ActiveMQSslConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;

/**
 * Uses a lasting queue, and a new destination in each round. Every other round has a new connection. The others share
 * one, so that state which a node keeps until a connection closes shows as a leak.
 */
final class JmsApplication implements Application {
    private static final int RECEIVE_MS = 30_000;

    private final String name;
    private final Ledger ledger;
    private final Callable<ConnectionFactory> factories;
    private final Connection lasting;

    private JmsApplication(String name, Ledger ledger, Callable<ConnectionFactory> factories) throws Exception {
        this.name = name;
        this.ledger = ledger;
        this.factories = factories;
        lasting = connect(name);
    }

    static Application corduroy(SecuredCluster cluster, Ledger ledger) throws Exception {
        return new JmsApplication("corduroy", ledger, () -> new CorduroyConnectionFactory(cluster.url()));
    }

    static Application openWire(SecuredCluster cluster, Ledger ledger) throws Exception {
        return new JmsApplication("openwire", ledger, () -> {
            ActiveMQSslConnectionFactory factory = new ActiveMQSslConnectionFactory(
                    "failover:(" + cluster.addresses("ssl://", "openwire") + ")?maxReconnectDelay=1000");
            factory.setTrustStore(cluster.keyStore().toString());
            factory.setTrustStorePassword(SecuredCluster.PASSWORD);
            factory.setCheckForDuplicates(false); // or the client makes dead letters of some redeliveries
            factory.getRedeliveryPolicy().setMaximumRedeliveries(-1);
            return factory;
        });
    }

    static Application amqp(SecuredCluster cluster, Ledger ledger) throws Exception {
        return new JmsApplication("amqp", ledger, () -> {
            JmsConnectionFactory factory = new JmsConnectionFactory("failover:(" + cluster.addresses("amqps://", "amqp")
                    + ")?failover.randomize=true&failover.maxReconnectDelay=1000");
            factory.setSslContext(cluster.tls());
            return factory;
        });
    }

    private Connection connect(String clientId) throws Exception {
        Connection connection = factories.call().createConnection(SecuredCluster.USER, SecuredCluster.PASSWORD);
        try {
            connection.setClientID(clientId);
            connection.start();
            return connection;
        } catch (JMSException e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void round(int number) throws Exception {
        if (number % 2 == 0) {
            work(lasting, number);
        } else {
            try (Connection connection = connect(name + number)) {
                work(connection, number);
            }
        }
    }

    private void work(Connection connection, int number) throws Exception {
        send(connection, number);
        consume(connection);
        try (Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE)) {
            String scratch = SCRATCH + name + number;
            switch (number % 3) {
                case 0 -> {
                    Queue queue = session.createQueue(scratch);
                    echo(session, queue, session.createConsumer(queue, "JMSPriority < " + (10 + number)));
                }
                case 1 -> {
                    Topic topic = session.createTopic(scratch);
                    echo(session, topic, session.createDurableSubscriber(topic, scratch));
                }
                default -> {
                    TemporaryQueue queue = session.createTemporaryQueue();
                    echo(session, queue, session.createConsumer(queue));
                    queue.delete();
                }
            }
        }
    }

    /** Of five rounds, two commit a transaction, one rolls it back and two have none. */
    private void send(Connection connection, int number) throws Exception {
        boolean transacted = number % 5 < 3;
        boolean commits = number % 5 < 2;
        try (Session session = connection.createSession(transacted, Session.AUTO_ACKNOWLEDGE)) {
            MessageProducer producer = session.createProducer(session.createQueue(name));
            Ledger.Sending sending = bodies -> {
                for (String body : bodies) {
                    producer.send(session.createTextMessage(body));
                }
                if (commits) {
                    session.commit();
                } else if (transacted) {
                    session.rollback();
                }
            };
            if (transacted) {
                ledger.sendInTransaction(name, commits, sending);
            } else {
                ledger.send(name, sending);
            }
        }
    }

    private void consume(Connection connection) throws JMSException {
        try (Session session = connection.createSession(true, Session.SESSION_TRANSACTED)) {
            MessageConsumer consumer = session.createConsumer(session.createQueue(name));
            List<String> bodies = new ArrayList<>();
            while (consumer.receive(500) instanceof TextMessage message) {
                bodies.add(message.getText());
            }
            bodies.forEach(ledger::received);
            session.commit();
            bodies.forEach(ledger::acknowledged);
        }
    }

    private static void echo(Session session, Destination destination, MessageConsumer consumer) throws JMSException {
        try (consumer) {
            session.createProducer(destination).send(session.createTextMessage("echo"));
            if (consumer.receive(RECEIVE_MS) == null) {
                throw new JMSException("no message from " + destination);
            }
        }
    }

    @Override
    public void catchUp() throws JMSException {
        consume(lasting);
    }

    @Override
    public void close() throws JMSException {
        lasting.close();
    }
}
