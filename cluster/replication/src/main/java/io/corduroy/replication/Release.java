package io.corduroy.replication;

/**
 * A node's software version and the formats it supports. It is sent in the link handshake and stored in the cluster's
 * metadata.
 *
 * @param product product version, for display
 * @param protocol supported peer protocol versions; a link uses the newest that both ends support
 * @param levels supported cluster levels, which cover logs and forwarded notes; the cluster uses one that all nodes
 *     support
 */
public record Release(String product, VersionRange protocol, VersionRange levels) {

    /**
     * The lowest cluster level at which this release leads log partitions: that of its predecessor. It still reads all
     * lower levels, and its controller raises them to this one.
     */
    public static final int LEVEL_FLOOR = 8;

    /** Frames between nodes, see {@code io.corduroy.replication.wire}. */
    private static final VersionRange PROTOCOL = new VersionRange(1, 1);

    /** {@code cluster/metadata/decisions/0003-rolling-upgrades.md} lists what each level added. */
    private static final VersionRange LEVELS = new VersionRange(1, 9);

    /** The running release. */
    public static Release present(String product) {
        return new Release(product, PROTOCOL, LEVELS);
    }
}
