package io.corduroy.server.offline;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.split.LogSplit;
import io.corduroy.broker.split.SplitLayouts;
import io.corduroy.log.LogConfig;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.server.cluster.OfflineReplicas;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.directory.FormerCluster;
import io.corduroy.server.directory.NodeIdentity;
import io.corduroy.server.directory.NodeIdentity.Kind;
import io.corduroy.server.directory.NodeLogs;
import io.corduroy.server.heap.PartitionHeap;
import io.corduroy.server.lifecycle.FenceMarker;
import io.corduroy.server.mirror.StoredSource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Writes a data directory with several log partitions from a stopped one that has one. Blocks on the disk. */
public final class DirectorySplit {

    private final NodeIdentity result;
    private final LogSplit log;
    private final Optional<FormerCluster> former;

    /**
     * Reads the source and makes the plan.
     *
     * @param source locked by the caller; it is only read
     * @param gather topics to keep on partition 1 besides those that need it
     * @throws ConfigException unless it is a standalone server's directory or a backup, with one log
     */
    public static DirectorySplit plan(
            NodeConfig config, Storage source, int partitions, List<TopicPattern> gather, long nowMs)
            throws IOException {
        NodeConfig fitted = PartitionHeap.fit(config, partitions);
        return new DirectorySplit(
                source,
                NodeLogs.durableLog(fitted),
                NodeLogs.broker(fitted),
                new SplitLayouts(partitions, gather, config::settingsOf),
                nowMs);
    }

    /** Like {@link #plan}, with the settings of one new partition. */
    public DirectorySplit(Storage source, LogConfig logs, BrokerConfig broker, SplitLayouts layouts, long nowMs)
            throws IOException {

        NodeIdentity identity = NodeIdentity.read(source);
        identity.requireNoMirror(source);
        if (identity.counts().created() != 1) {
            throw new ConfigException(
                    source.location() + " has " + identity.counts().created()
                            + " log partitions, and only one can be split; \"corduroy cluster grow\" adds more");
        } else if (identity.kind() != Kind.STANDALONE || OfflineReplicas.isReplica(NodeLogs.durable(source, 1))) {
            throw new ConfigException(source.location() + " belongs to a cluster node: split a backup, or stop all"
                    + " nodes and run \"corduroy cluster recover --alone\" first");
        } else if (source.list().contains(FenceMarker.FILE)) {
            throw new ConfigException(source.location() + " is fenced; split the site that has taken over");
        } else if (source.list().contains(StoredSource.TO_FENCE)) {
            throw new ConfigException(source.location()
                    + " has not fenced its former source yet: let its server run until it has, or delete the file "
                    + StoredSource.TO_FENCE + " if that source is gone for good");
        }
        result = identity.with(PartitionCounts.of(layouts.count()));
        former = FormerCluster.read(source);
        log = new LogSplit(NodeLogs.durable(source, 1), logs, broker, layouts, nowMs);
    }

    /** The plan for the log. */
    public LogSplit log() {
        return log;
    }

    /** Whether a directory is the target of an interrupted split. */
    public static boolean isUnfinished(Storage target) throws IOException {
        return target.list().contains(NodeIdentity.FILE)
                && NodeIdentity.readAnyKind(target).kind() == Kind.SPLITTING;
    }

    /**
     * Writes and verifies all partitions. No server starts on the target before that has succeeded.
     *
     * @param target empty, or {@linkplain #isUnfinished unfinished}
     * @param onCopied receives the length of each part that was copied
     */
    public void write(Storage target, LongConsumer onCopied) throws IOException {
        if (isUnfinished(target)) {
            for (int partition = NodeIdentity.readAnyKind(target).counts().created(); partition > 0; partition--) {
                clear(NodeLogs.durable(target, partition));
            }
        } else if (target.list().contains(NodeIdentity.FILE)) {
            throw new ConfigException(target.location() + " is a data directory already");
        }
        result.as(Kind.SPLITTING).write(target);
        for (int partition = 1; partition <= result.counts().created(); partition++) {
            log.write(partition, NodeLogs.durable(target, partition), onCopied);
            NodeLogs.transients(target, partition); // or it would look like a backup
        }
        if (former.isPresent()) {
            former.get().write(target);
        }
        result.write(target);
    }

    private static void clear(Storage directory) throws IOException {
        for (String name : directory.list()) {
            directory.delete(name);
        }
        directory.fsyncDirectory();
    }
}
