package io.corduroy.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AwaitTest {
    @Test
    void checksUntilTheConditionHolds() {
        AtomicInteger checks = new AtomicInteger();

        Await.until("the third check", () -> checks.incrementAndGet() >= 3);

        assertThat(checks).hasValue(3);
    }

    @Test
    void aTimeoutNamesTheCondition() {
        assertThat(Await.atMost(5, () -> false)).isFalse();
        assertThatThrownBy(() -> Await.until("the queue is empty", 5, () -> false))
                .isInstanceOf(AssertionError.class)
                .hasMessage("timed out after 5 ms waiting until the queue is empty");
    }

    @Test
    void anInterruptFailsTheWait() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> Await.until("the queue is empty", () -> false))
                .hasMessage("interrupted while waiting until the queue is empty");
        assertThat(Thread.interrupted()).isTrue();
    }
}
