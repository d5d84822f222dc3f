package io.corduroy.cli;

import static io.corduroy.cli.CertificateLogins.KEYS;
import static io.corduroy.cli.CertificateLogins.STORE_PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.OpenWireClient;
import io.corduroy.server.Node;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.Connection;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ActiveMQSslConnectionFactory;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTempQueue;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.command.Command;
import org.apache.activemq.command.ConnectionInfo;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.command.DestinationInfo;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.RemoveInfo;
import org.apache.activemq.command.RemoveSubscriptionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins and ownership over OpenWire. {@link AuthorizationMatrixTest} has the rights and the tokens. */
@Tag("slow")
class OpenWireSecurityTest {
    private static final String LISTENER = "openwire.address=127.0.0.1:0";

    /** Who the broker says has sent a message that claims to be from "admin". */
    private static String sender(Connection connection) throws Exception {
        try (connection) {
            connection.start();
            Session session = connection.createSession();
            Queue queue = session.createTemporaryQueue();
            ActiveMQMessage message = (ActiveMQMessage) session.createMessage();
            message.setUserID("admin");
            message.setProperty("JMSXUserID", "admin");
            session.createProducer(queue).send(message);
            ActiveMQMessage received =
                    (ActiveMQMessage) session.createConsumer(queue).receive(60_000);
            assertThat(received.getProperties()).doesNotContainValue("admin");
            return String.valueOf(received.getStringProperty("JMSXUserID"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePasswordIsCheckedAndTheSenderCannotBeForged(boolean populated) throws Exception {
        try (SecuredNode server = new SecuredNode(LISTENER, "login.populate-user-id=" + populated)) {
            String url =
                    "tcp://" + server.node.address(ListenerProtocol.OPENWIRE).orElseThrow();
            for (String each : List.of(url, "failover:" + url)) {
                ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(each);

                assertThatThrownBy(() -> sender(factory.createConnection("ann", "wrong")))
                        .isInstanceOf(JMSSecurityException.class);
                assertThat(sender(factory.createConnection("ann", SecuredNode.PASSWORD)))
                        .isEqualTo(populated ? "ann" : "null");
            }
        }
    }

    @Test
    void destroyingADestinationNeedsTheManageRightAndNoConsumers() throws Exception {
        try (SecuredNode server = new SecuredNode(LISTENER)) {
            server.administer(
                    "acl grant user:admin admin",
                    "acl grant user:ann send,consume,create --on *",
                    "acl grant user:ann manage --on own",
                    "acl enable");
            ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(
                    "tcp://" + server.node.address(ListenerProtocol.OPENWIRE).orElseThrow());
            try (ActiveMQConnection ann = (ActiveMQConnection) factory.createConnection("ann", SecuredNode.PASSWORD)) {
                ann.start();
                Session session = ann.createSession();
                ActiveMQQueue own = new ActiveMQQueue("own");
                session.createProducer(own).send(session.createMessage());
                session.createConsumer(new ActiveMQTopic("own")).close();
                session.createConsumer(new ActiveMQQueue("other")).close();

                assertThatThrownBy(() -> ann.destroyDestination(new ActiveMQQueue("other")))
                        .isInstanceOf(JMSSecurityException.class);
                MessageConsumer consumer = session.createConsumer(own);
                assertThatThrownBy(() -> ann.destroyDestination(own)).hasMessageContaining("active subscription");
                consumer.close();
                ann.destroyDestination(own);
                ann.destroyDestination(own);
                ann.destroyDestination(new ActiveMQTopic("own"));
            }
            server.administer("queue create own", "topic create own"); // fails for those that exist
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"billing,other", ">"})
    void destroyingRefusesAListOrAPatternAndKeepsBindings(String name) throws Exception {
        try (SecuredNode server = new SecuredNode(LISTENER)) {
            server.administer(
                    "topic create orders",
                    "queue create billing",
                    "topic bind orders billing",
                    "acl grant user:admin admin",
                    "acl grant user:ann manage --on queue:*",
                    "acl enable");
            ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(
                    "tcp://" + server.node.address(ListenerProtocol.OPENWIRE).orElseThrow());
            try (ActiveMQConnection ann = (ActiveMQConnection) factory.createConnection("ann", SecuredNode.PASSWORD)) {
                assertThatThrownBy(() -> ann.destroyDestination(new ActiveMQQueue(name)))
                        .hasMessageContaining("by its own name");
                ann.destroyDestination(new ActiveMQQueue("billing"));
            }
            server.administer("topic unbind orders billing"); // fails without the binding
        }
    }

    @Test
    void aCertificateNamesTheUser(@TempDir Path directory) throws Exception {
        try (Node node = Node.start(CertificateLogins.config(directory).withAssignment(LISTENER))) {
            node.listen();
            ActiveMQSslConnectionFactory factory = new ActiveMQSslConnectionFactory(
                    "ssl://" + node.address(ListenerProtocol.OPENWIRE).orElseThrow());
            factory.setTrustStore(KEYS.resolve("listener.p12").toString());
            factory.setTrustStorePassword(STORE_PASSWORD);
            assertThatThrownBy(() -> sender(factory.createConnection())).isInstanceOf(JMSSecurityException.class);

            factory.setKeyStore(KEYS.resolve("client.p12").toString());
            factory.setKeyStorePassword(STORE_PASSWORD);

            assertThat(sender(factory.createConnection())).isEqualTo("client");
        }
    }

    @Test
    void anotherConnectionsIdsGiveNoAccessToWhatItOwns() throws Exception {
        try (SecuredNode server = new SecuredNode(LISTENER);
                OpenWireClient ann = connect(server);
                OpenWireClient bob = connect(server)) {
            server.administer(
                    "acl grant user:admin admin",
                    "acl grant group:staff send,consume,create --on *",
                    "acl grant group:staff create --on temporary:*",
                    "acl enable");
            ActiveMQTempQueue temporary = new ActiveMQTempQueue(ann.id(), 1);
            DestinationInfo create = new DestinationInfo(ann.id(), DestinationInfo.ADD_OPERATION_TYPE, temporary);
            ConsumerInfo durable = ann.consumer(new ActiveMQTopic("news"), 1);
            durable.setSubscriptionName("s");
            RemoveSubscriptionInfo unsubscribe = new RemoveSubscriptionInfo();
            unsubscribe.setConnectionId(ann.id());
            unsubscribe.setClientId("shop");
            unsubscribe.setSubscriptionName("s");
            for (Command command : List.of(
                    login(ann, "ann", "shop"),
                    create,
                    durable,
                    durable.createRemoveCommand(),
                    ann.message(temporary, 1))) {
                ann.must(command);
            }
            ConnectionInfo guessed = login(ann, "ann", "shop");
            guessed.setPassword("wrong");

            assertThat(bob.ask(guessed)).contains("JMSSecurityException");
            assertThat(bob.ask(login(ann, "bob", "shop"))).contains("InvalidClientIDException");
            bob.must(login(ann, "bob", "other"));
            for (Command command : List.of(create, ann.consumer(temporary, 1), unsubscribe)) {
                assertThat(bob.ask(command)).as(command.toString()).startsWith("jakarta.jms.");
            }
            // Under this connection ID it passes as a repeated deletion, and must have no effect.
            bob.must(new DestinationInfo(ann.id(), DestinationInfo.REMOVE_OPERATION_TYPE, temporary));
            bob.must(new RemoveInfo(ann.id()));
            ann.must(ann.consumer(temporary, 1));
            assertThat(ann.next(MessageDispatch.class).getMessage()).isNotNull();

            ann.must(new RemoveInfo(ann.id()));
            bob.must(login(ann, "bob", "shop"));
            assertThat(bob.ask(durable)).contains("JMSSecurityException");
            assertThat(bob.ask(unsubscribe)).contains("JMSSecurityException");
        }
    }

    @Test
    void aProducerNeedsTheSendRightOnEveryMember() throws Exception {
        try (SecuredNode server = new SecuredNode(LISTENER)) {
            server.administer(
                    "acl grant user:admin admin",
                    "acl grant user:ann consume,create --on *",
                    "acl grant user:ann send --on queue:open",
                    "acl enable");
            try (Connection connection = server.connectOpenWire("ann", SecuredNode.PASSWORD)) {
                Session session = connection.createSession();
                session.createProducer(session.createQueue("open"));

                for (String name : List.of("events", "open,events")) {
                    assertThatThrownBy(() -> session.createProducer(session.createQueue(name)))
                            .isInstanceOf(JMSSecurityException.class)
                            .hasMessageContaining("send right");
                }
            }
        }
    }

    private static OpenWireClient connect(SecuredNode server) throws IOException {
        return new OpenWireClient(
                SecuredNode.socketOf(
                        server.node.address(ListenerProtocol.OPENWIRE).orElseThrow()),
                0);
    }

    private static ConnectionInfo login(OpenWireClient withIdOf, String user, String clientId) {
        ConnectionInfo info = withIdOf.login();
        info.setUserName(user);
        info.setPassword(SecuredNode.PASSWORD);
        info.setClientId(clientId);
        return info;
    }
}
