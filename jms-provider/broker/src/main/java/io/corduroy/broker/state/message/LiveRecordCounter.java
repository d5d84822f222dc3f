package io.corduroy.broker.state.message;

/** Counts the live records of a log, by batch position. */
public interface LiveRecordCounter {
    void addLive(long batchPosition);

    /** Counts several records of one batch. */
    default void addLive(long batchPosition, int count) {
        for (int i = 0; i < count; i++) {
            addLive(batchPosition);
        }
    }

    void removeLive(long batchPosition);

    /** Releases {@code count} records between two batches, inclusive; false if they must be released per batch. */
    default boolean removeLive(long lowestPosition, long highestPosition, long count) {
        for (long left = count; left > 0 && lowestPosition == highestPosition; left--) {
            removeLive(lowestPosition);
        }
        return lowestPosition == highestPosition;
    }
}
