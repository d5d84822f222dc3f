package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A consumer that takes each message as it arrives renews its credit before that is used up, as the gateway's do. */
class WindowGrowthTest {
    private final ReceiveWindow window = new ReceiveWindow(1_024, 4 << 20, 1, EngineTuning.DEFAULTS);
    private long granted = window.dueTo(0, true);

    @Test
    void aConsumerThatOnlyTheRoundTripLimitsGetsTheWholePrefetch() {
        for (int trip = 0; trip < 10; trip++) {
            window.nowMs += 10;
            take(granted);
        }

        assertThat(window.room()).isEqualTo(1_024);
    }

    @Test
    void aTrickleKeepsTheFirstWindow() {
        for (int message = 0; message < 5_000; message++) {
            window.nowMs += 20;
            take(1);
        }

        assertThat(window.room()).isEqualTo(32);
    }

    private void take(long count) {
        for (long i = 0; i < count; i++) {
            window.onDelivered(1_000, --granted == 0);
            window.onTaken(1);
            granted += window.dueTo(granted, false);
        }
    }
}
