package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The window with which a consumer restarts after a recall. */
class RecalledWindowTest {
    @Test
    void exactCreditRestartsWithOneMessagePerQueuePartitionWithinTheDemand() {
        ReceiveWindow window = new ReceiveWindow(1_024, 1 << 20, 4, EngineTuning.DEFAULTS);
        window.exact = true;

        window.onRecalled();
        window.onWanted();

        assertThat(window.room()).isEqualTo(4);
        window.limit = 2;
        assertThat(window.room()).isEqualTo(2);
    }
}
