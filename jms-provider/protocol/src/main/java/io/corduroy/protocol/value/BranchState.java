package io.corduroy.protocol.value;

/** The state of an XA branch on its coordinating partition. The ordinals are part of the protocol and the log. */
public enum BranchState {
    /** Never seen, rolled back before the prepare, or decided and since forgotten. */
    UNKNOWN(false, false),
    /** Durably waiting for the transaction manager's decision. */
    PREPARED(false, false),
    /** Decided by the transaction manager. */
    COMMITTED(true, false),
    /** Decided by the transaction manager. */
    ROLLED_BACK(false, false),
    /** Decided by an operator; kept until the transaction manager calls forget. */
    HEURISTICALLY_COMMITTED(true, true),
    /** Decided by an operator; kept until the transaction manager calls forget. */
    HEURISTICALLY_ROLLED_BACK(false, true);

    private final boolean committed;
    private final boolean heuristic;

    BranchState(boolean committed, boolean heuristic) {
        this.committed = committed;
        this.heuristic = heuristic;
    }

    /** The state that results from a decision. */
    public static BranchState decided(boolean commit, boolean byOperator) {
        if (byOperator) {
            return commit ? HEURISTICALLY_COMMITTED : HEURISTICALLY_ROLLED_BACK;
        }
        return commit ? COMMITTED : ROLLED_BACK;
    }

    /** Whether the branch's work took effect. */
    public boolean isCommitted() {
        return committed;
    }

    /** Whether an operator decided the outcome. */
    public boolean isHeuristic() {
        return heuristic;
    }
}
