package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyXAConnectionFactory;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sessions borrow the threads of their listeners. */
@Tag("slow")
class ListenerThreadsTest {
    private static final String URL = "corduroy:embedded:?node.name=listener-threads";

    private final Connection connection;
    private final Session sending;
    private final MessageProducer producer;

    ListenerThreadsTest() throws JMSException {
        connection = new CorduroyConnectionFactory(URL).createConnection();
        sending = connection.createSession();
        producer = sending.createProducer(null);
        connection.start();
    }

    @AfterEach
    void close() throws JMSException {
        connection.close();
    }

    @Test
    void hundredsOfSessionsShareFewThreads() throws Exception {
        assertThat(threadsUsedBy(300)).isLessThan(200);
    }

    @Test
    @Tag("full")
    @Timeout(900)
    void thousandsOfSessionsShareFewThreads() throws Exception {
        assertThat(threadsUsedBy(8_000)).isLessThan(200);
    }

    /** Sends up to 1,000 messages a second. A slow machine sends fewer, so that most sessions stay idle. */
    private int threadsUsedBy(int sessionCount) throws Exception {
        int inFlight = 50;
        Set<Thread> used = ConcurrentHashMap.newKeySet();
        Semaphore room = new Semaphore(inFlight);
        for (int i = 0; i < sessionCount; i++) {
            listen(connection.createSession(), i, message -> {
                used.add(Thread.currentThread());
                room.release();
            });
        }
        long startNs = System.nanoTime();
        for (int i = 0; i < sessionCount; i++) {
            TimeUnit.NANOSECONDS.sleep(startNs + TimeUnit.MILLISECONDS.toNanos(i) - System.nanoTime());
            room.acquire();
            send(i);
        }
        room.acquire(inFlight);
        used.removeIf(thread -> !thread.isAlive());
        return used.size();
    }

    @Test
    void idleSendersAndConnectionConsumersHoldNoThread() throws Exception {
        int before = ManagementFactory.getThreadMXBean().getThreadCount();

        for (int i = 0; i < 200; i++) {
            sendAndAwaitCompletion(connection.createSession());
            connection.createConnectionConsumer(
                    queue(1),
                    null,
                    () -> {
                        throw new JMSException("the queue is empty");
                    },
                    1);
        }

        assertThat(ManagementFactory.getThreadMXBean().getThreadCount() - before)
                .isLessThan(100);
    }

    @Test
    void blockedListenersDoNotStarveOthers() throws Exception {
        Phaser all = new Phaser(150);
        try {
            for (int i = 0; i < all.getRegisteredParties(); i++) {
                listen(connection.createSession(), i, message -> all.arriveAndAwaitAdvance());
                send(i);
            }

            assertThat(all.awaitAdvanceInterruptibly(0)).isEqualTo(1);
        } finally {
            all.forceTermination();
        }
    }

    @Test
    void aListenerHasItsApplicationsClassLoaderOnAThreadThatEndsWithTheApplication() throws Exception {
        record Call(Thread thread, ClassLoader loader) {}
        BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
        MessageListener listener = message -> calls.add(
                new Call(Thread.currentThread(), Thread.currentThread().getContextClassLoader()));
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        ClassLoader application = new ClassLoader(own) {};
        listen(connection.createSession(), 1, listener);
        Session session = connection.createSession();
        sendAndAwaitCompletion(session);

        Thread.currentThread().setContextClassLoader(application);
        try {
            listen(session, 0, listener);
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }
        Call ofApplication = calls.take();
        send(1);
        Call ofOther = calls.take();
        session.close();

        assertThat(ofApplication.loader()).isSameAs(application);
        assertThat(ofOther.loader()).isSameAs(own);
        assertThat(ofOther.thread()).isNotSameAs(ofApplication.thread());
        ofApplication.thread().join();
    }

    @Test
    void aSessionKeepsItsThreadWhileItsListenerWorksInAGlobalTransaction() throws Exception {
        BlockingQueue<Thread> calls = new LinkedBlockingQueue<>();
        MessageListener listener = message -> calls.add(Thread.currentThread());
        listen(connection.createSession(), 1, listener);
        try (XAConnection xa = new CorduroyXAConnectionFactory(URL).createXAConnection()) {
            XASession session = xa.createXASession();
            session.getXAResource().start(new OnlyXid(), XAResource.TMNOFLAGS);
            listen(session, 0, listener);
            xa.start();

            send(0);
            Thread first = calls.take();
            send(1);
            Thread other = calls.take();
            send(0);

            assertThat(calls.take()).isSameAs(first).isNotSameAs(other);
        }
    }

    private record OnlyXid() implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return new byte[] {1};
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    private static void sendAndAwaitCompletion(Session session) throws Exception {
        BlockingQueue<Object> outcome = new LinkedBlockingQueue<>();
        session.createProducer(queue(0)).send(session.createMessage(), new CompletionListener() {
            @Override
            public void onCompletion(Message message) {
                outcome.add(message);
            }

            @Override
            public void onException(Message message, Exception exception) {
                outcome.add(exception);
            }
        });
        assertThat(outcome.take()).isInstanceOf(Message.class);
    }

    private static void listen(Session session, int number, MessageListener listener) throws JMSException {
        session.createConsumer(queue(number)).setMessageListener(listener);
    }

    private void send(int number) throws JMSException {
        producer.send(queue(number), sending.createMessage());
    }

    private static Queue queue(int number) {
        return new CorduroyQueue("orders." + number);
    }
}
