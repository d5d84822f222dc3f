package io.corduroy.simulation;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSettings;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.world.World;
import java.util.Map;
import java.util.function.Function;

/** Makes the scenario's topics streams, in one of three runs that start at a cluster level that has them. */
final class StreamTopics {
    private StreamTopics() {}

    static NodeSettings among(World world, NodeSettings settings) {
        if (world.clusterLevel() < ClusterLevel.L2 || !world.chance("streams").oneIn(3)) {
            return settings;
        }
        Function<DestinationName, DestinationSettings> others =
                settings.broker().newDestinations();
        BrokerConfig broker = settings.broker().toBuilder()
                .newDestinations(
                        name -> name.name().startsWith("topic") ? streamOf(others.apply(name)) : others.apply(name))
                .build();
        return new NodeSettings(
                settings.partitions(),
                broker,
                settings.log(),
                settings.transientLog(),
                settings.usualTurnUs(),
                settings.usualFlushUs());
    }

    private static DestinationSettings streamOf(DestinationSettings settings) {
        try {
            return settings.with(Map.of("stream", "true"));
        } catch (InvalidArgumentException e) {
            throw new IllegalStateException(e);
        }
    }
}
