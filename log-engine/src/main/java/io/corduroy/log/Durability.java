package io.corduroy.log;

/** What must happen before a record's batch counts as flushed. */
public enum Durability {
    /** Fsynced: the record survives a power loss. */
    FSYNCED,
    /** Written to the page cache: the record survives only a process crash. */
    WRITTEN
}
