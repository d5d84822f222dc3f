package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BrokerClockTest {
    private static final long BROKER_MS = 1_700_000_000_000L;

    @Test
    void correctsAClockThatIsBehindOrAhead() {
        for (long skewMs : new long[] {-120_000, 120_000}) {
            BrokerClock clock = BrokerClock.LOCAL.withSample(BROKER_MS, 20, BROKER_MS + skewMs, -7);

            assertThat(clock.nowMs(BROKER_MS + skewMs + 500, 493)).isEqualTo(BROKER_MS + 500);
        }
    }

    @Test
    void doesNotMistakeALateSampleForSkew() {
        BrokerClock slowHandshake = BrokerClock.LOCAL.withSample(BROKER_MS, 5_000, BROKER_MS + 5_000, 5_000);
        BrokerClock paused = BrokerClock.LOCAL
                .withSample(BROKER_MS, 0, BROKER_MS, 0)
                .withSample(BROKER_MS + 10_000, 0, BROKER_MS + 40_000, 40_000);

        assertThat(slowHandshake.nowMs(BROKER_MS + 5_000, 5_000)).isEqualTo(BROKER_MS + 5_000);
        assertThat(paused.nowMs(BROKER_MS + 40_000, 40_000)).isEqualTo(BROKER_MS + 40_000);
    }

    @Test
    void survivesAClockThatIsSetBackAndASuspend() {
        BrokerClock clock = BrokerClock.LOCAL.withSample(BROKER_MS, 0, BROKER_MS, 0);

        assertThat(clock.nowMs(BROKER_MS - 120_000, 10)).isEqualTo(BROKER_MS + 10);
        assertThat(clock.nowMs(BROKER_MS + 3_600_000, 10)).isEqualTo(BROKER_MS + 3_600_000);
    }

    @Test
    void followsABrokerWhoseClockIsSetBack() {
        BrokerClock clock = BrokerClock.LOCAL.withSample(BROKER_MS + 120_000, 0, BROKER_MS, 0);
        for (int ms = 10_000; ms <= 60_000; ms += 10_000) {
            clock = clock.withSample(BROKER_MS + ms, 0, BROKER_MS + ms, ms);
        }

        assertThat(clock.nowMs(BROKER_MS + 60_000, 60_000)).isEqualTo(BROKER_MS + 60_000);
    }
}
