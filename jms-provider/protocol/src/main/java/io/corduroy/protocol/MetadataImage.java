package io.corduroy.protocol;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * What every node and client knows of the cluster: which partitions there are, who leads them, and hence where a
 * destination lives. A single node is a cluster of one. Immutable; a later version replaces it whole.
 *
 * @param version grows with each change
 * @param partitions partitions 1 to n, in order
 * @param hashModulus the original partition count; names are hashed to partitions 1 to this, whatever was added later
 */
public record MetadataImage(long version, List<PartitionInfo> partitions, int hashModulus) {

    /**
     * One partition.
     *
     * @param partition number, 1 or more
     * @param leaderNode node that leads it, −1 if none is known
     * @param leaderAddress host:port to reach it by, empty if it is the link's own peer
     * @param epoch the leader's reign
     * @param logId random identity of the log, part of each JMSMessageID
     */
    public record PartitionInfo(int partition, int leaderNode, String leaderAddress, long epoch, long logId) {}

    /** Copies the list. */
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

    /** Whether partitions were added after the first start. */
    public boolean hasAddedPartitions() {
        return hashModulus < partitions.size();
    }

    /** The image for a client of a protocol version. Version 1 hashes by the length of the list, so it gets no added partitions. */
    public MetadataImage forVersion(int protocolVersion) {
        return protocolVersion >= ProtocolVersion.V2 || !hasAddedPartitions()
                ? this
                : new MetadataImage(version, partitions.subList(0, hashModulus));
    }

    /**
     * The partition that holds a destination. A stable hash of the name, so that no table of destinations has to be
     * agreed on before the first message: client and server compute the same. A queue and a topic of one name share
     * a partition.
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
     * All partitions that a destination lives on.
     *
     * @param wanted over how many it is to be spread, as its home says
     * @throws IllegalStateException if the image has no partitions
     */
    public Spread spreadOf(DestinationName destination, int wanted) {
        return Spread.of(partitionOf(destination), wanted, hashModulus);
    }

    /**
     * The same without an image, for who knows the number of partitions.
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
