package io.corduroy.simulation.records;

import java.util.List;

/**
 * The response to a read.
 *
 * @param epoch of the leader that responded
 * @param committed whether the isolation level was {@code read_committed}
 * @param from the requested offset
 * @param next where the reader continues; it has skipped the offsets below that have no entry
 * @param end the stable offset if {@code committed}, else the end offset
 */
public record Fetch(long epoch, boolean committed, long from, long next, long start, long end, List<Entry> entries) {

    /** A record and the offset it was returned with. */
    public record Entry(long offset, Write write) {}
}
