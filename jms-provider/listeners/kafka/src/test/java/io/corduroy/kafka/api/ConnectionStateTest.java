package io.corduroy.kafka.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.budget.MemoryPool;
import org.junit.jupiter.api.Test;

class ConnectionStateTest {

    @Test
    void theExcessCountsMultiplesOfTheLimit() {
        ConnectionState connection = new ConnectionState(new MemoryBudget(MemoryPool.alone(100)));

        connection.hold(100);
        assertThat(connection.memoryExcess()).isZero();
        connection.hold(1);
        assertThat(connection.memoryExcess()).isOne();
        connection.hold(200);
        assertThat(connection.memoryExcess()).isEqualTo(3);
    }

    @Test
    void aClosedConnectionReturnsItsMemoryExactlyOnce() {
        MemoryBudget budget = new MemoryBudget(MemoryPool.alone(100));
        ConnectionState closing = new ConnectionState(budget);
        ConnectionState other = new ConnectionState(budget);
        closing.hold(60);
        other.hold(60);
        assertThat(other.isMemoryLow()).isTrue();

        closing.close();
        assertThat(other.isMemoryLow()).isFalse();

        closing.hold(-60);
        other.hold(41);
        assertThat(other.isMemoryLow()).isTrue();
    }
}
