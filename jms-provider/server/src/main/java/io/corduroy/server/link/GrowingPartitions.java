package io.corduroy.server.link;

import io.corduroy.server.partition.PartitionAcceptor;
import java.util.AbstractList;
import java.util.List;

/** A read-only view of a node's partitions that also shows those added later. */
public final class GrowingPartitions extends AbstractList<PartitionAcceptor> {
    private final List<? extends PartitionAcceptor> partitions;

    /** Wraps a list that any thread may read, and that is only appended to. */
    public GrowingPartitions(List<? extends PartitionAcceptor> partitions) {
        this.partitions = partitions;
    }

    @Override
    public PartitionAcceptor get(int index) {
        return partitions.get(index);
    }

    @Override
    public int size() {
        return partitions.size();
    }
}
