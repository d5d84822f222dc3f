package io.corduroy.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SamplingIntervalTest {
    @Test
    void onlyRepeatedlySlowSamplesLengthenTheInterval() {
        SamplingInterval interval = new SamplingInterval();

        assertThat(LongStream.of(9_000, 1, 1, 900, 900, 900, 20, 1).map(interval::after))
                .containsExactly(2_000L, 2_000L, 2_000L, 2_000L, 2_000L, 15_000L, 4_000L, 2_000L);
    }
}
