package io.corduroy.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.ActualReplicas;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.ClusterSettings;
import io.corduroy.metadata.NodeReleases;
import io.corduroy.metadata.Zones;
import io.corduroy.server.partition.DiskTasks;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.PartitionRouter;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.server.partition.ReadMemory;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LocalReplicasTest {

    /** Time passes when the test says so. */
    static final class StillLoop implements Loop {
        final Queue<Runnable> later = new ArrayDeque<>();

        @Override
        public boolean inLoop() {
            return true;
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Cancellable schedule(long delayMs, Runnable task) {
            later.add(task);
            return () -> later.remove(task);
        }

        @Override
        public void atEndOfTurn(Runnable task) {
            task.run();
        }
    }

    static final class AtOnce implements DiskTasks {
        @Override
        public void submit(Runnable task) {
            task.run();
        }

        @Override
        public void close() {}
    }

    /** A full disk while a new replica is created must not require a restart. */
    @Test
    void triesAgainWhenACopyCannotBeBegun() {
        SimulatedDisk disk = new SimulatedDisk(1);
        Storage broken = disk.storage();
        disk.kill(); // whatever is asked of it fails from now on
        StillLoop loop = new StillLoop();
        DiskThreads disks = new DiskThreads(new AtOnce(), new AtOnce(), new AtOnce(), new ReadMemory(Long.MAX_VALUE));
        PartitionRunner runner = new PartitionRunner(1, loop, disks, new PartitionRouter(1, Optional.empty()), () -> 0);
        LocalReplicas replicas =
                new LocalReplicas(4, 1, List.of(runner), broken, disks, (of, known, files, whenGivenUp) -> {
                    throw new AssertionError("there are no files");
                });
        TreeMap<Integer, Partition> partitions = new TreeMap<>();
        partitions.put(1, new Partition(1, List.of(1), List.of(1, 4), ActualReplicas.UNKNOWN, 1, 1, 1, 1, 77));

        replicas.onImage(new ClusterImage(
                9,
                4711,
                new TreeMap<>(),
                new TreeMap<>(),
                partitions,
                false,
                NodeReleases.UNKNOWN,
                ClusterSettings.NONE,
                Zones.NONE));
        assertThat(loop.later).hasSize(1);

        loop.later.remove().run();
        assertThat(loop.later).hasSize(1);
    }
}
