package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.replication.Release;
import io.corduroy.replication.VersionRange;
import io.corduroy.replication.wire.PeerFrame.Hello;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides from a peer's {@link Hello} whether to accept it: members of this cluster are accepted, and so are new nodes
 * that belong to no other cluster. Thread-safe.
 */
final class PeerAdmission {
    /** The rejection text for a decommissioned node. It is part of the protocol: the node compares it. */
    static final String HAS_LEFT =
            "it has left the cluster and can be shut down; after a restart it joins as a new node";

    private static final String DUPLICATE_ID = "duplicate node.id: ";

    private final Hello own;
    private volatile ClusterImage image = ClusterImage.EMPTY;

    // Guarded by this.
    /** The accepted peers, by incoming link. */
    private final Map<Object, Hello> admitted = new HashMap<>();

    /**
     * @param own this node's handshake at startup
     */
    PeerAdmission(Hello own) {
        this.own = own;
    }

    void onImage(ClusterImage newer) {
        image = newer;
    }

    /** This node's current handshake. */
    Hello hello() {
        return new Hello(
                own.release(),
                image.releases().level(),
                own.cluster(),
                own.node(),
                own.partitions(),
                own.incarnation(),
                own.address(),
                image.id());
    }

    /**
     * Accepts or rejects a peer. Called for each Hello on a link.
     *
     * @return the reason for a rejection; empty if the peer is accepted
     */
    synchronized Optional<String> admit(Object link, Hello other) {
        Optional<String> objection = rejection(other);
        if (objection.isEmpty()) {
            admitted.put(link, other);
        } else {
            admitted.remove(link);
        }
        return objection;
    }

    /** Whether the node that was accepted on a link has since been decommissioned. */
    boolean hasLeft(Object link, int node) {
        return image.left().containsKey(node)
                && admitted(link).filter(this::hasLeft).isPresent();
    }

    private synchronized Optional<Hello> admitted(Object link) {
        return Optional.ofNullable(admitted.get(link));
    }

    private boolean hasLeft(Hello other) {
        return Objects.equals(image.left().get(other.node()), other.incarnation());
    }

    /** Forgets a closed link. */
    synchronized void onLinkClosed(Object link) {
        admitted.remove(link);
    }

    /** Whether the peer's cluster has taken the place of this node's, through a recovery, a split or a restore. */
    boolean isSuccessor(Hello other) {
        return other.cluster().equals(own.cluster()) && supersedes(other.clusterId(), image.id());
    }

    /** Whether this node's cluster has taken the place of the peer's. */
    boolean isSuccessorOf(Hello other) {
        return other.cluster().equals(own.cluster()) && supersedes(image.id(), other.clusterId());
    }

    private static boolean supersedes(long id, long former) {
        return ClusterImage.isSuccessor(id, former) || ClusterImage.hasReplaced(id, former);
    }

    private Optional<String> rejection(Hello other) {
        if (!other.cluster().equals(own.cluster())) {
            return Optional.of("it belongs to cluster \"" + other.cluster() + "\", this node to \"" + own.cluster()
                    + "\": see cluster.name");
        }
        if (isSuccessor(other)) { // the peer logs this, and may have the only replica
            return Optional.of("node " + own.node()
                    + " has the obsolete data of a former cluster, and stops; keep the data of node " + other.node());
        }
        if (ClusterImage.hasReplaced(image.id(), other.clusterId())) {
            return Optional.of(
                    "its cluster was replaced after a split or a restore: its data is obsolete; start it with an empty directory");
        }
        if (other.partitions() != own.partitions() && other.clusterId() != 0) {
            // After a split the peer may have the only replica, and this node the wrong directory or setting.
            return Optional.of("node " + other.node() + " has " + other.partitions() + " partitions, but node "
                    + own.node() + " has " + own.partitions() + ". Keep the directory that has the current data, such"
                    + " as the result of a split, and give the other node an empty one and the same node.partitions");
        }
        if (other.partitions() != own.partitions()) {
            return Optional.of("it has " + other.partitions() + " partitions, this cluster " + own.partitions()
                    + ": start it with an empty directory and node.partitions=" + own.partitions());
        }
        if (ClusterImage.isSuccessor(image.id(), other.clusterId())) {
            return Optional.of("the cluster was recovered without it (\"corduroy cluster recover\"): its data is"
                    + " obsolete; start it with an empty directory");
        }
        if (other.clusterId() != 0 && image.id() != 0 && other.clusterId() != image.id()) {
            return Optional.of("it belongs to another cluster of the same name: if its data is not needed, start it"
                    + " with an empty directory");
        }
        Optional<String> misfit = incompatibility(other);
        if (misfit.isPresent()) {
            return misfit;
        }
        if (hasLeft(other)) {
            return Optional.of(HAS_LEFT);
        }
        return other.node() == own.node() ? duplicateId(other, own) : duplicateId(other);
    }

    /**
     * Why an outgoing link is unusable; empty if it reached the expected node and that node is compatible. Messages for
     * one node's replica must never reach another's.
     */
    Optional<String> incompatibility(int wanted, Hello other) {
        return other.node() == wanted
                ? incompatibility(other)
                : Optional.of("node " + other.node()
                        + " responds at that address: check cluster.nodes here, and node.id and cluster.nodes there,"
                        + " unless a DNS record is about to change");
    }

    /** The address that a connected peer advertises, if it differs from the address that this node dials. */
    synchronized Optional<String> otherAdvertisedAddress(int node, String lookedForAt) {
        return admitted.values().stream()
                .filter(known -> known.node() == node)
                .map(Hello::address)
                .filter(address -> !address.isEmpty() && !address.equals(lookedForAt))
                .findFirst();
    }

    /** Why this node and a peer are incompatible; empty if they are compatible. Both ends produce the same text. */
    Optional<String> incompatibility(Hello other) {
        VersionRange ours = own.release().protocol();
        VersionRange theirs = other.release().protocol();
        if (ours.common(theirs).isEmpty()) {
            boolean isOlder = theirs.newest() < ours.oldest();
            Hello older = isOlder ? other : own;
            Hello newer = isOlder ? own : other;
            return Optional.of(runs(older) + " and speaks peer protocol "
                    + older.release().protocol() + ", and " + runs(newer) + " and speaks "
                    + newer.release().protocol() + ": upgrade node " + older.node()
                    + " first, to a release that speaks "
                    + newer.release().protocol().oldest());
        }
        int level = Math.max(image.releases().level(), other.level());
        return unreadable(other, level).or(() -> unreadable(own, level)).or(() -> needsStop(other, level));
    }

    /**
     * Why this node cannot join an older peer in a rolling restart. Below the floor it would serve nothing, or end the
     * peer's way back by raising the level. Level 0 may be that of a new cluster, which begins at the floor or above.
     */
    private Optional<String> needsStop(Hello other, int level) {
        int newest = other.release().levels().newest();
        if (newest > Release.LEVEL_FLOOR || (level == 0 ? newest : level) >= Release.LEVEL_FLOOR) {
            return Optional.empty();
        }
        return Optional.of(runs(other) + ", and " + runs(own) + ", which needs cluster level " + Release.LEVEL_FLOOR
                + ": stop all nodes, then start them all with " + own.release().product()
                + ". To upgrade without a stop, first restart the nodes one by one with 0." + Release.LEVEL_FLOOR
                + ".0 and run \"corduroy cluster upgrade\"");
    }

    /** Why a node cannot read what the cluster writes. */
    private static Optional<String> unreadable(Hello node, int level) {
        VersionRange levels = node.release().levels();
        if (level == 0 || levels.includes(level)) {
            return Optional.empty();
        }
        String records = runs(node) + " and reads level " + levels + ", and the cluster writes level " + level;
        return Optional.of(
                levels.newest() < level
                        ? records + " since its upgrade: upgrade node " + node.node() + ", too"
                        : records
                                + ": upgrade the cluster first, with releases in between and \"corduroy cluster upgrade\"");
    }

    private static String runs(Hello node) {
        return "node " + node.node() + " runs " + node.release().product();
    }

    /** The protocol version for a link with a compatible node. */
    int protocolWith(Hello other) {
        return own.release().protocol().common(other.release().protocol()).orElseThrow();
    }

    private Optional<String> duplicateId(Hello other) {
        return admitted.values().stream()
                .filter(known -> known.node() == other.node())
                .flatMap(known -> duplicateId(other, known).stream())
                .findFirst();
    }

    /** Detects two live processes with the same node ID. */
    private static Optional<String> duplicateId(Hello other, Hello known) {
        return known.incarnation() == other.incarnation()
                ? Optional.empty()
                : Optional.of(DUPLICATE_ID + "node " + other.node() + " is already running at " + known.address()
                        + "; give each node its own node.id");
    }

    /** Whether another node's refusal says that this node's id is in use. */
    static boolean isDuplicateId(String refusal) {
        return refusal.startsWith(DUPLICATE_ID);
    }
}
