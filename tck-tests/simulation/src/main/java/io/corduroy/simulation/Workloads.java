package io.corduroy.simulation;

import io.corduroy.simulation.access.AccessWorkload;
import io.corduroy.simulation.application.Population;
import io.corduroy.simulation.groups.GroupWorkload;
import io.corduroy.simulation.routing.RoutingWorkload;
import io.corduroy.simulation.script.Feature;
import io.corduroy.simulation.script.PolicyOrigin;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.World;
import java.util.List;

/** Starts the {@linkplain Feature workloads} that a seed has beside its main applications. */
final class Workloads {
    private Workloads() {}

    /** The longest record of a run's logs. */
    static int longestRecord(World world) {
        return Feature.GROUPS.isIn(world.seed())
                ? GroupWorkload.RECORD_BYTES
                : world.chance("longest record").pick(List.of(2 << 10, 8 << 10));
    }

    static void start(Stage stage, PolicyOrigin origin, Population population) {
        long seed = stage.world.seed();
        if (Feature.ROUTING.isIn(seed)) {
            population.add(new RoutingWorkload(stage).start());
        }
        if (Feature.GROUPS.isIn(seed)) {
            population.add(new GroupWorkload(stage).start());
        }
        if (Feature.ACCESS.isIn(seed)) {
            population.add(new AccessWorkload(stage, origin).start());
        }
    }
}
