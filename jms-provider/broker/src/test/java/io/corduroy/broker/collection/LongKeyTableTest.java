package io.corduroy.broker.collection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LongKeyTableTest {
    private final Random random = new Random(Long.getLong("property.seed", 1));

    @Test
    void mapsAgreeWithATreeMapWhileTheyGrowAndShrink() {
        TreeMap<Long, Integer> expected = new TreeMap<>();
        NumberMap<Integer> numbers = new NumberMap<>();
        CountMap counts = new CountMap();
        for (int putPercent : new int[] {90, 0, 50, 1}) {
            for (int i = 0; i < 10_000; i++) {
                long key = random.nextInt(2_000) - 1_000L;
                assertThat(counts.get(key)).isEqualTo(expected.getOrDefault(key, 0));
                if (random.nextInt(100) < putPercent) {
                    assertThat(numbers.get(key)).isEqualTo(expected.put(key, i + 1));
                    numbers.put(key, i + 1);
                    counts.put(key, i + 1);
                } else {
                    assertThat(numbers.remove(key)).isEqualTo(expected.remove(key));
                    counts.put(key, 0);
                }
            }
            long[] keys = expected.keySet().stream().mapToLong(key -> key).toArray();
            assertThat(numbers.sortedKeys()).isEqualTo(keys);
            assertThat(counts.copy().sortedKeys()).isEqualTo(keys);
            assertThat(numbers.select(value -> true)).containsExactlyElementsOf(expected.values());
        }
    }
}
