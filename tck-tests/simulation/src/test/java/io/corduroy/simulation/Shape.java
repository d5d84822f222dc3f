package io.corduroy.simulation;

import io.corduroy.simulation.cluster.ClusterMutant;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;

/** How many nodes and partitions a run has. */
record Shape(int nodes, int partitions) {
    static final Shape ONE_PARTITION = new Shape(1, 1);

    /** One seed in five is clustered, and three in five of either kind have several partitions. */
    static Shape mixed(long seed) {
        Chance chance = new World(seed, false).chance("shape");
        int nodes = seed % 5 != 0 ? 1 : chance.oneIn(10) ? 5 : 3;
        return new Shape(nodes, chance.pick(List.of(1, 1, 2, 3, 4)));
    }

    Run prepare(long seed, boolean keepsTrace) {
        return nodes == 1
                ? new Simulation(seed, partitions, keepsTrace)
                : new ClusterSimulation(seed, nodes, partitions, keepsTrace, ClusterMutant.NONE);
    }

    /** The command that repeats a run with its trace. */
    String replay(long seed) {
        return "replay: mvn -Psimulate -Dseed=" + seed + (nodes == 1 ? "" : " -Dnodes=" + nodes)
                + (partitions == 1 ? "" : " -Dpartitions=" + partitions) + " -pl tck-tests/simulation -am verify";
    }
}
