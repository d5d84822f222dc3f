package io.corduroy.cli.transfer;

import io.corduroy.harness.StompClient;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.jspecify.annotations.NullMarked;

/** Generated queues, topics and subscribers. It fills a broker over every protocol, and reads one as the applications would. */
@NullMarked
final class Estate {
    static final long DELAY_MS = 30 * 86_400_000L;

    /** @param name empty for a queue */
    record Reader(String destination, String clientId, String name, boolean shared, String selector, boolean noLocal) {
        boolean isQueue() {
            return name.isEmpty();
        }

        Connection connect(ConnectionFactory factory) throws JMSException {
            Connection connection = factory.createConnection();
            if (!clientId.isEmpty()) {
                connection.setClientID(clientId);
            }
            connection.start();
            return connection;
        }

        MessageConsumer open(Session session) throws JMSException {
            if (isQueue()) {
                return session.createConsumer(session.createQueue(destination));
            }
            Topic topic = session.createTopic(destination);
            String text = selector.isEmpty() ? null : selector;
            return shared
                    ? session.createSharedDurableConsumer(topic, name, text)
                    : session.createDurableSubscriber(topic, name, text, noLocal);
        }
    }

    final List<Reader> readers = new ArrayList<>();
    private final List<String> topics = new ArrayList<>();

    /** @param subscribers how many each topic has at most */
    Estate(String prefix, int queues, int topicCount, int subscribers, boolean withShared) {
        for (int i = 0; i < queues; i++) {
            readers.add(new Reader(prefix + ".q" + i, "", "", false, "", false));
        }
        for (int i = 0; i < topicCount; i++) {
            String topic = prefix + ".t" + i;
            topics.add(topic);
            for (int s = i; s < i + subscribers; s++) {
                String suffix = prefix + "." + i + "." + s;
                readers.add(
                        switch (s % (withShared ? 5 : 3)) {
                            case 0 -> new Reader(topic, "app." + suffix, "plain", false, "", false);
                            case 1 ->
                                new Reader(
                                        topic, "app." + suffix, "selective", false, "n > 3 AND JMSPriority = 4", false);
                            case 2 -> new Reader(topic, "app." + suffix, "noLocal", false, "n <> 2", true);
                            case 3 -> new Reader(topic, "", "workers" + suffix, true, "n < 9", false);
                            default -> new Reader(topic, "app." + suffix, "shared", true, "", false);
                        });
            }
        }
    }

    void subscribe(ConnectionFactory factory) throws JMSException {
        for (Reader each : readers) {
            try (Connection connection = each.connect(factory)) {
                each.open(connection.createSession(false, Session.AUTO_ACKNOWLEDGE))
                        .close();
            }
        }
    }

    List<String> queues() {
        return readers.stream().filter(Reader::isQueue).map(Reader::destination).toList();
    }

    List<Destination> destinations(Session session) throws JMSException {
        List<Destination> all = new ArrayList<>();
        for (String name : queues()) {
            all.add(session.createQueue(name));
        }
        for (String name : topics) {
            all.add(session.createTopic(name));
        }
        return all;
    }

    /** Sends the messages with the numbers from one up to another to every destination. */
    void send(ConnectionFactory factory, int from, int to) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            List<Destination> all = destinations(session);
            for (Destination each : all) {
                MessageProducer producer = session.createProducer(each);
                for (int n = from; n < to; n++) {
                    Message message = bodyOf(session, n, each == all.get(0) || each == all.get(all.size() - 1));
                    message.setIntProperty("n", n);
                    message.setStringProperty("JMSXGroupID", "g" + n % 2);
                    message.setJMSCorrelationID("c" + n);
                    producer.send(message);
                }
                session.commit();
            }
        }
    }

    private static Message bodyOf(Session session, int n, boolean withLarge) throws JMSException {
        if (n % 4 == 1) {
            byte[] bytes = new byte[withLarge && n < 12 ? 1_200_000 : 20];
            new Random(n).nextBytes(bytes);
            BytesMessage message = session.createBytesMessage();
            message.writeBytes(bytes);
            return message;
        }
        if (n % 4 == 2) {
            MapMessage message = session.createMapMessage();
            message.setLong("number", n);
            return message;
        }
        return session.createTextMessage("Grüße " + n);
    }

    /** Fills a broker over its own protocol, AMQP and STOMP, and Artemis also over OpenWire. */
    void fill(OtherBroker broker) throws Exception {
        subscribe(broker.factory(broker.url));
        send(broker.factory(broker.url), 0, 4);
        send(new JmsConnectionFactory("amqp://127.0.0.1:" + broker.amqpPort()), 4, 8);
        send(new org.apache.activemq.ActiveMQConnectionFactory(broker.url + "?jms.watchTopicAdvisories=false"), 8, 12);
        try (StompClient stomp = new StompClient(broker.stompPort()).connect("1.2")) {
            for (String each : Stream.concat(
                            queues().stream().map("/queue/"::concat),
                            topics.stream().map("/topic/"::concat))
                    .toList()) {
                stomp.send(each, "over STOMP", "persistent:true");
            }
        }
    }

    /**
     * Consumes everything, and describes it by reader. It ends each with a message of its own, which every selector takes, and so needs no timeout.
     */
    Map<Reader, List<String>> read(ConnectionFactory factory) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            for (Destination each : destinations(session)) {
                Message end = session.createTextMessage("end");
                end.setIntProperty("n", 5);
                end.setJMSType("end");
                session.createProducer(each).send(end);
            }
            session.commit();
        }
        Map<Reader, List<String>> all = new LinkedHashMap<>();
        for (Reader each : readers) {
            try (Connection connection = each.connect(factory)) {
                Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
                MessageConsumer consumer = each.open(session);
                List<String> seen = new ArrayList<>();
                for (Message next = receive(consumer, each);
                        !"end".equals(next.getJMSType());
                        next = receive(consumer, each)) {
                    seen.add(describe(next));
                    if (seen.size() % 100 == 0) { // Classic stalls in a transaction that exceeds its page
                        session.commit();
                    }
                }
                session.commit();
                all.put(each, seen);
            }
        }
        return all;
    }

    private static Message receive(MessageConsumer consumer, Reader reader) throws JMSException {
        return Objects.requireNonNull(consumer.receive(60_000), () -> "the last message of " + reader);
    }

    private static String describe(Message message) throws JMSException {
        Object body = message instanceof TextMessage text
                ? text.getText()
                : message instanceof MapMessage map ? map.getObject("number") : "";
        if (message instanceof BytesMessage bytes) {
            byte[] all = new byte[(int) bytes.getBodyLength()];
            bytes.readBytes(all);
            body = all.length + " bytes " + Arrays.hashCode(all);
        }
        Destination destination = message.getJMSDestination();
        return Arrays.asList(
                        message.getObjectProperty("n"),
                        body,
                        message.getStringProperty("JMSXGroupID"),
                        message.getJMSCorrelationID(),
                        message.getJMSPriority(),
                        message.getJMSDeliveryMode(),
                        message.getJMSRedelivered(),
                        destination instanceof Topic topic
                                ? topic.getTopicName()
                                : ((Queue) destination).getQueueName())
                .toString();
    }
}
