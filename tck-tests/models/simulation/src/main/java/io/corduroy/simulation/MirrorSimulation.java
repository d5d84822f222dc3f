package io.corduroy.simulation;

import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.mirror.ClusterSite;
import io.corduroy.simulation.mirror.Environment;
import io.corduroy.simulation.mirror.MirrorMutant;
import io.corduroy.simulation.mirror.MirrorScenario;
import io.corduroy.simulation.mirror.Site;
import io.corduroy.simulation.mirror.StandaloneSite;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Map;

/** One simulated run of a standalone server or a cluster with a mirror; see {@link MirrorScenario}. */
public final class MirrorSimulation implements Run {

    private static final int LONGEST_RECORD_BYTES = 2 << 10;
    private static final long CLUSTER_START_US = 1_500_000;

    private final Environment environment;
    private final int nodes;
    private final MirrorMutant mutant;

    /** Prepares a run whose first site has this many nodes and log partitions. */
    public MirrorSimulation(long seed, int nodes, int partitions, boolean keepsTrace, MirrorMutant mutant) {
        this.nodes = nodes;
        this.mutant = mutant;
        World world = new World(seed, keepsTrace);
        Chance chance = world.chance("scenario");
        environment = new Environment(
                world,
                new SimulatedNetwork(world, chance.pick(List.of(20L, 200L, 2_000L)), false),
                new Totals(),
                settings(world, chance, partitions),
                chance.pick(List.of(0L, 8L << 10, 1L << 30)));
    }

    /** Queues have one partition and keep their messages until they are consumed. Small segments are deleted within a run. */
    private static NodeSettings settings(World world, Chance chance, int partitions) {
        NodeSettings drawn = RandomSettings.of(
                        chance,
                        world.chance("retention"),
                        new QueuePartitionCounts(world.chance("spreads"), partitions),
                        world.chance("backlogs"),
                        partitions,
                        LONGEST_RECORD_BYTES)
                .with(world.thresholds());
        long segmentBytes = chance.pick(List.of(16L << 10, 16L << 10, 64L << 10));
        return new NodeSettings(
                        partitions,
                        drawn.broker().toBuilder()
                                .newDestinations(name -> DestinationSettings.DEFAULTS)
                                .build(),
                        drawn.log().withSegmentBytes(segmentBytes, segmentBytes),
                        drawn.transientLog(),
                        drawn.usualTurnUs(),
                        drawn.usualFlushUs())
                .withDestinations(any -> true, Map.of("max-deliveries", "unlimited"))
                .withCachedDestinations();
    }

    @Override
    public MirrorSimulation run() {
        Site first = nodes == 1
                ? new StandaloneSite(
                        environment,
                        "first-site:9750",
                        new SimulatedDisk(world().seed()),
                        PartitionCounts.of(environment.settings().partitions()))
                : new ClusterSite(environment, nodes);
        new MirrorScenario(environment, first, mutant).run(nodes == 1 ? 0 : CLUSTER_START_US);
        return this;
    }

    @Override
    public World world() {
        return environment.world();
    }

    @Override
    public Totals totals() {
        return environment.totals();
    }
}
