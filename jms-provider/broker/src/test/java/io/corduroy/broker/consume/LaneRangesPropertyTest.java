package io.corduroy.broker.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class LaneRangesPropertyTest {
    @Property
    void normalizingKeepsTheMessagesAndOrdersEachLane(@ForAll List<@IntRange(max = 1_599) Integer> codes) {
        List<LaneRange> given = codes.stream()
                .map(code -> new LaneRange(code % 2, code / 8, code / 8 + code % 8 / 2))
                .toList();

        List<LaneRange> normalized = LaneRanges.normalized(given);

        assertThat(setOf(normalized).toList()).isEqualTo(setOf(given).toList());
        long[] ends = new long[2];
        for (LaneRange range : normalized) {
            assertThat(range.firstSequence()).isGreaterThanOrEqualTo(ends[range.lane()]);
            ends[range.lane()] = range.lastSequence() + 1;
        }
    }

    private static LaneRangeSet setOf(List<LaneRange> ranges) {
        LaneRangeSet set = new LaneRangeSet();
        set.addAll(ranges);
        return set;
    }
}
