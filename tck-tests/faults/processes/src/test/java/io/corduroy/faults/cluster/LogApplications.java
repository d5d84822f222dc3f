package io.corduroy.faults.cluster;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The applications that use a stream, a wildcard subscription, rewinds and added partitions. */
final class LogApplications {
    private static final String PARTITION = "JMS_CORDUROY_Partition";
    private static final String OFFSET = "JMS_CORDUROY_Offset";
    private static final long PAUSE_MS = 50;
    private static final long TIMEOUT_MS = 20_000;

    private final Applications applications;
    private final String side;
    private final String url;
    private final String stream;
    private final Operator operator;
    private final Rewinder rewinder;
    private final List<StreamOffsets> offsets = List.of(new StreamOffsets(), new StreamOffsets());

    LogApplications(Applications applications, String side, String url) {
        this.applications = applications;
        this.side = side;
        this.url = url;
        stream = side + "events";
        operator = new Operator(url);
        rewinder = new Rewinder(side + "rewound-", operator);
    }

    /** Creates the stream and the subscriptions, and starts their applications. */
    void start() throws JMSException {
        operator.run(
                AdminVerb.TOPIC_CREATE, Map.of("name", stream, "stream", "true", "partitions", "" + offsets.size()));
        subscribe(
                side + "group",
                stream,
                message -> offsetsOf(message)
                        .onSeen(message.getLongProperty(OFFSET), message.getStringProperty(Sender.NAME)));
        subscribe(side + "wildcard", side + "news.>", message -> {});
        for (int partition = 0; partition < offsets.size(); partition++) {
            int number = partition;
            publish(stream + "-" + number, stream + "?stream.partition=" + number, number == 0);
            applications.start(
                    side + "tail-" + number,
                    Session.AUTO_ACKNOWLEDGE,
                    (connection, session, diary) -> read(session, number, Long.MAX_VALUE));
        }
        publish(side + "news", side + "news.plain", false);
        applications.start(side + "rewinder", Session.CLIENT_ACKNOWLEDGE, rewinder::run);
    }

    /** Starts to add partitions, and returns at once. */
    void grow(int total) {
        new Thread(() -> operator.grow(total), side + "grow").start();
    }

    /** Waits for an added partition, and uses a queue on it and a topic that the existing wildcard subscription matches. */
    void use(int partition) {
        operator.grow(partition);
        String queue = side + "placed-" + partition;
        operator.run(AdminVerb.QUEUE_CREATE, Map.of("name", queue, "layout", "" + partition));
        Sender sender = new Sender(applications, side + "to-" + queue, queue, PAUSE_MS);
        applications.startSender(sender.who(), Session.AUTO_ACKNOWLEDGE, sender::sendSingly);
        applications.start(side + "from-" + queue, Session.SESSION_TRANSACTED, new Receiver(queue)::commit);
        String topic = side + "news." + partition;
        operator.run(AdminVerb.TOPIC_CREATE, Map.of("name", topic, "stream", "true", "layout", "" + partition));
        publish(topic, topic, false);
    }

    private void subscribe(String name, String topic, Receiver.Observer observer) throws JMSException {
        Receiver.Source source = session -> session.createSharedDurableConsumer(session.createTopic(topic), name);
        try (Connection connection = new CorduroyConnectionFactory(url).createConnection()) {
            source.open(connection.createSession()).close();
        }
        applications.start(name, Session.CLIENT_ACKNOWLEDGE, new Receiver(source, observer)::acknowledge);
    }

    private void publish(String name, String topic, boolean transacted) {
        Sender sender = Sender.toTopic(applications, side + "to-" + name, topic, transacted ? 4 * PAUSE_MS : PAUSE_MS);
        applications.startSender(
                sender.who(),
                transacted ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE,
                transacted ? sender::sendTransactions : sender::sendSingly);
    }

    private StreamOffsets offsetsOf(Message message) throws JMSException {
        return offsets.get(message.getIntProperty(PARTITION));
    }

    /** Reads a stream partition from its start; returns how many messages arrived in time. */
    private long read(Session session, int partition, long most) throws JMSException {
        Topic topic = session.createTopic(stream + "?stream.start=earliest&stream.partition=" + partition);
        try (MessageConsumer reader = session.createConsumer(topic)) {
            for (long count = 0; count < most; count++) {
                Message message = reader.receive(TIMEOUT_MS);
                if (message == null) {
                    return count;
                }
                offsetsOf(message)
                        .onRead(count, message.getLongProperty(OFFSET), message.getStringProperty(Sender.NAME));
            }
            return most;
        }
    }

    /** Reads the whole stream again, and reports what the diaries do not show. */
    List<String> violations() throws JMSException {
        List<String> found = new ArrayList<>(rewinder.violations());
        try (Connection connection = new CorduroyConnectionFactory(url).createConnection()) {
            connection.start();
            for (int partition = 0; partition < offsets.size(); partition++) {
                long seen = offsets.get(partition).endOffset();
                long count = read(connection.createSession(), partition, seen);
                if (count < seen || seen == 0) {
                    found.add("partition " + partition + " of " + stream + " has " + count + " messages, and " + seen
                            + " were seen");
                }
                offsets.get(partition).violations().stream().limit(10).forEach(each -> found.add(stream + ": " + each));
            }
        }
        return found;
    }
}
