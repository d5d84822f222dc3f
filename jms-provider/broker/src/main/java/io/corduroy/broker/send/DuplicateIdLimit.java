package io.corduroy.broker.send;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.limit.MemoryLimits;
import io.corduroy.broker.state.PartitionState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records how many duplicate IDs the leader's heap holds, so that every replica forgets the same old IDs for new ones.
 */
final class DuplicateIdLimit {
    private static final Logger LOG = LoggerFactory.getLogger(DuplicateIdLimit.class);

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final MemoryLimits limits;

    /** 0 before this leader's first record. */
    private int appended;

    private boolean warned;

    DuplicateIdLimit(int partition, PartitionState state, Journal journal, MemoryLimits limits) {
        this.partition = partition;
        this.state = state;
        this.journal = journal;
        this.limits = limits;
    }

    /** A message with a duplicate ID is about to be appended. */
    void beforeAppend() {
        int limit = limits.duplicateIdCount();
        if (limit != appended) {
            appended = limit;
            journal.appendLingering(journal.write.duplicateIdLimit(limit));
        }
        if (!warned && state.duplicateIdCount() >= limit - limit / 100) {
            warned = true;
            LOG.warn(
                    "destinations remember fewer duplicate IDs than their setting; lower duplicate-ids or add heap: partition={} limit={}",
                    partition,
                    limit);
        }
    }
}
