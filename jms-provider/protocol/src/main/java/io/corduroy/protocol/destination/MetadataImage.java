package io.corduroy.protocol.destination;

import io.corduroy.protocol.DestinationName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The cluster metadata that nodes and clients use for routing: the partitions and their leaders. A standalone node is a
 * cluster of one. Immutable; a later version replaces the whole image.
 *
 * @param version increases with each change
 * @param partitions partitions 1 to n, in order
 * @param hashModulus the original partition count; names hash to partitions 1 to this, even after growth
 */
public record MetadataImage(long version, List<PartitionInfo> partitions, int hashModulus) {

    /**
     * The epochs that every log skips at a restore or a promotion. Kafka clients ignore leaders of lower epochs than they
     * have seen, which includes those of the lost end of the log.
     */
    public static final int SKIPPED_EPOCHS = 10_000;

    /** Skipped instead after a power loss and in a rehearsal: clients must not take either for a later history. */
    public static final int FEW_SKIPPED_EPOCHS = 100;

    /**
     * One partition.
     *
     * @param partition number, 1 or more
     * @param leaderNode node that leads it, −1 if none is known
     * @param leaderAddress the leader's host:port, empty if it is the link's peer
     * @param epoch the leader epoch
     * @param logId random identity of the log, part of each JMSMessageID
     */
    public record PartitionInfo(int partition, int leaderNode, String leaderAddress, long epoch, long logId) {}

    public MetadataImage {
        partitions = List.copyOf(partitions);
        if (hashModulus < Math.min(1, partitions.size()) || hashModulus > partitions.size()) {
            throw new IllegalArgumentException(
                    "hash modulus " + hashModulus + " with " + partitions.size() + " partitions");
        }
    }

    /** An image without added partitions. */
    public MetadataImage(long version, List<PartitionInfo> partitions) {
        this(version, partitions, partitions.size());
    }

    /**
     * Tells a mirror that has taken over from its source, by the epochs that it has skipped.
     *
     * @return positive if this image is of such a later site, negative if the other is, and otherwise 0
     */
    public int compareSite(MetadataImage other) {
        return compareHistory(highestEpoch(), other.highestEpoch());
    }

    /**
     * Orders two copies of a log by the restores and promotions that their epochs show.
     *
     * @return positive if the first has the later history, negative if the second has, and 0 if neither has or an epoch is 0
     */
    public static int compareHistory(long epoch, long otherEpoch) {
        long gap = epoch - otherEpoch;
        return epoch > 0 && otherEpoch > 0 && Math.abs(gap) > SKIPPED_EPOCHS / 2 ? Long.signum(gap) : 0;
    }

    /** Whether this image has a later history of the same logs. */
    public boolean supersedes(MetadataImage other) {
        return IntStream.range(0, Math.min(partitions.size(), other.partitions.size()))
                .anyMatch(index -> {
                    PartitionInfo own = partitions.get(index);
                    PartitionInfo its = other.partitions.get(index);
                    return own.logId != 0 && own.logId == its.logId && compareHistory(own.epoch, its.epoch) > 0;
                });
    }

    private long highestEpoch() {
        return partitions.stream().mapToLong(PartitionInfo::epoch).max().orElse(0);
    }

    /** Whether partitions were added after the first start. */
    public boolean hasAddedPartitions() {
        return hashModulus < partitions.size();
    }

    /**
     * The partition that holds a destination. Client and server compute the same stable hash of the name, so routing
     * needs no table of destinations. A queue and a topic of the same name share a partition.
     *
     * @param destination any destination
     * @return its partition's number
     * @throws IllegalStateException if the image has no partitions
     */
    public int partitionOf(DestinationName destination) {
        if (partitions.isEmpty()) {
            throw new IllegalStateException("metadata image " + version + " has no partitions");
        }
        int pinned = destination.pinnedPartition();
        if (pinned > hashModulus && pinned <= partitions.size()) {
            return pinned;
        }
        return partitions.get(partitionOf(destination, hashModulus) - 1).partition();
    }

    /**
     * The partition that a destination's name hashes to.
     *
     * @param destination any destination
     * @param partitionCount the hash modulus, 1 or more
     * @return 1 to partitionCount
     */
    public static int partitionOf(DestinationName destination, int partitionCount) {
        CRC32C hash = new CRC32C();
        hash.update(destination.name().getBytes(StandardCharsets.UTF_8));
        return 1 + (int) (hash.getValue() % partitionCount);
    }
}
