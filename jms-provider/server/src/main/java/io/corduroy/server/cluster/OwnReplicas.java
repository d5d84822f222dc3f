package io.corduroy.server.cluster;

import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.Report.OfReplica;
import io.corduroy.replication.PeerMessage;
import io.corduroy.server.partition.DiskThreads;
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
 * The partitions that this node has a replica of: it opens one where the cluster's facts want it, and forgets it when the replica has given itself up. Any thread, unless said otherwise.
 */
final class OwnReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(OwnReplicas.class);
    private static final int RETRY_MS = 1_000;

    private final int node;
    private final List<PartitionRunner> runners;
    private final Storage storage;
    private final DiskThreads disks;
    private final Making making;
    private final Map<Integer, ReplicatedPartition> open = new ConcurrentSkipListMap<>();
    private final Set<Integer> opening = ConcurrentHashMap.newKeySet();
    /** Replicas on the disk that the metadata did not mention at the start, for example because it was damaged. */
    private final Set<Integer> unlisted = ConcurrentHashMap.newKeySet();

    private volatile ClusterImage image = ClusterImage.EMPTY;

    /** Makes a replica of a partition, which is not open yet. */
    interface Making {
        ReplicatedPartition make(PartitionRunner runner, Partition known, ReplicaFiles files, Runnable whenGivenUp)
                throws IOException;
    }

    OwnReplicas(int node, List<PartitionRunner> runners, Storage storage, DiskThreads disks, Making making) {
        this.node = node;
        this.runners = runners; // grows with the cluster
        this.storage = storage;
        this.disks = disks;
        this.making = making;
    }

    /**
     * Opens what is on the disk. Blocks, and is called before anything else.
     *
     * @param found what this node knew last
     */
    void openFound(ClusterImage found) throws IOException {
        for (PartitionRunner runner : runners) {
            Partition known = found.partitions().get(runner.number());
            ReplicaFiles files = new ReplicaFiles(storage, runner.number());
            if (files.exist() || new Quarantine(files.promises()).holdsFiles()) {
                if (known == null) {
                    unlisted.add(runner.number());
                } else {
                    open(runner, known);
                }
            }
        }
    }

    /** The cluster's facts are others. */
    void onImage(ClusterImage newer) {
        image = newer;
        open.forEach(this::tell);
        openWanted();
    }

    private void openWanted() {
        for (PartitionRunner runner : runners) {
            Partition known = image.partitions().get(runner.number());
            if (known != null
                    && (unlisted.remove(runner.number()) || known.isNeededOn(node))
                    && !open.containsKey(runner.number())
                    && opening.add(runner.number())) {
                openSoon(runner, known, 0);
            }
        }
    }

    private void tell(int number, ReplicatedPartition replica) {
        Partition known = image.partitions().get(number);
        if (known != null) {
            replica.onLevel(image.releases().level());
            replica.onImage(known);
        }
    }

    /** Opens one that may be new here. The disk may be full at the moment; nobody is there who would start this node again for that. */
    private void openSoon(PartitionRunner runner, Partition known, int failures) {
        disks.background().submit(() -> {
            try {
                open(runner, known);
            } catch (IOException e) {
                if (failures == 0) {
                    LOG.error("partition {} cannot be opened; retrying every second", runner.number(), e);
                }
                openLater(runner, known, failures + 1);
            } catch (RejectedExecutionException e) {
                LOG.debug("partition {}: the node has stopped", runner.number(), e);
            } catch (RuntimeException e) {
                runner.loop().execute(() -> runner.failed(e));
            }
        });
    }

    private void openLater(PartitionRunner runner, Partition known, int failures) {
        try {
            runner.loop().schedule(RETRY_MS, () -> openSoon(runner, known, failures));
        } catch (RejectedExecutionException e) {
            LOG.debug("partition {}: the loop has stopped", runner.number(), e);
        }
    }

    private void open(PartitionRunner runner, Partition known) throws IOException {
        int number = runner.number();
        ReplicaFiles files = new ReplicaFiles(storage, number);
        ReplicatedPartition replica = making.make(runner, known, files, () -> onGivenUp(number));
        replica.open();
        open.put(number, replica);
        opening.remove(number);
        tell(number, replica); // what has changed meanwhile
        replica.start();
    }

    private void onGivenUp(int number) {
        open.remove(number);
        openWanted(); // it may be so again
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

    /** How many of them copy a whole log at the moment. */
    int copying() {
        return (int)
                open.values().stream().filter(ReplicatedPartition::isCopying).count();
    }

    List<OfReplica> reports() {
        return open.values().stream().map(ReplicatedPartition::report).toList();
    }
}
