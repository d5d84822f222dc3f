package io.corduroy.kafka.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.RefusalLog;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class FailureLogTest {

    @Test
    void skipsRepeatedErrorsAndUnknownTopics() {
        FailureLog log = new FailureLog(new RefusalLog());

        assertThat(log.admit(Errors.KAFKA_STORAGE_ERROR, 0)).isPresent();
        assertThat(log.admit(Errors.KAFKA_STORAGE_ERROR, 0)).isEmpty();
        assertThat(log.admit(Errors.MESSAGE_TOO_LARGE, 0)).isPresent();
        assertThat(log.admit(Errors.UNKNOWN_TOPIC_OR_PARTITION, 0)).isEmpty();
    }

    @Test
    void newConnectionsShareOneRate() {
        RefusalLog rate = new RefusalLog();

        assertThat(Stream.generate(() -> new FailureLog(rate).admit(Errors.MESSAGE_TOO_LARGE, 0))
                        .limit(100))
                .filteredOn(OptionalLong::isPresent)
                .hasSize(10);
    }
}
