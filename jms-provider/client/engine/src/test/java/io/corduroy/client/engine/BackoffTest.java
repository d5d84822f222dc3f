package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class BackoffTest {

    private final Backoff backoff = new Backoff(20, 1_000, new Random(1));

    @Test
    void aBrokerThatIsBackIsFoundSoonHoweverLongItWasAway() {
        for (long awayMs : new long[] {100, 800, 5_000}) {
            backoff.onSuccess();
            long foundMs = 0;
            while (foundMs < awayMs) {
                foundMs += backoff.onFailure();
            }

            assertThat(foundMs - awayMs).isLessThanOrEqualTo(20 + awayMs / 8);
        }
    }

    @Test
    void pausesGrowToTheLongest() {
        long last = 0;
        for (int i = 0; i < 200; i++) {
            last = backoff.onFailure();
        }

        assertThat(last).isBetween(500L, 1_000L);
    }
}
