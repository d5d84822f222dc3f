package io.corduroy.simulation.node;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSettings;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.simulation.world.Thresholds;
import io.corduroy.simulation.world.Tunings;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The settings of a simulated node.
 *
 * @param partitions the number of log partitions
 * @param usualTurnUs the typical duration of a loop turn
 * @param usualFlushUs the typical time to write and fsync
 */
public record NodeSettings(
        int partitions,
        BrokerConfig broker,
        LogConfig log,
        LogConfig transientLog,
        long usualTurnUs,
        long usualFlushUs) {

    /** The chunk size of large bodies. */
    public static final int CHUNK_BYTES = 4 << 10;

    /** The same settings, except for changes to those of some destinations. */
    public NodeSettings withDestinations(Predicate<DestinationName> which, Map<String, String> changes) {
        BrokerConfig changed = broker.toBuilder()
                .newDestinations(name -> {
                    try {
                        return broker.newDestinations().apply(name).with(which.test(name) ? changes : Map.of());
                    } catch (InvalidArgumentException e) {
                        throw new IllegalStateException(e);
                    }
                })
                .build();
        return new NodeSettings(partitions, changed, log, transientLog, usualTurnUs, usualFlushUs);
    }

    /** The same settings, with those of each destination computed once: the checkers ask for them for every message. */
    public NodeSettings withCachedDestinations() {
        Map<DestinationName, DestinationSettings> known = new HashMap<>();
        BrokerConfig caching = broker.toBuilder()
                .newDestinations(name -> known.computeIfAbsent(name, broker.newDestinations()))
                .build();
        return new NodeSettings(partitions, caching, log, transientLog, usualTurnUs, usualFlushUs);
    }

    /** The same settings, except for the size of the durable log's tail cache. */
    public NodeSettings withTailCache(long bytes) {
        LogConfig changed = log.withCacheBytes(bytes, log.readCacheBytes());
        return new NodeSettings(partitions, broker, changed, transientLog, usualTurnUs, usualFlushUs);
    }

    /** The same settings with the thresholds of a run. */
    public NodeSettings with(Thresholds drawn) {
        return new NodeSettings(
                partitions,
                Tunings.broker(broker, drawn),
                Tunings.log(log, drawn),
                Tunings.log(transientLog, drawn),
                usualTurnUs,
                usualFlushUs);
    }

    /** The chunk size; 0 if chunks do not fit into a record. */
    public int chunkBytes() {
        return log.maxRecordBytes() > 2 * CHUNK_BYTES - 1 ? CHUNK_BYTES : 0;
    }
}
