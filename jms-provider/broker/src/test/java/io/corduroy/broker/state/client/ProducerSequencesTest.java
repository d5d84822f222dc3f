package io.corduroy.broker.state.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.value.ClientInstanceId;
import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProducerSequencesTest {
    private static final int SEQUENCES = 60_000;

    private final ProducerSequences producer =
            new ProducerSequences(1, new ClientState(1, new ClientInstanceId(1, 1), true, ""), 1);

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 40})
    void knowsEverySequenceOfTheLargestWindowInBoundedMemory(int largestStep) {
        SplittableRandom random = new SplittableRandom(largestStep);
        BitSet stored = new BitSet();

        for (int last = 1; last < SEQUENCES; last += random.nextInt(1, largestStep + 1)) {
            assertThat(producer.accept(last)).isTrue();
            stored.set(last);
            int oldest = Math.max(1, last - ProducerSequences.MAX_UNCONFIRMED);
            assertThat(producer.has(oldest)).isEqualTo(stored.get(oldest));
            if (random.nextInt(4) == 0) {
                int repeated = random.nextInt(oldest, last + 1);
                assertThat(producer.accept(repeated)).isEqualTo(!stored.get(repeated));
                stored.set(repeated);
            }
            assertThat(producer.gapCount()).isLessThan(5_000);
        }
    }

    @Test
    void releasesTheMemoryOfGapsThatAreFilled() {
        skipOddSequencesOfOneWindow();

        for (int sequence = 1; sequence < ProducerSequences.MAX_UNCONFIRMED; sequence += 2) {
            assertThat(producer.accept(sequence)).isTrue();
            assertThat(producer.gapCapacity()).isLessThanOrEqualTo(2 * producer.gapCount());
        }

        assertThat(producer.gapCapacity()).isZero();
    }

    @Test
    void releasesTheMemoryOfGapsThatLeaveTheWindow() {
        skipOddSequencesOfOneWindow();
        long farAhead = 3L * ProducerSequences.MAX_UNCONFIRMED;

        // Old gaps are dropped once per 512 new ones.
        for (int i = 0; i <= 512; i++) {
            producer.accept(farAhead + 2L * i);
        }

        assertThat(producer.gapCount()).isEqualTo(513);
        assertThat(producer.gapCapacity()).isLessThanOrEqualTo(2 * producer.gapCount());
        assertThat(producer.gaps())
                .hasSize(2 * 513)
                .startsWith(ProducerSequences.MAX_UNCONFIRMED + 1, farAhead - 1)
                .endsWith(farAhead + 1_023, farAhead + 1_023);
    }

    private void skipOddSequencesOfOneWindow() {
        for (int sequence = 2; sequence <= ProducerSequences.MAX_UNCONFIRMED; sequence += 2) {
            producer.accept(sequence);
        }
        assertThat(producer.gapCount()).isEqualTo(ProducerSequences.MAX_UNCONFIRMED / 2);
    }
}
