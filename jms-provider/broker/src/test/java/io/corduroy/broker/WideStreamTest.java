package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.QueueLayout;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Streams with more partitions than a queue can have. */
class WideStreamTest {

    private static final Map<String, String> WIDE = Map.of("name", "wide", "stream", "true", "partitions", "65");

    @Test
    void aQueueCannotBeAsWide() {
        TestClient client = TestClient.attached(new TestPartition());

        assertThat(client.failed(client.admin("queue.create", Map.of("name", "q", "partitions", "65")))
                        .text())
                .contains("a queue has at most 64");
    }

    @Test
    void theLayoutIdEndsInTheDestinationIdOfTheHome() {
        TestPartition partition = new TestPartition();
        TestClient creator = TestClient.attached(partition);
        creator.tell(creator.admin("topic.create", WIDE));
        partition.settle();

        Map<String, String> row = TestClient.attached(partition)
                .rows("topic.layout", Map.of("name", "wide"))
                .get(0);

        assertThat(QueueLayout.homeIdIn(QueueLayout.idIn(QueueLayout.textIn(row))))
                .hasValue(Integer.parseInt(row.getOrDefault("topic-id", "")));
        partition.assertRebuilt();
    }
}
