package io.corduroy.simulation.cluster;

import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.MetadataRecord;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.node.DiskTrouble;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A simulated machine: a disk, skewed clocks, and a node process that crashes and restarts. */
final class Machine {

    private static final long LONGEST_DOWN_US = 4_000_000;
    private static final int MOST_OPERATIONS = 40;
    private static final int MOST_OPERATIONS_OF_RECOVERY = 10;
    private static final int SLOWNESS = 100;

    final int number;

    /** The paths in which a bit was flipped on purpose. */
    final Set<String> flippedFiles = new TreeSet<>();

    final NodeConfig config;
    final SimulatedCluster cluster;
    final World world;
    final Chance chance;
    private final Totals totals;
    private SimulatedDisk disk;
    DiskTrouble diskTrouble;
    final DiskDelays delays;
    private int disks;
    /** The partition counts in its node file. */
    PartitionCounts storedCounts;

    private final double clockRate;
    private final long clockOffsetNs;
    private long wallClockErrorMs;
    private @Nullable MachineProcess process;
    private long startedUs;
    private long lives;
    private long slowUntilUs;
    private boolean switchedOff;
    private boolean calm;

    Machine(int number, NodeConfig config, SimulatedCluster cluster, World world, Totals totals) {
        this.number = number;
        this.config = config;
        this.cluster = cluster;
        this.world = world;
        this.totals = totals;
        delays = new DiskDelays(world);
        storedCounts = PartitionCounts.of(cluster.settings.partitions());
        chance = world.chance("machine " + number);
        disk = new SimulatedDisk(chance.between(0, Long.MAX_VALUE - 1));
        diskTrouble = new DiskTrouble(world, disk, totals, "disk " + number);
        clockRate = 1 + chance.between(-40, 40) / 1_000.0;
        clockOffsetNs = chance.between(-1L << 50, 1L << 50);
    }

    // Clocks

    /** Monotonic, from an arbitrary origin. */
    long nowNs() {
        return clockOffsetNs + (long) (world.nowUs() * 1_000 * clockRate);
    }

    /** The machine's wall clock. Its offset changes between processes. */
    long nowMs() {
        return world.nowMs() + wallClockErrorMs;
    }

    /** The partitions' monotonic clock. It is decades from the wall clock and days from other machines', so that a mix-up shows. */
    long monotonicMs() {
        return (1L << 36) + clockOffsetNs / 1_000_000 + world.nowUs() / 1_000;
    }

    /** Sets the wall clock forward or back, until the next process starts. */
    void stepClock(long byMs) {
        wallClockErrorMs += byMs;
        totals.count(byMs > 0 ? "clocks set forward" : "clocks set back");
        world.note("clock step", "node " + number + " by " + byMs + " ms", byMs);
    }

    /** Converts a duration on this machine's clock to world time, rounded up. */
    long worldUs(long ms) {
        return (long) (ms * 1_000 / clockRate) + 1;
    }

    // Disk

    SimulatedDisk disk() {
        return disk;
    }

    Storage storage() {
        return cluster.mutant.storage(disk.storage());
    }

    /** The latency of the next disk operation. */
    long diskTakesUs() {
        long usual = chance.delayUs(cluster.settings.usualFlushUs());
        return world.nowUs() < slowUntilUs ? usual * SLOWNESS : usual;
    }

    /** Slows the disk for a while. */
    void slowDown(long durationUs) {
        slowUntilUs = world.nowUs() + durationUs;
        totals.count("slow disks");
    }

    /** Cuts the power and replaces the disk with an empty one. */
    void loseDisk() {
        if (process == null) {
            return;
        }
        totals.count("lost disks");
        world.note("lost disk", "node " + number, number);
        crash(true);
        replaceDisk();
    }

    /** Installs an empty disk. No process may be running. */
    void replaceDisk() {
        storedCounts = PartitionCounts.of(cluster.settings.partitions());
        disk = new SimulatedDisk(chance.between(0, Long.MAX_VALUE - 1));
        diskTrouble = new DiskTrouble(world, disk, totals, "disk " + number + "." + ++disks);
        cluster.judge.onDiskLost(number);
    }

    /** Whether the disk has files of a partition, and no disk fault explains why they were not deleted. */
    boolean keepsCopyOf(int partition) {
        return !diskTrouble.isToBlame()
                && disk.files().stream().anyMatch(file -> file.startsWith("/partition-" + partition + "/"));
    }

    // Process

    boolean isUp() {
        return process != null;
    }

    /** Whether its process is running and not suspended. */
    boolean isAwake() {
        MachineProcess running = process;
        return running != null && !running.isAsleep();
    }

    /** Proposes a metadata record to its process, as a peer would. */
    void propose(MetadataRecord record) {
        MachineProcess running = process;
        if (running != null) {
            running.propose(record);
        }
    }

    void whenAwake(Runnable action) {
        MachineProcess running = process;
        if (running != null) {
            running.whenAwake(action);
        }
    }

    @Nullable
    MachineProcess process() {
        return process;
    }

    /** Its process's partition; null if there is no process, or it does not know the partition yet. */
    @Nullable
    WatchedReplica partition(int partition) {
        MachineProcess running = process;
        return running == null || partition > running.partitions().size()
                ? null
                : running.partitions().get(partition - 1);
    }

    long startedUs() {
        return startedUs;
    }

    /** Starts the process unless it is running. It may crash during recovery. */
    void start() {
        if (process != null || switchedOff) {
            return;
        }
        if (!calm && lives > 0 && chance.oneIn(6)) {
            disk.crashAfter(chance.between(0, MOST_OPERATIONS_OF_RECOVERY));
            totals.count("crashes planned during recovery");
        }
        diskTrouble.countSparseSegments();
        lives++;
        startedUs = world.nowUs();
        wallClockErrorMs = chance.between(-world.clockErrorMs() / 2, world.clockErrorMs() / 2);
        world.note("start", "node " + number, lives);
        MachineProcess starting = new MachineProcess(this, lives);
        process = starting;
        try {
            starting.start();
            totals.count("starts");
        } catch (SimulatedCrash e) {
            totals.count("crashes during recovery");
            crash(chance.oneIn(2));
        } catch (IOException e) {
            if (diskTrouble.explains(e)) {
                crash(false); // the crash schedules another start
            } else {
                world.violated("node " + number + " does not start again: " + e);
            }
        }
    }

    /** Kills the process or cuts the power, and schedules a restart. */
    void crash(boolean power) {
        MachineProcess dying = process;
        if (dying == null) {
            return;
        }
        process = null;
        totals.count(power ? "power cuts" : "kills");
        world.note(power ? "power cut" : "kill", "node " + number, lives);
        dying.die(power);
        if (power) {
            disk.powerCut();
        } else {
            disk.kill();
        }
        dying.partitions().forEach(cluster.judge::auditDisk);
        long downUs = chance.oneIn(3) ? chance.between(1_000L, 100_000L) : chance.between(1_000L, LONGEST_DOWN_US);
        world.after(downUs, this::start);
    }

    /** Schedules a crash during one of the next disk operations. */
    void crashSoon() {
        if (process != null) {
            disk.crashAfter(chance.between(0, MOST_OPERATIONS));
        }
    }

    /** Called after each action of the process: kills it if a disk operation hit the scheduled crash. */
    void dieIfCrashed() {
        if (disk.isCrashed()) {
            crash(!chance.oneIn(3));
        }
    }

    /** Suspends the process for a while, like SIGSTOP and SIGCONT. */
    void sleep(long durationUs) {
        MachineProcess running = process;
        if (running != null && !running.isAsleep()) {
            totals.count("stopped processes");
            world.note("stopped", "node " + number + " for " + durationUs / 1_000 + " ms", durationUs);
            running.sleep(durationUs);
        }
    }

    /** Stops the machine until {@link #switchOn}. */
    void switchOff() {
        switchedOff = true;
        crash(chance.oneIn(2));
    }

    boolean isSwitchedOff() {
        return switchedOff;
    }

    /** Starts the machine, or restarts a decommissioned process. */
    void switchOn() {
        switchedOff = false;
        if (process == null) {
            start();
        } else {
            crash(false);
        }
    }

    /** A partition has failed permanently; an operator restarts the process after a while. */
    void onFailed(MachineProcess failed, String what, Throwable why) {
        totals.count("failed partitions");
        world.note("failed", "node " + number + ", " + what + ": " + why, number);
        if (!diskTrouble.explains(why)) {
            world.violated("node " + number + ", " + what + " has stopped: " + why);
            if (why instanceof RuntimeException thrown) {
                world.trace().onException(thrown);
            }
        }
        world.after(chance.between(1_000L, LONGEST_DOWN_US), () -> {
            if (process == failed && !diskTrouble.isReadOnly()) { // a restart would not help
                crash(chance.oneIn(2));
            }
        });
    }

    /** Stops injecting faults. */
    void calmDown() {
        calm = true;
        slowUntilUs = 0;
        diskTrouble.repair();
        disk.crashAfter(Long.MAX_VALUE);
    }
}
