package io.corduroy.kafka.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.QueueLayout;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LayoutRowsTest {

    private static final MetadataImage IMAGE = new MetadataImage(
            1,
            IntStream.rangeClosed(1, 3)
                    .mapToObj(log -> new MetadataImage.PartitionInfo(log, 1, "", 1, -log))
                    .toList());

    /** As the second release makes them. */
    private static final String RELEASED_ID = "1a2b3c4d5e6f0401";

    private static final String ID_WITH_HOME = QueueLayout.idWithHome(1_700_000_000_000L, 7);

    private static Map<String, String> row(String id, int count, String layout) {
        return Map.of(
                "name", "t", "topic-id", id, "stream", "true", "partitions", String.valueOf(count), "layout", layout);
    }

    @Test
    void aStreamOfAReleaseHasTheSameIdAtItsHomeAndItsQueuePartitions() {
        Topic atHome = LayoutRows.ofHome(IMAGE, row("7", 3, "1,2,3@" + RELEASED_ID));
        Topic atQueuePartitions = LayoutRows.ofQueuePartitions(IMAGE, List.of(row("", 3, "1,2,3@" + RELEASED_ID)))
                .orElseThrow();

        assertThat(atQueuePartitions.uuid()).isEqualTo(atHome.uuid());
        assertThat(LayoutRows.ofHome(IMAGE, row("7", 4, "1,2,3,1@" + RELEASED_ID))
                        .uuid())
                .isEqualTo(atHome.uuid());
        assertThat(LeaderEpochs.of(IMAGE, atHome.firstEpoch())).isEqualTo(10);
        assertThat(LeaderEpochs.of(IMAGE, atQueuePartitions.firstEpoch())).isEqualTo(LeaderEpochs.NONE);
    }

    @Test
    void theFirstLayoutKeepsTheId() {
        assertThat(LayoutRows.ofHome(IMAGE, row("7", 2, "1,2@" + ID_WITH_HOME)).uuid())
                .isEqualTo(LayoutRows.ofHome(IMAGE, row("7", 1, "1")).uuid());
    }

    @Test
    void partitionsThatNoQueuePartitionListsAreShownOnTheHome() {
        Topic topic = LayoutRows.ofQueuePartitions(IMAGE, List.of(row("7", 3, "2,2@" + ID_WITH_HOME)))
                .orElseThrow();

        assertThat(topic.layout().partitions()).containsExactly(2, 2, LayoutRows.homeOf(IMAGE, "t"));
    }

    @Test
    void queuePartitionsDoNotDescribeAnIncompleteWideningOrTwoStreams() {
        Map<String, String> first = row("7", 2, "1,2@" + ID_WITH_HOME);

        assertThat(LayoutRows.ofQueuePartitions(IMAGE, List.of(first, row("7", 2, "1,2,3@" + ID_WITH_HOME))))
                .isEmpty();
        assertThat(LayoutRows.ofQueuePartitions(IMAGE, List.of(first, row("", 2, "1,2@" + RELEASED_ID))))
                .isEmpty();
        assertThat(LayoutRows.ofQueuePartitions(IMAGE, List.of())).isEmpty();
    }
}
