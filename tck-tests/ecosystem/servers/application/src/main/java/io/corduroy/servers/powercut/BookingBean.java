package io.corduroy.servers.powercut;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Books each order in the transaction that received it. Its name is one that Open Liberty's configuration activates. */
@MessageDriven(
        name = "OrderBean",
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "orders"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
public class BookingBean implements MessageListener {

    @Resource(name = "jms/corduroy")
    private ConnectionFactory connections;

    @Resource(name = "jdbc/bookings")
    private DataSource database;

    @Override
    public void onMessage(Message order) {
        try {
            String text = order.getBody(String.class);
            Booking.write(database, text);
            Booking.send(connections, text);
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }
}
