package io.corduroy.protocol.destination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PartitionSetTest {

    @Test
    void beginsAtHomeAndGoesOnWithTheFirstPartitionBehindTheLast() {
        assertThat(PartitionSet.of(3, 3, 4).partitions()).containsExactly(3, 4, 1);
        assertThat(PartitionSet.of(2, 1, 4).partitions()).containsExactly(2);
    }

    @Test
    void isNoWiderThanThereArePartitions() {
        assertThat(PartitionSet.of(2, 8, 3).partitions()).containsExactly(2, 3, 1);
        assertThat(PartitionSet.of(1, 8, 1).partitions()).containsExactly(1);
    }

    /** Clients of all versions have to agree on it. */
    @Test
    void aGroupHasOnePartitionForEver() {
        PartitionSet layout = PartitionSet.of(3, 4, 4);

        assertThat(List.of("a", "b", "order 4711", "größer"))
                .extracting(layout::partitionOfGroup)
                .containsExactly(3, 3, 1, 3);
    }

    @Test
    void groupsAreSpreadEvenly() {
        PartitionSet layout = PartitionSet.of(1, 4, 4);
        Map<Integer, Integer> counts = new HashMap<>();
        for (int i = 0; i < 10_000; i++) {
            counts.merge(layout.partitionOfGroup("group " + i), 1, Integer::sum);
        }

        assertThat(counts).hasSize(4);
        assertThat(counts.values()).allSatisfy(count -> assertThat(count).isBetween(2_300, 2_700));
    }
}
