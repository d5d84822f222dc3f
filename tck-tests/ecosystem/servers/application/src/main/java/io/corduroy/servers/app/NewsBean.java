package io.corduroy.servers.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** Passes on what is red of a topic, by a context that the server injects. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "news"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Topic"),
            @ActivationConfigProperty(propertyName = "messageSelector", propertyValue = "colour = 'red'"),
            @ActivationConfigProperty(propertyName = "subscriptionDurability", propertyValue = "Durable"),
            @ActivationConfigProperty(propertyName = "subscriptionName", propertyValue = "reader"),
            @ActivationConfigProperty(propertyName = "shareSubscriptions", propertyValue = "true")
        })
@ResourceAdapter("corduroy-ra.rar")
public class NewsBean implements MessageListener {

    @Inject
    @JMSConnectionFactory("jms/corduroy")
    private JMSContext context;

    @Override
    public void onMessage(Message news) {
        context.createProducer().send(context.createQueue("red news"), news);
    }
}
