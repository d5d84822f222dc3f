package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReceiveWindowTest {

    private static final int LARGE = 1 << 20;

    @Test
    void isGrantedToAllQueuePartitionsInEqualParts() {
        ReceiveWindow window = new ReceiveWindow(32, LARGE, 4, EngineTuning.DEFAULTS);

        assertThat(window.dueTo(0, true)).isEqualTo(8);
        assertThat(window.dueTo(5, true)).isEqualTo(3);
        assertThat(window.dueTo(8, true)).isZero();
    }

    @Test
    void whatHasComeFromOneQueuePartitionLeavesLessRoomForAll() {
        ReceiveWindow window = new ReceiveWindow(32, LARGE, 4, EngineTuning.DEFAULTS);
        deliver(window, 24);

        assertThat(window.dueTo(0, true)).isEqualTo(2);
        deliver(window, 8);

        assertThat(window.dueTo(0, true)).isZero();
        window.onTaken(32);
        assertThat(window.dueTo(0, true)).isEqualTo(8);
    }

    @Test
    void asksEachQueuePartitionForOneHoweverSmallItIs() {
        ReceiveWindow window = new ReceiveWindow(1, LARGE, 3, EngineTuning.DEFAULTS);

        assertThat(window.dueTo(0, false)).isEqualTo(1);
        assertThat(window.dueTo(1, false)).isZero();
    }

    @Test
    void growsToThePrefetchWhenOneQueuePartitionHasUsedUpItsPart() {
        ReceiveWindow window = new ReceiveWindow(256, LARGE, 4, EngineTuning.DEFAULTS);
        for (int i = 0; i < 10; i++) {
            deliver(window, 8);
            window.onDelivered(100, true);
            window.onTaken(9);
        }

        assertThat(window.dueTo(0, true)).isEqualTo(64);
    }

    @Test
    void whatOneQueuePartitionTakesBackLeavesWhatWaitsOfTheOthers() {
        ReceiveWindow window = new ReceiveWindow(9, LARGE, 3, EngineTuning.DEFAULTS);
        deliver(window, 9);

        window.onReturned(3);

        assertThat(window.dueTo(0, true)).isEqualTo(1);
    }

    @Test
    void withoutPrefetchNothingIsDueUnlessAConsumerPulls() {
        ReceiveWindow window = new ReceiveWindow(0, LARGE, 3, EngineTuning.DEFAULTS);
        assertThat(window.dueTo(0, true)).isZero();

        window.onPull();
        assertThat(window.dueTo(0, true)).isEqualTo(1);
        window.onDelivered(100, true);

        assertThat(window.wants()).isFalse();
        assertThat(window.dueTo(0, true)).isZero();
    }

    private static void deliver(ReceiveWindow window, int count) {
        for (int i = 0; i < count; i++) {
            window.onDelivered(100, false);
        }
    }
}
