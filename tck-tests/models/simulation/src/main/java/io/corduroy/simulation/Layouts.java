package io.corduroy.simulation;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Gives queues and topics explicit layouts in a third of the runs: up to five shares on any partitions, the home or not. */
final class Layouts {

    private static final int MAX_QUEUE_PARTITIONS = 5;
    private static final int VARIANTS = 3;

    private Layouts() {}

    static NodeSettings among(World world, NodeSettings settings) {
        Chance chance = world.chance("layouts");
        if (!chance.oneIn(3)) {
            return settings;
        }
        List<List<Integer>> variants = Stream.generate(
                        () -> Stream.generate(() -> chance.between(1, settings.partitions()))
                                .limit(chance.between(1, MAX_QUEUE_PARTITIONS))
                                .toList())
                .limit(VARIANTS)
                .toList();
        BrokerConfig broker = settings.broker().toBuilder()
                .newDestinations(name -> placed(
                        name,
                        settings.broker().newDestinations().apply(name),
                        variants.get(Math.floorMod(name.name().hashCode(), VARIANTS))))
                .build();
        return new NodeSettings(
                settings.partitions(),
                broker,
                settings.log(),
                settings.transientLog(),
                settings.usualTurnUs(),
                settings.usualFlushUs());
    }

    private static DestinationSettings placed(
            DestinationName name, DestinationSettings settings, List<Integer> partitions) {
        if (!name.name().matches("(queue|topic).[0-9]")) {
            return settings;
        }
        int count = name.kind().isQueue() || settings.stream() ? partitions.size() : 1;
        try {
            return settings.with(Map.of(
                    "partitions",
                    String.valueOf(count),
                    "layout",
                    new QueueLayout(partitions.subList(0, count), count, "").text()));
        } catch (InvalidArgumentException e) {
            throw new IllegalStateException(e);
        }
    }
}
