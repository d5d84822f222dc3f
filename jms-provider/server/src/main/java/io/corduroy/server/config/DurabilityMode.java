package io.corduroy.server.config;

/** When a send, an acknowledgment or a commit is confirmed. */
public enum DurabilityMode {
    /** After fsync: survives a power loss. */
    FSYNC,
    /** When a majority of replicas have it in memory: on a single node like {@link #OS}. */
    REPLICATED,
    /** After the write to the page cache: survives a process crash, not a power loss. */
    OS
}
