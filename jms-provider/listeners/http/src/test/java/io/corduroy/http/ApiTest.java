package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ApiTest {
    private static TestNode node;

    @BeforeAll
    static void start() throws IOException {
        node = new TestNode("http.allowed-hosts=mq.example");
        node.ok("queue/create", "name", "q");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void servesHealthAndMetrics() {
        assertThat(node.get("/health/live").field("status")).isEqualTo("UP");
        assertThat(node.get("/health/ready").field("status")).isEqualTo("UP");
        assertThat(node.get("/metrics").text()).contains("# TYPE corduroy_");
    }

    @Test
    void everyVerbIsDescribedAndRouted() {
        Map<?, ?> paths = (Map<?, ?>) node.get("/api/v1/openapi.json").field("paths");

        assertThat(paths).hasSize(AdminVerb.values().length + 9);
        for (AdminVerb verb : AdminVerb.values()) {
            assertThat(String.valueOf(paths.get(Router.path(verb)))).contains(verb.description());
            assertThat(node.post(verb.key().replace('.', '/'), "unknown", 1).text())
                    .contains("INVALID_ARGUMENT", verb.key());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            queue/create          | {"name":"q"}                                 | 409
            queue/stat            | {"name":"missing"}                           | 404
            queue/stat            | {"name":"q","name":"r"}                      | 400
            queue/stat            | {"name":["q"]}                               | 400
            queue/list            | {"pattern":                                  | 400
            queue/list            | {} {}                                        | 400
            queue/list            | []                                           | 400
            queue/list?sort=x     | {}                                           | 400
            queue/list?count=0    | {}                                           | 400
            queue/nothing         | {}                                           | 404
            message/purge         | {"name":"q","selector":null}                 | 400
            message/purge?count=1 | {"name":"q"}                                 | 400
            session/check         | {}                                           | 400
            session/check         | {"checks":[1]}                               | 400
            session/check         | {"checks":[{"operation":"queue/nothing"}]}   | 400
            session/check         | {"checks":[{"operation":"message/send"}]}    | 400
            message/browse        | {"name":"missing"}                           | 404
            message/browse        | {"name":"q","selector":"a ="}                | 400
            message/browse        | {"name":"q","cursor":"x"}                    | 410
            message/send          | {"name":"missing"}                           | 404
            message/send          | {"name":"q","priority":10}                   | 400
            message/send          | {"name":"q","base64":"!"}                    | 400
            message/send          | {"name":"q","body":"x"}                      | 400
            message/send          | {"name":"q","properties":{"a":[]}}           | 400
            """)
    void rejectsBadInput(String operation, String body, int status) {
        TestNode.Response response = node.postText(operation, body);

        assertThat(response.status()).as(response.text()).isEqualTo(status);
        assertThat(response.json()).containsKeys("code", "message");
        assertThat(node.stat("q", "messages")).isEqualTo("0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST /api/v1/queue/list | localhost:1       | Origin: http://localhost:1   | 200
            POST /api/v1/queue/list | MQ.example        | Origin: https://mq.example   | 200
            POST /api/v1/queue/list | [::1]:1           | Accept: */*                  | 200
            POST /api/v1/queue/list | localhost:1       | Origin: http://localhost:2   | 403
            POST /api/v1/queue/list | localhost         | Origin: null                 | 403
            POST /api/v1/queue/list | localhost         | Sec-Fetch-Site: same-site    | 403
            POST /api/v1/queue/list | other.example     | Origin: http://other.example | 403
            POST /api/v1/queue/list | 127.0.0.1.example | Accept: */*                  | 403
            POST /api/v1/queue/list | localhost         | Content-Type: text/plain     | 415
            POST /api/v1/queue/list | localhost         | Content-Length: 999999       | 413
            GET /api/v1/queue/list  | localhost         | Accept: */*                  | 405
            GET /metrics            | other.example     | Accept: */*                  | 403
            GET /health/live        | other.example     | Accept: */*                  | 200
            GET /../Json.class      | localhost         | Accept: */*                  | 404
            GET /%zz                | localhost         | Accept: */*                  | 400
            """)
    void guardsAgainstForeignRequests(String request, String host, String header, int status) throws IOException {
        assertThat(node.raw(request + " HTTP/1.1", "Host: " + host, header, "Content-Type: application/json"))
                .startsWith("HTTP/1.1 " + status)
                .doesNotContainIgnoringCase("Access-Control-Allow");
    }

    @Test
    void searchesSortsAndPagesAcrossPartitions() {
        IntStream.range(0, 9).forEach(i -> node.ok("queue/create", "name", "paged-" + i));
        node.ok("message/send", "name", "paged-7");

        TestNode.Response page = node.ok("queue/list?search=PAGED&offset=3&count=2");

        assertThat(page.field("total")).isEqualTo(9);
        assertThat(page.column("name")).containsExactly("paged-3", "paged-4");
        assertThat(node.ok("queue/list?search=paged&sort=-messages&details=true")
                        .rows()
                        .get(0))
                .containsEntry("name", "paged-7")
                .containsEntry("sent", "1");
    }

    @Test
    void aSentMessageReachesAConsumer() throws JMSException {
        node.ok("queue/create", "name", "sent");

        Object id = node.ok(
                        "message/send", "name", "sent", "text", "grüß 😀", "priority", 7, "properties", Map.of("n", 3))
                .field("id");

        assertThat(node.ok("message/browse", "name", "sent").column("text")).containsExactly("grüß 😀");
        try (JMSContext jms = node.jms("")) {
            Message message = jms.createConsumer(jms.createQueue("sent"), "n = 3 AND JMSPriority = 7")
                    .receive(30_000);
            assertThat(message.getJMSMessageID()).isEqualTo(id);
            assertThat(message.getBody(String.class)).isEqualTo("grüß 😀");
        }
    }

    /** The middle of a message ID is the number of its producer. */
    @Test
    void consecutiveSendsShareProducersAndStillSpreadOverQueuePartitions() {
        node.ok("queue/create", "name", "many", "partitions", 3);

        List<String> ids = IntStream.range(0, 300)
                .mapToObj(i -> node.ok("message/send", "name", "many", "non-persistent", i % 2 == 0)
                        .field("id")
                        .toString())
                .toList();

        assertThat(ids).doesNotHaveDuplicates();
        assertThat(ids.stream().map(id -> id.substring(0, id.lastIndexOf('-'))).distinct())
                .hasSizeLessThan(150);
        assertThat(ids.subList(0, 30).stream()
                        .map(id -> id.substring(0, id.indexOf('-')))
                        .distinct())
                .as("logs")
                .hasSize(3);
        assertThat(node.stat("many", "messages")).isEqualTo("300");
    }

    @Test
    void aSendSeesThatItsQueueWasDeletedOrReplacedSinceThePreviousOne() {
        for (int partitions : new int[] {1, 3, 2, 1}) {
            node.ok("queue/create", "name", "replaced", "partitions", partitions);
            node.ok("message/send", "name", "replaced");

            assertThat(node.stat("replaced", "messages")).isEqualTo("1");
            node.ok("queue/delete", "name", "replaced", "force", true);
        }

        assertThat(node.post("message/send", "name", "replaced").status()).isEqualTo(404);
        assertThat(node.post("queue/stat", "name", "replaced").status()).isEqualTo(404);
    }

    @Test
    void aFullQueueRejectsASend() {
        node.ok("queue/create", "name", "full", "max-messages", 1);
        node.ok("message/send", "name", "full", "non-persistent", true);

        assertThat(node.post("message/send", "name", "full").field("code")).isEqualTo("RESOURCE_EXHAUSTED");
    }

    @Test
    void aBlockingQueueRejectsASendInsteadOfHoldingAWorker() {
        node.ok("queue/create", "name", "blocking", "max-messages", 1, "overflow", "block");
        node.ok("message/send", "name", "blocking");

        assertThat(node.post("message/send", "name", "blocking").field("code")).isEqualTo("RESOURCE_EXHAUSTED");
        assertThat(node.ok("queue/stat", "name", "blocking").column("messages")).containsExactly("1");
    }

    @Test
    void pagesShowEveryMessageOfAPartitionedQueueOnce() {
        node.ok("queue/create", "name", "spread", "partitions", 3);
        List<String> sent = IntStream.range(0, 250).mapToObj(String::valueOf).toList();
        try (JMSContext jms = node.jms("")) {
            sent.forEach(text ->
                    jms.createProducer().setProperty("JMSXGroupID", text).send(jms.createQueue("spread"), text));
        }

        TestNode.Response page = node.ok("message/browse", "name", "spread");
        List<String> seen = new ArrayList<>(page.column("text"));
        while (page.json().containsKey("cursor")) {
            page = node.ok("message/browse", "name", "spread", "cursor", page.field("cursor"));
            seen.addAll(page.column("text"));
        }

        assertThat(seen).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(node.ok("message/browse", "name", "spread").json()).containsKey("cursor");
        assertThat(node.ok("message/purge", "name", "spread").column("affected"))
                .containsExactly("250");
        node.ok("queue/delete", "name", "spread"); // an open cursor is not a consumer
    }

    @ParameterizedTest
    @CsvSource({"none", "lz4"})
    void showsEveryKindOfBody(String compression) {
        byte[] large = new byte[3 << 20];
        new Random(1).nextBytes(large);
        Arrays.fill(large, 2 << 20, large.length, (byte) 0);
        try (JMSContext jms = node.jms("?compression=" + compression)) {
            var queue = jms.createQueue(compression);
            jms.createProducer()
                    .send(queue, "a".repeat(9_000))
                    .send(queue, Map.<String, Object>of("n", 1L))
                    .send(queue, large)
                    .send(queue, Duration.ZERO);
        }

        List<Map<String, Object>> rows =
                node.ok("message/browse", "name", compression).rows();

        assertThat(rows.get(0)).containsEntry("text", "a".repeat(9_000)).containsEntry("truncated", false);
        assertThat(rows.get(1)).containsEntry("text", "n = 1 (Long)");
        assertThat(rows.get(2))
                .containsEntry("truncated", true)
                .containsEntry("base64", Base64.getEncoder().encodeToString(Arrays.copyOf(large, 64 << 10)));
        assertThat(rows.get(3)).containsEntry("body-type", "object").containsKey("base64");
    }

    @Test
    void aFailedStartNamesTheSettingAndReleasesTheDirectory(@TempDir Path directory) {
        for (String setting : List.of(
                "http.address=" + URI.create(node.url).getAuthority(), "http.tls=true", "http.allowed-hosts=*")) {
            assertThatThrownBy(() -> new TestNode("node.data=" + directory, setting))
                    .hasMessageStartingWith(setting.substring(0, setting.indexOf('=')));
        }
    }
}
