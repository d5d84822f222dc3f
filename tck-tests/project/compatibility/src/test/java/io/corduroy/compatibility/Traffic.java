package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends and receives in turn on one connection, with a backlog between the two. Each message must come once and in order. */
final class Traffic implements AutoCloseable {
    static final String QUEUE = "traffic";

    /** More than a consumer prefetches. */
    static final int BACKLOG = 300;

    private static final long WAIT_MS = 120_000;

    private final AtomicInteger received = new AtomicInteger();
    private final FutureTask<Integer> task;
    private volatile boolean sending = true;

    Traffic(ConnectionFactory factory) {
        task = new FutureTask<>(() -> run(factory));
        new Thread(task, QUEUE).start();
    }

    private int run(ConnectionFactory factory) {
        try (JMSContext context = factory.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue(QUEUE));
            send(context, QUEUE, 0, BACKLOG);
            int next = 0;
            for (; sending; next = received.incrementAndGet()) {
                send(context, QUEUE, next + BACKLOG, next + BACKLOG + 1);
                expect(consumer, next, next + 1);
                Delay.forMs(2);
            }
            expect(consumer, next, next + BACKLOG);
            return next;
        }
    }

    /** Waits for a message that was sent after this call began. */
    void awaitProgress() throws InterruptedException, ExecutionException {
        int enough = received.get() + BACKLOG + 1;
        Await.until("the traffic goes on", () -> task.isDone() || received.get() >= enough);
        if (task.isDone()) {
            task.get();
        }
    }

    /** Stops sending, and receives the rest. */
    void finish() throws InterruptedException, ExecutionException {
        awaitProgress();
        sending = false;
        task.get();
    }

    @Override
    public void close() {
        sending = false;
    }

    static void send(JMSContext context, String queue, int first, int end) {
        for (int number = first; number < end; number++) {
            context.createProducer().send(context.createQueue(queue), "text " + number);
        }
    }

    static void expect(JMSConsumer consumer, int first, int end) {
        for (int number = first; number < end; number++) {
            assertThat(consumer.receiveBody(String.class, WAIT_MS)).isEqualTo("text " + number);
        }
    }
}
