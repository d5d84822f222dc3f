package io.corduroy.client.engine;

/** The result of a request that returns no value. */
public enum Nothing {
    /** The only value. */
    NOTHING
}
