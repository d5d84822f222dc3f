package io.corduroy.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeliveryReserveTest {
    @Test
    void oneSourceLeavesHalfToOthersAndARepaidLoanIsLentAgain() {
        DeliveryReserve reserve = new DeliveryReserve(400);

        assertThat(Stream.of("a", "a", "a", "b", "c", "d").map(reserve::borrow))
                .containsExactly(100L, 100L, 0L, 100L, 100L, 0L);

        reserve.repay("b", 100);
        assertThat(reserve.borrow("d")).isEqualTo(100);
    }
}
