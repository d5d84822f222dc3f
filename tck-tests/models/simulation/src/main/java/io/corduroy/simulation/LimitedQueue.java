package io.corduroy.simulation;

import io.corduroy.simulation.application.Scenario;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Map;

/** Gives one queue a low limit at which producers block, in one of three runs. */
final class LimitedQueue {
    private LimitedQueue() {}

    static NodeSettings among(World world, NodeSettings settings) {
        Chance chance = world.chance("limited queue");
        if (!chance.oneIn(3)) {
            return settings;
        }
        return settings.withDestinations(
                name -> name.withQueuePartition(0).equals(Scenario.LIMITED),
                Map.of("overflow", "block", "max-messages", chance.pick(List.of("1", "3", "10", "40"))));
    }
}
