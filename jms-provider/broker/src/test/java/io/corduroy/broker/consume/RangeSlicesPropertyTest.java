package io.corduroy.broker.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.attachment.WorkQueue;
import io.corduroy.broker.attachment.WorkScheduler;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class RangeSlicesPropertyTest {
    @Property(tries = 300)
    void slicesNameEachMessageOnceInOrderAndAFewCostlyOnesPerTurn(
            @ForAll List<@IntRange(max = 7_999) Integer> codes,
            @ForAll List<@IntRange(max = 450) Integer> costlySequences,
            @ForAll @IntRange(min = 1, max = 12) int sliceSize) {
        List<LaneRange> given = codes.stream()
                .map(code -> new LaneRange(code % 2, code / 20, code / 20 + code % 20))
                .toList();
        LaneRangeSet costly = new LaneRangeSet();
        costlySequences.forEach(sequence -> costly.add(0, sequence));
        WorkScheduler scheduler = new WorkScheduler(sliceSize, 1 << 20, Runnable::run, Tuning.DEFAULTS);
        WorkQueue work = scheduler.newQueue(busy -> {});
        List<LaneRange> ofTurn = new ArrayList<>();
        LaneRangeSet named = new LaneRangeSet();

        RangeSlices.ofRequest(work, given, costly.copy()::next, ofTurn::addAll);
        while (!ofTurn.isEmpty() || !work.isIdle()) {
            long cost = 0;
            for (LaneRange range : ofTurn) {
                assertThat(range.firstSequence()).isGreaterThanOrEqualTo(named.end(range.lane()));
                named.add(range);
                cost += costly.within(range).stream()
                        .mapToLong(LaneRange::count)
                        .sum();
            }
            assertThat(cost).isLessThanOrEqualTo(sliceSize);
            ofTurn.clear();
            scheduler.run();
        }

        LaneRangeSet expected = new LaneRangeSet();
        expected.addAll(given);
        assertThat(named.toList()).isEqualTo(expected.toList());
    }
}
