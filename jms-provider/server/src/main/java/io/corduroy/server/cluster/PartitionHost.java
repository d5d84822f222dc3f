package io.corduroy.server.cluster;

import io.corduroy.metadata.PartitionCounts;
import io.corduroy.server.partition.PartitionRunner;
import java.io.IOException;

/** The node's callbacks for added partitions. */
public interface PartitionHost {
    /** Creates the runner of the next partition. Must not block. */
    PartitionRunner add(int partition);

    /** Records the counts in the data directory, unless it has them. Blocks on the disk. */
    void store(PartitionCounts counts) throws IOException;
}
