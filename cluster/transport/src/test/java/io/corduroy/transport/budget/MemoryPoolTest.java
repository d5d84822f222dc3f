package io.corduroy.transport.budget;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemoryPoolTest {
    private final MemoryPool pool = new MemoryPool(1_000);

    @Test
    void aLimitFallsToWhatTheOthersLeaveButKeepsAQuarter() {
        MemoryPool.Account one = pool.open(800);
        MemoryPool.Account other = pool.open(800);

        other.add(200);
        assertThat(one.limitBytes()).isEqualTo(800);
        other.add(400);
        assertThat(one.limitBytes()).isEqualTo(400);
        other.add(400);
        assertThat(one.limitBytes()).isEqualTo(200);
        other.add(-1_000);
        assertThat(one.limitBytes()).isEqualTo(800);
    }

    @Test
    void theInputAndOutputOfOneListenerLeaveLessForAnother() {
        BufferBudget one = new BufferBudget(400, 800, pool);
        BufferBudget other = new BufferBudget(400, 800, pool);
        one.chargeOutput(300);
        assertThat(one.isOutputScarce()).isFalse();

        other.chargeOutput(500);
        assertThat(one.isOutputScarce()).isTrue();
        assertThat(one.isOutputExhausted()).isFalse();

        other.chargeInput(300);
        assertThat(one.isOutputExhausted()).isTrue();
    }
}
