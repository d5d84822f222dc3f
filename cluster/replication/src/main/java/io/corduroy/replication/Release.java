package io.corduroy.replication;

/**
 * What the program of a node is, and what it understands. Nodes begin each link with it, and the cluster's facts say it of every node.
 *
 * @param product version of the program, for people
 * @param protocol versions of the frames between nodes; on a link the newest that both ends speak counts
 * @param levels of what the cluster writes, in logs and in notes that are passed on; the cluster is at one that all nodes can read
 */
public record Release(String product, VersionRange protocol, VersionRange levels) {

    /** Frames between nodes, see {@code io.corduroy.replication.wire}. */
    private static final VersionRange PROTOCOL = new VersionRange(1, 1);

    /** What came with which level is listed in {@code cluster/metadata/decisions/0003-rolling-upgrades.md}. */
    private static final VersionRange LEVELS = new VersionRange(1, 3);

    /** This program. */
    public static Release present(String product) {
        return new Release(product, PROTOCOL, LEVELS);
    }
}
