package io.corduroy.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.CheckpointTask;
import io.corduroy.log.Durability;
import io.corduroy.log.FlushTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class OfflineReplicaTest {
    private static final int NODE = 7;
    private static final Membership ONE = new Membership(List.of(NODE), List.of(), List.of(99L));

    private final SimulatedDisk disk = new SimulatedDisk(1);

    /**
     * Writes a standalone node's log: epochs without memberships and a checkpoint without history. Returns the
     * checkpoint's position.
     */
    private long writeAlone() throws IOException {
        long checkpointed = 0;
        for (int epoch = 1; epoch <= 3; epoch++) {
            OpenedLog opened = PartitionLog.open(disk.storage(), SimulatedNode.LOG);
            PartitionLog log = opened.log();
            opened.restore(entry -> {});
            opened.replay(batch -> {});
            log.beginEpoch(epoch);
            log.append(epoch, ByteBuffer.wrap(new byte[] {1, 2, 3}), Durability.FSYNCED);
            FlushTask flush = Objects.requireNonNull(log.takeFlush());
            log.onFlushed(flush.run());
            log.onApplied(log.sealedPosition());
            if (epoch == 2) {
                checkpointed = log.appliedPosition();
                CheckpointTask task = log.checkpoint(sink -> sink.write(ByteBuffer.wrap(new byte[] {1})));
                log.onCheckpointed(Objects.requireNonNull(task).run());
            }
            log.close();
        }
        return checkpointed;
    }

    private OfflineReplica read() throws IOException {
        return OfflineReplica.read(NODE, PartitionLog.open(disk.storage(), SimulatedNode.LOG), kept -> {}, found -> {});
    }

    @Test
    void isTheOnlyOneFromThenOn() throws IOException {
        long checkpointed = writeAlone();

        StoredVote vote = read().claim(NODE, 99, 50);
        disk.powerCut();
        LogHistory found = read().history();

        assertThat(vote).isEqualTo(new StoredVote(99, 51, 99));
        assertThat(found.membership()).isEqualTo(ONE);
        assertThat(found.lastEpoch()).isEqualTo(51);
        assertThat(found.lastTimestampMs()).isEqualTo(3);
        assertThat(found.isKnownFrom(0))
                .as("epochs 1 and 2 cannot be told apart")
                .isFalse();
        assertThat(found.isKnownFrom(checkpointed)).isTrue();
        assertThat(found.epochAt(checkpointed)).isEqualTo(2);
    }

    @Test
    void takesTheEpochAfterAnyThatItKnowsOf() throws IOException {
        writeAlone();

        read().claim(NODE, 98, 0);
        StoredVote again = read().claim(NODE, 99, 2);

        assertThat(again.epoch()).isEqualTo(5);
        assertThat(read().history().membership()).isEqualTo(ONE);
    }
}
