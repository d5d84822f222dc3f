package io.corduroy.gateway;

/** How a client settles a message. */
public enum Outcome {
    /** It is consumed. */
    ACCEPTED,
    /** The application has not seen it; its delivery count stays. */
    UNSEEN,
    /** It counts as delivered, but is neither delayed nor dead-lettered. */
    RETURNED,
    /** The destination's redelivery settings apply. */
    FAILED,
    /** It becomes a dead letter. */
    DEAD
}
