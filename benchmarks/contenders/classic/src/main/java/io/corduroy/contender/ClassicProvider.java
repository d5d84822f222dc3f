package io.corduroy.contender;

import io.corduroy.load.JmsProvider;
import jakarta.jms.CompletionListener;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.XAConnectionFactory;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ActiveMQMessageProducer;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.AsyncCallback;

/** The ActiveMQ Classic client, which rejects a {@link CompletionListener} and has its own callback instead. */
public final class ClassicProvider extends JmsProvider {

    private final XAConnectionFactory xaFactory;

    /** Connects to a URL. */
    public ClassicProvider(String url) {
        super(new ActiveMQConnectionFactory(url));
        xaFactory = new ActiveMQXAConnectionFactory(url);
    }

    @Override
    protected XAConnectionFactory xaFactory() {
        return xaFactory;
    }

    /** A consumer queue of a virtual topic, because KahaDB needs seconds per message for a thousand durable subscriptions. */
    @Override
    protected MessageConsumer subscribe(Session session, Topic topic, String name, String selector)
            throws JMSException {
        return session.createConsumer(session.createQueue("Consumer." + name + "." + topic.getTopicName()), selector);
    }

    @Override
    protected void sendWithoutWaiting(
            MessageProducer producer, Destination to, Message message, CompletionListener listener)
            throws JMSException {
        ((ActiveMQMessageProducer) producer).send(to, message, new AsyncCallback() {
            @Override
            public void onSuccess() {
                listener.onCompletion(message);
            }

            @Override
            public void onException(JMSException exception) {
                listener.onException(message, exception);
            }
        });
    }
}
