package io.corduroy.load;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Listeners on one connection and session. */
final class JmsLoadConsumer implements Provider.LoadConsumer, MessageListener {

    private final Workload workload;
    private final Provider.Arrivals arrivals;
    private final Connection connection;
    private int unacknowledged;
    private @Nullable Message last;

    JmsLoadConsumer(ConnectionFactory factory, Workload workload, int number, Provider.Arrivals arrivals)
            throws JMSException {
        this.workload = workload;
        this.arrivals = arrivals;
        this.connection = factory.createConnection();
        if (workload.destination() == Workload.Kind.DURABLE) {
            connection.setClientID("load-" + number);
        }
        int mode = workload.acknowledgeEvery() == 0 ? Session.AUTO_ACKNOWLEDGE : Session.CLIENT_ACKNOWLEDGE;
        Session session = connection.createSession(false, mode);
        for (int destination : workload.destinationsOfConsumer(number)) {
            consumer(session, workload.destinationName(destination), number).setMessageListener(this);
        }
    }

    private MessageConsumer consumer(Session session, String name, int number) throws JMSException {
        if (workload.destination() == Workload.Kind.QUEUE) {
            return session.createConsumer(
                    session.createQueue(name),
                    workload.shares() == 0 ? null : JmsProvider.SHARE + " = " + JmsProvider.WANTED);
        }
        Topic topic = session.createTopic(name);
        if (workload.destination() == Workload.Kind.SHARED) {
            return session.createSharedDurableConsumer(topic, "shared-" + number % workload.copies() + "-" + name);
        }
        return workload.destination() == Workload.Kind.TOPIC
                ? session.createConsumer(topic)
                : session.createDurableConsumer(topic, "subscription-" + number + "-" + name);
    }

    @Override
    public void start() throws JMSException {
        connection.start();
    }

    @Override
    public void onMessage(@Nullable Message message) {
        try {
            Message received = Objects.requireNonNull(message);
            if (workload.workMs() > 0) {
                Thread.sleep(workload.workMs());
            }
            arrivals.arrived(JmsProvider.letter(received), received.getJMSRedelivered());
            if (workload.acknowledgeEvery() > 0) {
                last = ++unacknowledged == workload.acknowledgeEvery() ? null : received;
                if (last == null) {
                    unacknowledged = 0;
                    received.acknowledge();
                }
            }
        } catch (Exception e) {
            arrivals.failed(e);
        }
    }

    /** Acknowledges the remainder, which would otherwise appear out of order in the next run on this server. */
    @Override
    public void close() throws IOException {
        try {
            if (workload.acknowledgeEvery() > 0) {
                connection.stop(); // no listener runs when it returns
                Message unfinished = last;
                if (unfinished != null) {
                    unfinished.acknowledge();
                }
            }
            connection.close();
        } catch (JMSException e) {
            throw new IOException(e);
        }
    }
}
