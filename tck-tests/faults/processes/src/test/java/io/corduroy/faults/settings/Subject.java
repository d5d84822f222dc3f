package io.corduroy.faults.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.DestinationType;
import io.corduroy.protocol.routing.TopicPattern;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The destination of one cell, as an application and an operator see it. */
final class Subject {
    final Cell cell;

    /** Begins the names of the destination and of those beside it. */
    final String base;

    /** Reads the current connection, which a restart replaces. */
    private final Supplier<Connection> connection;

    private @Nullable Destination temporary;

    /** Keeps the subscription of a temporary topic. It takes no message, because the connection does not prefetch. */
    private @Nullable Session keeper;

    private int sent;

    /** When {@link #send} was first called. */
    long firstSendNs;

    /** The delay of the route {@link Cell.Route#DELAY}. */
    long delayMs = 1;

    @FunctionalInterface
    interface Shape {
        void apply(Message message, MessageProducer producer) throws JMSException;
    }

    @FunctionalInterface
    interface Reading {
        void read(Session session, MessageConsumer consumer) throws Exception;
    }

    Subject(Cell cell, String base, Supplier<Connection> connection) {
        this.cell = cell;
        this.base = base;
        this.connection = connection;
    }

    boolean isQueue() {
        return cell.type() == DestinationType.QUEUE || cell.type() == DestinationType.TEMPORARY_QUEUE;
    }

    boolean isStream() {
        return cell.type() == DestinationType.STREAM;
    }

    /** Its name in commands. */
    String name() throws JMSException {
        if (temporary instanceof TemporaryQueue queue) {
            return queue.getQueueName();
        }
        if (temporary instanceof TemporaryTopic topic) {
            return topic.getTopicName();
        }
        return cell.type() == DestinationType.WILDCARD ? TopicPattern.PREFIX + base + ".>" : base;
    }

    /** The pattern of a rule for it alone. */
    String match() {
        return cell.type() == DestinationType.WILDCARD ? "literal:" + base + ".>" : base;
    }

    List<Map<String, String>> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        return ((AdminConnection) connection.get()).administer(verb, arguments);
    }

    void command(AdminVerb ofQueue, AdminVerb ofTopic, Map<String, String> arguments) throws JMSException {
        Map<String, String> named = new HashMap<>(arguments);
        named.put("name", name());
        administer(isQueue() ? ofQueue : ofTopic, named);
    }

    Map<String, String> stat() throws JMSException {
        return administer(isQueue() ? AdminVerb.QUEUE_STAT : AdminVerb.TOPIC_STAT, Map.of("name", name()))
                .get(0);
    }

    long number(String column) throws JMSException {
        return Long.parseLong(stat().getOrDefault(column, ""));
    }

    /** Creates it as a client does. A wildcard topic comes with its subscription. */
    void open() throws JMSException {
        try (Session session = connection.get().createSession()) {
            if (cell.isTemporary()) {
                temporary = isQueue() ? session.createTemporaryQueue() : session.createTemporaryTopic();
            } else if (cell.type() != DestinationType.WILDCARD) {
                session.createConsumer(target(session)).close();
            }
        }
    }

    /** Adds its subscription, and the destination that its messages come from. */
    void connect() throws JMSException {
        if (cell.type() == DestinationType.TEMPORARY_TOPIC) {
            keeper = connection.get().createSession();
            consumer(keeper);
        } else if (!isQueue()) {
            try (Session session = connection.get().createSession()) {
                consumer(session).close();
            }
        }
        switch (cell.route()) {
            case BINDING -> {
                administer(AdminVerb.TOPIC_CREATE, Map.of("name", source()));
                administer(AdminVerb.TOPIC_BIND, Map.of("topic", source(), "queue", base));
            }
            case MOVE, DEAD_LETTER ->
                administer(AdminVerb.QUEUE_CREATE, Map.of("name", source(), "expiry-queue", base));
            case SEND, COMMIT, DELAY -> {}
        }
    }

    private String source() {
        return base + "-source";
    }

    private Destination target(Session session) throws JMSException {
        if (temporary != null) {
            return temporary;
        }
        return isQueue()
                ? session.createQueue(base)
                : session.createTopic(cell.type() == DestinationType.WILDCARD ? base + ".x" : base);
    }

    MessageConsumer consumer(Session session) throws JMSException {
        return switch (cell.type()) {
            case QUEUE, TEMPORARY_QUEUE -> session.createConsumer(target(session));
            case TOPIC, STREAM -> session.createSharedDurableConsumer((Topic) target(session), base);
            case WILDCARD -> session.createSharedDurableConsumer(session.createTopic(base + ".>"), base);
            case TEMPORARY_TOPIC -> session.createSharedConsumer((Topic) target(session), base);
        };
    }

    /** Reads in a transacted session, which is closed afterwards. */
    void read(Reading reading) throws Exception {
        try (Session session = connection.get().createSession(Session.SESSION_TRANSACTED)) {
            MessageConsumer consumer = consumer(session);
            if (keeper != null) { // an exclusive subscription would serve only the keeper
                keeper.close();
                keeper = null;
            }
            reading.read(session, consumer);
        }
    }

    Session newSession() throws JMSException {
        return connection.get().createSession();
    }

    /** Sends messages that must be accepted. */
    void fill(int count, int bytes) throws JMSException {
        for (int i = 0; i < count; i++) {
            assertThat(send(bytes))
                    .as("message %d of %d bytes is accepted", sent, bytes)
                    .isTrue();
        }
    }

    boolean send(int bytes) throws JMSException {
        return send(bytes, (message, producer) -> {});
    }

    /** Sends a numbered message by the cell's route, and returns whether a limit has let it in. */
    boolean send(int bytes, Shape shape) throws JMSException {
        firstSendNs = sent == 0 ? System.nanoTime() : firstSendNs;
        long arrived = cell.route() == Cell.Route.DEAD_LETTER ? number("sent") : 0;
        boolean transacted = cell.route() == Cell.Route.COMMIT;
        try (Session own = connection.get().createSession(transacted, Session.AUTO_ACKNOWLEDGE)) {
            // Without a durable subscription, a topic's large and small messages have a common order only within a
            // session.
            Session session = transacted || keeper == null ? own : keeper;
            MessageProducer producer = session.createProducer(
                    switch (cell.route()) {
                        case SEND, COMMIT, DELAY -> target(session);
                        case BINDING -> session.createTopic(source());
                        case MOVE, DEAD_LETTER -> session.createQueue(source());
                    });
            producer.setDeliveryDelay(cell.route() == Cell.Route.DELAY ? delayMs : 0);
            producer.setTimeToLive(cell.route() == Cell.Route.DEAD_LETTER ? 1 : 0);
            BytesMessage body = session.createBytesMessage();
            body.writeBytes(new byte[bytes]);
            Message message = bytes == 0 ? session.createMessage() : body;
            message.setIntProperty("number", ++sent);
            shape.apply(message, producer);
            producer.send(message);
            if (transacted) {
                session.commit();
            }
            if (cell.route() == Cell.Route.DEAD_LETTER) { // a consumer finds expired messages sooner than the sweep
                MessageConsumer finder = session.createConsumer(session.createQueue(source()), "number < 0");
                Await.until("the message expires", () -> finder.receiveNoWait() == null && number("sent") > arrived);
            }
        } catch (JMSException e) {
            if (e instanceof ResourceAllocationException
                    || String.valueOf(e.getMessage()).contains("is full")) {
                return false;
            }
            throw e;
        }
        return cell.route() != Cell.Route.MOVE || move();
    }

    private boolean move() throws JMSException {
        Map<String, String> moved = administer(AdminVerb.MESSAGE_MOVE, Map.of("from", source(), "to", base))
                .get(0);
        if ("1".equals(moved.get("affected"))) {
            return true;
        }
        assertThat(moved).containsEntry("skipped", "1");
        assertThat(administer(AdminVerb.MESSAGE_PURGE, Map.of("name", source())).get(0))
                .as("the message that stayed behind")
                .containsEntry("affected", "1");
        return false;
    }

    static void nonPersistent(Message message, MessageProducer producer) throws JMSException {
        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
    }

    /** The number of the next message, which must arrive. */
    static int next(MessageConsumer consumer) throws JMSException {
        Message[] found = new Message[1];
        Await.until("a message arrives", () -> (found[0] = consumer.receive(1_000)) != null);
        return found[0].getIntProperty("number");
    }

    /** Consumes up to the message that was sent last, and returns the numbers. */
    List<Integer> consumeAll() throws Exception {
        List<Integer> numbers = new ArrayList<>();
        read((session, consumer) -> {
            while (!numbers.contains(sent)) {
                numbers.add(next(consumer));
            }
            session.commit();
        });
        return numbers;
    }

    /** A pattern's topic is deleted with its last subscription. */
    boolean hasNoSubscription() throws JMSException {
        try {
            return number("subscriptions") == 0;
        } catch (InvalidDestinationException deleted) {
            return cell.type() == DestinationType.WILDCARD;
        }
    }

    /** The number of the first message in another queue. */
    int nextIn(String queue) throws JMSException {
        try (Session session = newSession()) {
            return next(session.createConsumer(session.createQueue(queue)));
        }
    }

    long fsyncs() throws JMSException {
        return administer(AdminVerb.NODE_STAT, Map.of()).stream()
                .mapToLong(row -> Long.parseLong(row.getOrDefault("forces", "")))
                .sum();
    }
}
