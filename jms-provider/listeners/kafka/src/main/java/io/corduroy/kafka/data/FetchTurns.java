package io.corduroy.kafka.data;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The order in which one connection's fetches read their partitions: first the one that has gone longest without records.
 * A response has room for only a few partitions with a backlog, and not every client rotates those of its requests.
 */
final class FetchTurns {
    /** As many as a request can name. Forgetting them costs one response in the order of its request. */
    private static final int MAX_PARTITIONS = 30_000;

    private final Map<TopicPartition, Long> lastTurns = new HashMap<>();
    private long turn;

    /** Partitions that have never had records keep their order. */
    void sort(List<PartitionFetch> partitions) {
        partitions.sort(Comparator.comparingLong(each -> lastTurns.getOrDefault(each.name(), 0L)));
    }

    /** Notes who got records. The last of them may have got only the remaining room, so it comes before the others next time. */
    void onResponse(List<PartitionFetch> sorted) {
        if (lastTurns.size() > MAX_PARTITIONS) {
            lastTurns.clear();
        }
        for (int i = sorted.size() - 1; i >= 0; i--) {
            if (sorted.get(i).hasRecords()) {
                lastTurns.put(sorted.get(i).name(), ++turn);
            }
        }
    }
}
