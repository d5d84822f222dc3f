package io.corduroy.load.bench;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Blocking producers and consumers whose number can grow while they run. */
final class AdjustableLoad implements AutoCloseable {
    private final Connection connection;
    private final List<String> queues;
    private final Shape shape;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> producers = new ArrayList<>();
    private final List<Future<?>> consumers = new ArrayList<>();
    private final AtomicLongArray sent;
    private final AtomicLongArray received;
    private volatile boolean producing = true;
    private volatile boolean consuming = true;

    /**
     * What each producer and consumer does.
     *
     * @param text the value of the property of that name
     * @param pauseMs a producer's work per message
     * @param workMs a consumer's
     */
    record Shape(int bodyBytes, String text, @Nullable String selector, int pauseMs, int workMs) {
        Shape(int bodyBytes, int pauseMs, int workMs) {
            this(bodyBytes, "", null, pauseMs, workMs);
        }
    }

    AdjustableLoad(Connection connection, List<String> queues, Shape shape) {
        this.connection = connection;
        this.queues = queues;
        this.shape = shape;
        sent = new AtomicLongArray(queues.size());
        received = new AtomicLongArray(queues.size());
    }

    /** Adds so many producers and consumers to each queue. */
    AdjustableLoad add(int producerCount, int consumerCount) {
        for (String queue : queues) {
            start(consumerCount, consumers, () -> consume(queue));
            start(producerCount, producers, () -> produce(queue));
        }
        return this;
    }

    int producersPerQueue() {
        return producers.size() / queues.size();
    }

    int consumersPerQueue() {
        return consumers.size() / queues.size();
    }

    /** The messages per second that were both sent to and received from the slowest queue. */
    double rate(int measureMs) throws InterruptedException {
        AtomicLongArray sentBefore = copyOf(sent);
        AtomicLongArray receivedBefore = copyOf(received);
        long startNs = System.nanoTime();
        Thread.sleep(measureMs);
        long least = IntStream.range(0, queues.size())
                .mapToLong(n -> Math.min(sent.get(n) - sentBefore.get(n), received.get(n) - receivedBefore.get(n)))
                .min()
                .orElseThrow();
        return least * 1e9 / (System.nanoTime() - startNs);
    }

    private static AtomicLongArray copyOf(AtomicLongArray counts) {
        return new AtomicLongArray(
                IntStream.range(0, counts.length()).mapToLong(counts::get).toArray());
    }

    /** Runs an action while the queues are empty and have no consumers, and then resumes the load. */
    void whileIdle(Callable<?> action) throws Exception {
        int producerCount = producersPerQueue();
        int consumerCount = consumersPerQueue();
        stopProducers();
        while (IntStream.range(0, queues.size()).anyMatch(n -> received.get(n) < sent.get(n))
                && consumers.stream().noneMatch(Future::isDone)) {
            Thread.sleep(100);
        }
        stopConsumers();
        action.call();
        producing = true;
        consuming = true;
        add(producerCount, consumerCount);
    }

    private void start(int count, List<Future<?>> tasks, Callable<Boolean> task) {
        for (int i = 0; i < count; i++) {
            tasks.add(threads.submit(task));
        }
    }

    private boolean produce(String queue) throws JMSException, InterruptedException {
        byte[] body = "x".repeat(shape.bodyBytes).getBytes(StandardCharsets.US_ASCII);
        try (Session session = connection.createSession()) {
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            while (producing) {
                BytesMessage message = session.createBytesMessage();
                message.writeBytes(body);
                message.setStringProperty("text", shape.text);
                producer.send(message);
                sent.incrementAndGet(queues.indexOf(queue));
                Thread.sleep(shape.pauseMs);
            }
            return true;
        }
    }

    private boolean consume(String queue) throws JMSException, InterruptedException {
        try (Session session = connection.createSession()) {
            MessageConsumer consumer = session.createConsumer(session.createQueue(queue), shape.selector);
            while (consuming) {
                if (consumer.receive(500) != null) {
                    received.incrementAndGet(queues.indexOf(queue));
                    Thread.sleep(shape.workMs);
                }
            }
            return true;
        }
    }

    private void stopProducers() throws InterruptedException, ExecutionException {
        producing = false;
        await(producers);
    }

    private void stopConsumers() throws InterruptedException, ExecutionException {
        consuming = false;
        await(consumers);
    }

    private static void await(List<Future<?>> tasks) throws InterruptedException, ExecutionException {
        for (Future<?> task : tasks) {
            task.get();
        }
        tasks.clear();
    }

    /** Fails if a producer or consumer has failed. */
    @Override
    public void close() throws ExecutionException, JMSException {
        try (connection) {
            stopProducers();
            stopConsumers();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            threads.shutdownNow();
        }
    }
}
