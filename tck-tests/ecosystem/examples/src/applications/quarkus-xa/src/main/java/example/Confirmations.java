package example;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Stores an order and confirms it, in the transaction that received it. */
@Singleton
public class Confirmations implements MessageListener {

    @Inject
    ConnectionFactory factory;

    @Inject
    DataSource database;

    /** Fails once, so that the first row and the first confirmation are discarded and the order is redelivered. */
    @Override
    @Transactional
    public void onMessage(Message message) {
        try (JMSContext jms = factory.createContext();
                Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("insert into orders values (?)")) {
            String order = message.getBody(String.class);
            int delivery = message.getIntProperty("JMSXDeliveryCount");
            insert.setString(1, order);
            insert.executeUpdate();
            jms.createProducer()
                    .send(jms.createQueue("xa.confirmations"), "confirmed " + order + " on delivery " + delivery);
            if (delivery == 1) {
                throw new IllegalStateException("the first delivery fails on purpose");
            }
        } catch (JMSException | SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
