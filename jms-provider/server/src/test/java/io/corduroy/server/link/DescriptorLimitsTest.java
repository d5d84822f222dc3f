package io.corduroy.server.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DescriptorLimitsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 16, 256})
    void theRecommendedLimitIsExactlyEnough(int partitions) {
        int needed = new DescriptorLimits(1_024, 40).limitFor(partitions, 10_000);

        assertThat(new DescriptorLimits(needed, 40).clientSockets(partitions)).isEqualTo(10_000);
    }

    @Test
    void aLimitTooLowForTheLogsLeavesThemMostOfIt() {
        DescriptorLimits shares = new DescriptorLimits(1_024, 40);

        assertThat(shares.clientSockets(64) + 2 * shares.serviceSockets()).isBetween(100, 200);
    }
}
