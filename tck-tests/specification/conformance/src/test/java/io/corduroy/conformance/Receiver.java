package io.corduroy.conformance;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.conformance.container.AppServer;
import io.corduroy.conformance.container.BranchName;
import io.corduroy.harness.Delay;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.ServerSession;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** An application that receives bytes messages from a queue in one of the ways that there are, until it is closed. */
final class Receiver implements AutoCloseable {

    /** The polling ways open a consumer for each call, as Spring does with a transaction manager. */
    enum Way {
        LISTENER,
        TRANSACTED_LISTENER,
        CLIENT_ACKNOWLEDGE_LISTENER,
        CONNECTION_CONSUMER,
        XA_CONNECTION_CONSUMER,
        RECEIVE_INTO_STREAM,
        POLLING,
        POLLING_WITHOUT_WAIT,
        POLLING_IN_XA,
        POLLING_FOR_BODY,
        BROWSER
    }

    private interface Work {
        void run() throws JMSException, XAException;
    }

    private static final long TIMEOUT_MS = 100;

    /** The bodies of the consumed or browsed messages. */
    final BlockingQueue<byte[]> bodies = new LinkedBlockingQueue<>();

    /** What calls have thrown, and what the ExceptionListener was told. */
    final BlockingQueue<Exception> failures = new LinkedBlockingQueue<>();

    private final XAConnection connection;
    private final Queue queue;
    private final List<AutoCloseable> resources = new ArrayList<>();
    private volatile boolean closed;

    Receiver(Way way, String url, String queueName) throws JMSException {
        CorduroyXAConnectionFactory factory = new CorduroyXAConnectionFactory(url);
        connection = factory.createXAConnection();
        connection.setExceptionListener(failures::add);
        connection.start();
        Session automatic = connection.createSession(Session.AUTO_ACKNOWLEDGE);
        Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
        queue = automatic.createQueue(queueName);
        switch (way) {
            case LISTENER -> automatic.createConsumer(queue).setMessageListener(listener(() -> {}));
            case TRANSACTED_LISTENER ->
                transacted.createConsumer(queue).setMessageListener(listener(transacted::commit));
            case CLIENT_ACKNOWLEDGE_LISTENER ->
                connection
                        .createSession(Session.CLIENT_ACKNOWLEDGE)
                        .createConsumer(queue)
                        .setMessageListener(
                                message -> listener(message::acknowledge).onMessage(message));
            case CONNECTION_CONSUMER -> {
                AppServer server = new AppServer(
                        connection,
                        1,
                        Session.SESSION_TRANSACTED,
                        (session, message) -> take(message, session::commit),
                        Session::commit);
                resources.add(server);
                connection.createConnectionConsumer(queue, null, server, 2);
            }
            case XA_CONNECTION_CONSUMER -> serveInBranches(connection.createXASession());
            case RECEIVE_INTO_STREAM -> {
                MessageConsumer consumer = automatic.createConsumer(queue);
                repeat(() -> save(consumer.receive()));
            }
            case POLLING -> repeat(() -> poll(transacted, TIMEOUT_MS, transacted::commit));
            case POLLING_WITHOUT_WAIT -> repeat(() -> poll(automatic, 0, () -> {}));
            case POLLING_IN_XA -> {
                XASession session = connection.createXASession();
                repeat(() -> inBranch(session, () -> poll(session, TIMEOUT_MS, () -> {})));
            }
            case POLLING_FOR_BODY -> {
                JMSContext context = factory.createContext();
                resources.add(context);
                repeat(() -> pollForBody(context));
            }
            case BROWSER -> browseOnce(automatic);
        }
    }

    private MessageListener listener(Work consume) {
        return message -> report(() -> take(message, consume));
    }

    private void take(@Nullable Message message, Work consume) throws JMSException, XAException {
        if (message != null) {
            byte[] body = message.getBody(byte[].class);
            consume.run();
            bodies.add(body);
        }
    }

    private void save(@Nullable Message message) throws JMSException {
        if (message != null) {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            message.setObjectProperty("JMS_CORDUROY_SaveStream", body);
            bodies.add(body.toByteArray());
        }
    }

    private void poll(Session session, long timeoutMs, Work consume) throws JMSException, XAException {
        try (MessageConsumer consumer = session.createConsumer(queue)) {
            take(timeoutMs == 0 ? consumer.receiveNoWait() : consumer.receive(timeoutMs), consume);
        }
    }

    private void pollForBody(JMSContext context) {
        try (JMSConsumer consumer = context.createConsumer(queue)) {
            byte[] body = consumer.receiveBody(byte[].class, TIMEOUT_MS);
            if (body != null) {
                bodies.add(body);
            }
        }
    }

    private void browseOnce(Session session) {
        start(() -> report(() -> {
            try (QueueBrowser browser = session.createBrowser(queue)) {
                for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements(); ) {
                    take((Message) messages.nextElement(), () -> {});
                }
            }
        }));
    }

    /** As an application server does for a message-driven bean. */
    private void serveInBranches(XASession session) throws JMSException {
        session.setMessageListener(listener(() -> {}));
        ServerSession server = new ServerSession() {
            @Override
            public Session getSession() {
                return session;
            }

            @Override
            public void start() {
                report(() -> inBranch(session, session::run));
            }
        };
        connection.createConnectionConsumer(queue, null, () -> server, 1);
    }

    /** Commits even after a failure, which must not consume a message. */
    private static void inBranch(XASession session, Work work) throws JMSException, XAException {
        BranchName branch = BranchName.next();
        XAResource resource = session.getXAResource();
        resource.start(branch, XAResource.TMNOFLAGS);
        try {
            work.run();
        } finally {
            resource.end(branch, XAResource.TMSUCCESS);
            resource.commit(branch, true);
        }
    }

    private void repeat(Work work) {
        start(() -> {
            while (!closed) {
                report(work);
            }
        });
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "receiver");
        thread.setDaemon(true);
        thread.start();
    }

    private void report(Work work) {
        try {
            work.run();
        } catch (JMSException | JMSRuntimeException | XAException e) {
            if (!closed) {
                failures.add(e);
            }
        }
    }

    /** Lets the connection run and rest in turns, until the polling ends. */
    void stopAndStartEvery(long periodMs) {
        repeat(() -> {
            Delay.forMs(periodMs);
            connection.stop();
            Delay.forMs(periodMs);
            connection.start();
        });
    }

    void stopConnection() throws JMSException {
        connection.stop();
    }

    void stopPolling() {
        closed = true;
    }

    @Override
    public void close() throws JMSException {
        stopPolling();
        connection.close();
        for (AutoCloseable resource : resources) {
            try {
                resource.close();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        }
    }
}
