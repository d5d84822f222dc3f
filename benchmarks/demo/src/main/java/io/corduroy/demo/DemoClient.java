package io.corduroy.demo;

import io.corduroy.harness.DeliveryHistory;
import io.corduroy.harness.DeliveryHistory.Outcome;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The demo's JMS program, which uses only {@code jakarta.jms}. It sends the lines of a text to a queue with several
 * consumers and to a topic with a durable subscriber, and records every send and receipt.
 */
final class DemoClient implements AutoCloseable {

    private static final int PRODUCERS = 4;
    private static final int QUEUE_CONSUMERS = 3;
    private static final long LONGEST_NS = 120_000_000_000L;

    final DeliveryHistory queueHistory = new DeliveryHistory();
    final DeliveryHistory topicHistory = new DeliveryHistory();
    final Histogram sendNs = new ConcurrentHistogram(LONGEST_NS, 3);
    final Histogram queueNs = new ConcurrentHistogram(LONGEST_NS, 3);
    final Histogram topicNs = new ConcurrentHistogram(LONGEST_NS, 3);

    private final ConnectionFactory factory;
    private final List<String> lines;
    private final List<Connection> connections = new ArrayList<>();
    private final List<Session> sending = new ArrayList<>();
    private int sentLines;
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

    DemoClient(ConnectionFactory factory, List<String> lines) {
        this.factory = factory;
        this.lines = lines;
    }

    /** Opens the consumers; the durable subscription exists before the first message is sent. */
    void openConsumers() throws JMSException {
        for (int i = 1; i <= QUEUE_CONSUMERS; i++) {
            String name = "reader-" + i;
            Session session = open("").createSession(Session.AUTO_ACKNOWLEDGE);
            MessageConsumer consumer = session.createConsumer(session.createQueue("lines"));
            consumer.setMessageListener(message -> note(queueHistory, queueNs, name, message));
        }
        Session session = open("archivist").createSession(Session.AUTO_ACKNOWLEDGE);
        MessageConsumer archive = session.createDurableSubscriber(session.createTopic("news"), "archive");
        archive.setMessageListener(message -> note(topicHistory, topicNs, "archive", message));
        for (Connection connection : connections) {
            connection.start();
        }
    }

    /**
     * Sends the next lines of the text, which repeats, and returns when all producers are done.
     *
     * @param halfTime runs when about half is sent
     */
    void send(int count, Runnable halfTime) throws JMSException, InterruptedException {
        while (sending.size() < PRODUCERS) {
            sending.add(open("").createSession(Session.AUTO_ACKNOWLEDGE));
        }
        int from = sentLines;
        sentLines += count;
        CountDownLatch half = new CountDownLatch(count / 2);
        List<Thread> producers = new ArrayList<>();
        for (int i = 0; i < PRODUCERS; i++) {
            int share = i;
            producers.add(new Thread(() -> sendShare(share, from, from + count, half), "writer-" + (i + 1)));
        }
        producers.forEach(Thread::start);
        half.await();
        halfTime.run();
        for (Thread producer : producers) {
            producer.join();
        }
        Exception broken = failure.get();
        if (broken != null) {
            throw new IllegalStateException("a JMS call failed: " + broken.getMessage(), broken);
        }
    }

    long outstanding() {
        return queueHistory.outstanding() + topicHistory.outstanding();
    }

    @Override
    public void close() throws JMSException {
        for (Connection connection : connections) {
            connection.close();
        }
    }

    private void sendShare(int share, int fromLine, int endLine, CountDownLatch half) {
        String name = Thread.currentThread().getName();
        Session session = sending.get(share);
        try (MessageProducer toQueue = session.createProducer(session.createQueue("lines"));
                MessageProducer toTopic = session.createProducer(session.createTopic("news"))) {
            for (int line = fromLine; line < endLine; line++) {
                if (line % PRODUCERS == share) {
                    long number = line / PRODUCERS + 1L;
                    String text = lines.get(line % lines.size());
                    send(session, toQueue, queueHistory, name, number, text);
                    send(session, toTopic, topicHistory, name, number, text);
                    half.countDown();
                }
            }
        } catch (JMSException | RuntimeException e) {
            failure.compareAndSet(null, e);
            while (half.getCount() > 0) {
                half.countDown();
            }
        }
    }

    private void send(
            Session session, MessageProducer producer, DeliveryHistory history, String name, long number, String line)
            throws JMSException {
        TextMessage message = session.createTextMessage(line);
        message.setStringProperty("producer", name);
        message.setLongProperty("number", number);
        history.sent(name, number, Outcome.UNKNOWN);
        long startNs = System.nanoTime();
        message.setLongProperty("sentNs", startNs);
        producer.send(message);
        sendNs.recordValue(System.nanoTime() - startNs);
        history.sent(name, number, Outcome.CONFIRMED);
    }

    private void note(DeliveryHistory history, Histogram latencyNs, String consumer, Message message) {
        try {
            long ageNs = System.nanoTime() - message.getLongProperty("sentNs");
            latencyNs.recordValue(Math.min(LONGEST_NS, ageNs));
            String producer = message.getStringProperty("producer");
            long number = message.getLongProperty("number");
            history.received(consumer, producer, number, message.getJMSRedelivered());
            history.acknowledging(producer, number); // the session acknowledges when this listener returns
        } catch (JMSException e) {
            failure.compareAndSet(null, e);
        }
    }

    private Connection open(String clientId) throws JMSException {
        Connection connection = factory.createConnection();
        if (!clientId.isEmpty()) {
            connection.setClientID(clientId);
        }
        connections.add(connection);
        return connection;
    }
}
