package io.corduroy.faults.cluster;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Operations that span partitions, each with what an application sees before and after it. */
final class OperationCases {
    private static final int MESSAGES = 24;
    private static final int LIMIT = 10;
    private static final String SHARES = "6";
    private static final String ALL = String.valueOf(MESSAGES);
    private static final String MISSING = "missing";
    private static final int RECEIVE_MS = 300;

    /** Prepares the destinations of a case. */
    interface Kind {
        Case setUp(OperationCases on) throws JMSException;
    }

    /** Looks at the destinations of a case, without changing them for the next look. */
    interface Look {
        String at(OperationCases on) throws JMSException;
    }

    record Case(String name, AdminVerb verb, Map<String, String> arguments, String before, String after, Look look) {}

    static final List<Kind> KINDS = List.of(
            OperationCases::deleteStream,
            OperationCases::deleteQueue,
            OperationCases::pause,
            on -> on.purge(Map.of(), 0),
            OperationCases::deleteStream,
            on -> on.purge(Map.of("limit", String.valueOf(LIMIT)), MESSAGES - LIMIT),
            OperationCases::move,
            OperationCases::rewind,
            OperationCases::fork,
            OperationCases::deleteQueue,
            OperationCases::createSubscription,
            OperationCases::deleteSubscription,
            OperationCases::widen,
            OperationCases::createQueue,
            OperationCases::repartition,
            OperationCases::deleteRetainingQueue);

    private final Connection connection;
    private final String name;

    OperationCases(Connection connection, String name) {
        this.connection = connection;
        this.name = name;
    }

    private Case deleteStream() throws JMSException {
        createStream(SHARES);
        send(false);
        return of(
                AdminVerb.TOPIC_DELETE,
                Map.of(),
                ALL,
                MISSING,
                on -> on.ifListed(
                        AdminVerb.TOPIC_LIST, name, present -> on.sum(AdminVerb.STREAM_OFFSETS, "end-offset")));
    }

    private Case deleteQueue() throws JMSException {
        fillQueue(Map.of());
        return of(AdminVerb.QUEUE_DELETE, Map.of("force", "true"), ALL, MISSING, on -> on.depth(name));
    }

    private Case deleteRetainingQueue() throws JMSException {
        fillAndConsume();
        return of(
                AdminVerb.QUEUE_DELETE,
                Map.of(),
                ALL,
                MISSING,
                on -> on.ifListed(AdminVerb.QUEUE_LIST, name, present -> on.sum(AdminVerb.QUEUE_STAT, "retained")));
    }

    private Case pause() throws JMSException {
        fillQueue(Map.of());
        return of(AdminVerb.QUEUE_PAUSE, Map.of(), ALL, "0", on -> on.depth(name));
    }

    private Case purge(Map<String, String> arguments, int left) throws JMSException {
        fillQueue(Map.of());
        return of(AdminVerb.MESSAGE_PURGE, arguments, ALL, String.valueOf(left), on -> on.depth(name));
    }

    private Case move() throws JMSException {
        fillQueue(Map.of());
        String target = name + ".target";
        run(AdminVerb.QUEUE_CREATE, Map.of("name", target, "partitions", "2"));
        return new Case(
                name,
                AdminVerb.MESSAGE_MOVE,
                Map.of("from", name, "to", target),
                ALL + "+0",
                "0+" + ALL,
                on -> on.depth(name) + "+" + on.depth(target));
    }

    private Case rewind() throws JMSException {
        fillAndConsume();
        return of(AdminVerb.QUEUE_REWIND, Map.of("to", "earliest"), "0", ALL, on -> on.depth(name));
    }

    private Case fork() throws JMSException {
        fillQueue(Map.of());
        String target = name + ".fork";
        String argument = AdminVerb.QUEUE_FORK.required().get(1).key();
        return of(AdminVerb.QUEUE_FORK, Map.of(argument, target), MISSING, ALL, on -> on.depth(target));
    }

    private Case createSubscription() throws JMSException {
        createStream(SHARES);
        return new Case(
                name,
                AdminVerb.SUBSCRIPTION_CREATE,
                subscription(),
                "0",
                SHARES,
                on -> String.valueOf(
                        on.run(AdminVerb.STREAM_LAG, named(Map.of())).size()));
    }

    private Case deleteSubscription() throws JMSException {
        createStream(SHARES);
        run(AdminVerb.SUBSCRIPTION_CREATE, subscription());
        send(false);
        return new Case(name, AdminVerb.SUBSCRIPTION_DELETE, subscription(), ALL, "0", on -> {
            try (Session session = on.connection.createSession(Session.CLIENT_ACKNOWLEDGE)) {
                return receive(session.createSharedDurableConsumer(session.createTopic(name), name));
            }
        });
    }

    private Case widen() throws JMSException {
        createStream("3");
        return of(
                AdminVerb.TOPIC_ALTER,
                Map.of("partitions", SHARES, "max-deliveries", "7"),
                "3 unlimited",
                SHARES + " 7",
                on -> {
                    Map<String, String> row =
                            on.run(AdminVerb.TOPIC_STAT, named(Map.of())).get(0);
                    return row.get("partitions") + " " + row.get("max-deliveries");
                });
    }

    private Case createQueue() {
        return of(AdminVerb.QUEUE_CREATE, Map.of("partitions", SHARES), MISSING, SHARES, OperationCases::partitions);
    }

    private Case repartition() throws JMSException {
        run(AdminVerb.QUEUE_CREATE, named(Map.of("partitions", "3")));
        return of(AdminVerb.QUEUE_ALTER, Map.of("partitions", SHARES), "3", SHARES, OperationCases::partitions);
    }

    private Case of(AdminVerb verb, Map<String, String> arguments, String before, String after, Look look) {
        return new Case(name, verb, named(arguments), before, after, look);
    }

    private Map<String, String> named(Map<String, String> arguments) {
        Map<String, String> all = new HashMap<>(arguments);
        all.put("name", name);
        return all;
    }

    private Map<String, String> subscription() {
        return Map.of("topic", name, "subscription", name, "shared", "true");
    }

    private List<Map<String, String>> run(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        return ((AdminConnection) connection).administer(verb, arguments);
    }

    private void createStream(String shares) throws JMSException {
        run(
                AdminVerb.TOPIC_CREATE,
                named(Map.of("stream", "true", "partitions", shares, "max-deliveries", "unlimited")));
    }

    private void fillQueue(Map<String, String> settings) throws JMSException {
        Map<String, String> all = named(settings);
        all.putAll(Map.of("partitions", SHARES, "max-deliveries", "unlimited", "redelivery-delay", "0"));
        run(AdminVerb.QUEUE_CREATE, all);
        send(true);
    }

    private void fillAndConsume() throws JMSException {
        fillQueue(Map.of("retention-time", "1h"));
        try (Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE)) {
            MessageConsumer consumer = session.createConsumer(session.createQueue(name));
            for (int i = 0; i < MESSAGES; i++) {
                consumer.receive();
            }
        }
    }

    /** The groups spread the messages over the shares. */
    private void send(boolean queue) throws JMSException {
        try (Session session = connection.createSession(Session.SESSION_TRANSACTED)) {
            Destination destination = queue ? session.createQueue(name) : session.createTopic(name);
            MessageProducer producer = session.createProducer(destination);
            for (int i = 0; i < MESSAGES; i++) {
                Message message = session.createMessage();
                message.setStringProperty("JMSXGroupID", "group-" + i);
                producer.send(message);
            }
            session.commit();
        }
    }

    private String partitions() throws JMSException {
        return ifListed(AdminVerb.QUEUE_LIST, name, present -> sum(AdminVerb.QUEUE_STAT, "partitions"));
    }

    private String sum(AdminVerb verb, String column) throws JMSException {
        return String.valueOf(run(verb, named(Map.of())).stream()
                .mapToLong(row -> Long.parseLong(row.getOrDefault(column, "")))
                .sum());
    }

    /** A listing shows a destination as long as any of its shares exists. */
    private String ifListed(AdminVerb list, String destination, Look look) throws JMSException {
        return run(list, Map.of("pattern", destination)).isEmpty() ? MISSING : look.at(this);
    }

    /** How many messages a consumer gets. */
    private String depth(String queue) throws JMSException {
        return ifListed(AdminVerb.QUEUE_LIST, queue, present -> {
            try (Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE)) {
                return receive(session.createConsumer(session.createQueue(queue)));
            }
        });
    }

    /** The last call asks every partition, so the count does not depend on speed. */
    private static String receive(MessageConsumer consumer) throws JMSException {
        int count = 0;
        while (consumer.receive(RECEIVE_MS) != null || consumer.receiveNoWait() != null) {
            count++;
        }
        return String.valueOf(count);
    }
}
