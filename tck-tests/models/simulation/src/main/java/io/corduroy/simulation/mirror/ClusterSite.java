package io.corduroy.simulation.mirror;

import io.corduroy.protocol.DestinationName;
import io.corduroy.simulation.cluster.Administrator;
import io.corduroy.simulation.cluster.ClusterFaults;
import io.corduroy.simulation.cluster.ClusterMutant;
import io.corduroy.simulation.cluster.SimulatedCluster;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.node.PartitionFinalCheck;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.function.Consumer;

/** A cluster with all its usual faults and administrative changes. */
public final class ClusterSite implements Site {

    /** Faults from the beginning would leave most runs without a cut. */
    private static final long LONGEST_QUIET_US = 2_000_000;

    private final World world;
    private final long faultsAfterUs;
    private final SimulatedCluster cluster;
    private final ClusterFaults faults;
    private final Administrator administrator;

    /** Starts the nodes. */
    public ClusterSite(Environment environment, int nodes) {
        world = environment.world();
        Chance chance = world.chance("cluster site");
        faultsAfterUs = chance.between(0L, LONGEST_QUIET_US);
        cluster = new SimulatedCluster(
                world,
                environment.network(),
                environment.settings(),
                new Ledger(world, environment.totals()),
                nodes,
                chance.pick(List.of(50L, 500L, 5_000L)),
                ClusterMutant.NONE);
        cluster.keepForMirrors(environment.keepBytes());
        faults = new ClusterFaults(world, cluster);
        administrator = new Administrator(world, cluster);
        cluster.start();
    }

    @Override
    public List<String> addresses() {
        return cluster.addresses();
    }

    @Override
    public void startFaults(Consumer<DestinationName> whenPlaced) {
        administrator.whenQueueIsPlaced(whenPlaced);
        world.after(faultsAfterUs, () -> {
            faults.start();
            administrator.start();
        });
    }

    @Override
    public void calmDown() {
        faults.calmDown();
        administrator.calmDown();
    }

    @Override
    public List<PartitionFinalCheck> atRest() {
        return !cluster.hasDiskTrouble() && administrator.isContent() && cluster.isInAgreement()
                ? cluster.atRest()
                : List.of();
    }

    @Override
    public String toString() {
        return cluster.describe();
    }
}
