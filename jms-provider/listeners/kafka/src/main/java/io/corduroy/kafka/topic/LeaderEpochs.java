package io.corduroy.kafka.topic;

import io.corduroy.protocol.destination.MetadataImage;

/**
 * The leader epoch of a topic's partitions: its destination ID plus the epochs of all log partitions. Clients ignore metadata
 * with a lower epoch than they have seen, and a re-created partition can lie on another log, so the epoch of one log would not do.
 */
public final class LeaderEpochs {

    /** Makes clients forget the epoch that they know. */
    public static final int NONE = -1;

    private LeaderEpochs() {}

    /** The current epoch of a topic with the given {@link Topic#firstEpoch}. */
    public static int of(MetadataImage image, int firstEpoch) {
        long sum = 0;
        for (MetadataImage.PartitionInfo log : image.partitions()) {
            sum += log.epoch();
        }
        return of(sum, firstEpoch);
    }

    static int of(long sumOfLogs, int firstEpoch) {
        long epoch = firstEpoch + sumOfLogs;
        return firstEpoch == NONE || epoch > Integer.MAX_VALUE ? NONE : (int) epoch;
    }
}
