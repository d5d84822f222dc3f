package io.corduroy.kafka.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConnectionStateTest {

    @Test
    void aClosedConnectionReturnsItsMemoryExactlyOnce() {
        MemoryBudget budget = new MemoryBudget(100);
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
