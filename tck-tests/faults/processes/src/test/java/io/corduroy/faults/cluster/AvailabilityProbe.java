package io.corduroy.faults.cluster;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Queue;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** An application that sends one PERSISTENT message after the other to a queue, and knows how long it has waited for a confirmation. */
final class AvailabilityProbe implements AutoCloseable {
    private static final long STANDSTILL_MS = 60_000;

    private final String queue;
    private final JMSContext context;
    private final Thread thread;
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final AtomicLong longestNs = new AtomicLong();
    private volatile long sentNs = System.nanoTime();
    private final AtomicLong beats = new AtomicLong();
    private volatile boolean over;

    /** @param pauseMs between a confirmation and the next message */
    AvailabilityProbe(String url, String queue, int pauseMs) {
        this.queue = queue;
        context = new CorduroyConnectionFactory(url).createContext();
        thread = new Thread(() -> beat(TimeUnit.MILLISECONDS.toNanos(pauseMs)), "pulse-" + queue);
        thread.start();
    }

    private void beat(long pauseNs) {
        Queue to = context.createQueue(queue);
        JMSProducer producer = context.createProducer();
        while (!over) {
            sentNs = System.nanoTime();
            try {
                producer.send(to, "beat " + beats);
                beats.incrementAndGet();
            } catch (JMSRuntimeException e) {
                errors.add(queue + ": " + e.getMessage());
            }
            longestNs.accumulateAndGet(System.nanoTime() - sentNs, Math::max);
            Delay.forNs(pauseNs);
        }
    }

    /** From now on. */
    void begin() {
        longestNs.set(0);
    }

    /** The longest that a message has waited since {@link #begin}. */
    long longestMs() {
        return TimeUnit.NANOSECONDS.toMillis(longestNs.get());
    }

    /** What has failed; nothing should, since an application need not notice that a node is gone. */
    List<String> errors() {
        return List.copyOf(errors);
    }

    /** Waits until so many more messages are confirmed. */
    void await(int more) {
        long until = beats.get() + more;
        if (!Await.atMost(STANDSTILL_MS, () -> beats.get() >= until)) {
            throw new AssertionError("nothing sent to " + queue + " is confirmed for a minute; " + errors);
        }
    }

    @Override
    public void close() {
        over = true;
        try {
            thread.join(STANDSTILL_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        context.close();
    }
}
