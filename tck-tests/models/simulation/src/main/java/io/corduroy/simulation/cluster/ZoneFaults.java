package io.corduroy.simulation.cluster;

import io.corduroy.client.engine.Completion;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ZoneName;
import io.corduroy.server.cluster.ClusterHealth;
import io.corduroy.server.cluster.ClusterHealth.PartitionHealth;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Puts the nodes into three zones and cuts whole zones off: at random among the other faults, and afterwards one by one,
 * when every partition must stay available.
 */
public final class ZoneFaults {
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final long STEP_US = 250_000;
    private static final long LONGEST_PAUSE_US = 4_000_000;
    private static final long LONGEST_REPAIR_US = 200_000_000;
    private static final long LONGEST_OUTAGE_US = 30_000_000;

    private final World world;
    private final SimulatedCluster cluster;
    private final Chance chance;
    private final int founders;
    private int probes;

    /** Assigns the zones; call it before the cluster starts. */
    public ZoneFaults(World world, SimulatedCluster cluster) {
        this.world = world;
        this.cluster = cluster;
        chance = world.chance("zones");
        founders = cluster.machines().size();
        cluster.zoneOf = this::zoneOf;
    }

    /** Neighbouring founders share a zone, which is the worst case for a placement that ignores zones. */
    private String zoneOf(int node) {
        return ZONES.get(node <= founders ? (node - 1) * ZONES.size() / founders : node % ZONES.size());
    }

    /** In one run of three the cluster begins without zones, and each node gets its zone when it restarts. */
    public ZoneFaults sometimesLate() {
        if (chance.oneIn(3)) {
            cluster.totals().count("runs with late zones");
            long fromUs = chance.between(0L, LONGEST_PAUSE_US / 2);
            cluster.zoneOf = node -> world.nowUs() < fromUs ? "" : zoneOf(node);
        }
        return this;
    }

    /** Cuts zones off and changes the leader zone until the calm phase. */
    public void start(BooleanSupplier isCalm) {
        world.after(chance.between(0L, LONGEST_PAUSE_US), () -> {
            if (isCalm.getAsBoolean()) {
                return;
            }
            String zone = chance.pick(ZONES);
            if (chance.oneIn(2)) {
                ask(AdminVerb.CLUSTER_LEADER_ZONE, Map.of("zone", chance.oneIn(4) ? ZoneName.NONE : zone));
                start(isCalm);
            } else {
                cut(zone, true);
                world.after(chance.between(0L, LONGEST_PAUSE_US), () -> {
                    if (!isCalm.getAsBoolean()) {
                        cut(zone, false);
                        start(isCalm);
                    }
                });
            }
        });
    }

    /** In the calm phase: brings every node back with its zone, rebalances, and requires that any zone can be lost. */
    public void spreadAndCutOffEach(BooleanSupplier areChangesDone) {
        long lastReconnectUs = world.nowUs() + Collections.max(ClusterFaults.LONGEST_CUT_US);
        await("the changes are not done", LONGEST_REPAIR_US, () -> areChangesDone.getAsBoolean() && isHealthy());
        cluster.machines().stream().filter(machine -> !hasItsZone(machine)).forEach(Machine::switchOn);
        await(
                "a node has not registered its zone",
                LONGEST_REPAIR_US,
                () -> cluster.machines().stream().allMatch(this::hasItsZone));
        await("the rebalance has not ended", LONGEST_REPAIR_US, () -> {
            ask(AdminVerb.CLUSTER_REBALANCE, Map.of());
            return isHealthy() && cluster.metadata().isBalanced();
        });
        world.run(Math.max(world.nowUs(), lastReconnectUs)); // the end of an earlier cut would reconnect a node
        cutOffEach();
    }

    /** Requires that the cluster reports no risk, and that the report is true. */
    void cutOffEach() {
        for (String zone : ZONES) {
            await(
                    "a partition depends on one zone",
                    LONGEST_REPAIR_US,
                    () -> isHealthy()
                            && cluster.machines().stream()
                                    .allMatch(machine -> sees(
                                            machine,
                                            health ->
                                                    health.zoneRiskPartitions().isEmpty())));
            List<Machine> outside = cluster.machines().stream()
                    .filter(machine -> !zoneOf(machine.number).equals(zone))
                    .toList();
            Machine witness = chance.pick(outside);
            cut(zone, true);
            await(
                    "a partition has no leader without zone " + zone,
                    LONGEST_OUTAGE_US,
                    () -> sees(
                            witness,
                            health -> health.partitions().stream().allMatch(each -> isLedWithout(each, zone))));
            requireWrites(witness, zone);
            if (!world.violations().isEmpty()) {
                return;
            }
            cluster.totals().count("zone outages survived");
            cut(zone, false);
        }
    }

    /** Whether the leader has noticed the outage and still serves. */
    private boolean isLedWithout(PartitionHealth partition, String zone) {
        return !partition.isOffline()
                && partition.replicas().stream()
                        .noneMatch(replica ->
                                replica.isInSync() && zoneOf(replica.node()).equals(zone));
    }

    /** Creates a queue on every partition, since the applications may leave some idle. */
    private void requireWrites(Machine witness, String zone) {
        Set<Integer> unconfirmed = new TreeSet<>();
        IntStream.rangeClosed(1, cluster.partitionCount()).forEach(unconfirmed::add);
        Set<Integer> asked = new TreeSet<>();
        await("a partition confirms nothing without zone " + zone, LONGEST_OUTAGE_US, () -> {
            MachineProcess process = witness.process();
            for (int partition : List.copyOf(unconfirmed)) {
                if (process != null && asked.add(partition)) {
                    Map<String, String> queue =
                            Map.of("name", "zone probe " + ++probes, "layout", "" + partition, "partitions", "1");
                    process.execute(
                            new AdminRequest(AdminVerb.QUEUE_CREATE, new TreeMap<>(queue)),
                            Completion.of(rows -> unconfirmed.remove(partition), failure -> asked.remove(partition)));
                }
            }
            return unconfirmed.isEmpty();
        });
    }

    private void cut(String zone, boolean isCut) {
        world.note(isCut ? "cut" : "reconnected", "zone " + zone, zone.hashCode());
        for (Machine inside : cluster.machines()) {
            if (zoneOf(inside.number).equals(zone)) {
                cluster.applications.setReachable(cluster.addressOf(inside.number), !isCut);
                for (Machine other : cluster.machines()) {
                    if (!zoneOf(other.number).equals(zone)) {
                        cluster.peers.cut(inside.number, other.number, isCut);
                        cluster.peers.cut(other.number, inside.number, isCut);
                    }
                }
            }
        }
    }

    private boolean hasItsZone(Machine machine) {
        return cluster.metadata().zones().of(machine.number).equals(zoneOf(machine.number));
    }

    /** Whether every member is up and finds all replicas in sync and at their places. */
    private boolean isHealthy() {
        ClusterImage image = cluster.metadata();
        return !cluster.hasDiskTrouble()
                && cluster.bitRot.map(BitRot::isRepaired).orElse(true)
                && image.partitions().values().stream().noneMatch(ClusterImage.Partition::isMoving)
                && cluster.machines().stream()
                        .filter(machine -> image.nodes().containsKey(machine.number))
                        .allMatch(
                                machine -> image.isPresent(machine.number) && sees(machine, ClusterHealth::isHealthy));
    }

    private static boolean sees(Machine machine, Predicate<ClusterHealth> condition) {
        MachineProcess process = machine.process();
        return process != null
                && machine.isAwake()
                && process.health().filter(condition).isPresent();
    }

    private void ask(AdminVerb verb, Map<String, String> arguments) {
        MachineProcess process = chance.pick(cluster.machines()).process();
        if (process != null) {
            world.note("command", verb.key() + " " + arguments + " at " + process, arguments.hashCode());
            process.administer(verb, arguments);
        }
    }

    private void await(String otherwise, long limitUs, BooleanSupplier condition) {
        long endUs = world.nowUs() + limitUs;
        while (world.violations().isEmpty() && !condition.getAsBoolean()) {
            world.run(world.nowUs() + STEP_US);
            if (world.nowUs() > endUs) {
                world.violated(otherwise + " after " + limitUs / 1_000_000 + " s: " + cluster.describe());
            }
        }
    }
}
