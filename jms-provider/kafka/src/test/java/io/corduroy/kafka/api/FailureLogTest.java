package io.corduroy.kafka.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class FailureLogTest {

    @Test
    void skipsRepeatedErrorsAndUnknownTopics() {
        FailureLog log = new FailureLog();

        assertThat(log.admit(Errors.KAFKA_STORAGE_ERROR)).isTrue();
        assertThat(log.admit(Errors.KAFKA_STORAGE_ERROR)).isFalse();
        assertThat(log.admit(Errors.MESSAGE_TOO_LARGE)).isTrue();
        assertThat(log.admit(Errors.UNKNOWN_TOPIC_OR_PARTITION)).isFalse();
    }
}
