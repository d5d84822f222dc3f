package io.corduroy.load;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A worker for each step of a pipeline, with its own connection and thread. Like Spring's listener container, it calls
 * {@code receive} with a timeout and commits. Every step but the last sends a new message to the next one's queue.
 */
final class JmsWorkers implements Provider.LoadConsumer {
    private static final int RECEIVE_TIMEOUT_MS = 1_000;

    private final Workload workload;
    private final Provider.Arrivals arrivals;
    private final List<Connection> connections = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean closing;

    JmsWorkers(ConnectionFactory factory, Workload workload, int number, Provider.Arrivals arrivals)
            throws JMSException {
        this.workload = workload;
        this.arrivals = arrivals;
        String name = workload.destinationName(number);
        for (int step = 1; step <= workload.steps(); step++) {
            Connection connection = factory.createConnection();
            connections.add(connection);
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            MessageConsumer consumer =
                    session.createConsumer(session.createQueue(step == 1 ? name : name + "-" + step));
            MessageProducer next = step == workload.steps()
                    ? null
                    : session.createProducer(session.createQueue(name + "-" + (step + 1)));
            threads.add(new Thread(() -> work(session, consumer, next), "worker-" + number + "-" + step));
        }
    }

    @Override
    public void start() throws JMSException {
        for (Connection connection : connections) {
            connection.start();
        }
        threads.forEach(Thread::start);
    }

    private void work(Session session, MessageConsumer consumer, @Nullable MessageProducer next) {
        try {
            int uncommitted = 0;
            while (!closing || uncommitted > 0) {
                Message message = consumer.receive(RECEIVE_TIMEOUT_MS);
                if (message != null) {
                    uncommitted++;
                    Letter letter = JmsProvider.letter(message);
                    if (next == null) {
                        arrivals.arrived(letter, message.getJMSRedelivered());
                    } else {
                        next.send(JmsProvider.message(session, workload, letter));
                    }
                }
                if (message == null || uncommitted == workload.commitEvery()) {
                    uncommitted = 0;
                    session.commit();
                }
            }
        } catch (JMSException | RuntimeException e) {
            arrivals.failed(e);
        }
    }

    /** Tells the workers to end, so that all of them wait for their timeouts at the same time. */
    @Override
    public void stop() {
        closing = true;
    }

    @Override
    public void close() throws IOException {
        try {
            for (Thread thread : threads) {
                thread.join();
            }
            for (Connection connection : connections) {
                connection.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a worker ended");
        } catch (JMSException e) {
            throw new IOException(e);
        }
    }
}
