package io.corduroy.faults.cluster;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.destination.Origin;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.NewPartitions;

/** Operations that span partitions, each with what an application sees before and after it. */
final class OperationCases {
    private static final int MESSAGES = 24;
    /** Several steps of a move, and several batches of a transfer. */
    private static final int BACKLOG = 1_500;

    private static final int LIMIT = 10;
    private static final String QUEUE_PARTITIONS = "6";
    private static final String ALL = String.valueOf(MESSAGES);
    private static final String MISSING = "missing";
    private static final int RECEIVE_MS = 300;

    /** Prepares the destinations of a case. */
    interface Kind {
        Case setUp(OperationCases on) throws Exception;
    }

    /** Looks at the destinations of a case, without changing them for the next look. */
    interface Look {
        String at(OperationCases on) throws JMSException;
    }

    /** Sends the request under test. A refusal is an exception with an error code other than {@code INTERNAL}. */
    interface Request {
        void send() throws JMSException, InterruptedException;
    }

    /** @param between the states in which an operation that is not atomic may stop */
    record Case(
            String name,
            String operation,
            Request request,
            String before,
            String after,
            Predicate<String> between,
            Look look) {}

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
            OperationCases::deleteRetainingQueue,
            on -> on.unsubscribe(false),
            on -> on.unsubscribe(true),
            on -> on.replaceSubscription(false),
            on -> on.replaceSubscription(true),
            on -> on.moveFromOnePartition(AdminVerb.MESSAGE_MOVE),
            on -> on.moveFromOnePartition(AdminVerb.MESSAGE_RETRY),
            OperationCases::deleteKafkaTopic,
            OperationCases::createKafkaPartitions,
            OperationCases::deleteKafkaTopic,
            OperationCases::createKafkaPartitions);

    private final Connection connection;
    private final String kafka;
    private final String name;

    OperationCases(Connection connection, String kafka, String name) {
        this.connection = connection;
        this.kafka = kafka;
        this.name = name;
    }

    private Case deleteStream() throws JMSException {
        createStream(QUEUE_PARTITIONS);
        send(false);
        return of(AdminVerb.TOPIC_DELETE, Map.of("unread", "true"), ALL, MISSING, OperationCases::records);
    }

    private Case deleteKafkaTopic() throws Exception {
        createStream(QUEUE_PARTITIONS);
        send(false);
        Request request = new KafkaOperator(
                kafka, admin -> admin.deleteTopics(List.of(name)).all());
        return atomic("DeleteTopics", request, ALL, MISSING, OperationCases::records);
    }

    private Case createKafkaPartitions() throws Exception {
        createStream("3");
        send(false);
        Request request = new KafkaOperator(
                kafka,
                admin -> admin.createPartitions(
                                Map.of(name, NewPartitions.increaseTo(Integer.parseInt(QUEUE_PARTITIONS))))
                        .all());
        return atomic(
                "CreatePartitions",
                request,
                "3 " + ALL,
                QUEUE_PARTITIONS + " " + ALL,
                on -> on.sum(AdminVerb.TOPIC_STAT, "partitions") + " " + on.records());
    }

    private String records() throws JMSException {
        return ifListed(AdminVerb.TOPIC_LIST, name, present -> sum(AdminVerb.STREAM_OFFSETS, "end-offset"));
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
        return command(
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
        String argument = VerbSpec.of(AdminVerb.QUEUE_FORK).required().get(1).key();
        return of(AdminVerb.QUEUE_FORK, Map.of(argument, target), MISSING, ALL, on -> on.depth(target));
    }

    private Case createSubscription() throws JMSException {
        createStream(QUEUE_PARTITIONS);
        return command(
                AdminVerb.SUBSCRIPTION_CREATE,
                subscription(),
                "0",
                QUEUE_PARTITIONS,
                on -> String.valueOf(
                        on.run(AdminVerb.STREAM_LAG, named(Map.of())).size()));
    }

    private Case deleteSubscription() throws JMSException {
        createStream(QUEUE_PARTITIONS);
        run(AdminVerb.SUBSCRIPTION_CREATE, subscription());
        send(false);
        return command(AdminVerb.SUBSCRIPTION_DELETE, subscription(), ALL, "0", on -> on.subscribe(name));
    }

    private Case unsubscribe(boolean wildcard) throws JMSException {
        OperationCases stream = new OperationCases(connection, kafka, name + ".stream");
        String topic = wildcard ? name + ".*" : stream.name;
        stream.createStream(QUEUE_PARTITIONS);
        subscribe(topic);
        stream.send(false);
        Session session = connection.createSession();
        return atomic("unsubscribe", () -> session.unsubscribe(name), ALL, "0", on -> on.subscribe(topic));
    }

    private Case replaceSubscription(boolean byTopic) throws JMSException {
        createStream(QUEUE_PARTITIONS);
        subscribe(name);
        send(false);
        Session session = connection.createSession();
        return atomic(
                "replace a subscription",
                () -> session.createSharedDurableConsumer(
                        session.createTopic(byTopic ? name + ".other" : name), name, byTopic ? null : "urgent"),
                ALL,
                "0",
                on -> String.valueOf(on.run(AdminVerb.SUBSCRIPTION_LIST, Map.of("topic", name)).stream()
                        .mapToLong(row -> Long.parseLong(row.getOrDefault("messages", "")))
                        .sum()));
    }

    /** Returns how many messages the subscription has. */
    private String subscribe(String topic) throws JMSException {
        try (Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE)) {
            return String.valueOf(receive(session.createSharedDurableConsumer(session.createTopic(topic), name))
                    .size());
        }
    }

    /** These may stop partway, but each message is then in exactly one of the queues. */
    private Case moveFromOnePartition(AdminVerb verb) throws JMSException {
        String target = name + ".target";
        for (String queue : List.of(name, target)) {
            run(AdminVerb.QUEUE_CREATE, Map.of("name", queue, "max-deliveries", "unlimited", "redelivery-delay", "0"));
        }
        try (Session session = connection.createSession(Session.SESSION_TRANSACTED)) {
            MessageProducer producer = session.createProducer(session.createQueue(name));
            for (int i = 0; i < BACKLOG; i++) {
                Message message = session.createMessage();
                message.setStringProperty(Origin.DESTINATION_PROPERTY, "queue://" + target);
                producer.send(message);
            }
            session.commit();
        }
        Map<String, String> arguments =
                verb == AdminVerb.MESSAGE_MOVE ? Map.of("from", name, "to", target) : named(Map.of());
        String whole = " of " + BACKLOG + ", " + BACKLOG + " distinct";
        return new Case(
                name,
                verb.key() + " from one partition",
                () -> run(verb, arguments),
                0 + whole,
                BACKLOG + whole,
                seen -> seen.endsWith(whole),
                on -> {
                    List<String> ids = on.messagesOf(target);
                    int moved = ids.size();
                    ids.addAll(on.messagesOf(name));
                    return moved + " of " + ids.size() + ", " + Set.copyOf(ids).size() + " distinct";
                });
    }

    private Case widen() throws JMSException {
        createStream("3");
        return of(
                AdminVerb.TOPIC_ALTER,
                Map.of("partitions", QUEUE_PARTITIONS, "max-deliveries", "7"),
                "3 unlimited",
                QUEUE_PARTITIONS + " 7",
                on -> {
                    Map<String, String> row =
                            on.run(AdminVerb.TOPIC_STAT, named(Map.of())).get(0);
                    return row.get("partitions") + " " + row.get("max-deliveries");
                });
    }

    private Case createQueue() {
        return of(
                AdminVerb.QUEUE_CREATE,
                Map.of("partitions", QUEUE_PARTITIONS),
                MISSING,
                QUEUE_PARTITIONS,
                OperationCases::partitions);
    }

    private Case repartition() throws JMSException {
        run(AdminVerb.QUEUE_CREATE, named(Map.of("partitions", "3")));
        return of(
                AdminVerb.QUEUE_ALTER,
                Map.of("partitions", QUEUE_PARTITIONS),
                "3",
                QUEUE_PARTITIONS,
                OperationCases::partitions);
    }

    private Case of(AdminVerb verb, Map<String, String> arguments, String before, String after, Look look) {
        return command(verb, named(arguments), before, after, look);
    }

    private Case command(AdminVerb verb, Map<String, String> arguments, String before, String after, Look look) {
        return atomic(verb.key(), () -> run(verb, arguments), before, after, look);
    }

    private Case atomic(String operation, Request request, String before, String after, Look look) {
        return new Case(name, operation, request, before, after, seen -> false, look);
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

    private void createStream(String queuePartitions) throws JMSException {
        run(
                AdminVerb.TOPIC_CREATE,
                named(Map.of("stream", "true", "partitions", queuePartitions, "max-deliveries", "unlimited")));
    }

    private void fillQueue(Map<String, String> settings) throws JMSException {
        Map<String, String> all = named(settings);
        all.putAll(Map.of("partitions", QUEUE_PARTITIONS, "max-deliveries", "unlimited", "redelivery-delay", "0"));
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

    /** The groups distribute the messages over the shares. */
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
        return ifListed(
                AdminVerb.QUEUE_LIST,
                queue,
                present -> String.valueOf(messagesOf(queue).size()));
    }

    private List<String> messagesOf(String queue) throws JMSException {
        try (Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE)) {
            return receive(session.createConsumer(session.createQueue(queue)));
        }
    }

    /** The last call asks every partition, so the count does not depend on speed. */
    private static List<String> receive(MessageConsumer consumer) throws JMSException {
        List<String> ids = new ArrayList<>();
        Message next;
        while ((next = consumer.receive(RECEIVE_MS)) != null || (next = consumer.receiveNoWait()) != null) {
            ids.add(next.getJMSMessageID());
        }
        return ids;
    }
}
