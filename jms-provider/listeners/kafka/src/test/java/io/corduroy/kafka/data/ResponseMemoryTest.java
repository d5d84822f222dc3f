package io.corduroy.kafka.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.budget.BufferBudget;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ResponseMemoryTest {
    private static final int MIB = 1 << 20;

    private final ResponseMemory memory = new ResponseMemory(new BufferBudget(MIB, 5 * MIB));

    private static ResponseMemory.Source record(int bytes) {
        return (roomBytes, atLeastOne) -> atLeastOne || bytes <= roomBytes ? bytes : 0;
    }

    private ResponseMemory.Account response() {
        return memory.new Account(MIB);
    }

    @Test
    void firstRecordsExceedTheLimitByOneAtMost() {
        int total = IntStream.range(0, 200)
                .map(i -> response().fill(record(3 * MIB)))
                .sum();

        assertThat(total).isEqualTo(6 * MIB);
    }

    @Test
    void smallResponsesContinueAtTheLimit() {
        response().fill(record(4 * MIB));
        ResponseMemory.Account small = response();

        assertThat(small.fill(record(ResponseMemory.FREE_BYTES))).isPositive();
        assertThat(small.fill(record(1))).isZero();
    }

    @Test
    void aReleasedResponseMakesRoomOnceAndCountsNothingMore() {
        ResponseMemory.Account first = response();
        first.fill(record(4 * MIB));
        first.release();
        first.release();
        ResponseMemory.Account closed = response();
        closed.release();
        closed.fill(record(4 * MIB));

        assertThat(memory.isFull()).isFalse();
        assertThat(response().fill(record(4 * MIB))).isPositive();
        assertThat(memory.isFull()).isTrue();
    }
}
