package io.corduroy.simulation;

import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.world.World;
import java.util.Map;

/** Makes the scenario's topics streams, in one of three runs. */
final class StreamTopics {
    private StreamTopics() {}

    static NodeSettings among(World world, NodeSettings settings) {
        if (!world.chance("streams").oneIn(3)) {
            return settings;
        }
        return settings.withDestinations(name -> name.name().startsWith("topic"), Map.of("stream", "true"));
    }
}
