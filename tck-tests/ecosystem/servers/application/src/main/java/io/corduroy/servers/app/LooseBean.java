package io.corduroy.servers.app;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** Works outside of transactions: what it sends is sent at once, also if it fails afterwards. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "loose"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "acknowledgeMode", propertyValue = "Auto-acknowledge")
        })
@ResourceAdapter("corduroy-ra.rar")
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class LooseBean implements MessageListener {

    @Resource(name = "jms/corduroy")
    private ConnectionFactory connections;

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = connections.createContext()) {
            int count = message.getIntProperty("JMSXDeliveryCount");
            context.createProducer().send(context.createQueue("loose answers"), "time " + count);
            if (count < 3) {
                throw new IllegalStateException("not yet");
            }
        } catch (jakarta.jms.JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
