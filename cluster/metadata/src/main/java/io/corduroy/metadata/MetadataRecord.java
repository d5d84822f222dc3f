package io.corduroy.metadata;

import io.corduroy.replication.Release;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** A metadata record in the log of partition 0. Every node applies the same records. */
public sealed interface MetadataRecord {

    /** Encodes the record as described in the package documentation. */
    default ByteBuffer encode() {
        return MetadataRecordCodec.encode(this);
    }

    /**
     * Decodes a record without changing the buffer's position.
     *
     * @throws IllegalArgumentException if it is malformed or of an unknown type
     */
    static MetadataRecord decode(ByteBuffer record) {
        return MetadataRecordCodec.decode(record);
    }

    // Nodes

    /**
     * Cluster bootstrap: the cluster has formed and has its ID.
     *
     * @param id random and not 0; distinguishes clusters of the same name
     */
    record Founded(long id) implements MetadataRecord {}

    /**
     * An operator has recovered the cluster from one node. All members and partitions are removed, and later records
     * assign the partitions again.
     *
     * @param id the new cluster ID, one above the old, so that recovered and excluded nodes recognize each other
     */
    record Recovered(long id) implements MetadataRecord {}

    /**
     * Node registration: a node's process has joined and is online.
     *
     * @param incarnation distinguishes this process from the node's earlier ones
     * @param clientAddress {@code host:port} for clients; empty if it has none
     * @param peerAddress {@code host:port} for other nodes; empty if only their configuration has it
     */
    record NodeCame(int node, long incarnation, String clientAddress, String peerAddress) implements MetadataRecord {}

    /** Node failure or shutdown: a node is offline, but still a member. The partitions that it led have no leader. */
    record NodeWent(int node) implements MetadataRecord {}

    /** Starts or ends the draining of a node. A draining node leads no partition. */
    record Draining(int node, boolean draining) implements MetadataRecord {}

    /** Starts or cancels the decommissioning of a node, which moves its replicas to other nodes. */
    record Leaving(int node, boolean leaving) implements MetadataRecord {}

    /** A node is decommissioned and no longer a member. A later process with its ID joins as a new node. */
    record NodeLeft(int node) implements MetadataRecord {}

    // Releases

    /** Version registration: the software release of a node's latest process. */
    record Runs(int node, Release release) implements MetadataRecord {}

    /**
     * Raises the cluster level permanently. Its formats may be written, and nodes that do not support it are rejected.
     */
    record Upgraded(int level) implements MetadataRecord {}

    // Partitions

    /**
     * Replica assignment: names the nodes that are to host a partition. The first such record creates the partition.
     *
     * @param replicas the nodes, preferred leader first
     */
    record Placed(int partition, List<Integer> replicas) implements MetadataRecord {
        public Placed {
            replicas = List.copyOf(replicas);
        }
    }

    /** Replica set: a partition's actual voters and learners, as its leader reported them. */
    record Held(int partition, ActualReplicas copies) implements MetadataRecord {}

    /** Starts or ends the rebalancing of replicas and leaders. */
    record Rebalancing(boolean rebalancing) implements MetadataRecord {}

    /** Nominates leaders. One record covers all partitions that a node failure affects. */
    record Nominated(List<Nomination> nominations) implements MetadataRecord {
        public Nominated {
            nominations = List.copyOf(nominations);
        }
    }

    /**
     * The nomination for one partition.
     *
     * @param epoch the proposed epoch
     * @param node the nominee
     */
    record Nomination(int partition, long epoch, int node) {}

    /**
     * Leader change: a node has been elected and serves.
     *
     * @param logId random identity of the partition's log, a part of each JMSMessageID
     */
    record Leads(int partition, long epoch, int node, long logId) implements MetadataRecord {}

    // From cluster level 2

    /** The {@code host:port} of each additional listener of a node, by listener name. Replaces the earlier addresses. */
    record Listens(int node, Map<String, String> addresses) implements MetadataRecord {
        public Listens {
            addresses = Map.copyOf(addresses);
        }
    }

    /** Partitions were added or activated. No count decreases, and the hash modulus of the first such record stays. */
    record Grown(PartitionCounts counts) implements MetadataRecord {}

    /** Every partition is to have this many replicas. */
    record ReplicationFactor(int factor) implements MetadataRecord {}

    // From cluster level 3

    /** The zone of a node's latest process; empty if it no longer has one. */
    record NodeZone(int node, String zone) implements MetadataRecord {}

    /** Leaders should be in this zone; empty for no preference. */
    record LeaderZone(String zone) implements MetadataRecord {}
}
