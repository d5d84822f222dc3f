package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.enterprise.transaction.jts.ResourceRecoveryManagerImpl;
import com.sun.jts.CosTransactions.RecoveryManager;
import com.sun.jts.CosTransactions.RecoveryManager.Log;
import com.sun.jts.jtsxa.OTSResourceImpl;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.XAJMSContext;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** GlassFish and Payara ask the broker once, and then forget their decision. */
@Tag("slow")
class JtsRecoveryTest extends DeployedBeans {
    private static final Xid EARLIER = new NamedXid("0001old.shop");

    private final String address = "127.0.0.1:" + LocalPorts.reserve();
    private final CorduroyXAConnectionFactory direct = new CorduroyXAConnectionFactory("corduroy://" + address);
    private final CorduroyManagedConnectionFactory pool = new CorduroyManagedConnectionFactory();
    private final CountDownLatch resourcesReady = new CountDownLatch(1);
    private final Path data;
    private Node broker;

    JtsRecoveryTest(@TempDir Path data) throws IOException {
        this.data = data;
        broker = startBroker();
        pool.setUrl("corduroy://" + address + "?connectAttempts=1&reconnectTimeoutMs=0");
    }

    private record NamedXid(String name) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return name.getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    @AfterEach
    void stopBroker() {
        resourcesReady.countDown();
        broker.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"WITH_DECISION", "IN_DATABASE"})
    void theOnlyScanWaitsForTheBrokerIfTheLogMayHaveADecision(Log log) throws Exception {
        prepare(EARLIER);
        broker.close();
        RecoveryManager.start(log, resourcesReady);

        FutureTask<ManagedConnection> scan = begin(() -> ResourceRecoveryManagerImpl.recoverXAResources(pool));
        awaitLog("XA recovery waits for the broker");
        broker = startBroker();

        assertThat(prepared(scan.get().getXAResource())).containsExactly("0001old.shop");
        scan.get().destroy();
    }

    @Test
    void withoutADecisionTheServerGoesOnAndOnlyItsEarlierBranchesAreRolledBackLater() throws Exception {
        List<String> others = List.of("0001now.shop", "0001old.bank", "0001old.shop2", "x");
        for (String name : others) {
            prepare(new NamedXid(name));
        }
        prepare(EARLIER);
        broker.close();
        RecoveryManager.start(Log.EMPTY, resourcesReady);

        assertThatThrownBy(() -> ResourceRecoveryManagerImpl.recoverXAResources(pool))
                .isInstanceOf(ResourceException.class);
        broker = startBroker();

        awaitLog("XA recovery is complete");
        assertThat(prepared()).containsExactlyInAnyOrderElementsOf(others);
    }

    @Test
    void nothingIsDecidedForAServerThatCannotReadItsLog() {
        broker.close();
        RecoveryManager.start(Log.UNREADABLE, resourcesReady);

        assertThatThrownBy(() -> ResourceRecoveryManagerImpl.recoverXAResources(pool))
                .isInstanceOf(ResourceException.class);

        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .doesNotContain("corduroy-xa-recovery");
    }

    @Test
    void theCommitOfAPreparedBranchOutlastsItsConnection() throws Exception {
        ManagedConnection connection = prepareInPool();
        broker.close();

        FutureTask<Xid> commit = begin(() -> OTSResourceImpl.complete(() -> {
            connection.getXAResource().commit(EARLIER, false);
            return EARLIER;
        }));
        awaitLog("waits for the broker");
        broker = startBroker();

        commit.get();
        try (JMSContext context = direct.createContext()) {
            assertThat(context.createConsumer(context.createQueue("orders")).receiveBodyNoWait(String.class))
                    .isEqualTo("order");
        }
        connection.destroy();
    }

    @Test
    void aRollbackThatMissedTheBrokerIsRepeated() throws Exception {
        ManagedConnection connection = prepareInPool();
        broker.close();

        assertThatThrownBy(() -> OTSResourceImpl.complete(() -> {
                    connection.getXAResource().rollback(EARLIER);
                    return EARLIER;
                }))
                .isInstanceOf(XAException.class);
        broker = startBroker();

        awaitLog("XA recovery is complete");
        assertThat(prepared()).isEmpty();
        connection.destroy();
    }

    /** The work of two sessions is prepared first, and then the connection that carries the decision is lost. */
    @Test
    void aOnePhaseCommitThatMissedTheBrokerLeavesNothingPrepared() throws Exception {
        ManagedConnection connection = pool.createManagedConnection(null, null);
        XAResource deciding = connection.getXAResource();
        deciding.start(EARLIER, XAResource.TMNOFLAGS);
        deciding.end(EARLIER, XAResource.TMSUCCESS);
        deciding.rollback(EARLIER);
        broker.close();
        broker = startBroker();

        try (XAJMSContext first = direct.createXAContext();
                XAJMSContext second = direct.createXAContext()) {
            work(EARLIER, XAResource.TMNOFLAGS, first.getXAResource(), first);
            work(EARLIER, XAResource.TMJOIN, second.getXAResource(), second);

            assertThatThrownBy(() -> commitInOnePhase(deciding))
                    .hasFieldOrPropertyWithValue("errorCode", XAException.XAER_RMFAIL);
            awaitLog("XA recovery is complete");
            assertThat(prepared()).isEmpty();
        }
        connection.destroy();
    }

    /** After XA_RBCOMMFAIL, JTS would sleep for a minute and commit again. */
    @Test
    void aOnePhaseCommitOfLostWorkIsAPlainRollback() throws Exception {
        ManagedConnection connection = workInPool();
        broker.close();

        assertThatThrownBy(() -> commitInOnePhase(connection.getXAResource()))
                .hasFieldOrPropertyWithValue("errorCode", XAException.XA_RBROLLBACK);
        connection.destroy();
    }

    private static void commitInOnePhase(XAResource resource) throws Exception {
        OTSResourceImpl.complete(() -> {
            resource.commit(EARLIER, true);
            return EARLIER;
        });
    }

    @Test
    void otherServersGetTheFailureBecauseTheyRetry() throws Exception {
        ManagedConnection connection = prepareInPool();
        broker.close();

        assertThatThrownBy(() -> connection.getXAResource().commit(EARLIER, false))
                .hasFieldOrPropertyWithValue("errorCode", XAException.XAER_RMFAIL);
        assertThatThrownBy(() -> pool.createManagedConnection(null, null)).isInstanceOf(ResourceException.class);
        connection.destroy();
    }

    private Node startBroker() throws IOException {
        Node node = Node.start(NodeConfig.defaults()
                .withAssignment("listen.address=" + address)
                .withAssignment("node.data=" + data));
        node.listen();
        return node;
    }

    private static <T> FutureTask<T> begin(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    private void prepare(Xid xid) throws XAException {
        try (XAJMSContext context = direct.createXAContext()) {
            work(xid, XAResource.TMNOFLAGS, context.getXAResource(), context);
            context.getXAResource().prepare(xid);
        }
    }

    private ManagedConnection prepareInPool() throws Exception {
        ManagedConnection connection = workInPool();
        connection.getXAResource().prepare(EARLIER);
        return connection;
    }

    private ManagedConnection workInPool() throws Exception {
        ManagedConnection connection = pool.createManagedConnection(null, null);
        ConnectionFactory factory = (ConnectionFactory)
                pool.createConnectionFactory((ignored, request) -> connection.getConnection(null, request));
        try (JMSContext context = factory.createContext()) {
            work(EARLIER, XAResource.TMNOFLAGS, connection.getXAResource(), context);
        }
        return connection;
    }

    private static void work(Xid xid, int flags, XAResource resource, JMSContext context) throws XAException {
        resource.start(xid, flags);
        context.createProducer().send(context.createQueue("orders"), "order");
        resource.end(xid, XAResource.TMSUCCESS);
    }

    private List<String> prepared() throws XAException {
        try (XAJMSContext context = direct.createXAContext()) {
            return prepared(context.getXAResource());
        }
    }

    private static List<String> prepared(XAResource resource) throws XAException {
        return Stream.of(resource.recover(XAResource.TMSTARTRSCAN))
                .map(xid -> new String(xid.getGlobalTransactionId(), StandardCharsets.US_ASCII))
                .toList();
    }
}
