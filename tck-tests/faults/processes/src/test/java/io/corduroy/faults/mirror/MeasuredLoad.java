package io.corduroy.faults.mirror;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.Workers;
import io.corduroy.harness.Delay;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** An asynchronous producer of persistent 1 KiB messages and a listener for each of some queues, on their own connections. */
final class MeasuredLoad implements AutoCloseable {
    /** The rate that is limited only by {@link #MAX_UNDER_WAY}. */
    static final int UNTHROTTLED = 0;

    private static final int BODY_BYTES = 1_024;

    /** Sent and not yet received, per queue, so that the throughput is also the consumers'. */
    private static final int MAX_UNDER_WAY = 8_192;

    private final List<Connection> connections = new ArrayList<>();
    private final List<Route> routes = new ArrayList<>();
    private final Recorder latenciesNs = new Recorder(3);
    private final AtomicLong lastReceivedNs = new AtomicLong();
    private volatile Workers workers = new Workers();

    /**
     * One measurement.
     *
     * @param p99Ms from the time at which a message should have been sent to its receipt
     */
    record Result(double messagesPerSecond, double p99Ms) {}

    MeasuredLoad(String url, List<String> queues) throws JMSException {
        for (String queue : queues) {
            routes.add(new Route(new CorduroyConnectionFactory(url), queue));
        }
    }

    /** Sends at a total rate per second, and returns when everything is confirmed and received. */
    Result run(int rate, long durationMs) {
        latenciesNs.reset();
        long intervalNs = rate == UNTHROTTLED ? 0 : TimeUnit.SECONDS.toNanos(routes.size()) / rate;
        long startNs = System.nanoTime();
        long endNs = startNs + TimeUnit.MILLISECONDS.toNanos(durationMs);
        try (Workers senders = new Workers()) {
            workers = senders;
            routes.forEach(route -> senders.start("producer", () -> route.send(startNs, endNs, intervalNs)));
            Delay.forNs(endNs - System.nanoTime());
            senders.finish();
            senders.await("all messages have arrived", () -> routes.stream().allMatch(Route::isIdle));
        }
        Histogram latencies = latenciesNs.getIntervalHistogram();
        return new Result(
                latencies.getTotalCount() * 1e9 / (lastReceivedNs.get() - startNs),
                latencies.getValueAtPercentile(99) / 1e6);
    }

    private final class Route implements CompletionListener {
        private final Session session;
        private final MessageProducer producer;
        private final Semaphore room = new Semaphore(MAX_UNDER_WAY);
        private final AtomicLong unconfirmed = new AtomicLong();

        Route(CorduroyConnectionFactory factory, String queue) throws JMSException {
            Connection sending = factory.createConnection();
            connections.add(sending);
            session = sending.createSession();
            producer = session.createProducer(session.createQueue(queue));
            Connection receiving = factory.createConnection();
            connections.add(receiving);
            Session listening = receiving.createSession();
            listening.createConsumer(listening.createQueue(queue)).setMessageListener(this::onMessage);
            receiving.start();
        }

        /** A send that is late does not move the later ones, so a stall counts for all that it delays. */
        void send(long startNs, long endNs, long intervalNs) throws JMSException, InterruptedException {
            byte[] body = new byte[BODY_BYTES];
            new Random(1).nextBytes(body);
            for (long dueNs = startNs;
                    dueNs < endNs;
                    dueNs = intervalNs == 0 ? System.nanoTime() : dueNs + intervalNs) {
                Delay.forNs(dueNs - System.nanoTime());
                room.acquire();
                BytesMessage message = session.createBytesMessage();
                message.writeBytes(ByteBuffer.wrap(body).putLong(dueNs).array());
                unconfirmed.incrementAndGet();
                producer.send(message, this);
            }
        }

        private void onMessage(Message message) {
            try {
                long nowNs = System.nanoTime();
                latenciesNs.recordValue(nowNs - ((BytesMessage) message).readLong());
                lastReceivedNs.accumulateAndGet(nowNs, Math::max);
                room.release();
            } catch (JMSException e) {
                workers.fail("a consumer", e);
            }
        }

        @Override
        public void onCompletion(Message message) {
            unconfirmed.decrementAndGet();
        }

        @Override
        public void onException(Message message, Exception exception) {
            workers.fail("a send", exception);
        }

        boolean isIdle() {
            return unconfirmed.get() == 0 && room.availablePermits() == MAX_UNDER_WAY;
        }
    }

    @Override
    public void close() throws JMSException {
        for (Connection connection : connections) {
            connection.close();
        }
    }
}
