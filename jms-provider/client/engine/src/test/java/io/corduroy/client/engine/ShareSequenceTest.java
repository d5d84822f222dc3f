package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.LaneRangeSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShareSequenceTest {

    private static final LaneRange AT_HOME = new LaneRange(4, 7, 9);

    @Test
    void whatIsAtHomeKeepsItsNumbers() {
        assertThat(ShareSequence.of(0, 7)).isEqualTo(7);
        assertThat(ShareSequence.isFromHome(List.of(AT_HOME))).isTrue();
        assertThat(ShareSequence.inLanes(List.of(AT_HOME))).containsExactly(AT_HOME);
    }

    @Test
    void theSameNumbersOfSeveralPartitionsAreDifferentMessagesInOneSet() {
        LaneRangeSet seen = new LaneRangeSet();
        for (int share = 0; share < 64; share++) {
            for (long sequence = 7; sequence <= 9; sequence++) {
                seen.add(4, ShareSequence.of(share, sequence));
            }
        }

        assertThat(seen.count()).isEqualTo(192);
        assertThat(ShareSequence.byShare(seen.toList()))
                .hasSize(64)
                .allSatisfy((share, ranges) -> assertThat(ranges).containsExactly(AT_HOME));
    }
}
