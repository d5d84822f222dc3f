package io.corduroy.server.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PartitionedRowsTest {
    @Test
    void theLastUseIsUnknownIfAQueuePartitionMayHaveBeenUsedLater() {
        Map<String, String> known = Map.of("idle-ms", "9000", "last-used", "2026-03-01T08:00:00Z");

        assertThat(PartitionedRows.merge(List.of(known, Map.of("idle-ms", "10000", "last-used", ""))))
                .containsExactly(known);
        assertThat(PartitionedRows.merge(List.of(known, Map.of("idle-ms", "500", "last-used", ""))))
                .containsExactly(Map.of("idle-ms", "500", "last-used", ""));
        assertThat(PartitionedRows.merge(List.of(known, Map.of())))
                .containsExactly(Map.of("idle-ms", "", "last-used", ""));
    }

    @Test
    void addsWhatEachQueuePartitionHasAndKeepsWhatIsTheSameForAll() {
        List<Map<String, String>> merged = PartitionedRows.merge(List.of(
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
                .containsExactly(Map.of(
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

        assertThat(PartitionedRows.mergeByName(List.of(first, other, second)))
                .extracting(row -> row.get("messages"))
                .containsExactly("2", "1");
    }
}
