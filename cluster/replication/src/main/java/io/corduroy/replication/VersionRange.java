package io.corduroy.replication;

import java.util.OptionalInt;

/**
 * An inclusive range of supported versions.
 *
 * @param oldest 0 or more
 * @param newest at least {@code oldest}
 */
public record VersionRange(int oldest, int newest) {
    /** Rejects an empty range. */
    public VersionRange {
        if (oldest < 0 || newest < oldest) {
            throw new IllegalArgumentException("invalid version range " + oldest + " to " + newest);
        }
    }

    /** Whether the version is in the range. */
    public boolean includes(int version) {
        return oldest <= version && version <= newest;
    }

    /** The newest version in both ranges; empty if there is none. */
    public OptionalInt common(VersionRange other) {
        int version = Math.min(newest, other.newest);
        return version >= Math.max(oldest, other.oldest) ? OptionalInt.of(version) : OptionalInt.empty();
    }

    @Override
    public String toString() {
        return oldest == newest ? Integer.toString(newest) : oldest + " to " + newest;
    }
}
