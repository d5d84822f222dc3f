package io.corduroy.server.metrics;

import java.util.Locale;

/** What a partition can wait for on the path of a message. */
public enum StallStage {
    /** A pause of the garbage collector. */
    COLLECTION,
    /** One turn of an event loop, or the wait for the loop after an fsync. */
    EVENT_LOOP,
    /** A write and its fsync. */
    FSYNC,
    /** An fsync while the node prepares or deletes segments. */
    SEGMENT_PREPARATION,
    /** An fsync while the node writes a checkpoint. */
    CHECKPOINT,
    /** The leader's wait for a quorum after its own fsync. */
    REPLICATION;

    /** As a label of a metric. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
