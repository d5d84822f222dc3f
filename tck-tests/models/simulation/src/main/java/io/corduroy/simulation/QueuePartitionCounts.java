package io.corduroy.simulation;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.simulation.world.Chance;
import java.util.Map;
import java.util.function.Function;

/** Chooses partition counts for queues. Two thirds of the runs can have partitioned queues. */
final class QueuePartitionCounts {

    private static final int KINDS = 3;

    private final int[] partitions = new int[KINDS];

    QueuePartitionCounts(Chance chance, int partitionCount) {
        boolean none = chance.oneIn(3);
        for (int i = 0; i < KINDS; i++) {
            partitions[i] = none ? 1 : chance.between(1, partitionCount);
        }
    }

    /** The given settings with these partition counts. */
    Function<DestinationName, DestinationSettings> among(Function<DestinationName, DestinationSettings> others) {
        return name -> {
            if (name.kind() != DestinationName.Kind.QUEUE || !name.name().startsWith("queue")) {
                return others.apply(name);
            }
            int over = partitions[Math.floorMod(name.name().hashCode(), KINDS)];
            try {
                return others.apply(name).with(Map.of(DestinationSetting.PARTITIONS.key(), String.valueOf(over)));
            } catch (InvalidArgumentException e) {
                throw new IllegalStateException(e);
            }
        };
    }
}
