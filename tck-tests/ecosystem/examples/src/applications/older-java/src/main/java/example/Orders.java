package example;

import javax.jms.Connection;
import javax.jms.ConnectionFactory;
import javax.jms.MessageConsumer;
import javax.jms.Queue;
import javax.jms.Session;
import javax.jms.TextMessage;
import javax.jms.Topic;

/** Runs on Java 8 with another provider's client. The arguments are the class of its connection factory, and a URL. */
public final class Orders {
    private static final long TIMEOUT_MS = 60_000;

    public static void main(String[] args) throws Exception {
        ConnectionFactory factory = (ConnectionFactory)
                Class.forName(args[0]).getConstructor(String.class).newInstance(args[1]);
        Connection connection = factory.createConnection();
        try {
            connection.setClientID("shop");
            connection.start();
            System.out.println("Java " + System.getProperty("java.specification.version"));
            exchange(connection.createSession(true, Session.SESSION_TRANSACTED));
        } finally {
            connection.close();
        }
    }

    private static void exchange(Session session) throws Exception {
        Queue orders = session.createQueue("older.orders");
        Topic news = session.createTopic("older.news");
        session.createDurableSubscriber(news, "audit").close();
        session.createProducer(orders).send(session.createTextMessage("order 1"));
        session.commit();

        MessageConsumer consumer = session.createConsumer(orders);
        consumer.receive(TIMEOUT_MS);
        session.rollback();
        TextMessage order = (TextMessage) consumer.receive(TIMEOUT_MS);
        String text = "confirmed " + order.getText() + " on delivery " + order.getIntProperty("JMSXDeliveryCount");
        session.createProducer(news).send(session.createTextMessage(text));
        session.commit();

        MessageConsumer subscriber = session.createDurableSubscriber(news, "audit");
        System.out.println("received: " + ((TextMessage) subscriber.receive(TIMEOUT_MS)).getText());
        session.commit();
    }
}
