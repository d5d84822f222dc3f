package io.corduroy.faults.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.Delay;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A close waits for the broker once, however much is open. */
@Tag("slow")
class CloseDuringOutageTest extends OutageFixture {
    private static final String CLOSE_TIMEOUT = "closeTimeoutMs=400";

    CloseDuringOutageTest() throws IOException, JMSException {}

    @ParameterizedTest
    @EnumSource
    void aConnectionHasOneDeadlineAndReportsItsUnconfirmedSends(Outage outage) throws Exception {
        XAConnection connection =
                started(new CorduroyXAConnectionFactory(patientUrl(proxy, CLOSE_TIMEOUT)).createXAConnection());
        MessageProducer[] producers = new MessageProducer[48];
        for (int i = 0; i < producers.length; i++) {
            Session session = i % 5 == 4 ? connection.createXASession() : connection.createSession(i % 5);
            session.createConsumer(session.createTemporaryQueue()).setMessageListener(message -> {});
            producers[i] = session.createProducer(queue);
            producers[i].send(session.createMessage());
        }
        AtomicInteger failed = new AtomicInteger();
        outage.begin(proxy);
        for (MessageProducer each : producers) {
            each.send(directSession.createMessage(), new CountingFailures(failed));
        }

        assertReturns(connection::close);

        assertThat(failed).hasValue(producers.length);
    }

    @Test
    void closingDoesNotWaitIfNothingIsUnconfirmed() throws Exception {
        Connection connection = connect("closeTimeoutMs=60000");
        List<AutoCloseable> parts = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            Session session = connection.createSession(i % 5);
            parts.addAll(List.of(
                    session.createConsumer(queue), session.createProducer(session.createTemporaryQueue()), session));
        }
        proxy.refuse();

        assertReturns(() -> {
            connection.stop();
            for (AutoCloseable part : parts) {
                part.close();
            }
            connection.close();
        });
    }

    @ParameterizedTest
    @EnumSource
    void separateCallsShareOneDeadline(Outage outage) throws Exception {
        Connection connection = connect(CLOSE_TIMEOUT);
        List<AutoCloseable> parts = new ArrayList<>();
        List<MessageProducer> producers = new ArrayList<>();
        for (int i = 0; i < 48; i++) {
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(queue);
            producer.send(session.createMessage());
            producers.add(producer);
            parts.addAll(List.of(producer, session.createConsumer(queue), connection::stop, session));
        }
        AtomicInteger failed = new AtomicInteger();
        outage.begin(proxy);
        for (MessageProducer each : producers) {
            each.send(directSession.createMessage(), new CountingFailures(failed));
        }

        assertReturns(() -> {
            for (AutoCloseable part : parts) {
                part.close();
            }
        });
    }

    @Test
    void anUnconfirmedAcknowledgmentIsWaitedFor() throws Exception {
        Connection connection = connect("closeTimeoutMs=60000&clientAckSync=false");
        send(0, 1, "");
        Message message = connection
                .createSession(Session.CLIENT_ACKNOWLEDGE)
                .createConsumer(queue)
                .receive(WAIT_MS);
        proxy.refuse();
        message.acknowledge();

        assertCloseOutlastsTheOutage(connection);

        assertThat(directSession.createConsumer(queue).receiveNoWait()).isNull();
    }

    @Test
    void theReturnOfPrefetchedMessagesIsWaitedFor() throws Exception {
        Connection connection = connect("closeTimeoutMs=60000");
        send(0, 2, "");
        connection
                .createSession(Session.CLIENT_ACKNOWLEDGE)
                .createConsumer(queue)
                .receive(WAIT_MS)
                .acknowledge();
        proxy.refuse();

        assertCloseOutlastsTheOutage(connection);

        assertThat(directSession.createConsumer(queue).receive(WAIT_MS).getJMSRedelivered())
                .isFalse();
    }

    @Test
    void anIdleExclusiveConsumerWaitsToGiveUpItsRole() throws Exception {
        Connection connection = connect("closeTimeoutMs=60000&exclusive=true");
        connection.createSession().createConsumer(queue);
        MessageConsumer standby = directSession.createConsumer(queue);
        proxy.refuse();

        assertCloseOutlastsTheOutage(connection);

        send(0, 1, "");
        assertThat(standby.receiveNoWait()).isNotNull();
    }

    private void assertCloseOutlastsTheOutage(Connection connection) throws Exception {
        FutureTask<Object> closing = new FutureTask<>(() -> {
            connection.close();
            return "closed";
        });
        new Thread(closing).start();

        Delay.forMs(2_000); // the length of the outage
        assertThat(closing).isNotDone();
        proxy.release();

        closing.get();
    }

    @Test
    void aStoppingApplicationsCallsWorkButDoNotWaitOutAReconnect() throws Exception {
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory(patientUrl(proxy, CLOSE_TIMEOUT));
        Session session = started(factory.createConnection()).createSession();
        factory.beginShutdown();
        MessageProducer producer = session.createProducer(queue);
        producer.send(session.createMessage());

        proxy.refuse();

        assertReturns(() -> assertThatThrownBy(() -> producer.send(session.createMessage()))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("the application is stopping"));
    }

    @Test
    void aSessionHasOneDeadlineAndClosesAtTheBrokerLater() throws Exception {
        Session session = connect(CLOSE_TIMEOUT).createSession(Session.CLIENT_ACKNOWLEDGE);
        send(0, 1, "");
        assertThat(session.createConsumer(queue).receive(WAIT_MS)).isNotNull();
        for (int i = 0; i < 48; i++) {
            session.createConsumer(queue);
        }
        proxy.refuse();

        assertReturns(session::close);

        proxy.release();
        assertThat(directSession.createConsumer(queue).receive(4 * WAIT_MS)).isNotNull();
    }

    @ParameterizedTest
    @EnumSource
    void closingFailsTheCallThatAListenerIsBlockedIn(Outage outage) throws Exception {
        Connection connection = connect(CLOSE_TIMEOUT);
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        CompletableFuture<Object> outcome = listenDuring(outage, session.createConsumer(queue), () -> {
            session.commit();
            return "committed";
        });

        assertReturns(connection::close);

        assertThat(outcome.getNow("still in the listener")).isInstanceOf(JMSException.class);
    }

    @Test
    void closingAContextFailsAListenerThatWaitsForTheSendWindow() throws Exception {
        JMSContext context =
                new CorduroyConnectionFactory(patientUrl(proxy, CLOSE_TIMEOUT + "&sendWindow=1")).createContext();
        Queue replies = context.createTemporaryQueue();
        context.createProducer().send(replies, "opens the route");
        CountDownLatch listening = new CountDownLatch(1);
        AtomicInteger failed = new AtomicInteger();
        context.createConsumer(queue).setMessageListener(message -> {
            proxy.hold();
            listening.countDown();
            for (int i = 0; i < 2; i++) {
                context.createProducer().setAsync(new CountingFailures(failed)).send(replies, "reply");
            }
        });
        send(0, 1, "");
        assertThat(listening.await(WAIT_MS, TimeUnit.MILLISECONDS)).isTrue();

        assertReturns(context::close);

        assertThat(failed).hasValue(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stopDoesNotWaitForeverToSettleWhatAListenerHasFinished(boolean throwing) throws Exception {
        Connection connection = connect(CLOSE_TIMEOUT + "&ackSync=true");
        Session session = connection.createSession();
        MessageConsumer consumer = session.createConsumer(queue);
        CountDownLatch listening = new CountDownLatch(1);
        CompletableFuture<Integer> next = new CompletableFuture<>();
        consumer.setMessageListener(message -> {
            if (listening.getCount() == 0) {
                next.complete((Integer) outcomeOf(() -> message.getIntProperty("n")));
                return;
            }
            proxy.refuse();
            listening.countDown();
            if (throwing) {
                throw new IllegalArgumentException("expected by the test");
            }
        });
        send(0, 2, "");
        assertThat(listening.await(WAIT_MS, TimeUnit.MILLISECONDS)).isTrue();

        assertReturns(connection::stop);

        proxy.release();
        connection.start();
        assertThat(next.get(4 * WAIT_MS, TimeUnit.MILLISECONDS)).isEqualTo(throwing ? 0 : 1);
    }

    @Test
    void aSenderThatIsBlockedInAnXaBranchDoesNotHoldTheClose() throws Exception {
        XAConnection connection =
                started(new CorduroyXAConnectionFactory(patientUrl(proxy, CLOSE_TIMEOUT + "&sendWindow=1"))
                        .createXAConnection());
        XASession session = connection.createXASession();
        MessageProducer producer = session.createProducer(queue);
        producer.send(session.createMessage());
        Xid xid = new NamedXid(name);
        session.getXAResource().start(xid, XAResource.TMNOFLAGS);
        proxy.hold();
        producer.send(session.createMessage());
        Message blocked = session.createMessage();
        FutureTask<Object> sending = new FutureTask<>(() -> outcomeOf(() -> {
            producer.send(blocked);
            return "sent";
        }));
        Thread sender = new Thread(sending);
        sender.start();
        while (sender.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }

        assertReturns(connection::close);

        assertThat(sending.get(WAIT_MS, TimeUnit.MILLISECONDS)).isInstanceOf(JMSException.class);
        proxy.release();
        session.getXAResource().end(xid, XAResource.TMSUCCESS);
        session.getXAResource().commit(xid, true);
        MessageConsumer consumer = directSession.createConsumer(queue);
        assertThat(consumer.receive(WAIT_MS)).isNotNull();
        assertThat(consumer.receive(WAIT_MS)).isNotNull();
        assertThat(consumer.receiveNoWait()).isNull();
    }

    @Test
    void aListenerThatOutlastsTheTimeoutKeepsAReachableBroker() throws Exception {
        Connection connection = connect("closeTimeoutMs=1500");
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        CountDownLatch listening = new CountDownLatch(1);
        CompletableFuture<Object> outcome = new CompletableFuture<>();
        session.createConsumer(queue)
                .setMessageListener(message -> outcome.complete(outcomeOf(() -> {
                    listening.countDown();
                    Delay.forMs(2_000); // the listener's own work
                    session.commit();
                    return "committed";
                })));
        send(0, 1, "");
        assertThat(listening.await(WAIT_MS, TimeUnit.MILLISECONDS)).isTrue();

        connection.close();

        assertThat(outcome).isCompletedWithValue("committed");
    }

    /** Returns when a listener has begun an outage and is about to make a call. */
    private CompletableFuture<Object> listenDuring(Outage outage, MessageConsumer consumer, Callable<Object> call)
            throws JMSException, InterruptedException {
        CountDownLatch listening = new CountDownLatch(1);
        CompletableFuture<Object> outcome = new CompletableFuture<>();
        consumer.setMessageListener(message -> outcome.complete(outcomeOf(() -> {
            outage.begin(proxy);
            listening.countDown();
            return call.call();
        })));
        send(0, 1, "");
        assertThat(listening.await(WAIT_MS, TimeUnit.MILLISECONDS)).isTrue();
        return outcome;
    }

    private static Object outcomeOf(Callable<Object> call) {
        try {
            return call.call();
        } catch (Exception e) {
            return e;
        }
    }

    private record CountingFailures(AtomicInteger count) implements CompletionListener {
        @Override
        public void onCompletion(Message message) {}

        @Override
        public void onException(Message message, Exception exception) {
            count.incrementAndGet();
        }
    }

    private record NamedXid(String name) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return name.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }
}
