package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Routing under access rules, across a restart, and on added partitions. */
@Tag("slow")
class RoutingCommandTest {
    private static final String CONSUMER_QUEUE = "Consumer.A.VirtualTopic.x";

    @TempDir
    private Path directory;

    private static Session session(SecuredNode server, String user) throws JMSException {
        return server.connect(user, "?routing=true").createSession();
    }

    private static void publish(Session session, String... topics) throws JMSException {
        for (String topic : topics) {
            session.createProducer(session.createTopic(topic)).send(session.createTextMessage(topic));
        }
    }

    private static void assertReceives(MessageConsumer consumer, String... expected) throws JMSException {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < expected.length; i++) {
            texts.add(consumer.receive(20_000) instanceof TextMessage message ? message.getText() : "nothing");
        }
        assertThat(texts).containsExactlyInAnyOrder(expected);
        assertThat(consumer.receiveNoWait()).isNull();
    }

    @Test
    void routingGivesNoAccessBeyondTheGrants() throws Exception {
        try (SecuredNode server = new SecuredNode()) {
            server.administer(
                    "acl grant user:admin admin",
                    "acl grant user:ada consume --on topic:open.*",
                    "acl grant user:ada send,consume,create --on queue:*",
                    "acl enable");
            Session admin = session(server, "admin");
            Session ada = session(server, "ada");
            admin.createConsumer(admin.createTopic(">"));
            MessageConsumer permitted = ada.createConsumer(ada.createTopic("open.*.>"));
            publish(admin, "open.a", "open", "secret.a", "VirtualTopic.x");

            assertReceives(permitted, "open.a");
            for (String name :
                    List.of(">", "*.a", "open.>", "open.a,secret.a", "corduroy.wildcard:>", "secret.a::mine")) {
                assertThatThrownBy(() -> ada.createConsumer(ada.createTopic(name)), "%s", name)
                        .isInstanceOf(JMSSecurityException.class);
            }
            assertThatThrownBy(() -> ada.createConsumer(ada.createQueue(CONSUMER_QUEUE)))
                    .isInstanceOf(JMSSecurityException.class);
            assertThat(server.run("ada", "subscription list").out())
                    .contains("wildcard:open.*.>")
                    .doesNotContain("wildcard:>");
            assertThatThrownBy(() -> publish(ada, "queue://mine,open.a")).isInstanceOf(JMSSecurityException.class);
            assertReceives(ada.createConsumer(ada.createQueue("mine")));

            admin.createConsumer(admin.createQueue(CONSUMER_QUEUE)).close();
            publish(admin, "VirtualTopic.x");
            assertReceives(ada.createConsumer(ada.createQueue(CONSUMER_QUEUE)), "VirtualTopic.x");

            server.administer("acl grant user:ada manage --on topic:VirtualTopic.*");
            String bind =
                    "subscription create VirtualTopic.x Consumer.%s.VirtualTopic.x --shared --client-id corduroy.virtual-topic";
            server.run("ada", bind.replace("%s", "Permitted"));
            server.administer("acl revoke user:ada consume --on queue:*");
            server.run("ada", bind.replace("%s", "Denied"));
            assertThat(server.run("admin", "subscription list").out())
                    .contains("Permitted")
                    .doesNotContain("Denied");

            server.administer("acl revoke user:ada consume --on topic:open.*");
            publish(admin, "open.a");
            assertThatThrownBy(() -> permitted.receive(20_000)).isInstanceOf(JMSException.class);
        }
    }

    @Test
    void subscriptionsExtendToAddedPartitionsAndSurviveARestart() throws Exception {
        String[] topics = {"VirtualTopic.placed", "VirtualTopic.stream", "VirtualTopic.stream", "VirtualTopic.hashed"};
        String[] settings = {"node.data=" + directory, "node.partitions=1"};
        try (SecuredNode server = new SecuredNode(settings)) {
            Session session = session(server, "ada");
            MessageConsumer online = session.createConsumer(session.createTopic("VirtualTopic.*"));
            session.createSharedDurableConsumer(session.createTopic("VirtualTopic.>"), "offline", "JMSPriority = 4")
                    .close();
            session.createConsumer(session.createQueue("Consumer.A.VirtualTopic.>"))
                    .close();

            server.administer(
                    "cluster grow 3 --yes",
                    "topic create VirtualTopic.placed --layout 3",
                    "topic create VirtualTopic.stream --stream true --layout 2,2,3");
            session.createConsumer(session.createQueue("Consumer.B.VirtualTopic.stream"))
                    .close();
            assertThat(online.receiveNoWait()).isNull();
            for (String topic : topics) {
                publish(session(server, "ada"), topic);
            }

            assertReceives(online, topics);
        }
        try (SecuredNode server = new SecuredNode(settings)) {
            Session session = session(server, "ada");
            MessageConsumer durable = session.createSharedDurableConsumer(
                    session.createTopic("VirtualTopic.>"), "offline", "JMSPriority = 4");
            MessageConsumer queue = session.createConsumer(session.createQueue("Consumer.A.VirtualTopic.>"));

            assertReceives(durable, topics);
            assertReceives(queue, topics);
            assertReceives(
                    session.createConsumer(session.createQueue("Consumer.B.VirtualTopic.stream")),
                    topics[1],
                    topics[2]);
            publish(session, topics);
            assertReceives(durable, topics);
            assertReceives(queue, topics);
        }
    }
}
