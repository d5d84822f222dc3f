package io.corduroy.simulation;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.simulation.cluster.ClusterMutant;
import io.corduroy.simulation.cluster.LastingFault;
import io.corduroy.simulation.cluster.LastingFault.Kind;
import io.corduroy.simulation.cluster.SimulatedCluster;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.script.MessageModel;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * One simulated run of a cluster with a partial fault that lasts. While it does, a partition with a healthy majority must
 * serve or, if no node can know of the fault, its clients must report it. Afterwards no confirmed message may be missing.
 */
public final class LastingFaultSimulation implements Run {
    private static final long SECOND_US = 1_000_000;
    private static final long LONGEST_OUTAGE_US = 15 * SECOND_US;

    /** Longer than the nodes take to find a disk impaired and act on it. */
    private static final long FAULT_US = 9 * SECOND_US;

    /** A disk may take a while to show that it is full. */
    private static final long HANDED_OVER_US = 25 * SECOND_US;

    /** Long enough for several attempts to move leaders back. */
    private static final long LONG_FAULT_US = 50 * SECOND_US;

    private static final long PATIENCE_US = 150 * SECOND_US;

    /** After a reconnect, a client waits this long for a leader even if its timeout is shorter. */
    private static final long RECONNECT_TIMEOUT_MS = 10_000;

    /** That timeout begins once the client has noticed the silent link, within 5 s, and has found another node. */
    private static final long LATEST_REPORT_US = RECONNECT_TIMEOUT_MS * 1_000 + 7 * SECOND_US;

    private final World world;
    private final Chance chance;
    private final Totals totals = new Totals();
    private final SimulatedCluster cluster;
    private final Kind kind;
    private final LastingFault fault;
    private final MessageModel model;
    private final List<ProgressProbe> probes;

    /** Prepares a run; the seed determines the {@linkplain Kind#of kind of fault}. */
    public LastingFaultSimulation(long seed, int nodes, int partitions, boolean keepsTrace, ClusterMutant mutant) {
        if (nodes < 3) {
            throw new IllegalArgumentException("lasting faults need three nodes or more, not " + nodes);
        }
        world = new World(seed, keepsTrace);
        chance = world.chance("scenario");
        SimulatedNetwork network = new SimulatedNetwork(world, chance.pick(List.of(20L, 200L)), false);
        NodeSettings settings = new NodeSettings(
                partitions,
                BrokerConfig.builder().maxMessageBytes(3 << 10).build(),
                small(LogConfig.durable()),
                small(LogConfig.transientLog()),
                5,
                chance.pick(List.of(50L, 500L, 2_000L)));
        cluster = new SimulatedCluster(
                world,
                network,
                settings,
                new Ledger(world, totals),
                nodes,
                chance.pick(List.of(50L, 500L, 2_000L)),
                mutant);
        kind = Kind.of(seed);
        fault = new LastingFault(world, cluster, kind);
        model = new MessageModel(world::violated, 1L << 40);
        Stage stage = new Stage(world, totals, network, cluster.addresses(), cluster::clockOf, cluster::onAttached);
        probes = IntStream.rangeClosed(1, partitions)
                .mapToObj(number -> new ProgressProbe(stage, model, number, partitions))
                .toList();
    }

    private static LogConfig small(LogConfig log) {
        return log.withMaxBatchBytes(4 << 10, 4 << 10).withSegmentBytes(32 << 10, 32 << 10);
    }

    @Override
    public LastingFaultSimulation run() {
        cluster.calmDown(); // no other faults
        cluster.start();
        await("the cluster does not form", fault::areLeadersAtHome);
        probes.forEach(probe ->
                probe.start(addressesOfAClient(), kind == Kind.HIDDEN_FROM_CLIENTS ? RECONNECT_TIMEOUT_MS : -1));
        await("the clients do not begin", () -> probes.stream().allMatch(ProgressProbe::hasBegun));
        world.run(world.nowUs() + chance.between(SECOND_US / 10, SECOND_US));
        if (!world.violations().isEmpty()) {
            return this;
        }

        boolean isLong = chance.oneIn(20);
        fault.begin();
        checkWhileItLasts(isLong ? LONG_FAULT_US : FAULT_US);
        fault.end();

        probes.forEach(ProgressProbe::stop);
        await("a send never ends", () -> probes.stream().noneMatch(ProgressProbe::isSending));
        await("confirmed messages are missing", () -> model.missing(false).isEmpty());
        if (isLong) {
            await(
                    "the node does not recover its partitions",
                    () -> fault.areLeadersAtHome() && cluster.isInAgreement());
        }
        return this;
    }

    /** A node whose disk only hangs, crawls or is full must still direct a client that knows no other node. */
    private List<String> addressesOfAClient() {
        List<String> addresses = new ArrayList<>(cluster.addresses());
        Collections.rotate(addresses, chance.between(0, addresses.size() - 1));
        return kind.isOfOneDisk() && kind != Kind.READ_ONLY_DISK && chance.oneIn(2)
                ? addresses.subList(0, 1)
                : addresses;
    }

    /** The fault lasts beyond the duration until the cluster has coped with it. */
    private void checkWhileItLasts(long durationUs) {
        long beganUs = world.nowUs();
        while (world.violations().isEmpty() && (world.nowUs() - beganUs < durationUs || !hasCoped())) {
            world.run(world.nowUs() + SECOND_US);
            if (kind.leavesAHealthyMajority()) {
                probes.forEach(this::checkProgress);
            }
            fault.requireNoNeedlessHandover();
            if (world.nowUs() - beganUs >= HANDED_OVER_US && fault.owesHandover()) {
                world.violated("a partition is not handed over with " + fault);
            }
        }
    }

    private boolean hasCoped() {
        return !kind.leavesAHealthyMajority()
                || (fault.isComplete()
                        && !fault.owesHandover()
                        && probes.stream().allMatch(probe -> probe.isSteady() || isReported(probe)));
    }

    private boolean isReported(ProgressProbe probe) {
        return probe.hasReported() && fault.hides(probe.partition);
    }

    private void checkProgress(ProgressProbe probe) {
        long limitUs = fault.hides(probe.partition) ? LATEST_REPORT_US : LONGEST_OUTAGE_US;
        if (probe.outageUs() > limitUs && !isReported(probe)) {
            world.violated("partition " + probe.partition + " has a healthy majority and has not served for "
                    + probe.outageUs() / 1_000 + " ms with " + fault);
        }
    }

    private void await(String otherwise, BooleanSupplier condition) {
        long endUs = world.nowUs() + PATIENCE_US;
        while (world.violations().isEmpty() && !condition.getAsBoolean()) {
            world.run(world.nowUs() + SECOND_US / 10);
            if (world.nowUs() > endUs) {
                world.violated(otherwise + " with " + fault + ": " + model.missing(false) + " " + cluster.describe());
            }
        }
    }

    @Override
    public World world() {
        return world;
    }

    @Override
    public Totals totals() {
        return totals;
    }
}
