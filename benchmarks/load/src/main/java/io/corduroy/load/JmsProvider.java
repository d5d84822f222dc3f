package io.corduroy.load;

import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.XAConnectionFactory;

/** Any Jakarta Messaging provider, used only through the standard API. */
public class JmsProvider implements Provider {

    /** The property that selector workloads filter on: the message number modulo {@code shares}. */
    static final String SHARE = "share";

    /** The value that consumers select. */
    static final int WANTED = 7;

    private final ConnectionFactory factory;

    /** Connects through this factory. */
    public JmsProvider(ConnectionFactory factory) {
        this.factory = factory;
    }

    final ConnectionFactory factory() {
        return factory;
    }

    /** Override it for a provider whose XA connections have a factory of their own. */
    protected XAConnectionFactory xaFactory() {
        return (XAConnectionFactory) factory;
    }

    @Override
    public LoadProducer outlet(Workload workload, int number) throws JMSException {
        return new JmsLoadProducer(this, workload, number);
    }

    @Override
    public LoadConsumer inlet(Workload workload, int number, Arrivals arrivals) throws JMSException {
        return workload.commitEvery() == 0
                ? new JmsLoadConsumer(factory, workload, number, arrivals)
                : new JmsWorkers(factory, workload, number, arrivals);
    }

    /** Sends asynchronously and calls the listener on confirmation. Override it for a provider with another API. */
    protected void sendWithoutWaiting(
            MessageProducer producer, Destination to, Message message, CompletionListener listener)
            throws JMSException {
        producer.send(to, message, listener);
    }

    /** Creates one of many selective durable subscriptions. Override it for a provider that has a faster equivalent. */
    protected MessageConsumer subscribe(Session session, Topic topic, String name, String selector)
            throws JMSException {
        return session.createDurableSubscriber(topic, name, selector, false);
    }

    static Message message(Session session, Workload workload, Letter letter) throws JMSException {
        if (workload.headers()) {
            return OrderMessages.create(session, letter, workload.bodyBytes());
        }
        BytesMessage message = session.createBytesMessage();
        message.writeBytes(workload.body(letter));
        return message;
    }

    static Letter letter(Message received) throws JMSException {
        if (received instanceof TextMessage order) {
            return OrderMessages.read(order);
        }
        BytesMessage message = (BytesMessage) received;
        byte[] header = new byte[Letter.HEADER_BYTES];
        if (message.readBytes(header) < header.length) {
            throw new IllegalArgumentException(
                    "a message of " + message.getBodyLength() + " bytes was not sent by this benchmark");
        }
        return Letter.of(header);
    }
}
