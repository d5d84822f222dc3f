package io.corduroy.simulation.cluster;

import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.MetadataRecord.Nominated;
import io.corduroy.metadata.MetadataRecord.Nomination;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Ingredient;
import io.corduroy.simulation.world.World;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Injects faults into a cluster's nodes and network. The seed determines their kinds and rates. */
public final class ClusterFaults {

    private static final List<Long> EVERY_MS = List.of(500L, 2_000L, 5_000L, 20_000L);
    static final List<Long> LONGEST_CUT_US = List.of(200_000L, 2_000_000L, 8_000_000L);
    private static final List<Long> LONGEST_HANG_US = List.of(20_000_000L, 60_000_000L, 300_000_000L);

    /** Long enough for every repair and election that needs no operator. */
    private static final long OPERATOR_US = 60_000_000;

    private final World world;
    private final SimulatedCluster cluster;
    private final Chance chance;
    private final Chance stalls;
    private final Chance hangs;
    private @Nullable MachineProcess hung;
    private long hungUntilUs;
    private boolean calm;
    private boolean lostADisk;

    public ClusterFaults(World world, SimulatedCluster cluster) {
        this.world = world;
        this.cluster = cluster;
        chance = world.chance("storms");
        stalls = world.chance("stalled flushes");
        hangs = world.chance("long hangs");
    }

    /** Starts injecting faults. */
    public void start() {
        world.onFaultInvited(() -> {
            Machine leader = calm ? null : cluster.leader(chance);
            if (leader != null) {
                leader.crash(chance.oneIn(2));
            }
        });
        if (world.has(Ingredient.CRASHES)) {
            repeat(Math.max(2_000, chance.pick(EVERY_MS)), this::crash);
        }
        if (chance.oneIn(2)) {
            repeat(chance.pick(EVERY_MS), this::cut);
        }
        if (chance.oneIn(2)) {
            repeat(chance.pick(EVERY_MS), () -> any().sleep(chance.between(1_000L, 5_000_000L)));
        }
        if (chance.oneIn(2)) {
            repeat(chance.pick(EVERY_MS), cluster.views::err);
        }
        if (chance.oneIn(3)) {
            repeat(chance.pick(EVERY_MS), () -> any().slowDown(chance.between(100_000L, 4_000_000L)));
        }
        if (chance.oneIn(4)) {
            repeat(chance.pick(EVERY_MS), () -> any().diskTrouble.fill());
        }
        if (chance.oneIn(5)) {
            repeat(chance.pick(EVERY_MS), () -> any().diskTrouble.failFsyncs());
        }
        if (chance.oneIn(3)) {
            repeat(chance.pick(EVERY_MS), this::nominate);
        }
        if (chance.oneIn(4)) {
            cluster.mayLoseAReplica = true;
            repeat(100, this::loseADisk);
        } else if (chance.oneIn(2)) {
            cluster.mayLoseAReplica = true;
            repeat(2_000, this::flipABit);
        }
        for (Machine machine : cluster.machines()) {
            machine.diskTrouble.aimAtSparseSegments(() -> calm);
        }
        if (stalls.oneIn(3)) {
            stallFlushes();
        }
        if (world.chance("runs with wrong views").oneIn(8)) {
            cluster.totals().count("runs whose views stay wrong");
            cluster.views.stayWrong(false);
        }
    }

    /** In one run of eight, hangs a node for one second to five minutes. The run must wait for {@link #hangEndUs}. */
    public void sometimesHangANode() {
        if (hangs.oneIn(8)) {
            world.after(hangs.between(0L, 3_000_000L), this::hang);
        }
    }

    private void hang() {
        if (calm) {
            return;
        }
        Machine victim = any(hangs);
        if (!victim.isAwake()) {
            world.after(hangs.between(1L, 500_000L), this::hang);
            return;
        }
        long durationUs = hangs.between(1_000_000L, hangs.pick(LONGEST_HANG_US));
        hung = victim.process();
        hungUntilUs = world.nowUs() + durationUs;
        victim.sleep(durationUs);
        world.after(durationUs, () -> {
            if (durationUs > 60_000_000 && hangEndUs() > 0) {
                cluster.totals().count("nodes that resumed after more than a minute");
            }
        });
    }

    /** When the hung node resumes, which may be long after the other faults; 0 if none has hung, or a crash has ended it. */
    public long hangEndUs() {
        return hung == null || hung.isDead() ? 0 : hungUntilUs;
    }

    /** A leader confirms what only its followers have stored, and sometimes loses power before its own disk has it. */
    private void stallFlushes() {
        if (calm) {
            return;
        }
        Machine leader = cluster.leader(stalls);
        long durationUs = stalls.between(10_000L, 1_000_000L);
        if (leader != null) {
            cluster.totals().count("stalled flushes");
            world.note("stalled flushes", "node " + leader.number + " for " + durationUs / 1_000 + " ms", durationUs);
            leader.delays.hang(true, false);
            world.after(durationUs, () -> {
                if (!calm && stalls.oneIn(6)) {
                    leader.crash(true);
                }
                leader.delays.end();
            });
        }
        world.after(durationUs + stalls.between(1L, 2_000_000L), this::stallFlushes);
    }

    private void repeat(long usualMs, Runnable mishap) {
        world.after(chance.between(0, usualMs * 2_000), () -> {
            if (!calm) {
                mishap.run();
                repeat(usualMs, mishap);
            }
        });
    }

    private Machine any() {
        return any(chance);
    }

    /** Picks a machine, preferring leaders, whose failures matter most. */
    private Machine any(Chance dice) {
        Machine leader = dice.oneIn(2) ? cluster.leader(dice) : null;
        return leader == null ? dice.pick(cluster.machines()) : leader;
    }

    /** Replaces one disk per run, while all replicas are in sync and no node has left. More could lose data. */
    private void loseADisk() {
        if (!lostADisk && cluster.metadata().left().isEmpty() && cluster.isInAgreement()) {
            lostADisk = true;
            any().loseDisk();
        }
    }

    /** Once in a run, in a partition that has three replicas or more. */
    private void flipABit() {
        int partition = chance.oneIn(4) ? 0 : chance.between(1, cluster.partitionCount());
        Partition known = cluster.metadata().partitions().get(Math.max(1, partition));
        if (cluster.bitRot.isEmpty() && known != null && known.copies().voters().size() >= 3) {
            cluster.bitRot = BitRot.strike(any(), partition, chance);
        }
    }

    /** Proposes an arbitrary, repeated or competing nomination, which the controller must tolerate. */
    private void nominate() {
        int partition = chance.between(1, cluster.partitionCount());
        Partition known = cluster.metadata().partitions().get(partition);
        if (known != null) {
            long epoch = Math.max(known.epoch(), known.nominatedEpoch()) + chance.between(0, 2);
            int nominee = chance.pick(cluster.machines()).number;
            cluster.totals().count("strange nominations");
            any().propose(new Nominated(List.of(new Nomination(partition, epoch, nominee))));
        }
    }

    private void crash() {
        if (chance.oneIn(3)) {
            any().crashSoon();
        } else if (chance.oneIn(12)) {
            cluster.machines().forEach(machine -> machine.crash(true)); // site-wide power cut
        } else {
            any().crash(chance.oneIn(2));
        }
    }

    /** Cuts a node off from its peers in one or both directions, and sometimes from the applications too. */
    private void cut() {
        Machine victim = any();
        boolean outwards = !chance.oneIn(3);
        boolean inwards = !outwards || !chance.oneIn(3);
        boolean single = chance.oneIn(3);
        boolean alone = outwards && inwards && chance.oneIn(3);
        Machine other = any();
        long durationUs = chance.between(10_000L, chance.pick(LONGEST_CUT_US));
        cluster.totals().count("cuts between nodes");
        world.note(
                "cut",
                "node " + victim.number + (alone ? " off" : "") + " for " + durationUs / 1_000 + " ms",
                durationUs);
        cut(victim, other, single, outwards, inwards, true);
        if (alone) {
            cluster.applications.setReachable(cluster.addressOf(victim.number), false);
        }
        world.after(durationUs, () -> {
            cut(victim, other, single, outwards, inwards, false);
            cluster.applications.setReachable(cluster.addressOf(victim.number), true);
        });
    }

    private void cut(Machine victim, Machine other, boolean single, boolean outwards, boolean inwards, boolean isCut) {
        for (Machine machine : cluster.machines()) {
            if (machine != victim && (!single || machine == other)) {
                if (outwards) {
                    cluster.peers.cut(victim.number, machine.number, isCut);
                }
                if (inwards) {
                    cluster.peers.cut(machine.number, victim.number, isCut);
                }
            }
        }
    }

    /** Stops injecting faults, after one last crash if no leader has changed yet. */
    public void calmDown() {
        calm = true;
        Machine leader = cluster.hasSeenALeaderGo() ? null : cluster.leader(chance);
        if (leader != null) {
            leader.crash(chance.oneIn(2));
        }
        cluster.calmDown();
        world.after(Math.max(0, hangEndUs() - world.nowUs()) + OPERATOR_US, this::emptyBlockingNode);
    }

    /** The manual's remedy for two damaged replicas. Torn writes were never confirmed, so it may lose nothing here. */
    private void emptyBlockingNode() {
        cluster.bitRot.filter(BitRot::blocksElection).ifPresent(rot -> {
            cluster.totals().count("nodes emptied by the operator");
            rot.machine().loseDisk();
        });
    }
}
