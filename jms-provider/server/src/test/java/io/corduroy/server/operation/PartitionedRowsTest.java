package io.corduroy.server.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PartitionedRowsTest {
    @Test
    void theLastUseIsUnknownIfAQueuePartitionMayHaveBeenUsedLater() {
        Map<String, String> known = Map.of("idle-ms", "9000", "last-used", "2026-03-01T08:00:00Z");

        assertThat(PartitionedRows.merge(List.of(known, Map.of("idle-ms", "10000", "last-used", ""))))
                .isEqualTo(known);
        assertThat(PartitionedRows.merge(List.of(known, Map.of("idle-ms", "500", "last-used", ""))))
                .isEqualTo(Map.of("idle-ms", "500", "last-used", ""));
        assertThat(PartitionedRows.merge(List.of(known, Map.of()))).isEqualTo(Map.of("idle-ms", "", "last-used", ""));
    }

    @Test
    void addsWhatEachQueuePartitionHasAndKeepsWhatIsTheSameForAll() {
        Map<String, String> merged = PartitionedRows.merge(List.of(
                Map.of(
                        "name",
                        "orders",
                        "partition",
                        "3",
                        "messages",
                        "5",
                        "consumers",
                        "2",
                        "oldest-ms",
                        "",
                        "partitions",
                        "2"),
                Map.of(
                        "name",
                        "orders",
                        "partition",
                        "1",
                        "messages",
                        "7",
                        "consumers",
                        "2",
                        "oldest-ms",
                        "40",
                        "partitions",
                        "2")));

        assertThat(merged)
                .isEqualTo(Map.of(
                        "name",
                        "orders",
                        "partition",
                        "3,1",
                        "messages",
                        "12",
                        "consumers",
                        "2",
                        "oldest-ms",
                        "40",
                        "partitions",
                        "2"));
    }

    @Test
    void listsAQueueOnceAndItsNamesakeOfAnotherKindBesideIt() {
        Map<String, String> first = Map.of("name", "a", "kind", "queue", "partition", "1", "messages", "1");
        Map<String, String> other = Map.of("name", "a", "kind", "temporary-queue", "partition", "1", "messages", "1");
        Map<String, String> second = Map.of("name", "a", "kind", "queue", "partition", "2", "messages", "1");

        assertThat(ListRows.merge(new AdminRequest(AdminVerb.QUEUE_LIST, Map.of()), List.of(first, other, second)))
                .extracting(row -> row.get("messages"))
                .containsExactly("2", "1");
    }

    @Test
    void theBytesAreUnknownIfAQueuePartitionHasNotCountedThem() {
        assertThat(PartitionedRows.merge(List.of(Map.of("bytes", "5"), Map.of("bytes", "7"))))
                .containsEntry("bytes", "12");
        assertThat(PartitionedRows.merge(List.of(Map.of("bytes", "5"), Map.of("bytes", ""))))
                .containsEntry("bytes", "");
    }

    @Test
    void aConnectionHasWhatItsNodesAndPartitionsKnow() {
        List<Map<String, String>> parts = List.of(
                Map.of("connection", "c", "node", "1", "peer", "host:1", "connected-ms", "9"),
                Map.of("connection", "c", "node", "2", "peer", "host:2", "connected-ms", "10"),
                Map.of("connection", "c", "partition", "1", "user", "ann", "in-flight", "2", "consumer", "1,2"),
                Map.of("connection", "c", "partition", "3", "user", "ann", "in-flight", "3", "consumer", "2"));

        assertThat(ListRows.merge(new AdminRequest(AdminVerb.CONNECTION_LIST, Map.of()), parts)
                        .get(0))
                .containsEntry("node", "1,2")
                .containsEntry("partition", "1,3")
                .containsEntry("peer", "host:1")
                .containsEntry("user", "ann")
                .containsEntry("connected-ms", "10")
                .containsEntry("in-flight", "5")
                .containsEntry("consumers", "2")
                .containsEntry("sent", "0")
                .containsEntry("send-rate", "0.0");
    }
}
