package io.corduroy.simulation.cluster;

import io.corduroy.log.LogExtent;
import io.corduroy.log.LogRepair;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.Storage;
import io.corduroy.simulation.world.Chance;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/** One flipped bit in a segment, a checkpoint or the vote file of one replica. */
record BitRot(Machine machine, int partition) {

    /** Flips a bit, and sometimes lets the next start find it; empty if the machine has no such replica. */
    static Optional<BitRot> strike(Machine machine, int partition, Chance chance) {
        BitRot rot = new BitRot(machine, partition);
        String kind = chance.pick(List.of(".*\\.log", ".*\\.log", ".*/checkpoint-\\d+", ".*/promise"));
        List<String> paths =
                rot.files().stream().filter(path -> path.matches(kind)).toList();
        if (paths.isEmpty()) {
            return Optional.empty();
        }
        String path = chance.pick(paths);
        byte[] bytes = machine.disk().bytes(path);
        int used = bytes.length;
        while (used > 1 && bytes[used - 1] == 0) {
            used--;
        }
        long bit = chance.between(0, used * 8L - 1);
        machine.disk().flipBit(path, bit);
        machine.flippedFiles.add(path);
        machine.cluster.totals().count("flipped bits");
        machine.world.note("flipped bit", "node " + machine.number + " " + path + " byte " + bit / 8, bit);
        if (path.endsWith("/promise") || chance.oneIn(2)) {
            machine.crash(chance.oneIn(2));
        }
        return Optional.of(rot);
    }

    /**
     * Whether the partition needs an operator: this replica is closed until there is a leader, and a second one, which
     * truncated its last write, votes for none until this one responds.
     */
    boolean blocksElection() {
        return !isRepaired()
                && machine.cluster.machines().stream()
                        .filter(other -> other != machine)
                        .flatMap(other -> filesOn(other).stream())
                        .anyMatch(path -> path.contains("/cut-"));
    }

    private List<String> files() {
        return filesOn(machine);
    }

    private List<String> filesOn(Machine holder) {
        return holder.disk().files().stream()
                .filter(path -> path.startsWith("/partition-" + partition + "/"))
                .toList();
    }

    /** Whether the replica would open, every byte that it needs is valid, and nothing is left in quarantine. */
    boolean isRepaired() {
        if (machine.isSwitchedOff() || !machine.cluster.metadata().nodes().containsKey(machine.number)) {
            return true; // decommissioned, so no longer a replica
        }
        try {
            Storage directory = machine.disk().copy(0).storage().directory("partition-" + partition);
            OpenedLog opened = PartitionLog.openReplica(
                    directory, partition == 0 ? machine.cluster.metadataLog : machine.cluster.settings.log());
            opened.restore(entry -> {});
            opened.replay(batch -> {});
            for (LogExtent extent : opened.log().extents()) {
                new LogRepair(directory).verify(extent, Long.MAX_VALUE);
            }
            return files().stream().noneMatch(path -> path.endsWith(".damaged") || isDamagedVoteFile(path));
        } catch (IOException e) {
            return false;
        }
    }

    private boolean isDamagedVoteFile(String path) {
        if (!path.endsWith("/promise")) {
            return false;
        }
        byte[] bytes = machine.disk().bytes(path);
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, bytes.length - Integer.BYTES);
        return ByteBuffer.wrap(bytes).getInt(bytes.length - Integer.BYTES) != (int) crc.getValue();
    }
}
