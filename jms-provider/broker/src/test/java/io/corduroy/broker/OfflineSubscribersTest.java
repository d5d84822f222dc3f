package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.sim.SimulatedDisk;
import org.junit.jupiter.api.Test;

/** Subscriptions that have acknowledged nothing keep their messages, however the state is stored. */
class OfflineSubscribersTest {

    private static TestPartition checkpointed(BrokerConfig config) {
        TestPartition partition = new TestPartition(config);
        OfflineSubscribers.publish(partition);
        checkpoint(partition);
        return partition;
    }

    private static void checkpoint(TestPartition partition) {
        partition.engine.checkpoint();
        partition.settle();
    }

    private static void assertOnlyTheOfflineOnesGetAll(TestPartition partition) {
        partition.engine.assertInvariants();
        assertThat(OfflineSubscribers.texts(partition, 0)).isEmpty();
        for (int number = OfflineSubscribers.ALL - 1; number >= OfflineSubscribers.ONLINE; number--) {
            assertThat(OfflineSubscribers.texts(partition, number)).isEqualTo(OfflineSubscribers.TEXTS);
        }
        assertThat(partition.liveRecords()).isZero();
    }

    @Test
    void afterARestart() {
        TestPartition partition = checkpointed(BrokerConfig.defaults());

        partition.crash();

        assertOnlyTheOfflineOnesGetAll(partition);
    }

    @Test
    void afterTheNewestHasConsumedBetweenTwoRestarts() {
        TestPartition partition = checkpointed(BrokerConfig.defaults());
        partition.crash();
        assertThat(OfflineSubscribers.texts(partition, OfflineSubscribers.ALL - 1))
                .isEqualTo(OfflineSubscribers.TEXTS);
        checkpoint(partition);

        partition.crash();

        assertThat(OfflineSubscribers.texts(partition, OfflineSubscribers.ONLINE))
                .isEqualTo(OfflineSubscribers.TEXTS);
    }

    @Test
    void afterTheirChunksWerePagedOutAndIn() {
        TestPartition partition = checkpointed(
                BrokerConfig.builder().laneMemoryBytes(0).entriesPerChunk(8).build());

        assertOnlyTheOfflineOnesGetAll(partition);
        assertThat(partition.engine.state().laneMemory().reads()).isPositive();
    }

    @Test
    void afterABackupIsRestored() {
        TestPartition partition = checkpointed(BrokerConfig.defaults());
        SimulatedDisk backup = partition.disk.copy(1);

        partition.restore(backup);

        assertOnlyTheOfflineOnesGetAll(partition);
    }

    @Test
    void afterAFollowerHasInstalledACopyAndLeads() {
        TestPartition follower = TestPartition.following(2);
        follower.checking = false;
        follower.disk = checkpointed(BrokerConfig.defaults()).disk.copy(1);
        follower.crash();
        follower.copy(follower);

        follower.lead();

        assertOnlyTheOfflineOnesGetAll(follower);
    }
}
