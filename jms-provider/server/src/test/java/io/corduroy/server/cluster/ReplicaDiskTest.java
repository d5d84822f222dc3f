package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.Durability;
import io.corduroy.log.LogConfig;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.sim.DiskFault;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.DiskFullException;
import io.corduroy.replication.StoredVote;
import io.corduroy.server.cluster.LocalReplicasTest.AtOnce;
import io.corduroy.server.cluster.LocalReplicasTest.StillLoop;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.ReadMemory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ReplicaDiskTest {
    private final SimulatedDisk simulated = new SimulatedDisk(1);
    private final StillLoop loop = new StillLoop();
    private final DiskThreads threads =
            new DiskThreads(new AtOnce(), new AtOnce(), new AtOnce(), new ReadMemory(Long.MAX_VALUE));
    private final ReplicaDisk disk = new ReplicaDisk(1, simulated.storage(), () -> 7, threads, loop);
    private final List<String> told = new ArrayList<>();

    private void save(long epoch) {
        disk.save(new StoredVote(7, epoch, 9), () -> told.add("saved " + epoch), e -> told.add("failed " + epoch));
    }

    @Test
    void aReadForAFollowerHoldsMemoryUntilItsResultIsHandled() throws IOException {
        OpenedLog opened = PartitionLog.open(
                new SimulatedDisk(2).storage(), LogConfig.durable().withSegmentBytes(16 << 20, 16 << 20));
        opened.replay(batch -> {});
        PartitionLog log = opened.log();
        log.beginEpoch(1);
        log.append(0, ByteBuffer.allocate(100), Durability.FSYNCED);
        log.onFlushed(Objects.requireNonNull(log.takeFlush()).run());
        List<Long> held = new ArrayList<>();

        disk.read(log, log.reader().read(0, 1), damage -> {}, outcome -> {
            outcome.run();
            held.add(threads.readMemory().usedBytes());
        });

        assertThat(held).singleElement().matches(bytes -> bytes > 0);
        assertThat(threads.readMemory().usedBytes()).isZero();
    }

    @Test
    void savesAVoteOnAFullDisk() throws IOException {
        disk.readVote();
        simulated.setCapacityBytes(simulated.usedBytes());

        save(11);

        assertThat(told).containsExactly("saved 11");
        simulated.powerCut();
        assertThat(new VoteFile(simulated.storage(), () -> 8).read()).isEqualTo(new StoredVote(7, 11, 9));
    }

    /** A full copy-on-write file system cannot even overwrite the vote. That must not require a restart. */
    @Test
    void savesTheNewestVoteWhenAFullDiskHasRoomAgain() throws IOException {
        disk.readVote();
        simulated.setFault((operation, path) -> {
            if (operation == DiskFault.Operation.FSYNC) {
                throw new DiskFullException("no space left for " + path);
            }
        });

        save(11);
        save(12);
        assertThat(told).isEmpty();

        simulated.setFault(DiskFault.NONE);
        List.copyOf(loop.later).forEach(Runnable::run);
        assertThat(told).containsExactly("saved 12");
        assertThat(disk.readVote()).isEqualTo(new StoredVote(7, 12, 9));
    }
}
