package io.corduroy.broker.state;

/** Counts what is still needed of a log, by the position of the batch. */
public interface Liveness {
    /** One more record is needed. */
    void addLive(long batchPosition);

    /** One record is not needed any more. */
    void removeLive(long batchPosition);

    /** Releases so many records between two batches, inclusive; returns false if they must be released batch by batch. */
    default boolean removeLive(long lowestPosition, long highestPosition, long count) {
        for (long left = count; left > 0 && lowestPosition == highestPosition; left--) {
            removeLive(lowestPosition);
        }
        return lowestPosition == highestPosition;
    }
}
