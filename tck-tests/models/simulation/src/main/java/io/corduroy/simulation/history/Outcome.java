package io.corduroy.simulation.history;

/** How a send or a transaction ended, as its application knows it. */
public enum Outcome {
    /** Not ended yet. */
    PENDING,
    /** Confirmed: must take effect. */
    CONFIRMED,
    /** The outcome is unknown to the application. */
    UNKNOWN,
    /** Rejected or rolled back: must not take effect. */
    VOID
}
