package io.corduroy.metadata;

import io.corduroy.log.CheckpointTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import io.corduroy.metadata.Fact.Founded;
import io.corduroy.metadata.Fact.Grown;
import io.corduroy.metadata.Fact.Placed;
import io.corduroy.metadata.Fact.Recovered;
import io.corduroy.metadata.Fact.Upgraded;
import io.corduroy.replication.Promise;
import io.corduroy.replication.Release;
import io.corduroy.replication.RestingReplica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Partition 0's log while no node is at work on it: see {@link RestingReplica}. Blocks on the disk. */
public final class RestingImage {
    private final PartitionLog log;
    private final RestingReplica replica;
    private ClusterImage image;

    /** @param self this node */
    public RestingImage(int self, OpenedLog opened) throws IOException {
        log = opened.log();
        List<Fact> facts = new ArrayList<>();
        List<RecordBatch> found = new ArrayList<>();
        replica = RestingReplica.read(self, opened, entry -> facts.add(Fact.decode(entry)), found::add);
        for (RecordBatch batch : found) {
            MetadataReplica.collect(batch, facts);
            log.onApplied(batch);
        }
        image = ClusterImage.EMPTY.with(facts, log.appliedPosition());
    }

    /** What the log says, committed or not. */
    public ClusterImage image() {
        return image;
    }

    /**
     * Lets this node be the whole cluster: it alone has, and will lead, all partitions. If there was a cluster, this is the same one with another number; if not, it begins. Who joins learns
     * nothing of what was before.
     *
     * @param partitions how many there are besides this one
     * @param disk a new one, see {@link RestingReplica#claim}; names the cluster if it begins
     * @return to be saved before anything else is done with the log
     */
    public Promise claim(int self, int partitions, long disk, long afterEpoch) throws IOException {
        return claim(self, PartitionCounts.of(partitions), disk, afterEpoch);
    }

    /** The same for a node that may have added partitions. */
    public Promise claim(int self, PartitionCounts ofNode, long disk, long afterEpoch) throws IOException {
        PartitionCounts counts = image.settings().counts().map(ofNode::merge).orElse(ofNode);
        long before = replica.history().endPosition();
        Promise promise = replica.claim(self, disk, afterEpoch);
        // Facts from the first one on would tell a new node that it belongs to the cluster that was, and was left
        // behind.
        replica.history().forgetBelow(before);
        List<Fact> facts = new ArrayList<>();
        facts.add(image.id() == 0 ? new Founded(disk) : new Recovered(image.id() + 1));
        // A standalone server and a restore write this level into the logs, so every node that joins must read it.
        facts.add(new Upgraded(Release.present("").levels().newest()));
        if (counts.hasGrown()) {
            facts.add(new Grown(counts));
        }
        for (int partition = 1; partition <= counts.created(); partition++) {
            facts.add(new Placed(partition, List.of(self)));
        }
        for (Fact fact : facts) {
            replica.append(fact.encode());
        }
        log.onApplied(log.sealedPosition());
        image = image.with(facts, log.appliedPosition());
        CheckpointTask task = MetadataReplica.checkpoint(log, replica.history(), image);
        if (task == null) {
            throw new IllegalStateException("a checkpoint of an offline log is already in progress");
        }
        CheckpointTask.Result result = task.run(); // with which this node and all others begin
        log.onCheckpointed(result);
        if (result.failure().isPresent()) {
            throw result.failure().get();
        }
        return promise;
    }
}
