package io.corduroy.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.corduroy.client.CorduroyQueue;
import io.corduroy.ra.BrokerAccess;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Calls that a worker makes while another thread closes its session. */
class LocalSessionTest {
    private final Queue jobs = new CorduroyQueue("jobs");
    /** Runs once, just before a client session closes. */
    private final Deque<Runnable> duringClose = new ArrayDeque<>();

    private final List<Session> open = new ArrayList<>();
    private final Node node;
    private final ManagedSession pooled;
    private final Connection connection;

    LocalSessionTest() throws Exception {
        node = Node.start(NodeConfig.defaults().withAssignment("listen.address=127.0.0.1:0"));
        String url = node.listen();
        BrokerAccess access = new BrokerAccess(url, null, null, null);
        PoolMetrics metrics = new PoolMetrics("broker", new LeakDetector(System::nanoTime));
        ManagedSession only = new ManagedSession(access, access.factory(), metrics) {
            @Override
            Session openLocal(int mode) throws JMSException {
                return watched(super.openLocal(mode));
            }
        };
        pooled = only;
        CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
        configuration.setUrl(url);
        configuration.setAllowLocalTransactions("true");
        connection = ((ConnectionFactory)
                        configuration.createConnectionFactory((ignored, request) -> only.getConnection(null, request)))
                .createConnection();
    }

    private Session watched(Session session) {
        open.add(session);
        return (Session) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Session.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    }
                    if (method.getName().equals("close")) {
                        if (!duringClose.isEmpty()) {
                            duringClose.remove().run();
                        }
                        open.remove(session);
                    }
                    try {
                        return method.invoke(session, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @AfterEach
    void stop() throws Exception {
        connection.close();
        pooled.destroy();
        node.close();
    }

    @Test
    void aSendAndCommitDuringTheCloseFail() throws Exception {
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        MessageProducer producer = session.createProducer(jobs);
        Message job = session.createTextMessage("job");
        List<Throwable> failures = new ArrayList<>();
        duringClose.add(() -> failures.add(catchThrowable(() -> {
            producer.send(job);
            session.commit();
        })));

        session.close();

        assertThat(receive()).isNull();
        assertThat(failures).singleElement().isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aReceiveDuringTheCloseLeavesNoSessionThatHoldsTheMessage() throws Exception {
        pooled.context().createProducer().send(jobs, "job");
        Session session = connection.createSession(Session.SESSION_TRANSACTED);
        connection.start();
        List<Throwable> failures = new ArrayList<>();
        duringClose.add(() ->
                failures.add(catchThrowable(() -> session.createConsumer(jobs).receive(10_000))));

        session.close();

        assertThat(receive()).isNotNull();
        assertThat(open).isEmpty();
        assertThat(failures).singleElement().isInstanceOf(IllegalStateException.class);
    }

    private Message receive() throws JMSException {
        pooled.updateStarted(true);
        return pooled.session().createConsumer(jobs).receiveNoWait();
    }
}
