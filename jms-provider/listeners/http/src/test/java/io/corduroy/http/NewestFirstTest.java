package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class NewestFirstTest {
    private static TestNode node;

    @BeforeAll
    static void start() throws IOException {
        node = new TestNode();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void pagesMergeAllPartitionsPrioritiesAndDeliveryModes() throws JMSException {
        node.ok("queue/create", "name", "mixed", "partitions", 5);
        try (JMSContext jms = node.jms("")) {
            send(jms, jms.createQueue("mixed"), 60);
        }
        TestNode.await(
                () -> "all messages", () -> node.stat("mixed", "messages").equals("60"));

        assertThat(texts("name", "mixed")).isEqualTo(descending(59, 0));
        assertThat(texts("name", "mixed", "selector", "n BETWEEN 10 AND 30")).isEqualTo(descending(30, 10));
        assertThat(texts("name", "mixed", "selector", "n < 0")).isEmpty();
    }

    @Test
    void aStreamIsReadBackwardsAsAWholeOrByPartition() throws JMSException {
        node.ok("topic/create", "name", "events", "stream", true, "partitions", 2);
        try (JMSContext jms = node.jms("")) {
            send(jms, jms.createTopic("events"), 20);
        }
        TestNode.await(
                () -> "all messages",
                () -> texts("kind", "topic", "name", "events").size() == 20);
        List<String> forward =
                new ArrayList<>(node.ok("message/browse", "kind", "topic", "name", "events", "stream-partition", 1)
                        .column("offset"));
        Collections.reverse(forward);

        assertThat(texts("kind", "topic", "name", "events")).isEqualTo(descending(19, 0));
        assertThat(stream("stream-partition", 1).column("offset")).isNotEmpty().isEqualTo(forward);
        assertThat(stream("stream-partition", 2).status()).isEqualTo(404);
        assertThat(stream("stream-partition", "x").status()).isEqualTo(400);
        assertThat(stream("from", "earliest").status()).isEqualTo(400);
    }

    @Test
    void aMissingQueueIsNotCreated() {
        assertThat(node.post("message/browse", "name", "missing", "newest-first", true)
                        .status())
                .isEqualTo(404);
        assertThat(node.post("queue/stat", "name", "missing").status()).isEqualTo(404);
    }

    private static TestNode.Response stream(String key, Object value) {
        return node.post("message/browse", "kind", "topic", "name", "events", "newest-first", true, key, value);
    }

    /** Each in its own millisecond, since partitions are merged by timestamp. */
    private static void send(JMSContext jms, Destination destination, int count) throws JMSException {
        Random random = new Random(1);
        for (int n = 0; n < count; n++) {
            Message message = jms.createTextMessage(String.valueOf(n));
            jms.createProducer()
                    .setProperty("n", n)
                    .setProperty("JMSXGroupID", "g" + random.nextInt(9))
                    .setPriority(random.nextInt(3))
                    .setDeliveryMode(random.nextBoolean() ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT)
                    .send(destination, message);
            while (System.currentTimeMillis() == message.getJMSTimestamp()) {
                Thread.onSpinWait();
            }
        }
    }

    private static List<String> texts(Object... arguments) {
        Map<String, Object> query = Json.object(arguments);
        query.putAll(Map.of("newest-first", true, "count", 7));
        List<String> texts = new ArrayList<>();
        while (true) {
            TestNode.Response page = node.ok(
                    "message/browse",
                    query.entrySet().stream()
                            .flatMap(each -> List.of(each.getKey(), each.getValue()).stream())
                            .toArray());
            texts.addAll(page.column("text"));
            if (!page.json().containsKey("cursor")) {
                return texts;
            }
            query.put("cursor", page.field("cursor"));
        }
    }

    private static List<String> descending(int from, int to) {
        return IntStream.rangeClosed(to, from)
                .mapToObj(n -> String.valueOf(from + to - n))
                .toList();
    }
}
