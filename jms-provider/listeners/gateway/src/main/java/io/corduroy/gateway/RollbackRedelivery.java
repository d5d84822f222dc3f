package io.corduroy.gateway;

/** Who delivers a receiver's messages again after the rollback of their transaction. */
public enum RollbackRedelivery {
    /** The client keeps its copies, and holds the messages again. */
    BY_CLIENT,
    /** The client drops its copies, so the messages return to the broker as failed. */
    BY_BROKER
}
