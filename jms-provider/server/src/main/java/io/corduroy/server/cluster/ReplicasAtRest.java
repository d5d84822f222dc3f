package io.corduroy.server.cluster;

import io.corduroy.log.LogConfig;
import io.corduroy.log.LogCopy;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.metadata.RestingImage;
import io.corduroy.replication.LogHistory;
import io.corduroy.replication.Promise;
import io.corduroy.replication.RestingReplica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Offline operations on the replicas in a stopped node's directory. All methods block on the disk and open logs as a
 * startup does, which truncates a torn tail.
 */
public final class ReplicasAtRest {
    /** Epochs to skip, since other leaders may have used them without this node. Two leaders must never share one. */
    private static final long SKIPPED_EPOCHS = 1_000;

    private final Storage storage;
    private final int node;
    private final Supplier<PartitionCounts> counts;
    private final LogConfig config;

    /**
     * The local replica of a partition.
     *
     * @param endPosition the log's end; 0 if it is empty
     * @param epoch the epoch of the last batch
     * @param lastTimestampMs of the last batch, in milliseconds since 1970; 0 if unknown
     * @param voters the last known voting replicas; empty if the log was never in a cluster
     */
    public record Copy(int partition, long endPosition, long epoch, long lastTimestampMs, List<Integer> voters) {
        /** Orders replicas as an election does (Raft §5.4.1). The greatest has all records known to be committed. */
        public static final Comparator<Copy> BY_CONTENT =
                Comparator.comparingLong(Copy::epoch).thenComparingLong(Copy::endPosition);
    }

    /**
     * Does not access the disk.
     *
     * @param storage the node's directory
     * @param partitions the number of partitions, excluding partition 0
     */
    public ReplicasAtRest(Storage storage, int node, int partitions, LogConfig config) {
        this(storage, node, () -> PartitionCounts.of(partitions), config);
    }

    /** For a node whose partition counts may grow. */
    public ReplicasAtRest(Storage storage, int node, Supplier<PartitionCounts> counts, LogConfig config) {
        this.storage = storage;
        this.node = node;
        this.counts = counts;
        this.config = config;
    }

    /** Whether this directory has been part of a cluster. */
    public boolean areOfCluster() throws IOException {
        return files(PartitionZero.NUMBER).exist();
    }

    /** Whether any data partition has files. */
    public boolean areAny() throws IOException {
        for (int partition = 1; partition <= counts.get().created(); partition++) {
            if (!files(partition).promises().list().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private ReplicaFiles files(int partition) throws IOException {
        return new ReplicaFiles(storage, partition);
    }

    /** The last known cluster ID, see {@link ClusterImage#id}; 0 if none. */
    public long clusterId() throws IOException {
        return metadata().id();
    }

    /** The partition counts, raised to those in this node's metadata. */
    public PartitionCounts newestCounts() throws IOException {
        return metadata().settings().counts().map(counts.get()::merge).orElse(counts.get());
    }

    private ClusterImage metadata() throws IOException {
        if (!areOfCluster()) {
            return ClusterImage.EMPTY;
        }
        OpenedLog opened = open(PartitionZero.NUMBER);
        ClusterImage known = new RestingImage(node, opened).image();
        opened.log().close();
        return known;
    }

    private OpenedLog open(int partition) throws IOException {
        return PartitionLog.open(
                files(partition).promises(), partition == PartitionZero.NUMBER ? PartitionZero.LOG_OF_FACTS : config);
    }

    /** Describes the local replica of each data partition. */
    public List<Copy> look() throws IOException {
        List<Copy> copies = new ArrayList<>();
        for (int partition = 1; partition <= counts.get().created(); partition++) {
            copies.add(look(partition));
        }
        return copies;
    }

    private Copy look(int partition) throws IOException {
        ReplicaFiles files = files(partition);
        boolean wasShared = files.exist();
        if (files.promises().list().isEmpty()) {
            return new Copy(partition, 0, 0, 0, List.of());
        }
        OpenedLog opened = open(partition);
        LogHistory history =
                RestingReplica.read(node, opened, entry -> {}, batch -> {}).history();
        opened.log().close();
        return new Copy(
                partition,
                history.endPosition(),
                history.lastEpoch(),
                history.lastTimestampMs(),
                wasShared ? history.membership().voters() : List.of());
    }

    /**
     * Replaces each local replica, including the metadata, by the most up-to-date one on other nodes' disks. Each
     * replacement is atomic, so an interrupted call can be repeated. The sources are kept.
     */
    public void takeBest(List<ReplicasAtRest> others) throws IOException {
        for (int partition = PartitionZero.NUMBER; partition <= counts.get().created(); partition++) {
            ReplicasAtRest best = this;
            Copy most = look(partition);
            for (ReplicasAtRest other : others) {
                Copy its = other.look(partition);
                if (Copy.BY_CONTENT.compare(its, most) > 0) {
                    best = other;
                    most = its;
                }
            }
            if (best != this) {
                best.copy(partition, files(partition).promises());
            }
        }
    }

    private void copy(int partition, Storage to) throws IOException {
        OpenedLog opened = open(partition);
        opened.restore(entry -> {});
        opened.replay(batch -> {}); // uncommitted records are kept too
        LogCopy all = Objects.requireNonNull(opened.log().copy(), "too many copies of an offline log are in progress");
        ReceivedCopy received = ReceivedCopy.of(all, to);
        opened.log().close();
        received.install();
    }

    /**
     * Makes this node the only member of a new or recovered cluster, with its local data. After a failure or
     * interruption, repeat the call before any other use of the directory.
     *
     * @param newIdentity supplies random positive IDs
     */
    public void claim(LongSupplier newIdentity) throws IOException {
        for (int partition = 1; partition <= counts.get().created(); partition++) {
            ReplicaFiles files = files(partition);
            if (files.exist() || !files.promises().list().isEmpty()) {
                claim(partition, newIdentity);
            }
        }
        PromiseFile promises = new PromiseFile(files(PartitionZero.NUMBER).promises(), newIdentity);
        OpenedLog opened = open(PartitionZero.NUMBER);
        long afterEpoch = afterEpoch(opened, promises);
        promises.save(new RestingImage(node, opened).claim(node, counts.get(), newIdentity.getAsLong(), afterEpoch));
        opened.log().close();
    }

    private static long afterEpoch(OpenedLog opened, PromiseFile promises) throws IOException {
        return Math.max(opened.log().epoch(), promises.read().epoch()) + SKIPPED_EPOCHS;
    }

    private void claim(int partition, LongSupplier newIdentity) throws IOException {
        PromiseFile promises = new PromiseFile(files(partition).promises(), newIdentity);
        OpenedLog opened = open(partition);
        long afterEpoch = afterEpoch(opened, promises);
        Promise promise = RestingReplica.read(node, opened, entry -> {}, batch -> {})
                .claim(node, newIdentity.getAsLong(), afterEpoch);
        promises.save(promise);
        opened.log().close();
    }

    /** Gives the data replicas new disk IDs, so that leaders do not count them until they have caught up. */
    public void renewDisks(LongSupplier newIdentity) throws IOException {
        for (int partition = 1; partition <= counts.get().created(); partition++) {
            if (files(partition).exist()) {
                PromiseFile promises = new PromiseFile(files(partition).promises(), newIdentity);
                promises.save(
                        new Promise(newIdentity.getAsLong(), promises.read().epoch(), 0));
            }
        }
    }

    /** Fsyncs all files of the data partitions. */
    public void forceAll() throws IOException {
        for (int partition = 1; partition <= counts.get().created(); partition++) {
            Storage directory = files(partition).promises();
            for (String name : directory.list()) {
                try (LogFile file = directory.open(name)) {
                    file.force();
                }
            }
            directory.forceDirectory();
        }
    }

    /** Makes the directory standalone: deletes the vote files and keeps the logs. */
    public void forgetCluster() throws IOException {
        for (int partition = 0; partition <= counts.get().created(); partition++) {
            Storage directory = files(partition).promises();
            directory.delete(PromiseFile.NAME);
            directory.forceDirectory();
        }
    }
}
