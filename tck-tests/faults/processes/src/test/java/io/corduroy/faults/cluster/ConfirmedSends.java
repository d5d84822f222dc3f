package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.QueuesByPartition;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** A blocking sender on each log partition. Each knows which of its messages were confirmed, and its longest wait for one. */
final class ConfirmedSends implements AutoCloseable {
    private static final int PAUSE_MS = 200;
    private static final long LATE_NS = TimeUnit.SECONDS.toNanos(2);
    /** Ends a hung test; it is not a speed target. */
    private static final long STANDSTILL_MS = 120_000;

    private final String url;
    private final List<QueueSender> senders;
    private volatile int bodyBytes = 100;
    private volatile boolean over;
    private volatile String lastError = "";

    ConfirmedSends(String url, int partitions) {
        this.url = url;
        senders = new QueuesByPartition(partitions)
                .onEach("sends").stream().map(QueueSender::new).toList();
        senders.forEach(sender -> sender.thread.start());
    }

    void useBodiesOf(int bytes) {
        bodyBytes = bytes;
    }

    /** Waits until so many more sends are confirmed on every partition. */
    void await(int more) {
        List<Integer> before = counts();
        boolean done = Await.atMost(
                STANDSTILL_MS,
                () -> IntStream.range(0, senders.size()).allMatch(i -> counts().get(i) >= before.get(i) + more));
        if (!done) {
            throw new AssertionError(
                    "confirmed sends by partition went only from " + before + " to " + counts() + "; " + lastError);
        }
    }

    private List<Integer> counts() {
        return senders.stream().map(sender -> sender.confirmed.size()).toList();
    }

    /** The longest time between two confirmations on one partition, rejected sends included. */
    long longestGapMs() {
        return TimeUnit.NANOSECONDS.toMillis(senders.stream()
                .mapToLong(sender -> sender.longestGapNs.get())
                .max()
                .orElseThrow());
    }

    /** The time from a moment to the end of the last gap of over two seconds; 0 if there was none. */
    long promptAgainAfterMs(long fromNs) {
        return TimeUnit.NANOSECONDS.toMillis(senders.stream()
                .mapToLong(sender -> Math.max(0, sender.lastLateNs - fromNs))
                .max()
                .orElseThrow());
    }

    /** Empty if no send has failed. */
    String lastError() {
        return lastError;
    }

    /** Stops, and receives every confirmed message, once and in order. Returns their number. */
    int verify() {
        stop();
        senders.forEach(QueueSender::verify);
        return counts().stream().mapToInt(Integer::intValue).sum();
    }

    @Override
    public void close() {
        stop();
    }

    void stop() {
        over = true;
        for (QueueSender sender : senders) {
            if (!Await.atMost(10_000, () -> !sender.thread.isAlive())) {
                sender.thread.interrupt();
            }
        }
    }

    private final class QueueSender {
        final String queue;
        final Thread thread = new Thread(this::run, "confirmed-sends");
        final List<Long> confirmed = new CopyOnWriteArrayList<>();
        final AtomicLong longestGapNs = new AtomicLong();
        volatile long lastLateNs = System.nanoTime();
        private long confirmedNs;

        QueueSender(String queue) {
            this.queue = queue;
            thread.setDaemon(true);
        }

        private void run() {
            while (!over) {
                try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
                    while (!over) {
                        send(context);
                        Delay.forMs(PAUSE_MS);
                    }
                } catch (JMSRuntimeException e) {
                    lastError = e.toString();
                    Delay.forMs(PAUSE_MS);
                }
            }
        }

        /** The time numbers a message, so that one of unknown outcome from an earlier run is not mistaken for it. */
        private void send(JMSContext context) {
            long number = System.nanoTime();
            byte[] body = ByteBuffer.allocate(bodyBytes).putLong(number).array();
            context.createProducer().send(context.createQueue(queue), body);
            long nowNs = System.nanoTime();
            long gapNs = confirmed.isEmpty() ? 0 : nowNs - confirmedNs;
            longestGapNs.accumulateAndGet(gapNs, Math::max);
            if (gapNs > LATE_NS) {
                lastLateNs = nowNs;
            }
            confirmedNs = nowNs;
            confirmed.add(number);
        }

        void verify() {
            Set<Long> expected = Set.copyOf(confirmed);
            List<Long> received = new ArrayList<>();
            try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
                JMSConsumer consumer = context.createConsumer(context.createQueue(queue));
                while (received.size() < expected.size()) {
                    byte[] body = consumer.receiveBody(byte[].class, STANDSTILL_MS);
                    assertThat(body)
                            .as("message %d of %d in %s", received.size() + 1, expected.size(), queue)
                            .isNotNull();
                    long number = ByteBuffer.wrap(body).getLong();
                    if (expected.contains(number)) {
                        received.add(number);
                    }
                }
            }
            assertThat(received).as(queue).isEqualTo(confirmed);
        }
    }
}
