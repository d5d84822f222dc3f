package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DownloadTest {
    private static TestNode node;

    @BeforeAll
    static void start() throws IOException {
        node = new TestNode();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({"0, none", "200000, none", "5000000, none", "200000, lz4", "5000000, lz4"})
    void aBodyArrivesByteForByte(int length, String compression) throws Exception {
        String queue = compression + length;
        byte[] body = new byte[length];
        Random random = new Random(1);
        for (int i = 0; i < length; i += 2) {
            body[i] = (byte) random.nextInt();
        }
        try (JMSContext jms = node.jms("?compression=" + compression)) {
            jms.createProducer().send(jms.createQueue(queue), "before").send(jms.createQueue(queue), body);
        }

        HttpResponse<InputStream> response = download(queue, newest(queue));

        assertThat(response.body().readAllBytes()).isEqualTo(body);
        assertThat(response.headers().firstValue("Content-Type")).contains("application/octet-stream");
        assertThat(response.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
        assertThat(node.stat(queue, "messages")).isEqualTo("2");
    }

    @Test
    void everyRowOfAPartitionedQueueLeadsToItsOwnText() throws Exception {
        node.ok("queue/create", "name", "spread", "partitions", 5);
        for (int n = 0; n < 12; n++) {
            node.ok("message/send", "name", "spread", "text", "<b>é😀" + n, "group", n, "priority", n % 3);
        }

        List<Map<String, Object>> rows =
                node.ok("message/browse", "name", "spread").rows();

        assertThat(rows).hasSize(12);
        for (Map<String, Object> row : rows) {
            assertThat(download("spread", row).body())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(row.get("text"));
        }
    }

    @Test
    void anotherMessageAtTheSameAddressIsNotReturned() throws Exception {
        node.ok("queue/create", "name", "again");
        node.ok("message/send", "name", "again", "text", "old");
        Map<String, Object> old = newest("again");
        node.ok("queue/delete", "name", "again", "force", true);
        assertThat(download("again", old).statusCode()).isEqualTo(404);
        node.ok("queue/create", "name", "again");
        assertThat(download("again", old).statusCode()).isEqualTo(404);
        node.ok("message/send", "name", "again", "text", "new");

        String place = String.valueOf(old.get("address")).replaceAll("[0-9a-f]{8}$", "");
        assertThat(String.valueOf(newest("again").get("address"))).startsWith(place);
        assertThat(download("again", old).statusCode()).isEqualTo(404);
        Map.of("", 400, "0:99:0:00000000", 400, "9:4:0:00000000", 404, "0:4:999999999999999999:00000000", 404)
                .forEach((address, status) -> assertThat(
                                node.post("message/download", "name", "again", "id", "x", "address", address)
                                        .status())
                        .as(address)
                        .isEqualTo(status));
    }

    @Test
    @Tag("full")
    void unreadDownloadsAreLimitedAndOneThatLosesItsMessageFailsVisibly() throws Exception {
        try (JMSContext jms = node.jms("")) {
            jms.createProducer().send(jms.createQueue("large"), new byte[48 << 20]);
        }
        Map<String, Object> row = newest("large");
        List<InputStream> unread = new ArrayList<>();
        TestNode.await(() -> "the limit", () -> {
            HttpResponse<InputStream> response = download("large", row);
            if (response.statusCode() == 200) {
                unread.add(response.body());
            }
            return unread.size() == HttpLimits.of(TestNode.config()).threads();
        });
        assertThat(download("large", row).statusCode()).isEqualTo(503);

        node.ok("message/purge", "name", "large");

        assertThatThrownBy(unread.get(0)::readAllBytes).isInstanceOf(IOException.class);
        for (InputStream each : unread) {
            each.close();
        }
        TestNode.await(() -> "a free slot", () -> download("large", row).statusCode() == 404);
    }

    private static Map<String, Object> newest(String queue) {
        return node.ok("message/browse", "name", queue, "newest-first", true, "count", 1)
                .rows()
                .get(0);
    }

    private static HttpResponse<InputStream> download(String queue, Map<String, Object> row) {
        byte[] body = TestNode.json(
                "name",
                queue,
                "id",
                Objects.requireNonNull(row.get("id")),
                "address",
                Objects.requireNonNull(row.get("address")));
        return node.client
                .sendAsync(
                        HttpRequest.newBuilder(URI.create(node.url + Router.API + "message/download"))
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofInputStream())
                .join();
    }
}
