package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Messages that an offline subscription's selector rejects do not fill its topic. */
class RejectedBySelectorTest {
    private static final List<String> TOPICS = List.of("a", "b", "c", "d", "e");

    @Test
    void neitherAfterACommitOnSeveralPartitionsNorAfterACompositeSend() throws Exception {
        try (Node node = Node.start(NodeConfig.defaults()
                        .with("node.id", "7106", "test")
                        .with("node.partitions", "4", "test")
                        .with("listen.address", "127.0.0.1:0", "test"));
                AdminConnection connection = (AdminConnection)
                        new CorduroyConnectionFactory(node.listen().replace("corduroy:", "tcp:")).createConnection()) {
            Session plain = connection.createSession();
            Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
            MessageProducer producer = transacted.createProducer(null);
            for (String name : TOPICS) {
                connection.administer(AdminVerb.TOPIC_CREATE, Map.of("name", name, "max-messages", "2"));
                plain.createSharedDurableConsumer(plain.createTopic(name), name, "region = 'eu'")
                        .close();
                producer.send(
                        plain.createTopic(name), plain.createTextMessage("x".repeat(name.equals("a") ? 3 << 20 : 1)));
            }

            transacted.commit();
            plain.createProducer(plain.createTopic(String.join(",", TOPICS))).send(plain.createMessage());

            connection.start();
            for (String name : TOPICS) {
                Map<String, String> subscription = Map.of("topic", name, "subscription", name, "shared", "true");
                Await.until(
                        "the subscription " + name + " is empty",
                        () -> "0"
                                .equals(connection
                                        .administer(AdminVerb.SUBSCRIPTION_STAT, subscription)
                                        .get(0)
                                        .get("messages")));
                Message wanted = plain.createMessage();
                wanted.setStringProperty("region", "eu");
                plain.createProducer(plain.createTopic(name)).send(wanted);
                assertThat(plain.createSharedDurableConsumer(plain.createTopic(name), name, "region = 'eu'")
                                .receive(20_000))
                        .isNotNull();
            }
        }
    }
}
