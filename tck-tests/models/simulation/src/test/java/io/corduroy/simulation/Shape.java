package io.corduroy.simulation;

import io.corduroy.simulation.cluster.ClusterMutant;
import io.corduroy.simulation.gateway.GatewayMutant;
import io.corduroy.simulation.mirror.MirrorMutant;
import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.script.Mix;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Locale;

/** How many nodes and partitions a run has, and which applications. */
record Shape(int nodes, int partitions, Mix mix) {

    /** The system property {@code mix}. */
    static final Mix GIVEN_MIX = System.getProperty("mix", "").isEmpty()
            ? Mix.ORDINARY
            : Mix.valueOf(System.getProperty("mix").toUpperCase(Locale.ROOT));

    static final Shape ONE_PARTITION = new Shape(1, 1);

    Shape(int nodes, int partitions) {
        this(nodes, partitions, GIVEN_MIX);
    }

    static Shape mixed(long seed) {
        return mixed(seed, GIVEN_MIX);
    }

    /** One seed in five is clustered, and three in five of either kind have several partitions; with a mirror, four. */
    static Shape mixed(long seed, Mix mix) {
        Chance chance = new World(seed, false).chance("shape");
        if (mix == Mix.GATEWAY || mix == Mix.OVERLOAD) {
            return new Shape(1, chance.pick(List.of(1, 2, 4, 4)), mix);
        }
        if (mix == Mix.LIMITS) {
            return new Shape(3, chance.pick(List.of(1, 1, 2, 3)), mix);
        }
        if (mix == Mix.LASTING) {
            return new Shape(chance.oneIn(10) ? 5 : 3, chance.pick(List.of(1, 1, 2, 3)), mix);
        }
        int nodes = seed % 5 != 0 ? 1 : chance.oneIn(10) ? 5 : 3;
        return new Shape(nodes, chance.pick(mix == Mix.MIRROR ? List.of(1, 2, 2, 3, 4) : List.of(1, 1, 2, 3, 4)), mix);
    }

    Run prepare(long seed, boolean keepsTrace) {
        if (mix == Mix.LASTING) {
            return new LastingFaultSimulation(seed, nodes, partitions, keepsTrace, ClusterMutant.NONE);
        }
        if (mix == Mix.GATEWAY || mix == Mix.OVERLOAD) {
            return new GatewaySimulation(seed, partitions, keepsTrace, GatewayMutant.NONE, mix);
        }
        if (mix == Mix.MIRROR) {
            return new MirrorSimulation(seed, nodes, partitions, keepsTrace, MirrorMutant.NONE);
        }
        return nodes == 1
                ? new Simulation(seed, partitions, keepsTrace, Mutant.NONE, mix)
                : new ClusterSimulation(seed, nodes, partitions, keepsTrace, ClusterMutant.NONE, mix);
    }

    /** The command that repeats a run with its trace. */
    String replay(long seed) {
        return "replay: mvn -Dquick -Dsurefire.failIfNoSpecifiedTests=false -Dtest=SimulationTest,ClusterSimulationTest -Dseed="
                + seed + (nodes == 1 ? "" : " -Dnodes=" + nodes)
                + (partitions == 1 ? "" : " -Dpartitions=" + partitions)
                + (mix == Mix.ORDINARY ? "" : " -Dmix=" + mix.name().toLowerCase(Locale.ROOT))
                + " -pl tck-tests/models/simulation -am verify";
    }
}
