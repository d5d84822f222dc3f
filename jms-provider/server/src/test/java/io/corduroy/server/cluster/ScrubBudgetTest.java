package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ScrubBudgetTest {
    private static final long SECOND_NS = 1_000_000_000L;

    @Test
    void replicasShareOneRateAndIdleTimeEarnsNoBurst() {
        ScrubBudget budget = new ScrubBudget(1_000, 60_000, 0);

        assertThat(budget.spend(1_000, 100 * SECOND_NS)).isEqualTo(101 * SECOND_NS);
        assertThat(budget.spend(2_000, 100 * SECOND_NS)).isEqualTo(103 * SECOND_NS);
    }
}
