package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.MetadataRecord;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.PartitionActivation;
import io.corduroy.server.partition.PartitionRouter;
import io.corduroy.server.partition.PartitionRunner;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the partition counts in the metadata: creates runners for added partitions, and proposes their activation. */
final class ClusterGrowth {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterGrowth.class);

    private final List<PartitionRunner> runners;
    private final PartitionRouter router;
    private final DiskThreads disks;
    private final Optional<PartitionHost> host;
    private final Consumer<MetadataRecord> propose;
    private final PartitionActivation activation;
    private volatile ClusterImage image = ClusterImage.EMPTY;

    ClusterGrowth(
            List<PartitionRunner> runners,
            PartitionRouter router,
            DiskThreads disks,
            Optional<PartitionHost> host,
            Consumer<MetadataRecord> propose) {
        this.runners = runners;
        this.router = router;
        this.disks = disks;
        this.host = host;
        this.propose = propose;
        activation = new PartitionActivation(runners.get(0), router, this::activate);
    }

    /** Called before the rest of the node sees the image. */
    void onImage(ClusterImage newer) {
        image = newer;
        PartitionCounts counts =
                newer.settings().counts().map(router.counts()::merge).orElse(router.counts());
        if (!counts.equals(router.counts())) {
            while (runners.size() < counts.created()) {
                runners.add(host.orElseThrow(() -> new IllegalStateException("this node cannot add partitions"))
                        .add(runners.size() + 1));
            }
            router.grow(counts);
            LOG.info("partition count changed: created={} active={}", counts.created(), counts.active());
            disks.background().submit(this::tryStore);
        }
        activation.start();
    }

    /**
     * Must succeed before an added partition gets files: the check for power loss and the offline commands use the
     * stored count.
     */
    synchronized void store() throws IOException {
        if (host.isPresent()) {
            host.get().store(router.counts());
        }
    }

    private void tryStore() {
        try {
            store();
        } catch (IOException e) {
            LOG.warn("cannot record the partition count; retrying before the next replica opens", e);
        }
    }

    /** Clients need a partition's log ID, which its first leader chooses. */
    private void activate(int prepared) {
        PartitionCounts counts = router.counts();
        int active = counts.active();
        while (active < prepared && hasBeenLed(active + 1)) {
            active++;
        }
        if (active > counts.active()) {
            propose.accept(new MetadataRecord.Grown(counts.withActive(active)));
        }
    }

    private boolean hasBeenLed(int number) {
        ClusterImage.Partition partition = image.partitions().get(number);
        return partition != null && partition.logId() != 0;
    }
}
