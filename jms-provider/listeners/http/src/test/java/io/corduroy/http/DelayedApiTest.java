package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSContext;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Delayed messages of a partitioned queue, through the API. */
@Tag("slow")
class DelayedApiTest {
    private TestNode node;

    @BeforeEach
    void start() throws IOException {
        node = new TestNode();
        node.ok("queue/create", "name", "q", "partitions", 3);
        try (JMSContext jms = node.jms("")) {
            for (int n = 0; n < 12; n++) {
                jms.createProducer()
                        .setDeliveryDelay(3_600_000)
                        .setProperty("n", n)
                        .setProperty("JMSXGroupID", "g" + n)
                        .send(jms.createQueue("q"), n == 0 ? "x".repeat(1_200_000) : "m" + n);
            }
        }
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void theyArePagedDownloadedAndPurged() {
        assertThat(dueTimes("q")).hasSize(12);
        Map<String, Object> large = node.ok("message/browse", "name", "q", "delayed", true, "selector", "n = 0")
                .rows()
                .get(0);
        assertThat(node.ok(
                                "message/download",
                                "name",
                                "q",
                                "id",
                                String.valueOf(large.get("id")),
                                "address",
                                String.valueOf(large.get("address")))
                        .text())
                .hasSize(1_200_000);
        for (String other : List.of("retained", "newest-first")) {
            assertThat(node.post("message/browse", "name", "q", "delayed", true, other, true)
                            .status())
                    .isEqualTo(400);
        }

        assertThat(node.ok("message/purge", "name", "q", "delayed", true, "limit", 7)
                        .column("affected"))
                .containsExactly("7");
        assertThat(node.ok("message/purge", "name", "q").column("affected")).containsExactly("5");
        assertThat(node.stat("q", "messages")).isEqualTo("0");
    }

    @Test
    void aMoveToAnotherPartitionKeepsDueTimesButDoesNotRenewAnEndedDelay() {
        node.ok("queue/create", "name", "held");
        Map<Object, Object> before = dueTimes("q");

        assertThat(node.ok("message/move", "from", "q", "to", "held").field("delayed-left"))
                .hasToString("12");
        node.ok("message/move", "from", "q", "to", "held", "delayed", true);
        TestNode.await(() -> "all in held", () -> node.stat("held", "messages").equals("12"));
        assertThat(dueTimes("held")).isEqualTo(before);

        node.ok("message/deliver", "name", "held", "selector", "n < 10");
        node.ok("message/move", "from", "held", "to", "q");
        TestNode.await(() -> "ten in q", () -> node.stat("q", "messages").equals("10"));
        assertThat(node.stat("q", "delayed")).isEqualTo("0");
    }

    @Test
    void aPurgeSaysHowManyItHadToLeave() {
        node.ok("queue/fork", "name", "q", "new", "trial");
        assertThat(node.ok("message/purge", "name", "q").field("delayed-left")).hasToString("12");

        node.ok("queue/delete", "name", "trial", "force", true);
        assertThat(node.ok("message/purge", "name", "q").json()).doesNotContainKey("delayed-left");
    }

    @Test
    void aSendAppliesTheSchedulingPropertiesOfClassicAndArtemis() {
        node.ok("queue/create", "name", "later");
        for (Map<String, ?> properties : List.of(
                Map.of("AMQ_SCHEDULED_DELAY", 3_600_000),
                Map.of("AMQ_SCHEDULED_PERIOD", "3600000"),
                Map.of("_AMQ_SCHED_DELIVERY", System.currentTimeMillis() + 3_600_000))) {
            node.ok("message/send", "name", "later", "properties", properties);
        }

        assertThat(dueTimes("later")).hasSize(3);
        assertThat(node.ok("message/browse", "name", "later", "delayed", true).text())
                .contains("_AMQ_SCHED_DELIVERY")
                .doesNotContain("AMQ_SCHEDULED");
    }

    @Test
    void aSendRefusesAScheduleThatItCannotApply() {
        node.ok("queue/create", "name", "later");
        for (Map<String, ?> properties : List.of(
                Map.of("AMQ_SCHEDULED_DELAY", "soon"),
                Map.of("AMQ_SCHEDULED_CRON", "0 * * * *"),
                Map.of("AMQ_SCHEDULED_PERIOD", 1_000, "AMQ_SCHEDULED_REPEAT", 2))) {
            TestNode.Response refusal = node.post("message/send", "name", "later", "properties", properties);

            assertThat(refusal.status()).isEqualTo(400);
            assertThat(refusal.text()).contains("AMQ_SCHEDULED_");
        }
        assertThat(node.stat("later", "messages")).isEqualTo("0");
    }

    private Map<Object, Object> dueTimes(String queue) {
        Map<Object, Object> times = new HashMap<>();
        TestNode.Response page = node.ok("message/browse", "name", queue, "delayed", true, "count", 5);
        while (true) {
            page.rows()
                    .forEach(row -> assertThat(times.put(row.get("id"), Objects.requireNonNull(row.get("due"))))
                            .isNull());
            if (!page.json().containsKey("cursor")) {
                return times;
            }
            page = node.ok(
                    "message/browse", "name", queue, "delayed", true, "count", 5, "cursor", page.field("cursor"));
        }
    }
}
