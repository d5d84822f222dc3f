package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Queue;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XASession;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.transaction.xa.XAResource;
import org.jboss.jca.EagerPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions and contexts that outlive a transaction, on a server that does not carry them into the next one. */
@Tag("slow")
class LongLivedHandlesTest extends DeployedBeans {
    private final EagerPool pool = new EagerPool();
    private final CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
    private final Queue jobs = new CorduroyQueue("jobs");

    private ConnectionFactory factory() throws Exception {
        server.registry = pool.registry();
        configuration.setResourceAdapter(adapter);
        return (ConnectionFactory) configuration.createConnectionFactory(pool);
    }

    @AfterEach
    void closePool() throws Exception {
        pool.destroyAll();
    }

    private void inTransaction(boolean commit, Runnable work) {
        pool.begin(TestServer.TestXid.next());
        work.run();
        pool.end(commit);
    }

    private List<String> sent() {
        send("jobs", "end");
        List<String> texts = new ArrayList<>();
        JMSConsumer consumer = outside.createConsumer(jobs);
        for (String text = consumer.receiveBody(String.class);
                !text.equals("end");
                text = consumer.receiveBody(String.class)) {
            texts.add(text);
        }
        return texts;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProducerJoinsEachTransactionAndWorksBetweenThem(boolean tomee) throws Exception {
        pool.isTomee = tomee;
        try (JMSContext context = factory().createContext()) {
            JMSProducer producer = context.createProducer().send(jobs, "before");
            inTransaction(false, () -> producer.send(jobs, "undone"));
            inTransaction(true, () -> producer.send(jobs, "kept"));
            producer.send(jobs, "after");
        }

        assertThat(sent()).containsExactly("before", "kept", "after");
        assertThat(pool.handles).isEmpty();
    }

    @Test
    void aConsumerGetsARolledBackMessageAgain() throws Exception {
        send("jobs", "1");
        send("jobs", "2");
        try (JMSContext context = factory().createContext()) {
            JMSConsumer consumer = context.createConsumer(jobs);
            for (boolean commit : List.of(false, true, true)) {
                inTransaction(commit, () -> seen.add(consumer.receiveBody(String.class, 60_000)));
            }
        }

        assertThat(seen).containsExactly("1", "1", "2");
    }

    @Test
    void aContextThatIsNeverClosedHoldsNoConnectionAfterItsTransaction() throws Exception {
        ConnectionFactory factory = factory();

        inTransaction(true, () -> factory.createContext().createProducer().send(jobs, "kept"));

        assertThat(pool.handles).isEmpty();
    }

    @Test
    void aContextSurvivesTheEndOfItsPooledConnection() throws Exception {
        try (JMSContext context = factory().createContext()) {
            pool.destroyAll();
            context.createProducer().send(jobs, "after");
        }

        assertThat(sent()).containsExactly("after");
    }

    @Test
    void aSubscriberMissesNothingAfterItsTransaction() throws Exception {
        try (JMSContext context = factory().createContext()) {
            pool.begin(TestServer.TestXid.next());
            JMSConsumer subscriber = context.createConsumer(new CorduroyTopic("news"));
            pool.end(true);

            publish("news", "item");

            assertThat(subscriber.receiveBody(String.class, 60_000)).isEqualTo("item");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTimeoutStopsTheApplicationUntilItLeavesTheTransaction(boolean usedBefore) throws Exception {
        try (JMSContext context = factory().createContext()) {
            pool.begin(TestServer.TestXid.next());
            if (usedBefore) {
                context.createProducer().send(jobs, "early");
            }
            pool.timeOut();

            assertThatThrownBy(() -> context.createProducer().send(jobs, "late"))
                    .isInstanceOf(JMSRuntimeException.class);
            pool.end(false);
            context.createProducer().send(jobs, "after");
        }

        assertThat(sent()).containsExactly("after");
        assertThat(pool.handles).isEmpty();
    }

    /** A server passes a pooled bean to its next caller before the previous caller's transaction has ended. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSendNeverJoinsThePreviousCallersTransaction(boolean tomee) throws Exception {
        pool.isTomee = tomee;
        try (JMSContext context = factory().createContext()) {
            JMSProducer producer = context.createProducer();
            pool.begin(TestServer.TestXid.next());
            producer.send(jobs, "undone");
            Runnable previous = pool.suspend();

            inTransaction(true, () -> producer.send(jobs, "kept"));
            producer.send(jobs, "outside");
            previous.run();
            pool.end(false);
        }

        assertThat(sent()).containsExactly("kept", "outside");
        assertThat(pool.handles).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aContextThatIsClosedInALaterTransactionReturnsItsConnection(boolean tomee) throws Exception {
        pool.isTomee = tomee;
        JMSContext context = factory().createContext();

        inTransaction(true, context::close);

        assertThat(pool.handles).isEmpty();
    }

    @Test
    void onTomeeACallbackOfACompletedTransactionCanSend() throws Exception {
        pool.isTomee = true;
        pool.begin(TestServer.TestXid.next());
        pool.timeOut(); // TomEE shows this status only to callbacks

        JMSContext context = factory().createContext();
        context.createProducer().send(jobs, "notice");
        pool.end(false);
        context.close();

        assertThat(sent()).containsExactly("notice");
        assertThat(pool.handles).isEmpty();
    }

    /** GlassFish and Open Liberty move handles by themselves, so the adapter does not. */
    @SuppressWarnings("UnnecessaryMethodReference") // it hides the package by which the adapter knows the pool
    private ConnectionFactory factoryOfAnotherServer() throws Exception {
        factory();
        return (ConnectionFactory) configuration.createConnectionFactory(pool::allocateConnection);
    }

    @Test
    void aSessionThatCannotMoveRefusesAnotherThreadsTransaction() throws Exception {
        pool.begin(TestServer.TestXid.next());
        try (JMSContext context = factoryOfAnotherServer().createContext()) {
            Runnable previous = pool.suspend();
            pool.begin(TestServer.TestXid.next());

            assertThatThrownBy(() -> CompletableFuture.runAsync(
                                    () -> context.createProducer().send(jobs, "lost"), task -> new Thread(task).start())
                            .join())
                    .hasMessageContaining("still in another thread's transaction");
            previous.run();
            pool.end(false);
        }
    }

    @Test
    void aSessionThatStaysOutOfATransactionSaysSo() throws Exception {
        try (JMSContext context = factoryOfAnotherServer().createContext()) {
            inTransaction(true, () -> context.createProducer().send(jobs, "at once"));
        }

        assertThat(awaitLog("does not commit or roll back")).contains("inject a JMSContext");
    }

    @Test
    void theXaInterfacesJoinTheServersTransaction() throws Exception {
        XAConnectionFactory factory = (XAConnectionFactory) factory();
        for (boolean commit : List.of(false, true)) {
            pool.begin(TestServer.TestXid.next());
            try (XAConnection connection = factory.createXAConnection();
                    XAJMSContext context = factory.createXAContext()) {
                XASession session = connection.createXASession();
                session.getXAResource().start(TestServer.TestXid.next(), XAResource.TMNOFLAGS); // enlisted once more
                session.getSession().createProducer(jobs).send(session.createTextMessage("session " + commit));
                context.getContext().createProducer().send(jobs, "context " + commit);
                assertThat(context.getTransacted()).isTrue();
            }
            pool.end(commit);
        }

        assertThat(sent()).containsExactlyInAnyOrder("session true", "context true");
    }
}
