package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.StompClient;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.JMSException;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code gateway.default-kinds} makes of an address that states no kind. */
@Tag("slow")
class DefaultKindsTest {
    private static SecuredNode server;

    @BeforeAll
    static void start() throws IOException {
        server = new SecuredNode(
                "stomp.address=127.0.0.1:0",
                "gateway.name-syntax=artemis",
                "gateway.default-kinds=words:queue:news.work.#, topic:news*, topic:Consumer.*");
        server.administer("queue create news.old", "topic create news.work.old");
    }

    @AfterAll
    static void stop() throws JMSException {
        server.close();
    }

    private static StompClient connect() throws IOException {
        return new StompClient(SecuredNode.socketOf(
                                server.node.address(ListenerProtocol.STOMP).orElseThrow())
                        .getPort())
                .connect("1.2", "login:ada", "passcode:" + SecuredNode.PASSWORD);
    }

    @Test
    void bothSubscribersOfANewTopicGetEachMessage() throws IOException {
        try (StompClient one = connect();
                StompClient other = connect()) {
            one.subscribe("news.eu");
            other.subscribe("news.eu");

            one.send("news.eu", "a");

            assertThat(one.receive().text()).isEqualTo("a");
            assertThat(other.receive().text()).isEqualTo("a");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "news.us,                   topic, news.us",
        "news.old,                  queue, news.old",
        "news.old::news.old,        queue, news.old",
        "news.work.new,             queue, news.work.new",
        "news.work.old,             topic, news.work.old",
        "other,                     queue, other",
        "/queue/news.stated,        queue, news.stated",
        "Consumer.A.VirtualTopic.T, queue, Consumer.A.VirtualTopic.T"
    })
    void theFirstRuleDecidesOnlyForANewPlainName(String address, String kind, String name) throws IOException {
        try (StompClient client = connect()) {
            client.send(address, "a");
        }

        assertThat(server.run("admin", "queue stat " + name).status() == 0).isEqualTo(kind.equals("queue"));
        assertThat(server.run("admin", "topic stat " + name).status() == 0).isEqualTo(kind.equals("topic"));
    }

    @Test
    void aRuleNeedsAKindAndArtemisSyntax() {
        assertThatThrownBy(() -> new SecuredNode("gateway.name-syntax=artemis", "gateway.default-kinds=news.*").close())
                .hasMessageContaining("topic:NAME");
    }
}
