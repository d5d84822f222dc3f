package io.corduroy.replication;

import java.util.OptionalInt;

/**
 * Versions that a program understands, all from the oldest to the newest.
 *
 * @param oldest 0 or more
 * @param newest inside the range
 */
public record VersionRange(int oldest, int newest) {
    /** Refuses a range that has nothing in it. */
    public VersionRange {
        if (oldest < 0 || newest < oldest) {
            throw new IllegalArgumentException("invalid version range " + oldest + " to " + newest);
        }
    }

    /** Whether a version is understood. */
    public boolean includes(int version) {
        return oldest <= version && version <= newest;
    }

    /** The newest that both understand; empty if there is none. */
    public OptionalInt common(VersionRange other) {
        int version = Math.min(newest, other.newest);
        return version >= Math.max(oldest, other.oldest) ? OptionalInt.of(version) : OptionalInt.empty();
    }

    /** For people. */
    @Override
    public String toString() {
        return oldest == newest ? Integer.toString(newest) : oldest + " to " + newest;
    }
}
