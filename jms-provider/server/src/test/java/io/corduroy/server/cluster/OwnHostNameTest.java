package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class OwnHostNameTest {
    @Test
    void waitsUntilTheNameResolves() throws IOException {
        AtomicInteger attempts = new AtomicInteger();

        OwnHostName.await("node-1", "resolve", name -> attempts.incrementAndGet() == 5, Duration.ZERO);

        assertThat(attempts).hasValue(5);
    }

    @Test
    void namesTheHostThatNeverResolves() {
        assertThatThrownBy(() -> OwnHostName.await("node-1", "resolve", name -> false, Duration.ZERO))
                .hasMessageContaining("node-1 did not resolve");
    }
}
