package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.resource.spi.LocalTransaction;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.TransactionSupport;
import jakarta.resource.spi.TransactionSupport.TransactionSupportLevel;
import jakarta.resource.spi.security.PasswordCredential;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.security.auth.Subject;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections of an application server's pool (Jakarta Connectors 2.1, 6 to 8; Jakarta Messaging 3.1, 12). */
@Tag("slow")
class OutboundTest {
    private static final String URL = "corduroy:embedded:";

    private final TestServer server = new TestServer();
    private final CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
    private final JMSContext outside = new CorduroyConnectionFactory(URL).createContext();
    private ConnectionFactory factory = new CorduroyConnectionFactory(URL);

    @BeforeEach
    void start() {
        configuration.setUrl(URL);
        factory = (ConnectionFactory) configuration.createConnectionFactory(server.new Pool());
    }

    @AfterEach
    void stop() throws Exception {
        for (ManagedConnection each : server.idle) {
            each.destroy();
        }
        outside.close();
        server.close();
    }

    @Test
    void oneUseAfterTheOtherHasTheSameSession() throws Exception {
        Queue queue = outside.createQueue("one after the other");
        for (int i = 0; i < 3; i++) {
            try (Connection connection = factory.createConnection()) {
                Session session = connection.createSession();
                session.createProducer(queue).send(session.createTextMessage("m" + i));
            }
            try (JMSContext context = factory.createContext()) {
                assertThat(context.createConsumer(queue).receiveBody(String.class, 10_000))
                        .isEqualTo("m" + i);
            }
        }

        assertThat(server.idle).hasSize(1);
    }

    @Test
    void sessionsWithAClientIdentifierShareTheirLink() throws Exception {
        configuration.setClientId("orders");
        Queue queue = outside.createQueue("shared link");
        try (AdminConnection operator = (AdminConnection) new CorduroyConnectionFactory(URL).createConnection()) {
            int before = clients(operator);
            List<JMSContext> contexts = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                JMSContext context = factory.createContext();
                context.createProducer().send(queue, "hello");
                contexts.add(context);
            }
            assertThat(clients(operator)).isEqualTo(before + 1);
            contexts.forEach(JMSContext::close);
        }
        assertThat(server.idle).hasSize(10);
    }

    private static int clients(AdminConnection operator) throws JMSException {
        return Integer.parseInt(
                operator.administer(AdminVerb.NODE_STAT, Map.of()).get(0).get("clients"));
    }

    /** TomEE uses a proxy to detect unreferenced handles, and repeats a pooled connection's first request. */
    @Test
    void aServerMayPutAProxyBeforeASessionAndNeedNotKnowHowItIsUsed() throws Exception {
        ManagedConnection managed = configuration.createManagedConnection(null, null);
        factory = (ConnectionFactory)
                configuration.createConnectionFactory((ignored, request) -> proxyOf(managed.getConnection(null, null)));
        Queue queue = outside.createQueue("behind a proxy");
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            session.createProducer(queue).send(session.createTextMessage("hello"));
        }

        try (JMSContext context = factory.createContext()) {
            assertThat(context.createConsumer(queue).receiveBody(String.class, 10_000))
                    .isEqualTo("hello");
        }
        managed.destroy();
    }

    private static Object proxyOf(Object handle) {
        return Proxy.newProxyInstance(
                handle.getClass().getClassLoader(),
                handle.getClass().getInterfaces(),
                (proxy, method, arguments) -> method.invoke(handle, arguments));
    }

    /** A connection factory whose pool has only this one. */
    private ConnectionFactory factoryOver(ManagedConnection managed) {
        return (ConnectionFactory)
                configuration.createConnectionFactory((ignored, request) -> managed.getConnection(null, request));
    }

    @Test
    void aServerThatNamesNoUserConnectsAsConfigured() throws Exception {
        configuration.setUser("orders");
        for (String user : List.of("", "alice")) {
            PasswordCredential credential = new PasswordCredential(user, new char[0]);
            credential.setManagedConnectionFactory(configuration);
            Subject subject = new Subject(false, Set.of(), Set.of(), Set.of(credential));

            ManagedConnection managed = configuration.createManagedConnection(subject, null);

            assertThat(managed.getMetaData().getUserName()).isEqualTo(user.isEmpty() ? "orders" : user);
            managed.destroy();
        }
    }

    @Test
    void whatIsSentInATransactionOfTheServerComesWithItsCommit() throws Exception {
        Queue queue = outside.createQueue("in a transaction");
        JMSConsumer consumer = outside.createConsumer(queue);
        ManagedConnection managed = configuration.createManagedConnection(null, null);
        XAResource resource = managed.getXAResource();
        TestServer.TestXid xid = TestServer.TestXid.next();
        resource.start(xid, XAResource.TMNOFLAGS);
        try (JMSContext context = factoryOver(managed).createContext()) {
            context.createProducer().send(queue, "hello");
        }
        resource.end(xid, XAResource.TMSUCCESS);
        assertThat(consumer.receiveNoWait()).isNull();

        resource.prepare(xid);
        resource.commit(xid, false);

        assertThat(consumer.receiveBody(String.class, 10_000)).isEqualTo("hello");
        managed.destroy();
    }

    @Test
    void aSessionIsTransactedOnlyInsideATransaction() throws Exception {
        ManagedConnection managed = configuration.createManagedConnection(null, null);
        try (Connection connection = factoryOver(managed).createConnection();
                JMSContext context = factoryOver(managed).createContext(JMSContext.DUPS_OK_ACKNOWLEDGE)) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            LocalTransaction transaction = managed.getLocalTransaction();

            transaction.begin();
            assertThat(session.getTransacted()).isTrue();
            assertThat(context.getSessionMode()).isEqualTo(JMSContext.SESSION_TRANSACTED);
            transaction.commit();

            session.recover();
            assertThat(session.getTransacted()).isFalse();
            assertThat(session.getAcknowledgeMode()).isEqualTo(Session.AUTO_ACKNOWLEDGE);
            assertThat(context.getTransacted()).isFalse();
            assertThat(context.getSessionMode()).isEqualTo(JMSContext.DUPS_OK_ACKNOWLEDGE);
            assertThatThrownBy(session::commit).isInstanceOf(jakarta.jms.IllegalStateException.class);
            assertThatThrownBy(context::rollback).isInstanceOf(IllegalStateRuntimeException.class);
        }
        managed.destroy();
    }

    @Test
    void aSecondConnectionOnTheSameSessionDoesNotStopTheFirst() throws Exception {
        Queue queue = outside.createQueue("two connections");
        ManagedConnection managed = configuration.createManagedConnection(null, null);
        try (JMSContext first = factoryOver(managed).createContext();
                Connection second = factoryOver(managed).createConnection()) {
            JMSConsumer consumer = first.createConsumer(queue);
            second.createSession();
            outside.createProducer().send(queue, "hello");

            assertThat(consumer.receiveBody(String.class, 30_000)).isEqualTo("hello");
        }
        managed.destroy();
    }

    @Test
    void declinesTheNegativeTimeoutOfAnExpiredTransactionWithoutFailing() throws Exception {
        ManagedConnection managed = configuration.createManagedConnection(null, null);

        assertThat(managed.getXAResource().setTransactionTimeout(-2)).isFalse();
        managed.destroy();
    }

    @Test
    void aTimeoutSetAfterTheStartDoesNotLimitTheNextTransaction() throws Exception {
        ManagedConnection managed = configuration.createManagedConnection(null, null);
        XAResource resource = managed.getXAResource();
        TestServer.TestXid xid = TestServer.TestXid.next();

        resource.start(xid, XAResource.TMNOFLAGS);
        resource.setTransactionTimeout(1);
        resource.end(xid, XAResource.TMSUCCESS);
        resource.rollback(xid);

        assertThat(resource.getTransactionTimeout()).isZero();
        managed.destroy();
    }

    @Test
    void theFactoryDoesNotOverrideTheTransactionSupportOfItsPool() {
        assertThat(configuration).isNotInstanceOf(TransactionSupport.class);
    }

    @Test
    void aFactoryWithoutTransactionSupportStaysOutOfAnXaPoolsTransaction() throws Exception {
        configuration.setTransactionSupportLevel("NoTransaction");
        ManagedConnection managed = configuration.createManagedConnection(null, null);
        factory = (ConnectionFactory)
                configuration.createConnectionFactory((ignored, request) -> managed.getConnection(null, null));
        Queue queue = outside.createQueue("detached");
        Xid xid = TestServer.TestXid.next();

        managed.getXAResource().start(xid, XAResource.TMNOFLAGS);
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(queue, "kept");
        }
        managed.getXAResource().end(xid, XAResource.TMSUCCESS);
        managed.getXAResource().rollback(xid);

        assertThat(outside.createConsumer(queue).receiveBody(String.class, 5_000))
                .isEqualTo("kept");
        managed.destroy();
    }

    @Test
    void transactionSupportIsXaUnlessConfigured() {
        assertThat(configuration.getTransactionSupport()).isEqualTo(TransactionSupportLevel.XATransaction);

        configuration.setTransactionSupportLevel("notransaction");
        assertThat(configuration.getTransactionSupport()).isEqualTo(TransactionSupportLevel.NoTransaction);

        configuration.setTransactionSupportLevel("XA");
        assertThatThrownBy(configuration::getTransactionSupport).hasMessageContaining("expected XATransaction");
    }

    @Test
    void restoresTheSlashesThatLibertyCollapses() {
        for (String url : List.of(
                "corduroy://a:1,b:2",
                "corduroy+ssl://a?tls.trustStore=C:/trust.p12",
                "failover:(tcp://a:1,tcp://b:2)",
                "corduroy:embedded:/var/lib/orders")) {
            for (String passed : List.of(url, url.replace("//", "/"))) {
                configuration.setUrl(passed);
                assertThat(configuration.getUrl()).isEqualTo(url);
            }
        }
    }

    @Test
    void aLocalTransactionIsCommittedOrRolledBack() throws Exception {
        Queue queue = outside.createQueue("local");
        ManagedConnection managed = configuration.createManagedConnection(null, null);
        LocalTransaction transaction = managed.getLocalTransaction();
        for (boolean commit : new boolean[] {false, true}) {
            transaction.begin();
            try (JMSContext context = factoryOver(managed).createContext()) {
                context.createProducer().send(queue, "committed: " + commit);
            }
            if (commit) {
                transaction.commit();
            } else {
                transaction.rollback();
            }
        }

        assertThat(outside.createConsumer(queue).receiveBody(String.class, 10_000))
                .isEqualTo("committed: true");
        managed.destroy();
    }

    @Test
    void whatIsTheServersAffairIsForbidden() throws Exception {
        Queue queue = outside.createQueue("rules");
        try (Connection connection = factory.createConnection();
                JMSContext context = factory.createContext()) {
            Session session = connection.createSession();
            MessageConsumer consumer = session.createConsumer(queue);

            assertThatThrownBy(connection::createSession).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> connection.setClientID("me")).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> consumer.setMessageListener(message -> {}))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("setMessageListener is not allowed in a web or EJB container");
            assertThatThrownBy(() -> context.createContext(Session.AUTO_ACKNOWLEDGE))
                    .isInstanceOf(IllegalStateRuntimeException.class);
        }
    }

    @Test
    void whatWasLeftOpenIsClosedWithTheConnection() throws Exception {
        Queue queue = outside.createQueue("left open");
        Connection connection = factory.createConnection();
        Session session = connection.createSession();
        MessageConsumer consumer = session.createConsumer(queue);

        connection.close();

        assertThatThrownBy(consumer::receiveNoWait).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(session::createTextMessage)
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("the session is closed");
        outside.createProducer().send(queue, "for who comes next");
        assertThat(outside.createConsumer(queue).receiveBody(String.class, 10_000))
                .isEqualTo("for who comes next");
    }

    @Test
    void anAdministeredQueueStandsForTheBrokers() {
        AdministeredQueue bound = new AdministeredQueue();
        bound.setName("by another name");
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(bound, "hello");
        }

        assertThat(outside.createConsumer(outside.createQueue("by another name"))
                        .receiveBody(String.class, 10_000))
                .isEqualTo("hello");
    }
}
