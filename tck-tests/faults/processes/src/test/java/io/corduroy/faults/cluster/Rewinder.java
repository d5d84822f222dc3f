package io.corduroy.faults.cluster;

import io.corduroy.faults.diary.EventLog;
import io.corduroy.harness.Delay;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends a message, consumes its queue and rewinds it, repeatedly. Each pass must deliver all messages so far, once and in order. */
final class Rewinder {
    private static final int MOST_MESSAGES = 40;
    private static final long TIMEOUT_MS = 60_000;

    private final String prefix;
    private final Operator operator;
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final AtomicInteger replays = new AtomicInteger();
    private int queues;

    Rewinder(String prefix, Operator operator) {
        this.prefix = prefix;
        this.operator = operator;
    }

    /** Uses a new queue, since the content of the last one is unknown after a failed call. */
    void run(Connection connection, Session session, EventLog diary) throws JMSException {
        String name = prefix + ++queues;
        operator.run(AdminVerb.QUEUE_CREATE, Map.of("name", name, "retention-time", "1h"));
        Queue queue = session.createQueue(name);
        MessageProducer producer = session.createProducer(queue);
        for (int count = 1; count <= MOST_MESSAGES; count++) {
            if (count > 1) {
                operator.run(AdminVerb.QUEUE_REWIND, Map.of("name", name, "to", "earliest"));
            }
            producer.send(session.createTextMessage("" + count));
            try (MessageConsumer consumer = session.createConsumer(queue)) {
                if (!receivesExactly(count, consumer, name)) {
                    return;
                }
            }
            if (count > 1) {
                replays.incrementAndGet();
            }
        }
    }

    private boolean receivesExactly(int count, MessageConsumer consumer, String queue) throws JMSException {
        for (int number = 1; number <= count + 1; number++) {
            Message message = consumer.receive(number <= count ? TIMEOUT_MS : Receiver.TIMEOUT_MS);
            String found = message == null ? "nothing" : message.getBody(String.class);
            String expected = number <= count ? "" + number : "nothing";
            if (!found.equals(expected)) {
                violations.add("pass " + count + " over " + queue + " delivered " + found + " instead of " + expected
                        + "; " + operator.run(AdminVerb.QUEUE_STAT, Map.of("name", queue))
                        + operator.run(AdminVerb.CONSUMER_LIST, Map.of()).stream()
                                .filter(row -> row.containsValue(queue))
                                .toList());
                return false;
            }
            if (message != null && number == count) {
                message.acknowledge();
            }
        }
        return true;
    }

    /** Waits for the end of the current replay. */
    List<String> violations() {
        int before = replays.get();
        while (replays.get() == before && violations.isEmpty()) {
            Delay.forMs(Receiver.TIMEOUT_MS);
        }
        return List.copyOf(violations);
    }
}
