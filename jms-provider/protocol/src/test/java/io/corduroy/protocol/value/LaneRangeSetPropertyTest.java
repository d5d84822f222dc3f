package io.corduroy.protocol.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class LaneRangeSetPropertyTest {

    record Step(boolean add, LaneRange range) {}

    @Property
    void holdsWhatASetOfNumbersHolds(@ForAll("steps") List<Step> steps) {
        LaneRangeSet ranges = new LaneRangeSet();
        TreeSet<Long> numbers = new TreeSet<>();

        for (Step step : steps) {
            if (step.add()) {
                ranges.add(step.range());
            } else {
                ranges.remove(step.range());
            }
            for (long n = step.range().firstSequence(); n <= step.range().lastSequence(); n++) {
                if (step.add()) {
                    numbers.add(n);
                } else {
                    numbers.remove(n);
                }
            }
        }

        TreeSet<Long> found = new TreeSet<>();
        long end = -2;
        for (LaneRange range : ranges.toList()) {
            assertThat(range.firstSequence()).as("ranges are merged and rising").isGreaterThan(end + 1);
            end = range.lastSequence();
            for (long n = range.firstSequence(); n <= end; n++) {
                found.add(n);
            }
        }
        assertThat(found).isEqualTo(numbers);
        assertThat(ranges.count()).isEqualTo(numbers.size());
        assertThat(ranges.end(4)).isEqualTo(numbers.isEmpty() ? 0 : numbers.last() + 1);
        for (long n = 0; n < 50; n++) {
            assertThat(ranges.contains(4, n)).isEqualTo(numbers.contains(n));
            assertThat(ranges.within(new LaneRange(4, n, n + 5)).stream()
                            .flatMapToLong(part -> LongStream.rangeClosed(part.firstSequence(), part.lastSequence())))
                    .containsExactlyElementsOf(numbers.subSet(n, n + 6));
            assertThat(ranges.containsAll(new LaneRange(4, n, n + 2)))
                    .isEqualTo(numbers.containsAll(List.of(n, n + 1, n + 2)));
        }
    }

    @Example
    void slidesOverInterleavedMessages() {
        LaneRangeSet window = new LaneRangeSet();

        for (long n = 0; n < 20_000; n += 2) {
            window.add(4, n);
            window.remove(4, 0, n - 4_000);
        }

        assertThat(window.toList()).hasSize(2_000).startsWith(new LaneRange(4, 16_000, 16_000));
        window.remove(4, 0, 20_000);
        window.add(4, 7);
        assertThat(window.toList()).containsExactly(new LaneRange(4, 7, 7));
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<LaneRange> range = Combinators.combine(
                        Arbitraries.longs().between(0, 40), Arbitraries.longs().between(0, 8))
                .as((first, length) -> new LaneRange(4, first, first + length));
        return Combinators.combine(Arbitraries.of(true, true, false), range)
                .as(Step::new)
                .list()
                .ofMaxSize(40);
    }
}
