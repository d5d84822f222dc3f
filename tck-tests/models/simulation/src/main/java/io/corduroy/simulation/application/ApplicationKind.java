package io.corduroy.simulation.application;

/** The kind of an application. */
enum ApplicationKind {
    /** Uses acknowledgments or local transactions. */
    ORDINARY,
    /** Uses XA transactions. */
    GLOBAL,
    /** Has the durable subscriptions of an {@link Audience}. */
    AUDIENCE,
    /** Reads streams by offset. */
    READER,
    /** Decides other applications' XA branches heuristically. */
    OPERATOR
}
