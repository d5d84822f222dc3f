package io.corduroy.server.cluster;

import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.Report.OfReplica;
import io.corduroy.replication.PeerMessage;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.server.partition.PartitionRunner;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas on this node. Opens a replica when the metadata assigns it here, and forgets it once it is deleted.
 * Thread-safe unless noted.
 */
final class LocalReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(LocalReplicas.class);
    private static final int RETRY_MS = 1_000;

    private final int node;
    private final long incarnation;
    private final List<PartitionRunner> runners;
    private final Storage storage;
    private final DiskThreads disks;
    private final Factory making;
    private final Map<Integer, ReplicatedPartition> open = new ConcurrentSkipListMap<>();
    /** The replicas that are open or being opened. One atomic step claims a replica, so that none is opened twice. */
    private final Set<Integer> claimed = ConcurrentHashMap.newKeySet();
    /** Replicas on the disk that the metadata did not mention at the start, for example because it was damaged. */
    private final Set<Integer> unlisted = ConcurrentHashMap.newKeySet();

    private volatile ClusterImage image = ClusterImage.EMPTY;

    /** Creates a replica without opening it. */
    interface Factory {
        ReplicatedPartition make(PartitionRunner runner, Partition known, ReplicaFiles files, Runnable whenGivenUp)
                throws IOException;
    }

    LocalReplicas(
            int node,
            long incarnation,
            List<PartitionRunner> runners,
            Storage storage,
            DiskThreads disks,
            Factory making) {
        this.node = node;
        this.incarnation = incarnation;
        this.runners = runners; // grows with the cluster
        this.storage = storage;
        this.disks = disks;
        this.making = making;
    }

    /**
     * Opens the replicas on the disk. Blocks; call it first.
     *
     * @param found the metadata on this node's disk
     */
    void openFound(ClusterImage found) throws IOException {
        for (PartitionRunner runner : runners) {
            Partition known = found.partitions().get(runner.number());
            ReplicaFiles files = new ReplicaFiles(storage, runner.number());
            if (files.exist() || new Quarantine(files.logDirectory()).holdsFiles()) {
                if (known == null) {
                    unlisted.add(runner.number());
                } else {
                    claimed.add(runner.number());
                    open(runner, known);
                }
            }
        }
    }

    /** Applies new cluster metadata. */
    void onImage(ClusterImage newer) {
        image = newer;
        open.forEach(this::applyImage);
        openWanted();
    }

    private void openWanted() {
        for (PartitionRunner runner : runners) {
            Partition known = image.partitions().get(runner.number());
            if (known != null
                    && (unlisted.remove(runner.number()) || known.isNeededOn(node))
                    && claimed.add(runner.number())) {
                openSoon(runner, known, 0);
            }
        }
    }

    private void applyImage(int number, ReplicatedPartition replica) {
        ClusterImage newest = image;
        Partition known = newest.partitions().get(number);
        int level = newest.releases().level();
        if (known != null && level > 0) { // a leader records the level before it serves
            ClusterImage.Node own = newest.nodes().get(node);
            replica.onLevel(level);
            replica.onImage(known, own != null && own.incarnation() == incarnation);
        }
    }

    /** Opens a replica in the background. Retries on I/O errors, so that a full disk does not require a restart. */
    private void openSoon(PartitionRunner runner, Partition known, int failures) {
        disks.background().forPartition(runner.number()).submit(() -> {
            try {
                open(runner, known);
            } catch (IOException e) {
                if (failures == 0) {
                    LOG.error("partition {} cannot be opened; retrying every second", runner.number(), e);
                }
                LoopTasks.schedule(runner.loop(), RETRY_MS, () -> openSoon(runner, known, failures + 1));
            } catch (RejectedExecutionException e) {
                LOG.debug("partition {}: the node has stopped", runner.number(), e);
            } catch (RuntimeException e) {
                runner.loop().execute(() -> runner.failed(e));
            }
        });
    }

    private void open(PartitionRunner runner, Partition known) throws IOException {
        int number = runner.number();
        ReplicaFiles files = new ReplicaFiles(storage, number);
        ReplicatedPartition replica = making.make(runner, known, files, () -> onDeleted(number));
        replica.open();
        open.put(number, replica);
        applyImage(number, replica); // the metadata may have changed meanwhile
        replica.start();
    }

    private void onDeleted(int number) {
        open.remove(number);
        claimed.remove(number);
        openWanted(); // the partition may have been assigned here again
    }

    void onMessage(int from, int partition, PeerMessage message) {
        ReplicatedPartition addressee = open.get(partition);
        if (addressee != null) {
            addressee.onMessage(from, message);
        }
    }

    Collection<ReplicatedPartition> all() {
        return open.values();
    }

    /** The number of replicas that are copying a whole log. */
    int copying() {
        return (int)
                open.values().stream().filter(ReplicatedPartition::isCopying).count();
    }

    List<OfReplica> reports() {
        return open.values().stream().map(ReplicatedPartition::report).toList();
    }
}
