package io.corduroy.broker.lane;

/**
 * The part of a lane that a rewind or fork has yet to visit.
 *
 * @param next the first sequence that was not visited
 * @param end exclusive
 * @param joinedAt where the subscription started before the replay. From {@code next} to here its bits mean nothing: they
 *     were never set, or belong to an earlier owner of its slot
 */
public record ReplayCursor(long next, long end, long joinedAt) {
    /** Nothing is left to visit. */
    public static final ReplayCursor NONE = new ReplayCursor(0, 0, 0);

    public boolean isActive() {
        return next < end;
    }

    boolean isUnmarked(long sequence) {
        return sequence < joinedAt && sequence >= next;
    }
}
