package io.corduroy.broker.storage;

/** The ways in which a mirror becomes a server. */
public enum PromotionKind {
    /** The logs have everything that the source told any client, so its clients may resume. */
    SWITCH,
    /** The source is lost, and is fenced if it returns. */
    DISASTER,
    /** The source goes on, and clients that reach this copy may return to it. */
    REHEARSAL
}
