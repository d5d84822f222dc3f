package io.corduroy.server.health;

/**
 * Says that a node is cut off from its cluster, so that what it knows may be out of date.
 *
 * @param kind {@link ProblemKind#NO_QUORUM} or {@link ProblemKind#NODE_REMOVED}
 * @param ageMs how old the node's knowledge is
 * @param detail the cause and the age, for an operator
 */
public record IsolationNotice(ProblemKind kind, long ageMs, String detail) {
    /** The beginning of the detail without a quorum. */
    public static final String NO_QUORUM = "this node has no quorum";
    /** The beginning of the detail on a removed node. */
    public static final String REMOVED = "this node was removed from the cluster";

    public boolean isRemoved() {
        return kind == ProblemKind.NODE_REMOVED;
    }

    /** The error for a request that needs the cluster. */
    public String refusal() {
        return detail + ". It cannot serve this request. " + kind.remedy();
    }
}
