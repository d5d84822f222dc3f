package io.corduroy.protocol;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The partitions that a destination lives on: the one that its name falls on, which is its home and knows its settings, and, of a
 * queue that is spread, those that follow it. Each has a <em>share</em> of the messages. Computed, not agreed on, so that everybody
 * has the same.
 *
 * @param partitions home first; at least one
 */
public record Spread(List<Integer> partitions) {

    /** Over how many a destination can be spread. */
    public static final int MOST = 64;

    /** Copies the list. */
    public Spread {
        partitions = List.copyOf(partitions);
        if (partitions.isEmpty()) {
            throw new IllegalArgumentException("a destination requires at least one partition");
        }
    }

    /**
     * Where a destination is.
     *
     * @param home number of its first partition, from 1
     * @param wanted over how many it is to be spread; where there are fewer, over those
     * @param partitionCount how many there are
     */
    public static Spread of(int home, int wanted, int partitionCount) {
        List<Integer> partitions = new ArrayList<>();
        for (int i = 0; i < Math.max(1, Math.min(wanted, partitionCount)); i++) {
            partitions.add(1 + (home - 1 + i) % partitionCount);
        }
        return new Spread(partitions);
    }

    /** On how many partitions it is. */
    public int size() {
        return partitions.size();
    }

    /** The partition with the messages of a group (JMSXGroupID), whoever sends them. */
    public int partitionOfGroup(String groupId) {
        CRC32C hash = new CRC32C();
        hash.update(groupId.getBytes(StandardCharsets.UTF_8));
        return partitionOfTurn(hash.getValue());
    }

    /** The partition whose turn it is when all have one after the other. */
    public int partitionOfTurn(long turn) {
        return partitions.get((int) Math.floorMod(turn, (long) partitions.size()));
    }
}
