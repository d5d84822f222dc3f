package io.corduroy.metadata;

import io.corduroy.replication.Release;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** Something that is so from now on, for all nodes: a record in the log of partition 0. */
public sealed interface Fact {

    /** The record, drawn in the package's description. */
    default ByteBuffer encode() {
        return FactCodec.encode(this);
    }

    /**
     * Reads a record; its position is left alone.
     *
     * @throws IllegalArgumentException if it is none of this version
     */
    static Fact decode(ByteBuffer record) {
        return FactCodec.decode(record);
    }

    // Nodes

    /**
     * The cluster has begun.
     *
     * @param id random, and not 0: tells it from others of the same name
     */
    record Founded(long id) implements Fact {}

    /**
     * An operator has let a node go on without the others. Who belonged to the cluster does not any more, and no partition has copies; what is placed from now on is led by who has it.
     *
     * @param id the cluster's new number, one above the former: so its nodes recognise those that were left behind, and these know that they were
     */
    record Recovered(long id) implements Fact {}

    /**
     * A process of a node has joined.
     *
     * @param incarnation tells this process from earlier ones of the node
     * @param clientAddress {@code host:port} where clients reach it, empty if they do not
     * @param peerAddress {@code host:port} where other nodes reach it, empty if only their configuration says it
     */
    record NodeCame(int node, long incarnation, String clientAddress, String peerAddress) implements Fact {}

    /** A node is gone: stopped, dead or out of reach. Whatever it led is led by nobody. */
    record NodeWent(int node) implements Fact {}

    /** A node is to lead nothing, or may again. */
    record Draining(int node, boolean draining) implements Fact {}

    /** A node is to leave for good: others take over what it has. Or it may stay after all. */
    record Leaving(int node, boolean leaving) implements Fact {}

    /** A node has nothing any more that anybody needs, and does not belong to the cluster. Another process of it would be a new node. */
    record NodeLeft(int node) implements Fact {}

    // Programs

    /** What the latest process of a node runs. */
    record Runs(int node, Release release) implements Fact {}

    /** What came with this level may be written from now on. Whoever cannot read it is not let in any more, and no lower level comes back. */
    record Upgraded(int level) implements Fact {}

    // Partitions

    /**
     * Who should have copies of a partition; those who have them now hand them over. The first such fact founds the partition.
     *
     * @param replicas nodes, whoever should rather lead first
     */
    record Placed(int partition, List<Integer> replicas) implements Fact {
        public Placed {
            replicas = List.copyOf(replicas);
        }
    }

    /** Who has copies, as the partition's leader has reported. */
    record Held(int partition, Copies copies) implements Fact {}

    /** Copies and leaders are to be spread evenly over the nodes; or they are. */
    record Rebalancing(boolean rebalancing) implements Fact {}

    /** Whose turn it is to lead; one fact for all partitions that a loss concerns. */
    record Nominated(List<Nomination> nominations) implements Fact {
        public Nominated {
            nominations = List.copyOf(nominations);
        }
    }

    /**
     * A nomination of one partition.
     *
     * @param epoch number of the reign to be
     * @param node the nominee
     */
    record Nomination(int partition, long epoch, int node) {}

    /**
     * A node has been elected and serves.
     *
     * @param logId random identity of the partition's log, a part of each JMSMessageID
     */
    record Leads(int partition, long epoch, int node, long logId) implements Fact {}

    // From cluster level 2

    /** The {@code host:port} of each additional listener of a node, by listener name. Replaces the earlier addresses. */
    record Listens(int node, Map<String, String> addresses) implements Fact {
        public Listens {
            addresses = Map.copyOf(addresses);
        }
    }

    /** Partitions were added or activated. No count decreases, and the hash modulus of the first such record stays. */
    record Grown(PartitionCounts counts) implements Fact {}

    /** Every partition is to have this many replicas. */
    record ReplicationFactor(int factor) implements Fact {}
}
