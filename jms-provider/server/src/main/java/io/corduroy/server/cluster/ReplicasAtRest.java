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
 * The replicas on a node's disk while no server uses it. All methods block on the disk, and open logs as a start does: what a crash left torn at an end is cut.
 */
public final class ReplicasAtRest {
    /** So many reigns may have begun without this node. Their numbers are left out: batches of two leaders never have the same one. */
    private static final long SKIPPED_EPOCHS = 1_000;

    private final Storage storage;
    private final int node;
    private final Supplier<PartitionCounts> counts;
    private final LogConfig config;

    /**
     * What is here of a partition.
     *
     * @param endPosition where it ends; 0 if there is nothing
     * @param epoch of the last leader who wrote something of it
     * @param lastTimestampMs of the last batch, in milliseconds since 1970; 0 if that is not known
     * @param voters who had copies that counted, as far as is known here; empty if no cluster ever had it
     */
    public record Copy(int partition, long endPosition, long epoch, long lastTimestampMs, List<Integer> voters) {
        /** Whoever is last has everything that is known to be confirmed: it would be elected before the others (Raft §5.4.1). */
        public static final Comparator<Copy> BY_CONTENT =
                Comparator.comparingLong(Copy::epoch).thenComparingLong(Copy::endPosition);
    }

    /**
     * Looks at nothing yet.
     *
     * @param storage the node's directory
     * @param partitions how many it has besides partition 0
     */
    public ReplicasAtRest(Storage storage, int node, int partitions, LogConfig config) {
        this(storage, node, () -> PartitionCounts.of(partitions), config);
    }

    /** The same for a node whose partition counts may grow. */
    public ReplicasAtRest(Storage storage, int node, Supplier<PartitionCounts> counts, LogConfig config) {
        this.storage = storage;
        this.node = node;
        this.counts = counts;
        this.config = config;
    }

    /** Whether this node has ever taken part in a cluster with this disk. */
    public boolean areOfCluster() throws IOException {
        return files(PartitionZero.NUMBER).exist();
    }

    /** Whether there is anything. */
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

    /** The number of the cluster that this node knew last, see {@link ClusterImage#id}; 0 if none. */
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

    /** What there is, partition by partition. */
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
     * Takes over copies from the disks of other nodes, where they have more of a partition, the cluster's own facts included. Each is replaced in one step, so this can be done again if it is interrupted; theirs stay as they
     * are.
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
        opened.replay(batch -> {}); // committed or not, it counts from now on
        LogCopy all = Objects.requireNonNull(opened.log().copy(), "too many copies of an offline log are in progress");
        ReceivedCopy received = ReceivedCopy.of(all, to);
        opened.log().close();
        received.install();
    }

    /**
     * Lets this node be the whole cluster, with what it has: one that begins, or what is left of one. If this fails or is interrupted, do it again before anything else is done with the directory.
     *
     * @param newIdentity random names, above 0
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

    /** Lets the replicas of messages be others: whoever counted on what they had does not any more, until they have everything. */
    public void renewDisks(LongSupplier newIdentity) throws IOException {
        for (int partition = 1; partition <= counts.get().created(); partition++) {
            if (files(partition).exist()) {
                PromiseFile promises = new PromiseFile(files(partition).promises(), newIdentity);
                promises.save(
                        new Promise(newIdentity.getAsLong(), promises.read().epoch(), 0));
            }
        }
    }

    /** Forces whatever the system has not written yet. */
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

    /** Lets this node take part in no cluster any more; what it has stays, and is all there is to a node alone. */
    public void forgetCluster() throws IOException {
        for (int partition = 0; partition <= counts.get().created(); partition++) {
            Storage directory = files(partition).promises();
            directory.delete(PromiseFile.NAME);
            directory.forceDirectory();
        }
    }
}
