package io.corduroy.simulation;

import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.world.World;
import java.util.Map;

/** Makes redelivery delays block their consumers, in one of two runs. */
final class BlockingDelays {
    private BlockingDelays() {}

    static NodeSettings among(World world, NodeSettings settings) {
        return world.chance("blocking delays").oneIn(2)
                ? settings.withDestinations(any -> true, Map.of("redelivery-blocking", "true"))
                : settings;
    }
}
