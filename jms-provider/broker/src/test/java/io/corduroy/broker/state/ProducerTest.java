package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.ClientInstanceId;
import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProducerTest {
    private static final int SEQUENCES = 60_000;

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 40})
    void knowsEverySequenceOfTheLargestWindowInBoundedMemory(int largestStep) {
        SplittableRandom random = new SplittableRandom(largestStep);
        Producer producer = new Producer(1, new Client(1, new ClientInstanceId(1, 1), true, ""), 1);
        BitSet stored = new BitSet();

        for (int last = 1; last < SEQUENCES; last += random.nextInt(1, largestStep + 1)) {
            assertThat(producer.accept(last)).isTrue();
            stored.set(last);
            int oldest = Math.max(1, last - Producer.MAX_UNCONFIRMED);
            assertThat(producer.has(oldest)).isEqualTo(stored.get(oldest));
            if (random.nextInt(4) == 0) {
                int repeated = random.nextInt(oldest, last + 1);
                assertThat(producer.accept(repeated)).isEqualTo(!stored.get(repeated));
                stored.set(repeated);
            }
            assertThat(producer.gapCount()).isLessThan(5_000);
        }
    }
}
