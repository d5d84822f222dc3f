package io.corduroy.simulation;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.simulation.application.Scenario;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.world.Chance;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Random node settings, with small sizes so that limits are reached quickly. */
final class RandomSettings {
    private RandomSettings() {}

    static NodeSettings of(
            Chance chance,
            Chance retention,
            QueuePartitionCounts layouts,
            Chance backlogs,
            int partitions,
            int longestRecord) {
        long segment = chance.pick(List.of(16L << 10, 64L << 10, 256L << 10));
        LogConfig log = LogConfig.durable()
                .withMaxBatchBytes(chance.pick(List.of(256, 4 << 10, 16 << 10)), longestRecord)
                .withSegmentBytes(segment, segment)
                .withCacheBytes(
                        chance.pick(List.of(0L, 4L << 10, 1L << 20)), chance.pick(List.of(64L << 10, 1L << 20)));
        LogConfig transientLog = LogConfig.transientLog()
                .withMaxBatchBytes(4 << 10, longestRecord)
                .withSegmentBytes(64 << 10, 64 << 10)
                .withCacheBytes(1 << 20, 16 << 10);
        BrokerConfig broker = BrokerConfig.builder()
                .maxMessageBytes(longestRecord - (1 << 10))
                .graceMs(chance.pick(List.of(1_000L, 10_000L)))
                .checkpointBytes(chance.pick(List.of(2L << 10, 32L << 10, 8L << 20)))
                .laneMemoryBytes(backlogs.pick(List.of(0L, 1L << 10, 32L << 20)))
                .entriesPerChunk(backlogs.pick(List.of(4, 16, 4_096)))
                .memoryBytes(backlogs.oneIn(5) ? 512L << 10 : 1L << 30)
                .newDestinations(layouts.among(destinations(chance, retention)))
                .build();
        return new NodeSettings(
                partitions,
                broker,
                log,
                transientLog,
                chance.pick(List.of(5L, 50L)),
                chance.pick(List.of(50L, 500L, 5_000L)));
    }

    private static Function<DestinationName, DestinationSettings> destinations(Chance chance, Chance retention) {
        Map<String, String> changes = Map.of(
                "max-deliveries", chance.pick(List.of("unlimited", "3", "10")),
                "redelivery-delay", chance.pick(List.of("0", "0", "200ms")),
                "expiry-queue", chance.pick(List.of("", Scenario.DEAD_LETTERS)));
        try {
            DestinationSettings settings = DestinationSettings.DEFAULTS.with(changes);
            return Retentions.of(settings, retention);
        } catch (InvalidArgumentException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The same settings, except that every failed delivery and every expired message becomes a dead letter. */
    static NodeSettings withManyDeadLetters(NodeSettings settings) {
        return settings.withDestinations(
                any -> true, Map.of("max-deliveries", "1", "expiry-queue", Scenario.DEAD_LETTERS));
    }
}
