package io.corduroy.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replays the seeds, which include past findings, without the fuzzer. */
class SeedsTest {
    @ParameterizedTest
    @EnumSource
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void seedsAreAcceptedOrRejectedCleanly(Target target) throws Exception {
        int accepted = 0;
        for (byte[] seed : Seeds.of(target)) {
            accepted += target.check(seed) ? 1 : 0;
        }

        assertThat(accepted).as("valid seeds").isPositive();
    }
}
