package io.corduroy.simulation.node;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.PartitionShell;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.state.HeapFootprint;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.world.World;
import java.io.IOException;
import java.util.Optional;

/**
 * Checks that the live state has the same hash as the state recovered from a copy of the disk: from the newest
 * checkpoint and, if the log is complete, from its start.
 */
public final class StateComparison {

    private final World world;
    private final NodeSettings settings;
    private final SimulatedDisk disk;
    private final Totals totals;

    StateComparison(World world, NodeSettings settings, SimulatedDisk disk, Totals totals) {
        this.world = world;
        this.settings = settings;
        this.disk = disk;
        this.totals = totals;
    }

    /** Does nothing while the partition has unapplied records. */
    void check(StandalonePartition partition) {
        if (!partition.engine.isSettled() || partition.failure().isPresent() || disk.isCrashed()) {
            return;
        }
        HeapFootprint footprint = new HeapFootprint(partition.engine.state());
        if (footprint.delayed().bytes() > 0 && footprint.pageableDelayedBytes() == 0) {
            totals.count("states compared with a paged schedule");
        }
        long expected = partition.engine.state().stateHash();
        SimulatedDisk copy = disk.copy(1);
        compare(partition, expected, copy, "a checkpoint and the batches after it");
        if (partition.isWhole()) {
            SimulatedDisk bare = disk.copy(1);
            String checkpoints = "/partition-" + partition.number() + "/checkpoint";
            bare.files().stream().filter(file -> file.startsWith(checkpoints)).forEach(bare::remove);
            compare(partition, expected, bare, "all batches from the first");
        }
    }

    private void compare(StandalonePartition partition, long expected, SimulatedDisk copy, String from) {
        try {
            long found = replayed(partition.number(), copy.storage(), settings, world.nowMs());
            totals.count("states compared");
            if (found != expected) {
                world.violated("partition " + partition.number() + " has a state of hash " + Long.toHexString(expected)
                        + ", and from " + from + " comes " + Long.toHexString(found));
            }
        } catch (IOException e) {
            world.violated("partition " + partition.number() + " cannot be read from " + from + ": " + e);
        }
    }

    /** The hash of the state that a partition recovers from a directory, which it may change. */
    public static long replayed(int number, Storage storage, NodeSettings settings, long nowMs) throws IOException {
        OpenedLog opened = PartitionLog.open(storage.directory("partition-" + number), settings.log());
        PartitionEngine engine = new PartitionEngine(
                number, settings.broker(), opened.log(), settings.openTransientLog(storage, number), new NoOpShell());
        engine.recover(opened, 1, nowMs);
        return engine.state().stateHash();
    }

    /** A shell without effects, since only the engine's state is needed. */
    private static final class NoOpShell implements PartitionShell {
        @Override
        public void submitFlush(LogKind log, FlushTask task) {}

        @Override
        public Optional<KafkaBatchDecoder> kafkaDecoder() {
            return StoredBatches.DECODER;
        }

        @Override
        public void submitRead(LogKind log, ReadTask task) {}

        @Override
        public void submitCheckpoint(CheckpointTask task) {}

        @Override
        public void submitMaintenance(LogKind log, MaintenanceTask task) {}

        @Override
        public void send(ClientInstanceId client, ServerFrame frame) {}

        @Override
        public void toPartition(int partition, PartitionMessage message) {}

        @Override
        public int partitionOf(DestinationName destination) {
            return 1;
        }

        @Override
        public boolean isWritable(ClientInstanceId client) {
            return false;
        }

        @Override
        public void wakeAt(long timeMs) {}

        @Override
        public void continueSoon() {}

        @Override
        public void pauseCommands(boolean paused) {}

        @Override
        public void failed(Throwable why) {
            throw new IllegalStateException("a copy of the disk fails", why);
        }
    }
}
