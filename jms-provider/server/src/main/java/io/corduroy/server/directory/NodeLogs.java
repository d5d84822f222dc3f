package io.corduroy.server.directory;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.log.Durability;
import io.corduroy.log.LogConfig;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.MemoryStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.server.cluster.OfflineReplicas;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.DurabilityMode;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.directory.NodeIdentity.Kind;
import io.corduroy.server.partition.BackupWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates a node's settings into log and broker configurations. */
public final class NodeLogs {

    private static final Logger LOG = LoggerFactory.getLogger(NodeLogs.class);
    private static final long MIB = 1L << 20;
    private static final long FIRST_SEGMENT_BYTES = 8 * MIB;
    private static final long MEMORY_SEGMENT_BYTES = 8 * MIB;
    private static final int MAX_FLUSH_BYTES = (int) (8 * MIB);
    /** Non-persistent messages that are consumed before this many bytes accumulate are never written to disk. */
    private static final long MAX_WRITE_BEHIND_BYTES = 16 * MIB;

    /** An upper bound on a record's size beyond its message. */
    private static final int RECORD_OVERHEAD_BYTES = 64 * 1024;

    private NodeLogs() {}

    /** The data directory, locked for this process, or memory. */
    public static Storage open(NodeConfig config, String name) throws IOException {
        Optional<Path> directory = config.dataDirectory();
        return directory.isPresent()
                ? FileStorage.open(directory.get())
                : MemoryStorage.create(name, config.get(Settings.NODE_MEMORY) + emptyLogsBytes(config));
    }

    /** The files of empty logs: a segment, a spare and the reserves each, which take no memory until they are written. */
    private static long emptyLogsBytes(NodeConfig config) {
        int metadataLogs = config.isStandalone() ? 0 : 1;
        LogConfig log = durableLog(config);
        long reserveBytes = log.reserveSegments() * log.reserveSegmentBytes() + log.checkpointReserveBytes();
        return (config.get(Settings.NODE_PARTITIONS) + metadataLogs)
                * (2 * MEMORY_SEGMENT_BYTES + reserveBytes + MIB / 4);
    }

    public static Storage durable(Storage node, int partition) throws IOException {
        return node.directory("partition-" + partition);
    }

    public static Storage transients(Storage node, int partition) throws IOException {
        return node.directory("transient-" + partition);
    }

    /** Backups go beside the partitions or to the configured directory. Each starts as a standalone node. */
    public static Optional<BackupWriter> backups(
            NodeConfig config, Storage node, NodeIdentity identity, LongSupplier clusterId) {
        BackupWriter.Place place = label -> {
            Optional<Path> elsewhere = config.get(Settings.NODE_BACKUPS);
            return elsewhere.isPresent()
                    ? FileStorage.open(elsewhere.get().resolve(label))
                    : node.directory("backups").directory(label);
        };
        BackupWriter.Identity standalone = new BackupWriter.Identity() {
            @Override
            public void write(Storage directory) throws IOException {
                write(directory, identity.counts());
            }

            @Override
            public void write(Storage directory, PartitionCounts counts) throws IOException {
                DirectoryRestorer.mark(directory);
                new FormerCluster(clusterId.getAsLong(), false).write(directory);
                identity.as(Kind.STANDALONE).with(counts).write(directory);
            }
        };
        return config.dataDirectory()
                .map(directory -> new BackupWriter(
                        "node " + identity.node(), place, standalone, config.get(Settings.CLUSTER_COPY_RATE)));
    }

    public static LogConfig durableLog(NodeConfig config) {
        long segment =
                config.dataDirectory().isPresent() ? config.get(Settings.LOG_SEGMENT_SIZE) : MEMORY_SEGMENT_BYTES;
        // In memory, recycled segments save no work and would keep their space from the other partitions.
        int maxSpares = config.dataDirectory().isPresent() ? 4 : 1;
        long reserve = config.get(Settings.LOG_RESERVE);
        long alignment = config.get(Settings.LOG_ALIGNMENT);
        if (Long.bitCount(alignment) != 1 || segment % alignment != 0) {
            throw new ConfigException(
                    "log.alignment is " + Settings.LOG_ALIGNMENT.type().format(alignment)
                            + "; allowed: a power of two that divides log.segment-size");
        }
        return LogConfig.durable()
                .withSegmentBytes(segment, Math.min(segment, FIRST_SEGMENT_BYTES))
                .withAlignmentBytes((int) alignment)
                .withCacheBytes(config.get(Settings.LOG_TAIL_CACHE), config.get(Settings.LOG_READ_CACHE))
                .withFlush(config.get(Settings.LOG_MAX_PENDING), MAX_FLUSH_BYTES, 0)
                .withSpares(1, maxSpares, Math.min(reserve, segment / 4));
    }

    /** Its buffers are smaller: they turn over so fast that larger ones would fill the garbage collector's old generation. */
    public static LogConfig transientLog(NodeConfig config) {
        long writeBehind = Math.min(MAX_WRITE_BEHIND_BYTES, config.get(Settings.LOG_MAX_PENDING) / 2);
        long readCache = Math.max(MIB, config.get(Settings.LOG_READ_CACHE) / 4);
        return LogConfig.transientLog()
                .withCacheBytes(config.get(Settings.LOG_TAIL_CACHE), readCache)
                .withFlush(writeBehind + writeBehind / 4, MAX_FLUSH_BYTES, writeBehind);
    }

    /** Longest frame in either direction: a message that fits into a record, and the frame's other fields. */
    public static int maxFrameBytes(NodeConfig config) {
        return durableLog(config).maxRecordBytes() + RECORD_OVERHEAD_BYTES;
    }

    public static BrokerConfig broker(NodeConfig config) {
        return BrokerConfig.builder()
                .durability(durability(config))
                .autoCreate(config.get(Settings.AUTO_CREATE))
                .maxMessageBytes(durableLog(config).maxRecordBytes() - RECORD_OVERHEAD_BYTES)
                .maxPendingBytes(config.get(Settings.LOG_MAX_PENDING))
                .maxBodyBytes(config.get(Settings.MESSAGE_MAX_SIZE))
                .graceMs(config.get(Settings.GRACE_PERIOD))
                .checkpointBytes(config.get(Settings.LOG_CHECKPOINT_BYTES))
                .laneMemoryBytes(config.get(Settings.BACKLOG_MEMORY))
                .memoryBytes(config.get(Settings.NODE_PARTITION_MEMORY))
                .newDestinations(config::settingsOf)
                .exemptFromDefaultRetention(config::hasRetentionRule)
                .settingSources(config::sourcesOf)
                .build();
    }

    /** Rejects {@code log.durability=os} in a cluster, which cannot rely on one node's page cache. */
    public static void requireReplicated(NodeConfig config) {
        if (!config.isStandalone() && config.get(Settings.LOG_DURABILITY) == DurabilityMode.OS) {
            throw new ConfigException(
                    "log.durability is os, which requires a standalone node; allowed in a cluster: fsync, replicated");
        }
    }

    private static Durability durability(NodeConfig config) {
        return switch (config.get(Settings.LOG_DURABILITY)) {
            case FSYNC -> Durability.FSYNCED;
            case REPLICATED, OS -> Durability.WRITTEN;
        };
    }

    /** Warns if the default, or a rule for all names, spreads topics. */
    public static Optional<String> layoutWarning(NodeConfig config) {
        DestinationName anyTopic = new DestinationName(DestinationName.Kind.TOPIC, "_");
        return config.settingsOf(anyTopic).layout().equals(QueueLayout.EVEN)
                ? Optional.of(
                        "the layout \"even\" applies to all topics and turns gathering off, so a message group that spans"
                                + " topics can lose its order; instead of destinations.defaults.layout or a rule for all names,"
                                + " use a rule that matches \"queue:*\"")
                : Optional.empty();
    }

    public static void warnOfWeakDurability(NodeConfig config) {
        var durability = config.get(Settings.LOG_DURABILITY);
        if (durability != DurabilityMode.FSYNC && config.dataDirectory().isPresent()) {
            LOG.warn(
                    "log.durability is {}: confirmed messages survive a process crash, but those of the last two seconds may be"
                            + " lost if {}; use fsync to prevent that",
                    Settings.LOG_DURABILITY.type().format(durability),
                    config.isStandalone()
                            ? "the machine loses power"
                            : "a majority of the machines loses power at once");
        }
        if (config.dataDirectory().isEmpty()) {
            LOG.info("no data directory: messages are kept in memory and lost on shutdown");
        } else if (!FileStorage.canFsyncDirectories()) {
            LOG.warn(
                    "this operating system cannot fsync a directory: confirmed messages survive a process crash, but may be"
                            + " lost if the machine loses power; use Linux in production");
        }
    }

    /** The replicas in a data directory that no node is serving. */
    public static OfflineReplicas offlineReplicas(Storage storage, NodeIdentity identity, NodeConfig config) {
        return new OfflineReplicas(storage, identity.node(), identity::counts, durableLog(config));
    }
}
