package io.corduroy.client.engine;

import io.corduroy.protocol.Spread;

/**
 * Where a session's messages to a destination go. Those of a group go where all of the group do; the others stay with one
 * partition, so that they arrive in the order of their sending (Jakarta Messaging 3.1, 6.2.9).
 *
 * @param spread the partitions of the destination
 * @param own the one among them that this session sends to
 */
public record Route(Spread spread, int own) {

    /** Whether it matters what is sent. */
    public boolean isSpread() {
        return spread.size() > 1;
    }

    /**
     * The partition for a message.
     *
     * @param groupId JMSXGroupID, empty if it has none
     */
    public int partitionFor(String groupId) {
        return groupId.isEmpty() || !isSpread() ? own : spread.partitionOfGroup(groupId);
    }

    /** The partition for messages that would be dropped as duplicates of others, whichever session has sent those. */
    public int partitionForDuplicates() {
        return spread.partitions().get(0);
    }
}
