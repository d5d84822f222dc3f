package io.corduroy.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CommandNumbersTest {
    @Test
    void agreesWithASetOfAllNumbers() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            CommandNumbers numbers = new CommandNumbers();
            BitSet all = new BitSet();
            int number = 0;
            for (int i = 0; i < 100; i++) {
                number = random.nextBoolean() ? number + 1 : 1 + random.nextInt(60);
                numbers.add(number);
                all.set(number);
                int from = 1 + random.nextInt(60);
                int through = from + random.nextInt(6);
                if (random.nextInt(4) == 0) {
                    assertThat(numbers.containsAll(from, through))
                            .as("seed %d", seed)
                            .isEqualTo(all.nextClearBit(from) > through);
                }
            }
        }
    }

    @Test
    void theOldestOfMoreThanAThousandRunsNoLongerCountsAsArrived() {
        CommandNumbers numbers = new CommandNumbers();
        for (int run = 1; run <= 1_001; run++) {
            numbers.add(2L * run);
        }

        assertThat(numbers.containsAll(2, 2)).isFalse();
        assertThat(numbers.containsAll(4, 4)).isTrue();
        assertThat(numbers.containsAll(2_002, 2_002)).isTrue();
    }
}
