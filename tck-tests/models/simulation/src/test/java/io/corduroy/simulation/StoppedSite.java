package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.split.SplitLayouts;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.transaction.PreparedTransaction;
import io.corduroy.broker.storage.RestoredLog;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.sim.DiskFault;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.server.offline.DirectorySplit;
import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.node.SimulatedNode;
import io.corduroy.simulation.script.Mix;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.zip.CRC32C;

/** The directory that a run on one log leaves when it is killed at the end of its faults. */
final class StoppedSite {
    private static final List<Mix> MIXES =
            List.of(Mix.ORDINARY, Mix.ORDINARY, Mix.KAFKA, Mix.ORDINARY, Mix.RULES, Mix.ORDINARY, Mix.CONSUMERS);

    final long seed;
    final NodeSettings settings;
    final SimulatedDisk disk;
    final long nowMs;

    StoppedSite(long seed) throws IOException {
        this.seed = seed;
        Simulation run = new Simulation(seed, 1, false, Mutant.NONE, MIXES.get((int) (seed % MIXES.size())));
        SimulatedNode node = run.runFaults();
        NodeSettings given = node.settings();
        // With a tiny heap, what a partition refuses depends on what else it holds.
        settings = new NodeSettings(
                        1,
                        given.broker().toBuilder().memoryBytes(1L << 30).build(),
                        given.log(),
                        given.transientLog(),
                        5,
                        50)
                .withDestinations(any -> true, Map.of("delete-after-idle", "never"));
        disk = node.copyOfDisk();
        nowMs = run.world().nowMs();
        String identity = "corduroy-data-format: 1\nnode: 1\npartitions: 1\n";
        CRC32C crc = new CRC32C();
        crc.update(identity.getBytes(StandardCharsets.UTF_8));
        disk.storage()
                .replace(
                        "node",
                        StandardCharsets.UTF_8.encode(identity + "crc32c: " + Long.toHexString(crc.getValue()) + "\n"));
    }

    /** Any write to the source fails the test. */
    DirectorySplit plan(int partitions) throws IOException {
        SimulatedDisk source = disk.copy(0);
        source.setFault((operation, path) ->
                assertThat(operation).as(path).isIn(DiskFault.Operation.OPEN, DiskFault.Operation.READ));
        return new DirectorySplit(
                source.storage(),
                settings.log(),
                settings.broker(),
                new SplitLayouts(partitions, List.of(), settings.broker().newDestinations()),
                nowMs);
    }

    PartitionState state() throws IOException {
        return state(disk.copy(0), 1);
    }

    PartitionState state(SimulatedDisk from, int partition) throws IOException {
        OpenedLog opened = PartitionLog.open(from.storage().directory("partition-" + partition), settings.log());
        return RestoredLog.read(
                partition,
                opened,
                1L << 30,
                settings.broker().entriesPerChunk(),
                settings.broker().tuning());
    }

    private OpenedLog open(SimulatedDisk from) throws IOException {
        return PartitionLog.open(from.storage().directory("partition-1"), settings.log());
    }

    /** Keeps time limits from deleting what is to be compared. */
    void keepEverything() throws IOException {
        List<Function<RecordWriter, ByteBuffer>> records = new ArrayList<>();
        state().destinations().forEach(each -> {
            Map<String, String> changes = new TreeMap<>(
                    Map.of("retention-time", "10h", "delete-after-idle", "9h", "subscription-idle-time", "9h"));
            changes.keySet()
                    .retainAll(each.settings()
                            .differencesFrom(DestinationSettings.DEFAULTS)
                            .keySet());
            if (!changes.isEmpty()) {
                records.add(write -> write.destinationAltered(each.id(), changes));
            }
        });
        if (!records.isEmpty()) {
            RestoredLog.appendRecords(open(disk), records, nowMs);
        }
    }

    /** Follows the advice of the refusals: ends the XA branches, and lets the server run. */
    void removeObstacles() throws IOException {
        PartitionState state = state();
        List<Function<RecordWriter, ByteBuffer>> records = new ArrayList<>();
        state.transactions()
                .forEach(each -> Optional.ofNullable(each.prepared())
                        .map(PreparedTransaction::branch)
                        .ifPresent(
                                branch -> records.add(write -> write.branchDecided(BranchState.COMMITTED, 0, branch))));
        state.preparations()
                .branches()
                .forEachHeuristic(each -> records.add(write -> write.branchForgotten(each.branch())));
        if (!records.isEmpty()) {
            RestoredLog.appendRecords(open(disk), records, nowMs);
        }
        for (int round = 1; round <= 3 && !plan(2).log().obstacles().isEmpty(); round++) {
            new Drain(this, disk, 1, round * 1_000_000L).pause(15);
            disk.kill();
        }
    }

    /** The same directory after a plain restore. */
    SimulatedDisk restored() throws IOException {
        SimulatedDisk copy = disk.copy(0);
        RestoredLog.append(open(copy), List.of(), nowMs);
        return copy;
    }
}
