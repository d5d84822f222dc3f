package io.corduroy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.CompletionListener;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Orders that pass through steps. Each order is a message group, and each step has its own topic, or a queue written {@code q:NAME}. */
record GroupedOrders(RoutingClient client, List<String> topics) {
    private static final int ORDERS = 8;
    private static final int STEPS = 6;

    /** A failed send shows as a missing message. */
    private static final CompletionListener IGNORING = new CompletionListener() {
        @Override
        public void onCompletion(Message message) {}

        @Override
        public void onException(Message message, Exception e) {}
    };

    enum Sending {
        BLOCKING,
        ASYNCHRONOUS,
        NON_PERSISTENT,
        TRANSACTED
    }

    /** The topics are the prefix and a step's number. */
    GroupedOrders(RoutingClient client, String prefix) {
        this(client, IntStream.range(0, STEPS).mapToObj(step -> prefix + step).toList());
    }

    void send(Sending sending) throws JMSException {
        boolean transacted = sending == Sending.TRANSACTED;
        try (Session session = client.connection.createSession(
                transacted, transacted ? Session.SESSION_TRANSACTED : Session.AUTO_ACKNOWLEDGE)) {
            send(session, sending);
            if (transacted) {
                session.commit();
            }
        }
    }

    void send(Session session, Sending sending) throws JMSException {
        MessageProducer producer = session.createProducer(null);
        producer.setDeliveryMode(
                sending == Sending.NON_PERSISTENT ? DeliveryMode.NON_PERSISTENT : DeliveryMode.PERSISTENT);
        for (int order = 0; order < ORDERS; order++) {
            for (int step = 0; step < topics.size(); step++) {
                Message message = session.createMessage();
                message.setStringProperty("JMSXGroupID", "order" + order);
                message.setIntProperty("step", step);
                String name = topics.get(step);
                Destination destination = name.startsWith("q:") ? client.destination(name) : client.topic(name);
                if (sending == Sending.ASYNCHRONOUS) {
                    producer.send(destination, message, IGNORING);
                } else {
                    producer.send(destination, message);
                }
            }
        }
    }

    int count() {
        return ORDERS * topics.size();
    }

    void expectInOrder(MessageConsumer consumer) throws JMSException {
        Map<String, List<Integer>> steps = new TreeMap<>();
        for (int i = 0; i < count(); i++) {
            add(client.next(consumer), steps);
        }
        assertComplete(steps);
    }

    /** For consumers that acknowledge nothing, so that no group can move. Returns how many groups each has received. */
    List<Integer> expectOneConsumerPerGroup(MessageConsumer... consumers) throws JMSException {
        List<Map<String, List<Integer>>> received = new ArrayList<>();
        for (int i = 0; i < consumers.length; i++) {
            received.add(new TreeMap<>());
        }
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        for (int left = count(), turn = 0; left > 0; turn = (turn + 1) % consumers.length) {
            assertThat(deadlineNs - System.nanoTime())
                    .as("time for %d more", left)
                    .isPositive();
            Message message = consumers[turn].receive(5);
            if (message != null) {
                add(message, received.get(turn));
                left--;
            }
        }
        received.forEach(this::assertComplete);
        return received.stream().map(Map::size).toList();
    }

    private static void add(Message message, Map<String, List<Integer>> steps) throws JMSException {
        steps.computeIfAbsent(message.getStringProperty("JMSXGroupID"), group -> new ArrayList<>())
                .add(message.getIntProperty("step"));
    }

    private void assertComplete(Map<String, List<Integer>> steps) {
        List<Integer> all = IntStream.range(0, topics.size()).boxed().toList();
        steps.forEach((group, seen) -> assertThat(seen).as(group).isEqualTo(all));
    }
}
