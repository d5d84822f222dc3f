package io.corduroy.faults.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyXAConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.util.Objects;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** The calls that frameworks make, on one queue. Each pattern is set up and returns its repeated step. */
final class Calls implements AutoCloseable {
    static final int BACKLOG = 60;

    interface Step {
        void run() throws Exception;
    }

    private record Branch(int getFormatId) implements Xid {
        @Override
        public byte[] getGlobalTransactionId() {
            return new byte[] {1};
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    private final CorduroyXAConnectionFactory factory;
    private final XAConnection connection;
    private final Session session;
    private final Queue queue;
    private int count;

    Calls(String url, String name) throws JMSException {
        factory = new CorduroyXAConnectionFactory(url);
        connection = factory.createXAConnection();
        connection.start();
        session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
        queue = session.createQueue(name);
    }

    Step of(String pattern) throws JMSException {
        return switch (pattern) {
            case "producer-per-send" -> () -> send(session, session.createMessage());
            case "session-per-send" ->
                () -> {
                    try (Session own = transacted()) {
                        send(own, own.createMessage());
                        own.commit();
                    }
                };
            case "connection-per-send" -> {
                connection.close();
                yield () -> {
                    try (Connection own = factory.createConnection()) {
                        Session only = own.createSession();
                        send(only, only.createMessage());
                    }
                };
            }
            case "consumer-per-receive" -> {
                Session own = filled(0);
                yield () -> {
                    try (MessageConsumer consumer = own.createConsumer(queue)) {
                        next(consumer);
                        own.commit();
                    }
                };
            }
            case "empty-poll" ->
                () -> {
                    try (MessageConsumer consumer = session.createConsumer(queue)) {
                        assertThat(consumer.receiveNoWait()).isNull();
                    }
                };
            case "transacted-forward" -> {
                Session own = filled(0);
                MessageConsumer consumer = own.createConsumer(queue);
                yield () -> {
                    send(own, next(consumer));
                    own.commit();
                };
            }
            case "xa-forward" -> xaForward();
            case "client-acknowledge-each" -> {
                filled(0).close();
                MessageConsumer consumer =
                        connection.createSession(Session.CLIENT_ACKNOWLEDGE).createConsumer(queue);
                yield () -> next(consumer).acknowledge();
            }
            case "temporary-queue-per-request" -> temporaryQueuePerRequest();
            case "selector-per-request" -> selectorPerRequest();
            case "workers-with-groups" -> {
                Session own = filled(7);
                MessageConsumer consumer = own.createConsumer(queue);
                yield () -> {
                    next(consumer);
                    own.commit();
                };
            }
            case "workers-rolling-back" -> {
                Session own = filled(0);
                MessageConsumer consumer = own.createConsumer(queue);
                yield () -> {
                    next(consumer);
                    own.rollback();
                    next(consumer);
                    own.commit();
                };
            }
            default -> throw new IllegalArgumentException(pattern);
        };
    }

    private Step xaForward() throws JMSException {
        filled(0).close();
        XASession own = connection.createXASession();
        XAResource resource = own.getXAResource();
        MessageConsumer consumer = own.createConsumer(queue);
        return () -> {
            Xid xid = new Branch(++count);
            resource.start(xid, XAResource.TMNOFLAGS);
            send(own, next(consumer));
            resource.end(xid, XAResource.TMSUCCESS);
            resource.prepare(xid);
            resource.commit(xid, false);
        };
    }

    private Step temporaryQueuePerRequest() throws JMSException {
        Step reply = responder();
        return () -> {
            TemporaryQueue replies = session.createTemporaryQueue();
            try (MessageConsumer consumer = session.createConsumer(replies)) {
                request(replies);
                reply.run();
                next(consumer);
            }
            replies.delete();
        };
    }

    private Step selectorPerRequest() throws JMSException {
        Step reply = responder();
        Queue replies = session.createQueue("replies");
        return () -> {
            try (MessageConsumer consumer =
                    session.createConsumer(replies, "JMSCorrelationID = '" + request(replies) + "'")) {
                reply.run();
                next(consumer);
            }
        };
    }

    private String request(Queue replies) throws JMSException {
        Message request = session.createMessage();
        request.setJMSReplyTo(replies);
        send(session, request);
        return request.getJMSMessageID();
    }

    private Step responder() throws JMSException {
        Session own = connection.createSession(Session.AUTO_ACKNOWLEDGE);
        MessageConsumer consumer = own.createConsumer(queue);
        MessageProducer producer = own.createProducer(null);
        return () -> {
            Message request = next(consumer);
            Message reply = own.createMessage();
            reply.setJMSCorrelationID(request.getJMSMessageID());
            producer.send(request.getJMSReplyTo(), reply);
        };
    }

    private Session transacted() throws JMSException {
        return connection.createSession(Session.SESSION_TRANSACTED);
    }

    /** Fills the queue through a new transacted session. */
    private Session filled(int groups) throws JMSException {
        Session own = transacted();
        for (int i = 0; i < BACKLOG; i++) {
            Message message = own.createMessage();
            if (groups > 0) {
                message.setStringProperty("JMSXGroupID", "g" + i % groups);
            }
            send(own, message);
        }
        own.commit();
        return own;
    }

    private void send(Session through, Message message) throws JMSException {
        try (MessageProducer producer = through.createProducer(queue)) {
            producer.send(message);
        }
    }

    private static Message next(MessageConsumer consumer) throws JMSException {
        return Objects.requireNonNull(consumer.receive(20_000), "no message");
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
