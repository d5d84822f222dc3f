package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.ClusterBuilder;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The queue "orders" got five messages and two delayed ones; its consumer has acknowledged one and holds the other four. The
 * expected values are those of ActiveMQ Classic 6.3.1 and Artemis 2.57.0 behind Jolokia 2.6.0.
 */
class QueueDepthTest {
    private static final String CLASSIC =
            "org.apache.activemq:type=Broker,brokerName=localhost,destinationType=Queue,destinationName=";
    private static final String ARTEMIS = "org.apache.activemq.artemis:broker=%22b%22,component=addresses,"
            + "address=%22orders%22,subcomponent=queues,routing-type=%22anycast%22,queue=";
    private static final String READ = "/api/jolokia/read/";

    private static TestNode node;
    private static JMSContext jms;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = new TestNode("http.jolokia=true", TestNode.users(directory, "admin", "keda"), "login.superusers=admin");
        node.user = "admin";
        node.ok("queue/create", "name", "orders", "partitions", 3);
        List.of("a/b", "x=\"y\"", "secret").forEach(name -> node.ok("queue/create", "name", name));
        jms = new CorduroyConnectionFactory(node.brokerUrl)
                .createContext("admin", TestNode.PASSWORD, JMSContext.CLIENT_ACKNOWLEDGE);
        for (int i = 0; i < 7; i++) {
            jms.createProducer().setDeliveryDelay(i < 5 ? 0 : 3_600_000).send(jms.createQueue("orders"), "x");
        }
        JMSConsumer consumer = jms.createConsumer(jms.createQueue("orders"));
        consumer.receive(30_000).acknowledge();
        for (int i = 0; i < 4; i++) {
            assertThat(consumer.receive(30_000)).isNotNull();
        }
        for (String name : List.of("orders", "a/b", "x=*", "missing*")) {
            node.ok("acl/grant", "principal", "user:keda", "rights", "describe", "on", "queue:" + name);
        }
        node.ok("acl/enable");
        node.user = "keda";
    }

    @AfterAll
    static void stop() {
        jms.close();
        node.close();
    }

    @Test
    void aDepthIsReadByGetAndInPrometheusFormat() {
        assertThat(node.get("/api/v1/queue/depth?name=orders").json())
                .isEqualTo(Map.of("messages", 6, "due", 4, "in-flight", 4, "delayed", 2, "consumers", 1));
        assertThat(node.get("/metrics/queues?pattern=orders").text())
                .contains("corduroy_queue_messages{name=\"orders\"} 6\n");
        assertThat(node.get("/metrics/queues").text())
                .contains("corduroy_queue_delayed_messages{name=\"orders\"} 2\n", "{name=\"x=\\\"y\\\"\"} 0\n")
                .doesNotContain("secret");
        assertThat(node.get("/api/v1/queue/depth?name=missing").status()).isEqualTo(404);
        assertThat(node.get("/metrics/queues?pattern=missing").status()).isEqualTo(404);
        assertThat(node.get("/api/v1/queue/depth?name=secret").status()).isEqualTo(403);
    }

    /** KEDA sends an origin of its own choice, and for Artemis no content type. */
    @Test
    void kedaReadsBothBrokersDepths() throws IOException {
        String login = "Authorization: " + TestNode.basic("keda");
        String classic = "GET " + READ + CLASSIC + "orders/QueueSize HTTP/1.1";
        String artemis = "GET /console/jolokia/read/" + ARTEMIS + "%22orders%22/MessageCount HTTP/1.1";

        assertThat(node.raw(
                        classic, "Host: localhost", login, "Origin: http://mq:8161", "Content-Type: application/json"))
                .contains("200 OK", "\"value\":4,\"status\":200,\"timestamp\":")
                .doesNotContainIgnoringCase("access-control");
        assertThat(node.raw(artemis, "Host: localhost", login, "Origin: http://mq:8161"))
                .contains("\"value\":6,\"status\":200");
        assertThat(node.raw(classic, "Host: localhost")).startsWith("HTTP/1.1 401");
        assertThat(node.raw(classic, "Host: elsewhere", login)).startsWith("HTTP/1.1 403");
    }

    @Test
    void attributesHaveTheValuesOfTheirBroker() {
        assertThat(node.get(READ + CLASSIC + "orders").field("value"))
                .isEqualTo(Map.of(
                        "Name",
                        "orders",
                        "QueueSize",
                        4,
                        "InFlightCount",
                        4,
                        "ConsumerCount",
                        1,
                        "EnqueueCount",
                        5,
                        "DequeueCount",
                        1,
                        "ExpiredCount",
                        0));
        assertThat(node.get(READ + ARTEMIS + "%22orders%22/DeliveringCount,ScheduledCount,MessagesAcknowledged")
                        .field("value"))
                .isEqualTo(Map.of("DeliveringCount", 4, "ScheduledCount", 2, "MessagesAcknowledged", 1));
        assertThat(node.get(READ + "org.apache.activemq:service=Health,brokerName=b,type=Broker/CurrentStatus")
                        .field("value"))
                .isEqualTo("Good");
        assertThat(node.get(READ + CLASSIC + "a!/b/Name").field("value")).isEqualTo("a/b");
    }

    @Test
    void aPatternReturnsTheQueuesThatTheCallerMaySee() {
        String rest = ",destinationType=Queue,type=Broker";

        assertThat(node.get(READ + CLASSIC + "*/EnqueueCount").field("value"))
                .isEqualTo(Map.of(
                        "org.apache.activemq:brokerName=localhost,destinationName=orders" + rest,
                                Map.of("EnqueueCount", 5),
                        "org.apache.activemq:brokerName=localhost,destinationName=a/b" + rest,
                                Map.of("EnqueueCount", 0),
                        "org.apache.activemq:brokerName=localhost,destinationName=x&amp;_y_" + rest,
                                Map.of("EnqueueCount", 0)));
        assertThat(node.get(READ + ARTEMIS + "%22ord*%22/MessageCount?canonicalNaming=false")
                        .field("value"))
                .isEqualTo(Map.of((ARTEMIS + "%22orders%22").replace("%22", "\""), Map.of("MessageCount", 6)));
    }

    private static Object search(String pattern) {
        return node.get("/api/jolokia/search/" + pattern).field("value");
    }

    @Test
    void aSearchFindsWhatTheCallerMayRead() {
        String all = CLASSIC + "*?canonicalNaming=false";
        String health = "org.apache.activemq:brokerName=corduroy,service=Health,type=Broker";

        assertThat(search(all))
                .asInstanceOf(LIST)
                .containsExactlyInAnyOrder(CLASSIC + "orders", CLASSIC + "a/b", CLASSIC + "x&amp;_y_");
        assertThat(search(ARTEMIS + "*?canonicalNaming=false"))
                .isEqualTo(List.of((ARTEMIS + "%22orders%22").replace("%22", "\"")));
        assertThat(search(CLASSIC + "orders?canonicalNaming=false")).isEqualTo(List.of(CLASSIC + "orders"));
        assertThat(search("org.apache.activemq:*"))
                .asInstanceOf(LIST)
                .hasSize(4)
                .contains(health);
        assertThat(search("*:*")).asInstanceOf(LIST).hasSize(7);
        for (String nothing : List.of(CLASSIC + "secret", CLASSIC + "missing*", CLASSIC + "&ast;", "java.lang:*")) {
            assertThat(search(nothing)).as(nothing).isEqualTo(List.of());
        }
    }

    @Test
    void searchesShareTheLimitOfPatterns() {
        String search = "{\"type\":\"search\",\"mbean\":\"" + CLASSIC + "ord*\"}";

        assertThat(node.postTo("/api/jolokia/", "[" + (search + ",").repeat(10) + search + "]")
                        .text())
                .containsSubsequence("destinationName=orders", "\"status\":200", "at most 10 patterns");
    }

    @Test
    void eachReadOfABulkRequestHasItsOwnStatus() {
        String read = "{\"type\":\"READ\",\"mbean\":\"" + CLASSIC + "%s\",\"attribute\":[\"QueueSize\"]}";
        String body = "[" + read.formatted("missing") + "," + read.formatted("orders") + ",{\"type\":\"exec\"}]";

        assertThat(node.postTo("/api/jolokia/", body).text())
                .containsSubsequence("\"status\":404", "\"value\":{\"QueueSize\":4},\"status\":200", "\"status\":400");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            read/QUEUEmissing/QueueSize         | 404 | InstanceNotFoundException
            read/QUEUEmissing*/QueueSize        | 404 | InstanceNotFoundException
            read/QUEUEsecret/QueueSize          | 403 | SecurityException
            read/QUEUEorders/Size               | 404 | AttributeNotFoundException
            read/QUEUEorders/QueueSize/inner    | 400 | not supported
            read/QUEUEorders/QueueSize?other=1  | 400 | not supported
            read/java.lang:type=Memory          | 404 | only queues
            read/nonsense                       | 400 | not a valid name
            search/QUEUEorders/QueueSize        | 400 | not supported
            exec/QUEUEorders/purge              | 400 | type read
            list                                | 400 | type read
            """)
    void whatCannotBeReadIsAnErrorAndNeverZero(String path, int status, String text) {
        TestNode.Response response = node.get("/api/jolokia/" + path.replace("QUEUE", CLASSIC));

        assertThat(response.json()).containsEntry("status", status).doesNotContainKey("value");
        assertThat(response.text()).contains(text);
    }

    @Test
    void jolokiaIsOffByDefault() throws IOException {
        try (TestNode plain = new TestNode("node.partitions=1")) {
            assertThat(plain.get(READ + CLASSIC + "orders/QueueSize").text()).contains("http.jolokia=true");
        }
    }

    @Test
    @Tag("full")
    void aNodeWithoutAQuorumReportsAnError(@TempDir Path directory) throws IOException {
        try (TestNode alone = new TestNode(new ClusterBuilder(directory, 3).settings(1, "http.jolokia=true"))) {
            assertThat(alone.get(READ + CLASSIC + "orders/QueueSize").json()).doesNotContainKey("value");
            assertThat(alone.get("/api/v1/queue/depth?name=orders").status()).isNotEqualTo(200);
        }
    }
}
