package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The history is bounded, and keeps the queues that matter. */
@Tag("slow")
class TrafficHistoryTest {
    @Test
    void aRingKeepsTheLatestSamples() {
        SampleRing ring = new SampleRing();
        for (int i = 0; i < 1_000; i++) {
            ring.add(i, List.of(Map.of("messages", "1"), Map.of("messages", String.valueOf(i))));
        }

        assertThat(ring.rows(1_000)).hasSize(SampleRing.CAPACITY);
        assertThat(ring.rows(1_000).get(0)).containsEntry("age-ms", "360").containsEntry("messages", "641");
    }

    @Test
    void aPastBacklogOrAViewerKeepsAQueueAmongTooMany() throws IOException {
        try (TestNode node = new TestNode();
                JMSContext jms = node.jms("")) {
            TrafficHistory history = new TrafficHistory(new VerbExecutor(node.node.administration()), () -> 0);
            for (int i = 0; i < TrafficHistory.MAX_QUEUES; i++) {
                jms.createConsumer(jms.createQueue("a" + i));
            }
            node.ok("queue/create", "name", "quiet");
            jms.createProducer().send(jms.createQueue("stuck"), "x");
            history.sample();
            assertThat(history.rowsOf(Optional.of("quiet"))).isEmpty();
            node.ok("message/purge", "name", "stuck");

            history.sample();

            assertThat(history.rowsOf(Optional.of("quiet"))).hasSize(1);
            for (Optional<String> chart : List.of(Optional.of("stuck"), Optional.<String>empty())) {
                assertThat(history.rowsOf(chart))
                        .extracting(row -> row.get("messages") + " of " + row.get("sent"))
                        .containsExactly("1 of 1", "0 of 1");
            }
        }
    }
}
