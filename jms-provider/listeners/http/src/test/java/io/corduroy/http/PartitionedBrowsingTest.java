package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends, counts and pages through destinations that have several partitions on one log. */
@Tag("slow")
class PartitionedBrowsingTest {
    @Test
    void aQueueShowsEachMessageOnce() throws IOException {
        try (TestNode node = new TestNode("node.partitions=1")) {
            node.ok("queue/create", "name", "q", "partitions", 12);
            List<String> ids = IntStream.range(0, 80)
                    .mapToObj(n -> node.ok("message/send", "name", "q", "group", "k" + n)
                            .field("id")
                            .toString())
                    .toList();

            assertThat(browse(node, "id", "name", "q"))
                    .doesNotHaveDuplicates()
                    .containsExactlyInAnyOrderElementsOf(ids);
            assertThat(node.stat("q", "messages")).isEqualTo("80");
            assertThat(node.ok("queue/list").column("messages")).containsExactly("80");
            assertThat(node.ok("node/stat").column("messages")).containsExactly("80");
            try (JMSContext jms = node.jms("")) {
                jms.createConsumer(jms.createQueue("q"));
                for (String operation : List.of("queue/list", "connection/list", "node/stat")) {
                    assertThat(node.ok(operation).column("consumers"))
                            .as(operation)
                            .containsExactly("1");
                }
                assertThat(node.ok("consumer/list").column("stream-partition"))
                        .hasSize(12)
                        .doesNotHaveDuplicates();
            }
        }
    }

    @Test
    void aStreamIsReadFromAPosition() throws IOException {
        try (TestNode node = new TestNode("node.partitions=1");
                JMSContext jms = node.jms("")) {
            node.ok("topic/create", "name", "s", "stream", true, "partitions", 3);
            node.ok("topic/create", "name", "plain");
            for (int n = 0; n < 120; n++) {
                jms.createProducer()
                        .setProperty("n", n)
                        .send(
                                jms.createTopic("s?stream.partition=" + n % 2),
                                "x".repeat(n % 40 == 0 ? 300_000 : 3_000));
            }

            assertThat(browse(node, "id", "kind", "topic", "name", "s", "from", "earliest"))
                    .hasSize(120)
                    .doesNotHaveDuplicates();
            assertThat(browse(node, "offset", "kind", "topic", "name", "s", "from", 7, "stream-partition", 1))
                    .isEqualTo(IntStream.range(7, 60).mapToObj(String::valueOf).toList());
            assertThat(browse(
                            node,
                            "stream-partition",
                            "kind",
                            "topic",
                            "name",
                            "s",
                            "from",
                            "2001-01-01T00:00:00Z",
                            "selector",
                            "n = 119"))
                    .containsExactly("1");
            assertThat(browse(node, "id", "kind", "topic", "name", "s", "from", "latest"))
                    .isEmpty();
            assertThat(node.post("message/browse", "kind", "topic", "name", "s", "from", 61)
                            .text())
                    .contains("out of range");
            assertThat(node.post("message/browse", "kind", "topic", "name", "s", "stream-partition", 3)
                            .text())
                    .contains("0 to 2");
            assertThat(node.post("message/browse", "kind", "topic", "name", "plain", "from", 0)
                            .text())
                    .contains("stream");
            assertThat(node.post("message/browse", "name", "s", "from", 0).status())
                    .isEqualTo(400);
        }
    }

    private static List<String> browse(TestNode node, String column, Object... query) {
        TestNode.Response page = node.ok("message/browse", query);
        List<String> values = new ArrayList<>(page.column(column));
        while (page.json().containsKey("cursor")) {
            assertThat(page.rows()).isNotEmpty();
            List<Object> next = new ArrayList<>(List.of(query));
            next.addAll(List.of("cursor", page.field("cursor")));
            page = node.ok("message/browse", next.toArray());
            values.addAll(page.column(column));
        }
        return values;
    }
}
