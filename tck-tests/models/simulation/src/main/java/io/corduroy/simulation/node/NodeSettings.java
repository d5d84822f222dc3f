package io.corduroy.simulation.node;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.LogConfig;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.GrowingPartitions;
import io.corduroy.server.link.LinkContext;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.partition.PartitionAcceptor;
import io.corduroy.simulation.world.Thresholds;
import io.corduroy.simulation.world.Tunings;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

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

    private static final int MAX_FRAME_BYTES = 1 << 20;
    private static final int MOST_LINKS = 10_000;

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

    /** Opens a partition's log of non-persistent messages, which a restart must have emptied. */
    public PartitionLog openTransientLog(Storage storage, int partition) throws IOException {
        OpenedLog opened = PartitionLog.open(storage.directory("transient-" + partition), transientLog);
        opened.replay(batch -> {
            throw new IllegalStateException("the transient log is not empty after a restart");
        });
        return opened.log();
    }

    /** The server's acceptor, which takes every login. {@link LinkContext} explains the parameters. */
    public ClientAcceptor acceptor(
            int node,
            Supplier<MetadataImage> image,
            Supplier<Optional<String>> elsewhere,
            LinkContext.ClusterAcceptor cluster,
            List<? extends PartitionAcceptor> doors) {
        LinkContext context = new LinkContext(
                node,
                ProtocolCodec.ofServer(MAX_FRAME_BYTES),
                image,
                elsewhere,
                cluster,
                new GrowingPartitions(doors),
                login -> CompletableFuture.completedFuture(Authenticator.Verdict.ACCEPTED),
                false,
                broker.maxMessageBytes(),
                CHUNK_BYTES,
                CHUNK_BYTES,
                0,
                false);
        return new ClientAcceptor(context, MOST_LINKS, Heap.ofProcess());
    }
}
