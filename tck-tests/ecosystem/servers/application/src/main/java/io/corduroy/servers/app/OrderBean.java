package io.corduroy.servers.app;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** Stores each order and replies to it, in the transaction that received it. A marked order fails, once or always. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "orders"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
@ResourceAdapter("corduroy-ra.rar")
public class OrderBean implements MessageListener {

    @Resource(name = "jms/corduroy")
    private ConnectionFactory connections;

    @Resource(name = "jdbc/orders")
    private DataSource database;

    @Override
    public void onMessage(Message order) {
        try (JMSContext context = connections.createContext()) {
            String text = order.getBody(String.class);
            Done.write(database, text);
            context.createProducer().send(context.createQueue("answers"), text);
            if (text.contains("fails always") || (text.contains("fails once") && !order.getJMSRedelivered())) {
                throw new EJBException(text);
            }
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }
}
