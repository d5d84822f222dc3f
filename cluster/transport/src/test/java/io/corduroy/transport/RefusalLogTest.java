package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.CloseReason.Kind;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RefusalLogTest {

    @Test
    void limitsEachCauseSeparatelyAndReportsWhatItSuppressed() {
        RefusalLog log = new RefusalLog();

        long lines = IntStream.range(0, 1_000)
                .filter(nowNs -> log.admit(Kind.TLS_FAILED, nowNs).isPresent())
                .count();

        assertThat(lines).isEqualTo(RefusalLog.LINES_PER_WINDOW);
        assertThat(log.admit(Kind.UNAUTHENTICATED, 1_000)).hasValue(0);
        assertThat(log.admit(Kind.TLS_FAILED, RefusalLog.WINDOW_NS)).hasValue(1_000 - lines);
        assertThat(log.admit(Kind.TLS_FAILED, RefusalLog.WINDOW_NS)).hasValue(0);
    }
}
