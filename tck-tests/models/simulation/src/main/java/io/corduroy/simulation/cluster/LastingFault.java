package io.corduroy.simulation.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** One partial fault of a cluster, which lasts until it is ended, and the checks of where the leaders are meanwhile. */
public final class LastingFault {
    private static final long SECOND_US = 1_000_000;

    /** A task of a simulated disk thread makes two calls, so it takes 200 ms. */
    private static final long SLUGGISH_US = 100_000;

    private final World world;
    private final SimulatedCluster cluster;
    private final Chance chance;
    private final Kind kind;
    private final WrongViewsFault views;
    private Machine victim;
    private long epochsBefore;
    private int controllerBefore;
    private boolean lasts;

    /** What is broken. */
    public enum Kind {
        HUNG_DISK,
        SLOW_DISK,
        FULL_DISK,
        READ_ONLY_DISK,
        ONE_WAY_LINK,
        SLOW_LINK,
        HIDDEN_FROM_CLIENTS,
        ALL_DISKS_SLOW,
        ALL_DISKS_FULL,
        BUSY_PROCESSORS,
        WRONG_VIEWS;

        /** Consecutive seeds take the kinds in turn. */
        public static Kind of(long seed) {
            return values()[Math.floorMod(seed, values().length)];
        }

        public boolean isOfOneDisk() {
            return this == HUNG_DISK || this == SLOW_DISK || this == FULL_DISK || this == READ_ONLY_DISK;
        }

        public boolean leavesAHealthyMajority() {
            return this != ALL_DISKS_SLOW && this != ALL_DISKS_FULL && this != BUSY_PROCESSORS;
        }
    }

    public LastingFault(World world, SimulatedCluster cluster, Kind kind) {
        this.world = world;
        this.cluster = cluster;
        this.kind = kind;
        chance = world.chance("lasting fault");
        views = new WrongViewsFault(world, cluster);
        victim = cluster.machines().get(0);
        for (Machine machine : cluster.machines()) {
            machine.diskTrouble.whenChanged(path -> {
                MachineProcess process = machine.process();
                if (process != null && process.isOnALoop()) {
                    world.violated(process + " writes " + path + " on an event loop");
                }
            });
        }
    }

    /** Whether every partition is led by its preferred leader, and all nodes know the leaders. */
    public boolean areLeadersAtHome() {
        ClusterImage image = cluster.metadata();
        return !image.partitions().isEmpty()
                && cluster.machines().stream().allMatch(LastingFault::knowsAllLeaders)
                && image.partitions().values().stream()
                        .allMatch(each -> each.leader() == each.replicas().get(0));
    }

    private static boolean knowsAllLeaders(Machine machine) {
        MachineProcess process = machine.process();
        return process != null
                && process.health()
                        .filter(health -> health.offlinePartitions().isEmpty())
                        .isPresent();
    }

    /** Mostly strikes the leader of a partition, which may be partition 0. */
    public void begin() {
        List<Machine> machines = cluster.machines();
        int leader = leaderOf(chance.between(0, cluster.partitionCount()));
        victim = chance.oneIn(8) ? chance.pick(machines) : machines.get(leader - 1);
        epochsBefore = cluster.totals().of("reigns");
        controllerBefore = leaderOf(0);
        lasts = true;
        cluster.totals().count("lasting " + kind);
        world.note("lasting fault", this, victim.number);
        if (kind.isOfOneDisk() && chance.oneIn(4)) {
            machines.forEach(each -> each.delays.slowDown(SLUGGISH_US));
        }
        switch (kind) {
            case HUNG_DISK -> hangDisk();
            case SLOW_DISK -> victim.delays.slowDown(chance.pick(List.of(2L, 4L, 4L, 8L)) * SECOND_US);
            case FULL_DISK -> victim.diskTrouble.fillUp();
            case READ_ONLY_DISK -> victim.diskTrouble.setReadOnly(true);
            case ONE_WAY_LINK, SLOW_LINK -> breakLinks();
            case HIDDEN_FROM_CLIENTS -> cluster.applications.setReachable(cluster.addressOf(victim.number), false);
            case ALL_DISKS_SLOW -> {
                long usualUs = chance.pick(List.of(SLUGGISH_US, SECOND_US, 4 * SECOND_US, 6 * SECOND_US));
                machines.forEach(each -> each.delays.slowDown(chance.between(usualUs * 3 / 4, usualUs * 5 / 4)));
            }
            case ALL_DISKS_FULL -> machines.forEach(each -> each.diskTrouble.fillUp());
            case BUSY_PROCESSORS -> machines.forEach(this::starve);
            case WRONG_VIEWS -> views.begin(victim);
        }
    }

    /** Flushes hang, or the other calls, or all. A loop that reads just then waits for its timeout. */
    private void hangDisk() {
        boolean flushes = !chance.oneIn(4);
        boolean others = !flushes || chance.oneIn(2);
        victim.delays.hang(flushes, others);
        if (others && chance.oneIn(3)) {
            cluster.totals().count("reads that stalled a loop");
            victim.sleep(5 * SECOND_US);
            Objects.requireNonNull(victim.partition(1)).failForAStalledRead();
        }
    }

    /** One direction between the victim and one other node, or all of them. */
    private void breakLinks() {
        List<Machine> others =
                cluster.machines().stream().filter(each -> each != victim).toList();
        boolean outwards = chance.oneIn(2);
        long delayUs = chance.between(SECOND_US / 2, chance.pick(List.of(2L, 6L)) * SECOND_US);
        for (Machine other : chance.oneIn(2) ? others : List.of(chance.pick(others))) {
            int from = outwards ? victim.number : other.number;
            int to = outwards ? other.number : victim.number;
            world.note("broken link", from + " to " + to + ", delay " + delayUs, delayUs);
            if (kind == Kind.SLOW_LINK) {
                cluster.peers.delay(from, to, delayUs);
            } else {
                cluster.peers.cut(from, to, true);
            }
        }
    }

    /** The process waits for a processor most of the time, also in the middle of disk calls. */
    private void starve(Machine machine) {
        if (lasts) {
            long pauseUs = chance.between(1_000L, chance.oneIn(50) ? 8 * SECOND_US : SECOND_US / 4);
            machine.sleep(pauseUs);
            world.after(pauseUs + chance.between(1_000L, 50_000L), () -> starve(machine));
        }
    }

    /** As a node other than the victim sees it; -1 if there is none. */
    private int leaderOf(int partition) {
        Machine witness =
                cluster.machines().get(victim.number % cluster.machines().size());
        return Objects.requireNonNull(witness.process())
                .health()
                .map(health -> health.partitions().get(partition).leader())
                .orElse(OptionalInt.empty())
                .orElse(-1);
    }

    /** Whether no node can know that clients are cut off from this partition. */
    public boolean hides(int partition) {
        return kind == Kind.HIDDEN_FROM_CLIENTS && leaderOf(partition) == victim.number;
    }

    /** Whether all steps of the fault have happened. */
    public boolean isComplete() {
        return kind != Kind.WRONG_VIEWS || views.isComplete();
    }

    /** Checks that no disk is blamed for another fault or for being like the others, and that no view moves a leader. */
    public void requireNoNeedlessHandover() {
        if (views.hasCrashed()) {
            return;
        }
        long handovers = cluster.machines().stream()
                .filter(each -> each != victim || !kind.isOfOneDisk())
                .mapToLong(each ->
                        Objects.requireNonNull(each.process()).diskWatch().handovers())
                .sum();
        boolean hasMoved = cluster.totals().of("reigns") > epochsBefore || leaderOf(0) != controllerBefore;
        if (handovers > 0 || ((kind == Kind.ALL_DISKS_SLOW || kind == Kind.WRONG_VIEWS) && hasMoved)) {
            world.violated("a needless handover with " + this);
        }
    }

    /** Whether the node with the broken disk still leads a partition. */
    public boolean owesHandover() {
        return kind.isOfOneDisk()
                && isVictimAffected()
                && IntStream.rangeClosed(0, cluster.partitionCount())
                        .anyMatch(partition -> leaderOf(partition) == victim.number);
    }

    /** A node without a replica writes nothing that a full disk or a hung flush thread would hold up. */
    private boolean isVictimAffected() {
        return cluster.metadata().partitions().values().stream()
                .anyMatch(each -> each.replicas().contains(victim.number));
    }

    /** Ends the fault as an operator would. */
    public void end() {
        lasts = false;
        views.end();
        cluster.calmDown();
        for (Machine machine : cluster.machines()) {
            machine.delays.end();
            if (machine.diskTrouble.isRecent()) {
                machine.diskTrouble.free();
            }
        }
        if (victim.diskTrouble.isReadOnly()) {
            victim.diskTrouble.setReadOnly(false);
            victim.crash(true);
        }
    }

    @Override
    public String toString() {
        return kind + (kind.leavesAHealthyMajority() ? " at node " + victim.number : "");
    }
}
