package io.corduroy.metadata;

import io.corduroy.log.CheckpointTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import io.corduroy.metadata.MetadataRecord.Founded;
import io.corduroy.metadata.MetadataRecord.Grown;
import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.metadata.MetadataRecord.Recovered;
import io.corduroy.metadata.MetadataRecord.Upgraded;
import io.corduroy.replication.OfflineReplica;
import io.corduroy.replication.Release;
import io.corduroy.replication.StoredVote;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Offline access to partition 0's log; see {@link OfflineReplica}. Blocks on the disk. */
public final class OfflineImage {
    private final PartitionLog log;
    private final OfflineReplica replica;
    private ClusterImage image;

    /** @param self this node */
    public OfflineImage(int self, OpenedLog opened) throws IOException {
        log = opened.log();
        List<MetadataRecord> records = new ArrayList<>();
        List<RecordBatch> found = new ArrayList<>();
        replica = OfflineReplica.read(self, opened, entry -> records.add(MetadataRecord.decode(entry)), found::add);
        for (RecordBatch batch : found) {
            MetadataReplica.collect(batch, records);
            log.onApplied(batch);
        }
        image = ClusterImage.EMPTY.with(records, log.appliedPosition());
    }

    /** The image of the whole log, including uncommitted records. */
    public ClusterImage image() {
        return image;
    }

    /**
     * Makes this node the cluster's only member and the only replica of every partition. An existing cluster gets a new
     * ID; otherwise a cluster is formed. Nodes that join later do not receive the earlier records.
     *
     * @param disk a new disk ID, see {@link OfflineReplica#claim}; also the ID of a new cluster
     * @param replaced the ID of the cluster whose place a new one takes, or 0
     * @return the vote record, which must be saved before the log is used
     */
    public StoredVote claim(int self, PartitionCounts ofNode, long disk, long afterEpoch, long replaced)
            throws IOException {
        PartitionCounts counts = image.settings().counts().map(ofNode::merge).orElse(ofNode);
        long before = replica.history().endPosition();
        StoredVote vote = replica.claim(self, disk, afterEpoch);
        // Replaying the earlier records would make a new node believe that it was excluded from the old cluster.
        replica.history().forgetBelow(before);
        List<MetadataRecord> records = new ArrayList<>();
        long newId = replaced == 0 ? disk : ClusterImage.replacementOf(replaced, disk);
        records.add(image.id() == 0 ? new Founded(newId) : new Recovered(image.id() + 1));
        // A standalone server and a restore write this level into the logs, so every node that joins must read it.
        records.add(new Upgraded(Release.present("").levels().newest()));
        if (counts.hasGrown()) {
            records.add(new Grown(counts));
        }
        for (int partition = 1; partition <= counts.created(); partition++) {
            records.add(new Placed(partition, List.of(self)));
        }
        for (MetadataRecord record : records) {
            replica.append(record.encode());
        }
        log.onApplied(log.sealedPosition());
        image = image.with(records, log.appliedPosition());
        CheckpointTask task = MetadataReplica.checkpoint(log, replica.history(), image);
        if (task == null) {
            throw new IllegalStateException("a checkpoint of an offline log is already in progress");
        }
        CheckpointTask.Result result = task.run(); // all nodes start from this checkpoint
        log.onCheckpointed(result);
        if (result.failure().isPresent()) {
            throw result.failure().get();
        }
        return vote;
    }
}
