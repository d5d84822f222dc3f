package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.jms.TransactionRolledBackRuntimeException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server ends a pooled session's transaction on its timeout thread. */
@Tag("slow")
class TransactionTimeoutTest {
    private static final String URL = "corduroy:embedded:?node.name=timeouts&node.id=7105&node.partitions=4";

    private final CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
    private final JMSContext outside = new CorduroyConnectionFactory(URL).createContext();
    private final Queue queue = outside.createQueue("orders");
    private final ExecutorService reaper = Executors.newSingleThreadExecutor();
    private final List<Object> handles = new ArrayList<>();
    private final ManagedConnection managed;
    private final ConnectionFactory factory;

    TransactionTimeoutTest() throws ResourceException {
        configuration.setUrl(URL);
        managed = configuration.createManagedConnection(null, null);
        factory = (ConnectionFactory) configuration.createConnectionFactory((ignored, request) -> {
            handles.add(0, managed.getConnection(null, request));
            return handles.get(0);
        });
    }

    @AfterEach
    void stop() throws ResourceException {
        reaper.shutdown();
        managed.destroy();
        outside.close();
    }

    /** Begins a transaction and returns its rollback. */
    private Callable<Boolean> begin(boolean local) throws Exception {
        Xid xid = TestServer.TestXid.next();
        if (local) {
            managed.getLocalTransaction().begin();
        } else {
            managed.getXAResource().start(xid, XAResource.TMNOFLAGS);
        }
        return () -> {
            if (local) {
                managed.getLocalTransaction().rollback();
            } else {
                managed.getXAResource().end(xid, XAResource.TMFAIL);
                managed.getXAResource().rollback(xid);
            }
            return true;
        };
    }

    private void assertFenced(JMSContext context) {
        assertThatThrownBy(() -> context.createProducer().send(queue, "late"))
                .isInstanceOf(TransactionRolledBackRuntimeException.class);
        assertThatThrownBy(() -> context.createConsumer(queue).receiveNoWait())
                .isInstanceOf(TransactionRolledBackRuntimeException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theApplicationIsRefusedAndThePoolsNextUserIsNot(boolean local) throws Exception {
        outside.createProducer().send(queue, "order");
        Callable<Boolean> rollback = begin(local);
        try (JMSContext context = factory.createContext()) {
            assertThat(context.createConsumer(queue).receiveBody(String.class)).isEqualTo("order");
            context.createProducer().send(queue, "early");
            reaper.submit(rollback).get();

            assertFenced(context);
        }
        managed.cleanup();

        try (JMSContext next = factory.createContext()) {
            var consumer = next.createConsumer(queue);
            assertThat(consumer.receiveBody(String.class)).isEqualTo("order");
            assertThat(consumer.receiveNoWait()).isNull();
        }
    }

    @Test
    void aHandleStaysFencedInAnotherSession() throws Exception {
        ManagedConnection other = configuration.createManagedConnection(null, null);
        try (JMSContext context = factory.createContext()) {
            reaper.submit(begin(false)).get();
            other.associateConnection(handles.get(0));

            assertFenced(context);

            other.getLocalTransaction().begin();
            context.createProducer().send(queue, "next");
            other.getLocalTransaction().commit();
            assertThat(outside.createConsumer(queue).receiveBody(String.class)).isEqualTo("next");
        } finally {
            other.destroy();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theApplicationsOwnRollbackFencesNothing(boolean local) throws Exception {
        try (JMSContext context = factory.createContext()) {
            begin(local).call();
            context.createProducer().send(queue, "outside");
        }

        assertThat(outside.createConsumer(queue).receiveBody(String.class)).isEqualTo("outside");
    }

    @Test
    void aLocalTransactionOverSeveralPartitionsIsNeverAnInDoubtBranch() throws Exception {
        AtomicBoolean working = new AtomicBoolean(true);
        Future<List<Xid>> inDoubt = reaper.submit(() -> {
            List<Xid> found = new ArrayList<>();
            while (working.get()) {
                found.addAll(List.of(managed.getXAResource().recover(XAResource.TMSTARTRSCAN)));
            }
            return found;
        });
        try (JMSContext context = factory.createContext()) {
            for (int round = 0; round < 50; round++) {
                managed.getLocalTransaction().begin();
                for (int i = 0; i < 8; i++) {
                    context.createProducer().send(context.createQueue("q" + i), "m" + round);
                }
                managed.getLocalTransaction().commit();
            }
        } finally {
            working.set(false);
        }

        assertThat(inDoubt.get()).isEmpty();
        assertThat(outside.createConsumer(outside.createQueue("q7")).receiveBody(String.class))
                .isEqualTo("m0");
    }
}
