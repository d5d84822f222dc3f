package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionedSequenceTest {

    private static final LaneRange AT_HOME = new LaneRange(4, 7, 9);

    @Test
    void whatIsAtHomeKeepsItsNumbers() {
        assertThat(PartitionedSequence.of(0, 7)).isEqualTo(7);
        assertThat(PartitionedSequence.isFromHome(List.of(AT_HOME))).isTrue();
        assertThat(PartitionedSequence.inLanes(List.of(AT_HOME))).containsExactly(AT_HOME);
    }

    @Test
    void theSameNumbersOfSeveralPartitionsAreDifferentMessagesInOneSet() {
        LaneRangeSet seen = new LaneRangeSet();
        for (int queuePartition = 0; queuePartition < 64; queuePartition++) {
            for (long sequence = 7; sequence <= 9; sequence++) {
                seen.add(4, PartitionedSequence.of(queuePartition, sequence));
            }
        }

        assertThat(seen.count()).isEqualTo(192);
        assertThat(PartitionedSequence.byQueuePartition(seen.toList()))
                .hasSize(64)
                .allSatisfy((queuePartition, ranges) -> assertThat(ranges).containsExactly(AT_HOME));
    }
}
