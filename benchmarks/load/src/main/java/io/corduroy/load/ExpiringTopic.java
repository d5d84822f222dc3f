package io.corduroy.load;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.Topic;

/** A topic whose durable subscribers are offline, so that all its messages expire. */
final class ExpiringTopic implements Neighbour.Activity {

    private static final int TIME_TO_LIVE_MS = 500;
    private static final int RECEIVE_MS = 100;

    private final Session session;
    private final Topic topic;
    private final MessageProducer producer;

    ExpiringTopic(ConnectionFactory factory, int subscribers) throws JMSException {
        String name = StandingLoad.newName("expiry");
        Connection connection = factory.createConnection();
        connection.setClientID(name);
        connection.start();
        session = connection.createSession(true, Session.SESSION_TRANSACTED);
        topic = session.createTopic(name);
        for (int i = 0; i < subscribers; i++) {
            subscribe(i).close();
        }
        producer = session.createProducer(topic);
        producer.setTimeToLive(TIME_TO_LIVE_MS);
    }

    private MessageConsumer subscribe(int number) throws JMSException {
        return session.createDurableSubscriber(topic, "subscription-" + number);
    }

    @Override
    public void step(int messages) throws JMSException {
        for (int i = 0; i < messages; i++) {
            producer.send(session.createTextMessage("price"));
        }
        session.commit();
    }

    /** Waits for the last message to expire, and checks that a subscriber gets none. */
    @Override
    public void verify() throws JMSException, InterruptedException {
        Thread.sleep(TIME_TO_LIVE_MS);
        try (MessageConsumer consumer = subscribe(0)) {
            if (consumer.receive(RECEIVE_MS) != null) {
                throw new IllegalStateException("an expired message was delivered");
            }
        }
    }
}
