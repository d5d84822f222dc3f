package io.corduroy.servers.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** Has a durable subscription with neither a client identifier nor a vendor property. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "news"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Topic"),
            @ActivationConfigProperty(propertyName = "subscriptionDurability", propertyValue = "Durable"),
            @ActivationConfigProperty(propertyName = "subscriptionName", propertyValue = "audit")
        })
@ResourceAdapter("corduroy-ra.rar")
public class AuditBean implements MessageListener {

    @EJB
    private PostBean post;

    @Override
    public void onMessage(Message news) {
        try {
            post.send("audited news", news.getBody(String.class));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
