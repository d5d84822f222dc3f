package io.corduroy.servers.plain;

import jakarta.ejb.EJBException;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Sends each message's text to the queue of that name. */
public abstract class Forwarder implements MessageListener {

    @Inject
    private JMSContext context;

    @Override
    public void onMessage(Message message) {
        try {
            String text = message.getBody(String.class);
            context.createProducer().send(context.createQueue(text), text);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
