package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ShareLayout;
import io.corduroy.protocol.Spread;
import io.corduroy.protocol.message.DuplicateDetection;
import java.nio.ByteBuffer;

/**
 * Routes a session's messages to a destination. Grouped messages are routed by group ID. The others all go to one
 * share, which keeps their send order (Jakarta Messaging 3.1, 6.2.9).
 *
 * @param spread the log partitions of the destination
 * @param own the one that this session sends to
 * @param ownShare the share on {@code own} that this session sends to
 * @param explicit whether shares are addressed by number; see {@link ShareLayout}
 */
public record Route(Spread spread, int own, int ownShare, boolean explicit) {

    /**
     * Where one message goes.
     *
     * @param destination the name for the {@link SendRequest}, which includes the share
     * @param partition the log partition
     */
    public record Target(DestinationName destination, int partition) {}

    /** A route with at most one share per partition. */
    public Route(Spread layout, int own) {
        this(layout, own, layout.partitions().indexOf(own), false);
    }

    /** The same route for a session that sends to another share. */
    public Route withOwnShare(int share) {
        return new Route(spread, spread.partitions().get(share), share, explicit);
    }

    /** The target for a message without a duplicate ID. */
    public Target targetFor(DestinationName name, String groupId) {
        return targetOf(
                name,
                groupId.isEmpty() || !isSpread() ? ownShare : ShareLayout.shareOfKey(name, groupId, spread.size()));
    }

    /** The target for any message. Ungrouped ones with a duplicate ID all go to the first share. */
    public Target targetFor(DestinationName name, String groupId, ByteBuffer message) {
        return isSpread() && groupId.isEmpty() && DuplicateDetection.idOf(message) != null
                ? targetOf(name, 0)
                : targetFor(name, groupId);
    }

    /** The target for a share that the sender has chosen. */
    public Target targetOf(DestinationName name, int share) {
        return new Target(
                name.withShare(explicit ? share : 0), spread.partitions().get(share));
    }

    /** Whether this is a route to a topic that a partition may hand over to log partition 1. */
    public boolean mayLeave(DestinationName name, int partition) {
        return name.kind() == DestinationName.Kind.TOPIC && !explicit && own == partition;
    }

    /** Whether the destination has several shares. */
    public boolean isSpread() {
        return spread.size() > 1;
    }

    /**
     * The partition for a message, unless the layout is explicit.
     *
     * @param groupId JMSXGroupID, empty if it has none
     */
    public int partitionFor(String groupId) {
        return groupId.isEmpty() || !isSpread() ? own : spread.partitionOfGroup(groupId);
    }

    /** The partition for messages with a duplicate ID, the same for all sessions. */
    public int partitionForDuplicates() {
        return spread.partitions().get(0);
    }
}
