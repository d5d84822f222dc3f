package io.corduroy.client.engine;

import io.corduroy.protocol.destination.MetadataImage;
import java.util.List;
import java.util.Map;

/**
 * The latest restored or promoted history that clients have seen of each log. An earlier one gives the same sequences to
 * other messages. Logs that were never restored or promoted take no memory.
 */
public final class SeenHistories {
    static final String REFUSAL =
            "the server has an older history than one that this application has used: a promoted mirror or a restore has replaced it. To go back to it on purpose, restart the application";

    /** A log behind the addresses of one URL. With another URL, a program can still read an older copy. */
    public record Log(List<String> addresses, long logId) {}

    private final Map<Log, Long> epochs;

    /** Keeps the highest epochs in a map, which must be a concurrent one if engines on several threads share it. */
    public SeenHistories(Map<Log, Long> epochs) {
        this.epochs = epochs;
    }

    /** Remembers an image, and returns false if it is of an older history. */
    boolean admit(List<String> addresses, MetadataImage image) {
        for (MetadataImage.PartitionInfo info : image.partitions()) {
            // The logs of a split share their ID, and each has its own epochs.
            Log log = new Log(addresses, info.logId() ^ ((info.partition() - 1L) << Integer.SIZE));
            if (MetadataImage.compareHistory(info.epoch(), epochs.getOrDefault(log, 0L)) < 0) {
                return false;
            }
            if (info.logId() != 0 && MetadataImage.compareHistory(info.epoch(), 1) > 0) {
                epochs.merge(log, info.epoch(), Math::max);
            }
        }
        return true;
    }
}
