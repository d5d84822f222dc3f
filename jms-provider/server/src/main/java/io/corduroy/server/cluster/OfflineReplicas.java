package io.corduroy.server.cluster;

import io.corduroy.log.LogConfig;
import io.corduroy.log.LogCopy;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.OfflineImage;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.replication.LogHistory;
import io.corduroy.replication.OfflineReplica;
import io.corduroy.replication.StoredVote;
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
public final class OfflineReplicas {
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

    /** Does not access the disk. {@code storage} is the node's directory, and the partition counts may grow. */
    public OfflineReplicas(Storage storage, int node, Supplier<PartitionCounts> counts, LogConfig config) {
        this.storage = storage;
        this.node = node;
        this.counts = counts;
        this.config = config;
    }

    /** Whether this directory has been part of a cluster. */
    public boolean areOfCluster() throws IOException {
        return files(MetadataPartition.NUMBER).exist();
    }

    /** Whether a log's directory is that of a cluster's replica. Writes nothing. */
    public static boolean isReplica(Storage log) throws IOException {
        return log.list().contains(VoteFile.NAME);
    }

    /** Whether any data partition has files. */
    public boolean areAny() throws IOException {
        for (int partition = 1; partition <= counts.get().created(); partition++) {
            if (!files(partition).logDirectory().list().isEmpty()) {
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
        OpenedLog opened = open(MetadataPartition.NUMBER);
        ClusterImage known = new OfflineImage(node, opened).image();
        opened.log().close();
        return known;
    }

    private OpenedLog open(int partition) throws IOException {
        return PartitionLog.open(
                files(partition).logDirectory(),
                partition == MetadataPartition.NUMBER ? MetadataPartition.METADATA_LOG : config);
    }

    /** Describes the local replica of each data partition. */
    public List<Copy> look() throws IOException {
        List<Copy> replicas = new ArrayList<>();
        for (int partition = 1; partition <= counts.get().created(); partition++) {
            replicas.add(look(partition));
        }
        return replicas;
    }

    private Copy look(int partition) throws IOException {
        ReplicaFiles files = files(partition);
        boolean wasShared = files.exist();
        if (files.logDirectory().list().isEmpty()) {
            return new Copy(partition, 0, 0, 0, List.of());
        }
        OpenedLog opened = open(partition);
        LogHistory history =
                OfflineReplica.read(node, opened, entry -> {}, batch -> {}).history();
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
    public void takeBest(List<OfflineReplicas> others) throws IOException {
        for (int partition = MetadataPartition.NUMBER; partition <= counts.get().created(); partition++) {
            OfflineReplicas best = this;
            Copy most = look(partition);
            for (OfflineReplicas other : others) {
                Copy its = other.look(partition);
                if (Copy.BY_CONTENT.compare(its, most) > 0) {
                    best = other;
                    most = its;
                }
            }
            if (best != this) {
                best.copy(partition, files(partition).logDirectory());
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
     * @param replaced the ID of the cluster whose place a new one takes, or 0
     */
    public void claim(LongSupplier newIdentity, long replaced) throws IOException {
        for (int partition = 1; partition <= counts.get().created(); partition++) {
            ReplicaFiles files = files(partition);
            if (files.exist() || !files.logDirectory().list().isEmpty()) {
                claim(partition, newIdentity);
            }
        }
        VoteFile voteFile = new VoteFile(files(MetadataPartition.NUMBER).logDirectory(), newIdentity);
        OpenedLog opened = open(MetadataPartition.NUMBER);
        long afterEpoch = afterEpoch(opened, voteFile);
        voteFile.save(new OfflineImage(node, opened)
                .claim(node, counts.get(), newIdentity.getAsLong(), afterEpoch, replaced));
        opened.log().close();
    }

    private static long afterEpoch(OpenedLog opened, VoteFile voteFile) throws IOException {
        return Math.max(opened.log().epoch(), voteFile.read().epoch()) + SKIPPED_EPOCHS;
    }

    private void claim(int partition, LongSupplier newIdentity) throws IOException {
        VoteFile voteFile = new VoteFile(files(partition).logDirectory(), newIdentity);
        OpenedLog opened = open(partition);
        long afterEpoch = afterEpoch(opened, voteFile);
        StoredVote vote = OfflineReplica.read(node, opened, entry -> {}, batch -> {})
                .claim(node, newIdentity.getAsLong(), afterEpoch);
        voteFile.save(vote);
        opened.log().close();
    }

    /** Gives the data replicas new disk IDs, so that leaders do not count them until they have caught up. */
    public void renewDisks(LongSupplier newIdentity) throws IOException {
        for (int partition = 1; partition <= counts.get().created(); partition++) {
            if (files(partition).exist()) {
                VoteFile voteFile = new VoteFile(files(partition).logDirectory(), newIdentity);
                voteFile.save(
                        new StoredVote(newIdentity.getAsLong(), voteFile.read().epoch(), 0));
            }
        }
    }

    /** Fsyncs all files of the data partitions. */
    public void fsyncAll() throws IOException {
        for (int partition = 1; partition <= counts.get().created(); partition++) {
            Storage directory = files(partition).logDirectory();
            for (String name : directory.list()) {
                try (LogFile file = directory.open(name)) {
                    file.fsync();
                }
            }
            directory.fsyncDirectory();
        }
    }

    /** Makes the directory standalone: deletes the vote files and keeps the logs. */
    public void forgetCluster() throws IOException {
        for (int partition = 0; partition <= counts.get().created(); partition++) {
            Storage directory = files(partition).logDirectory();
            directory.delete(VoteFile.NAME);
            directory.fsyncDirectory();
        }
    }
}
