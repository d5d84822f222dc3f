package io.corduroy.load;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.HdrHistogram.Histogram;

/**
 * A whole application on one connection. An {@code AUTO_ACKNOWLEDGE} listener works through a backlog of empty messages, while
 * blocking producers send to another queue. A pass ends with its time or its backlog, and then empties both queues.
 *
 * <p>The result counts the listener's messages, and its latencies are the gaps between them.
 */
record BusyConnection(ConnectionFactory factory, Workload workload, BenchCallbacks conductor) implements Load {
    private static final String NUMBER = "number";
    private static final int TRANSACTION = 1_000;
    private static final long TIMEOUT_MS = 20_000;

    @Override
    public Result run() throws Exception {
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(workload.warmupMs());
        while (System.nanoTime() < endNs) {
            pass(workload.warmupMs(), request -> "");
        }
        return pass(workload.measureMs(), conductor);
    }

    private Result pass(int limitMs, BenchCallbacks told) throws Exception {
        Arrivals arrivals = new Arrivals(workload.messages());
        Histogram sends = new Histogram(3);
        AtomicBoolean over = new AtomicBoolean();
        ExecutorService threads = Executors.newCachedThreadPool();
        Result result;
        try (Connection connection = factory.createConnection()) {
            fill(connection);
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createConsumer(session.createQueue(backlog())).setMessageListener(arrivals::add);
            List<Future<Histogram>> producers = new ArrayList<>();
            for (int i = 0; i < workload.producers(); i++) {
                producers.add(threads.submit(() -> sendUntil(connection, over)));
            }
            told.ask(BenchCallbacks.Request.BEGIN);
            arrivals.begin();
            connection.start();
            boolean drained = arrivals.left.await(limitMs, TimeUnit.MILLISECONDS);
            result = arrivals.result();
            told.ask(BenchCallbacks.Request.END);
            over.set(true);
            for (Future<Histogram> producer : producers) {
                sends.add(producer.get());
            }
            if (!drained) {
                arrivals.awaitRest();
            }
            empty(connection, sends.getTotalCount());
        } finally {
            threads.shutdown();
        }
        return new Result(
                result.received(),
                result.seconds(),
                arrivals.left.getCount(),
                0,
                arrivals.result().disordered(),
                result.latencies(),
                sends);
    }

    private String backlog() {
        return workload.destinationName(0);
    }

    private String sink() {
        return backlog() + ".sent";
    }

    private void fill(Connection connection) throws JMSException {
        try (Session session = connection.createSession(true, Session.SESSION_TRANSACTED)) {
            MessageProducer producer = session.createProducer(session.createQueue(backlog()));
            for (int i = 1; i <= workload.messages(); i++) {
                Message message = session.createMessage();
                message.setIntProperty(NUMBER, i);
                producer.send(message);
                if (i % TRANSACTION == 0) {
                    session.commit();
                }
            }
            session.commit();
        }
    }

    private Histogram sendUntil(Connection connection, AtomicBoolean over) throws JMSException {
        Histogram sends = new Histogram(3);
        byte[] body = new byte[workload.bodyBytes()];
        try (Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE)) {
            MessageProducer producer = session.createProducer(session.createQueue(sink()));
            while (!over.get()) {
                long startNs = System.nanoTime();
                BytesMessage message = session.createBytesMessage();
                message.writeBytes(body);
                producer.send(message);
                sends.recordValue(System.nanoTime() - startNs);
            }
        }
        return sends;
    }

    private void empty(Connection connection, long count) throws JMSException {
        try (Session session = connection.createSession(false, Session.DUPS_OK_ACKNOWLEDGE)) {
            MessageConsumer consumer = session.createConsumer(session.createQueue(sink()));
            for (long i = 0; i < count; i++) {
                if (consumer.receive(TIMEOUT_MS) == null) {
                    throw new IllegalStateException("only " + i + " of " + count + " sent messages have arrived");
                }
            }
        }
    }

    /** What the listener has received. Thread-safe. */
    private static final class Arrivals {
        final CountDownLatch left;

        private final Histogram gaps = new Histogram(3);
        private long fromNs;
        private long lastNs;
        private long disordered;

        Arrivals(int expected) {
            left = new CountDownLatch(expected);
        }

        synchronized void begin() {
            fromNs = System.nanoTime();
            lastNs = fromNs;
        }

        synchronized void add(Message message) {
            long nowNs = System.nanoTime();
            gaps.recordValue(nowNs - lastNs);
            lastNs = nowNs;
            try {
                disordered += message.getIntProperty(NUMBER) == gaps.getTotalCount() ? 0 : 1;
            } catch (JMSException e) {
                throw new JMSRuntimeException(e.getMessage(), e.getErrorCode(), e);
            }
            left.countDown();
        }

        synchronized Result result() {
            return new Result(gaps.getTotalCount(), (System.nanoTime() - fromNs) / 1e9, 0, 0, disordered, gaps.copy());
        }

        /** Waits as long as messages arrive. */
        void awaitRest() throws InterruptedException {
            long before;
            do {
                before = left.getCount();
            } while (!left.await(TIMEOUT_MS, TimeUnit.MILLISECONDS) && left.getCount() < before);
        }
    }
}
