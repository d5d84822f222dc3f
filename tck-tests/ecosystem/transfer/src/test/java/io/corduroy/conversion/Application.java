package io.corduroy.conversion;

import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Makes the same calls on any broker, and notes what it sees. */
final class Application implements AutoCloseable {
    static final long TIME_TO_LIVE_MS = 200;

    private static final List<String> QUEUES = List.of("a", "b", "a.a", "a.b", "b.a", "a.b.a", "b.b.b", "b.a.b.a");
    private static final List<String> NAMES = Stream.concat(QUEUES.stream(), Stream.of("t", "a.t", "b.t", "a.b.t"))
            .toList();
    private static final int MOST_DELIVERIES = 12;

    /** What was tried, and on which destination. */
    record Probe(String what, String name) {
        boolean isOfQueue() {
            return QUEUES.contains(name);
        }
    }

    private interface Call {
        void run() throws JMSException;
    }

    private final RunningBroker broker;
    private final Connection connection;
    private final Session session;
    private final Map<String, Destination> destinations = new TreeMap<>();
    private final List<String> usable = new ArrayList<>();
    private final Map<Probe, String> seen = new ConcurrentHashMap<>();
    private final Map<Probe, Integer> counts = new ConcurrentHashMap<>();

    Application(RunningBroker broker) throws JMSException {
        this.broker = broker;
        connection = broker.factory().createConnection("root", "secret");
        connection.setClientID("root");
        connection.start();
        session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
    }

    /** Tries rights, limits and priorities, and leaves messages that will fail or expire. */
    void produce() throws JMSException {
        try (Connection ada = broker.factory().createConnection("ada", "secret")) {
            Session hers = ada.createSession(false, Session.AUTO_ACKNOWLEDGE);
            for (String name : NAMES) {
                Call consume = () -> hers.createConsumer(destination(name)).close();
                attempt("right create", name, consume);
                if (attempt("open", name, () -> consumer(session, name).close())) {
                    usable.add(name);
                    attempt("right consume", name, consume);
                    if (QUEUES.contains(name)) {
                        attempt("right browse", name, () -> browse(hers, name));
                        seen.put(
                                new Probe("settings", name),
                                broker.settings().apply(name).toString());
                    }
                    trySend(hers, name);
                }
            }
        }
        for (String name : usable) {
            fill(name);
        }
        for (String name : usable) {
            for (int mode : List.of(DeliveryMode.PERSISTENT, DeliveryMode.NON_PERSISTENT)) {
                send("dead " + mode, name, mode, 4, 0);
                send("expired " + mode, name, mode, 4, TIME_TO_LIVE_MS);
            }
        }
    }

    private void trySend(Session hers, String name) throws JMSException {
        try {
            hers.createProducer(destination(name)).send(hers.createMessage());
        } catch (JMSException e) {
            seen.put(new Probe("right send", name), e instanceof JMSSecurityException ? "refused" : "failed");
            return;
        }
        seen.put(new Probe("right send", name), "done");
        receive(name, 1);
    }

    private void fill(String name) throws JMSException {
        int count = 0;
        while (count < 8 && send("filler", name, DeliveryMode.PERSISTENT, count, 0)) {
            count++;
        }
        seen.put(new Probe("limit", name), Integer.toString(count));
        List<Integer> priorities = receive(name, count);
        if (count > 1) {
            seen.put(
                    new Probe("order", name),
                    priorities.equals(priorities.stream().sorted().toList()) ? "arrival" : "priority");
        }
    }

    private List<Integer> receive(String name, int count) throws JMSException {
        List<Integer> priorities = new ArrayList<>();
        try (Session receiving = connection.createSession(true, Session.SESSION_TRANSACTED)) {
            MessageConsumer consumer = consumer(receiving, name);
            while (priorities.size() < count) {
                priorities.add(
                        Objects.requireNonNull(consumer.receive(60_000), name).getJMSPriority());
            }
            receiving.commit();
        }
        return priorities;
    }

    /** Starts listeners that fail, and publishes to the topics that feed queues. */
    void consume(boolean classic) throws JMSException {
        for (String name : usable) {
            Session failing = connection.createSession(true, Session.SESSION_TRANSACTED);
            consumer(failing, name)
                    .setMessageListener(message -> succeeds(() -> {
                        if (count("deliveries", message) < MOST_DELIVERIES) {
                            failing.rollback();
                        } else {
                            failing.commit();
                        }
                    }));
        }
        listen("subscriber", session.createTopic("events"));
        if (classic) {
            send("routed", "VirtualTopic.V", DeliveryMode.PERSISTENT, 0, 0);
        } else {
            listen("member", session.createQueue("events::audit"));
        }
        for (int n = 0; n < 2; n++) {
            send("routed " + n, "events", DeliveryMode.PERSISTENT, n, 0);
        }
    }

    private void listen(String role, Destination destination) throws JMSException {
        connection
                .createSession(false, Session.AUTO_ACKNOWLEDGE)
                .createConsumer(destination)
                .setMessageListener(message -> succeeds(() -> count(role, message)));
    }

    private int count(String role, Message message) throws JMSException {
        return counts.merge(
                new Probe(role + " " + message.getStringProperty("what"), message.getStringProperty("name")),
                1,
                Integer::sum);
    }

    /** All that was seen so far, and the queues in which each message is now. */
    Map<Probe, String> observations() throws Exception {
        Map<Probe, String> all = new LinkedHashMap<>(seen);
        counts.forEach((probe, count) -> all.put(probe, count.toString()));
        Map<String, String> addresses = new TreeMap<>();
        broker.queues().call().forEach(address -> addresses.put(address.replaceFirst(".*::", ""), address));
        addresses.keySet().removeAll(QUEUES);
        for (Map.Entry<String, String> queue : addresses.entrySet()) {
            browse(session, queue.getValue())
                    .forEach(probe -> all.merge(probe, queue.getKey(), (one, other) -> one + " " + other));
        }
        return all;
    }

    private static List<Probe> browse(Session session, String queue) throws JMSException {
        List<Probe> found = new ArrayList<>();
        try (QueueBrowser browser = session.createBrowser(session.createQueue(queue))) {
            for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements(); ) {
                if (messages.nextElement() instanceof Message message) {
                    found.add(new Probe(message.getStringProperty("what"), message.getStringProperty("name")));
                }
            }
        }
        return found;
    }

    private boolean send(String what, String name, int mode, int priority, long timeToLiveMs) {
        return succeeds(() -> {
            Message message = session.createMessage();
            message.setStringProperty("what", what);
            message.setStringProperty("name", name);
            message.setIntProperty("n", priority);
            try (MessageProducer producer = session.createProducer(destination(name))) {
                producer.send(message, mode, priority, timeToLiveMs);
            }
        });
    }

    private MessageConsumer consumer(Session owner, String name) throws JMSException {
        return QUEUES.contains(name)
                ? owner.createConsumer(destination(name))
                : owner.createDurableSubscriber((Topic) destination(name), name.replace('.', '-'));
    }

    private Destination destination(String name) throws JMSException {
        Destination destination = destinations.get(name);
        if (destination == null) {
            destination = QUEUES.contains(name) ? session.createQueue(name) : session.createTopic(name);
            if (destination.toString().contains("jms.")) {
                throw new JMSException("Artemis's client replaces a name that it may not create: " + destination);
            }
            destinations.put(name, destination);
        }
        return destination;
    }

    private boolean attempt(String what, String name, Call call) {
        boolean done = succeeds(call);
        seen.put(new Probe(what, name), done ? "done" : "refused");
        return done;
    }

    private static boolean succeeds(Call call) {
        try {
            call.run();
            return true;
        } catch (JMSException e) {
            return false;
        }
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
