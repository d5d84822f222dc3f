package io.corduroy.faults.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.faults.Stored;
import io.corduroy.faults.Workers;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.TransactionRolledBackException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Applications on another broker's client that pass numbered messages. Each has its own connection, and they start on different nodes. */
final class FailoverApplications implements AutoCloseable {
    private static final List<String> KEPT = List.of("plain", "partitioned", "grouped");
    private static final int GROUPS = 4;
    private static final int BATCH = 3;
    private static final int REPLY_MS = 3_000;
    private static final int END = -1;

    /** Artemis' client reports an unblocked call, one that has timed out, and work that the failover has rolled back. */
    private static final Pattern INTERRUPTED = Pattern.compile("AMQ2190(14|16|30|31)");

    private final Workers workers = new Workers();
    private final FailoverClient client;
    private final List<String> addresses;
    private final List<Connection> connections = new ArrayList<>();
    private final Map<String, Integer> progress = new ConcurrentHashMap<>();
    private final AtomicInteger interruptions = new AtomicInteger();
    private volatile long pauseMs = 50;

    FailoverApplications(FailoverClient client, List<Integer> ports) {
        this.client = client;
        addresses = new ArrayList<>(
                ports.stream().map(port -> "tcp://127.0.0.1:" + port).toList());
    }

    void start(AdminConnection admin) throws JMSException {
        admin.administer(AdminVerb.QUEUE_CREATE, Map.of("name", "partitioned", "partitions", "3"));
        admin.administer(AdminVerb.QUEUE_CREATE, Map.of("name", "grouped", "partitions", "3"));
        Session automatic = session(Session.AUTO_ACKNOWLEDGE, null);
        consume("automatic", automatic.createConsumer(automatic.createQueue("automatic")));
        Session manual = session(Session.CLIENT_ACKNOWLEDGE, null);
        consume("manual", manual.createConsumer(manual.createQueue("manual")));
        Session subscribing = session(Session.AUTO_ACKNOWLEDGE, "subscriber");
        consume("events", subscribing.createDurableSubscriber(subscribing.createTopic("events"), "all"));
        forward();
        respond();
        request();
        produce("events", subscribing.createTopic("events"));
        for (String queue : List.of("plain", "partitioned", "grouped", "automatic", "manual", "source")) {
            produce(queue, automatic.createQueue(queue));
        }
    }

    /** Sets the time between two sends of a producer. */
    void pace(long betweenMs) {
        pauseMs = betweenMs;
    }

    void awaitProgress() {
        new TreeMap<>(progress)
                .forEach((name, before) ->
                        workers.await(name + " goes on after " + before, () -> countOf(name) >= before + 5));
    }

    void finishAndCheck(String url) throws JMSException {
        workers.finish();
        System.out.println(interruptions + " lost connections; " + new TreeMap<>(progress));
        assertThat(interruptions).hasPositiveValue();
        for (String name : List.of("automatic", "manual", "events")) {
            assertThat(countOf(name + " consumer")).as(name).isEqualTo(countOf(name));
        }
        for (String queue : KEPT) {
            check(url, queue, countOf(queue), queue.equals("grouped") ? GROUPS : 1);
        }
        check(url, "target", countOf("source"), 1);
    }

    private static void check(String url, String queue, int sent, int groups) throws JMSException {
        int[] next = IntStream.range(0, groups).toArray();
        List<String> stored = Stored.drain(url, queue, sent);
        for (String text : stored) {
            int number = Integer.parseInt(text);
            assertThat(number).as("the next message in " + queue).isEqualTo(next[number % groups]);
            next[number % groups] += groups;
        }
        assertThat(stored.size()).as("messages in " + queue).isEqualTo(sent);
    }

    private void produce(String name, Destination destination) throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE, null);
        MessageProducer producer = session.createProducer(destination);
        run(name, () -> {
            for (int number = 0; workers.isRunning(); number++) {
                Message message = session.createTextMessage(String.valueOf(number));
                if (name.equals("grouped")) {
                    message.setStringProperty("JMSXGroupID", "g" + number % GROUPS);
                }
                send(producer, message, number);
                count(name);
                Delay.forMs(pauseMs);
            }
            if (!KEPT.contains(name)) {
                producer.send(session.createTextMessage(String.valueOf(END)));
            }
        });
    }

    /** A client that fails the call needs a duplicate ID to repeat it. */
    private void send(MessageProducer producer, Message message, int number) throws JMSException {
        if (client.failsCalls) {
            message.setStringProperty("_AMQ_DUPL_ID", String.valueOf(number));
        }
        while (!succeeds(() -> producer.send(message))) {
            Delay.forMs(pauseMs);
        }
    }

    private interface Call {
        void make() throws JMSException;
    }

    /** False if a failover has ended the call. */
    private boolean succeeds(Call call) throws JMSException {
        try {
            call.make();
            return true;
        } catch (JMSException e) {
            if (client.failsCalls
                    && INTERRUPTED.matcher(String.valueOf(e.getMessage())).find()) {
                return false;
            }
            throw e;
        }
    }

    /** The client does not wait for its acknowledgments, so a message may come again, flagged. */
    private void consume(String source, MessageConsumer consumer) {
        String name = source + " consumer";
        run(name, () -> {
            for (Message message = consumer.receive(); numberOf(message) != END; message = consumer.receive()) {
                int number = numberOf(message);
                if (number >= countOf(name) || !message.getJMSRedelivered()) {
                    assertThat(number).isEqualTo(countOf(name));
                    count(name);
                }
                if (number % BATCH == 0) {
                    succeeds(message::acknowledge);
                }
            }
        });
    }

    private void forward() throws JMSException {
        Session session = session(Session.SESSION_TRANSACTED, null);
        MessageConsumer consumer = session.createConsumer(session.createQueue("source"));
        MessageProducer producer = session.createProducer(session.createQueue("target"));
        run("forwarder", () -> {
            for (int number = numberOf(consumer.receive()); number != END; number = numberOf(consumer.receive())) {
                try {
                    Message copy = session.createTextMessage(String.valueOf(number));
                    boolean commits = number % BATCH == 0;
                    if (!succeeds(() -> producer.send(copy)) || (commits && !succeeds(session::commit))) {
                        session.rollback();
                    } else if (commits) {
                        count("forwarder");
                    }
                } catch (TransactionRolledBackException | IllegalStateException e) {
                    session.rollback(); // the messages come again, unless the commit succeeded after all
                }
            }
            session.commit();
        });
    }

    private void respond() throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE, null);
        MessageConsumer consumer = session.createConsumer(session.createQueue("requests"));
        MessageProducer producer = session.createProducer(null);
        run("responder", () -> {
            for (Message request = consumer.receive(); numberOf(request) != END; request = consumer.receive()) {
                try {
                    Destination to = request.getJMSReplyTo();
                    Message reply = session.createTextMessage(String.valueOf(numberOf(request)));
                    if (succeeds(() -> producer.send(to, reply))) {
                        count("responder");
                    }
                } catch (InvalidDestinationException expected) {
                    // The requester is between two nodes.
                }
            }
        });
    }

    /** A temporary queue is not stored, so the requester gives up on a reply. */
    private void request() throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE, null);
        Destination replies = session.createTemporaryQueue();
        MessageConsumer consumer = session.createConsumer(replies);
        MessageProducer producer = session.createProducer(session.createQueue("requests"));
        run("requester", () -> {
            for (int number = 0; workers.isRunning(); number++) {
                Message request = session.createTextMessage(String.valueOf(number));
                request.setJMSReplyTo(replies);
                send(producer, request, number);
                Message reply;
                do {
                    reply = consumer.receive(REPLY_MS);
                } while (reply != null && numberOf(reply) != number);
                if (reply != null) {
                    count("requester");
                }
                Delay.forMs(pauseMs);
            }
            producer.send(session.createTextMessage(String.valueOf(END)));
        });
    }

    private void run(String name, Workers.Work work) {
        progress.put(name, 0);
        workers.start(name, work);
    }

    private void count(String name) {
        progress.merge(name, 1, Integer::sum);
    }

    private int countOf(String name) {
        return progress.getOrDefault(name, 0);
    }

    private static int numberOf(Message message) throws JMSException {
        return Integer.parseInt(((TextMessage) message).getText());
    }

    private Session session(int mode, @Nullable String clientId) throws JMSException {
        Collections.rotate(addresses, 1);
        Connection connection = client.connect(
                addresses, clientId, interruptions::incrementAndGet, failure -> workers.fail("a connection", failure));
        connections.add(connection);
        connection.start();
        return connection.createSession(mode);
    }

    @Override
    public void close() throws JMSException {
        workers.close();
        for (Connection connection : connections) {
            connection.close();
        }
    }
}
