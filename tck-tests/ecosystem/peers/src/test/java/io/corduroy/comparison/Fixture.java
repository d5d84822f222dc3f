package io.corduroy.comparison;

import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The objects of one call. Each is created when it is first needed, and all are closed after the call. */
final class Fixture implements AutoCloseable {
    /** Something that is done with a fixture. */
    interface Step<T> {
        T in(Fixture fixture) throws Exception;
    }

    final Provider provider;

    /** A name that no other call uses. */
    final String name;

    final long waitMs;
    int mode = Session.AUTO_ACKNOWLEDGE;
    private final boolean ownConnection;
    private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();
    private @Nullable Connection connection;
    private @Nullable Session session;
    private @Nullable JMSContext context;

    Fixture(Provider provider, String name, boolean ownConnection, long waitMs) {
        this.provider = provider;
        this.name = name;
        this.ownConnection = ownConnection;
        this.waitMs = waitMs;
    }

    <T extends AutoCloseable> T closing(T resource) {
        opened.push(resource);
        return resource;
    }

    Connection connection() throws JMSException {
        if (connection == null) {
            connection = ownConnection ? started(provider.factory.createConnection()) : provider.sharedConnection;
        }
        return connection;
    }

    <T extends Connection> T started(T created) throws JMSException {
        connection = closing(created);
        created.setClientID(name + "0000000");
        created.start();
        return created;
    }

    Session session() throws JMSException {
        return session != null ? session : using(connection().createSession(mode == Session.SESSION_TRANSACTED, mode));
    }

    <T extends Session> T using(T created) {
        session = closing(created);
        return created;
    }

    QueueSession queueSession() throws JMSException {
        return using(((QueueConnection) connection()).createQueueSession(mode == Session.SESSION_TRANSACTED, mode));
    }

    TopicSession topicSession() throws JMSException {
        return using(((TopicConnection) connection()).createTopicSession(mode == Session.SESSION_TRANSACTED, mode));
    }

    JMSContext context() {
        if (context == null && ownConnection) {
            context = closing(provider.factory.createContext(mode));
            context.setClientID(name + "0000000");
        } else if (context == null) {
            context = closing(provider.sharedContext.createContext(mode));
        }
        return context;
    }

    Queue queue() throws JMSException {
        return provider.session.createQueue(name);
    }

    /** Shared by all calls, which is cheaper; a call's subscription gets nothing from earlier calls. */
    Topic topic() throws JMSException {
        return provider.session.createTopic("news");
    }

    /** The queue, with one message. */
    Queue filledQueue() throws JMSException {
        provider.producer.send(queue(), message());
        return queue();
    }

    TextMessage message() throws JMSException {
        return provider.session.createTextMessage("text");
    }

    /** Stops the connection until the call is over. */
    void stop() throws JMSException {
        if (context != null) {
            context.stop();
            opened.push(context::start);
        } else {
            connection().stop();
            opened.push(connection()::start);
        }
    }

    /** Closes the subject, or the context or session of a subject that has no such method. */
    void closeSubject(Object subject) throws Exception {
        AutoCloseable owner = subject instanceof AutoCloseable own ? own : context != null ? context : session();
        opened.remove(owner); // on both other brokers, closing a context twice closes the connection that it shares
        owner.close();
    }

    /** Runs an action in a message listener of this fixture's context or session. */
    String inListener(Callable<String> action) throws Exception {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        CompletableFuture<Boolean> registered = new CompletableFuture<>();
        MessageListener listener = message -> {
            if (registered.join() && !outcome.isDone()) {
                outcome.complete(Outcomes.of(action));
            }
        };
        Topic trigger = provider.session.createTopic("trigger");
        if (context != null) {
            context.createConsumer(trigger).setMessageListener(listener);
        } else {
            session().createConsumer(trigger).setMessageListener(listener);
        }
        provider.producer.send(trigger, message());
        registered.complete(true);
        return outcome.get();
    }

    /** Runs an action that may wait for ever; closing the fixture ends it. */
    String unlessBlocked(Callable<String> action) throws Exception {
        try {
            return provider.threads.submit(() -> Outcomes.of(action)).get(waitMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return "blocks";
        }
    }

    @Override
    public void close() {
        for (AutoCloseable resource : opened) {
            try {
                resource.close();
            } catch (Exception e) {
                // The call may have broken it. What close throws is compared by calls of its own.
            }
        }
    }
}
