package io.corduroy.load.bench;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * Queues with one blocking producer and one consumer each. Messages are numbered across all runs, and each run leaves a backlog
 * for the next. A lost, repeated, reordered or damaged message fails the run.
 */
final class NumberedQueues {
    private static final int COUNT = 48;
    private static final int BACKLOG = 3;
    private static final long TIMEOUT_MS = 60_000;

    private final byte[] body;
    private final AtomicLongArray sent = new AtomicLongArray(COUNT);
    private final AtomicLongArray received = new AtomicLongArray(COUNT);
    private volatile boolean running;

    NumberedQueues(int bodyBytes) {
        body = new byte[bodyBytes];
        new Random(1).nextBytes(body);
    }

    long sent() {
        return IntStream.range(0, COUNT).mapToLong(sent::get).sum();
    }

    long received() {
        return IntStream.range(0, COUNT).mapToLong(received::get).sum();
    }

    /** Sends and receives while a measurement runs, and returns its result. */
    <T> T during(Connection connection, Callable<T> measurement) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<Long>> tasks = new ArrayList<>();
        running = true;
        try {
            IntStream.range(0, COUNT).forEach(queue -> {
                tasks.add(threads.submit(() -> produce(connection, queue)));
                tasks.add(threads.submit(() -> consume(connection, queue, false)));
            });
            T result = measurement.call();
            running = false;
            for (Future<Long> task : tasks) {
                task.get();
            }
            return result;
        } finally {
            running = false;
            threads.shutdownNow();
        }
    }

    /** Receives the backlogs. */
    void drain(Connection connection) throws JMSException {
        for (int queue = 0; queue < COUNT; queue++) {
            consume(connection, queue, true);
        }
    }

    private long produce(Connection connection, int queue) throws JMSException {
        try (Session session = connection.createSession()) {
            MessageProducer producer = session.createProducer(session.createQueue("orders." + queue));
            while (running || sent.get(queue) - received.get(queue) <= BACKLOG) {
                BytesMessage message = session.createBytesMessage();
                message.writeBytes(body);
                message.setLongProperty("number", sent.get(queue));
                producer.send(message);
                sent.incrementAndGet(queue);
            }
            return sent.get(queue);
        }
    }

    private long consume(Connection connection, int queue, boolean draining) throws JMSException {
        try (Session session = connection.createSession()) {
            MessageConsumer consumer = session.createConsumer(session.createQueue("orders." + queue));
            while (draining ? received.get(queue) < sent.get(queue) : running) {
                Message message = consumer.receive(TIMEOUT_MS);
                long expected = received.getAndIncrement(queue);
                if (message == null
                        || message.getLongProperty("number") != expected
                        || !Arrays.equals(body, message.getBody(byte[].class))) {
                    throw new IllegalStateException(
                            "queue " + queue + ": expected message " + expected + ", but got " + message);
                }
            }
            return received.get(queue);
        }
    }
}
