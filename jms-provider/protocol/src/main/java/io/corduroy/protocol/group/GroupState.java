package io.corduroy.protocol.group;

/** The phase of a group. The ordinals are part of the protocol and the log. */
public enum GroupState {
    /** No members. */
    EMPTY("Empty"),
    /** Waiting for the members to join. */
    PREPARING_REBALANCE("PreparingRebalance"),
    /** Waiting for the group leader's assignment. */
    COMPLETING_REBALANCE("CompletingRebalance"),
    /** The assignment is recorded. */
    STABLE("Stable"),
    /** In the consumer protocol: the coordinator has yet to compute the target assignment. */
    ASSIGNING("Assigning"),
    /** In the consumer protocol: partitions are moving to their targets. */
    RECONCILING("Reconciling");

    private final String label;

    GroupState(String label) {
        this.label = label;
    }

    /** The name that Kafka shows. */
    public String label() {
        return label;
    }
}
