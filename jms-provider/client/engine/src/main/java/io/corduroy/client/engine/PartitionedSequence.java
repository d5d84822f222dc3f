package io.corduroy.client.engine;

import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Encodes the queue partition in a message's sequence. Each queue partition numbers its messages separately, but the engine's callers see
 * one consumer for all queue partitions.
 *
 * <pre>
 *   bits 62…55  number of the queue partition, 0 for an unpartitioned destination
 *   bits 54…0   sequence in the lane there
 * </pre>
 *
 * Only the engine's API uses this encoding; frames carry plain sequences.
 */
final class PartitionedSequence {

    private static final int SHIFT = 55;
    private static final long IN_LANE = (1L << SHIFT) - 1;

    private PartitionedSequence() {}

    static long of(int queuePartition, long sequence) {
        return ((long) queuePartition << SHIFT) | sequence;
    }

    /** The sequence in its lane. */
    static long inLane(long named) {
        return named & IN_LANE;
    }

    private static int queuePartitionOf(LaneRange named) {
        return (int) (named.firstSequence() >>> SHIFT);
    }

    /** The number of the queue partition that a message is from. */
    static int queuePartitionOf(long named) {
        return (int) (named >>> SHIFT);
    }

    /** Strips the queue partition from ranges of one queue partition. */
    static List<LaneRange> inLanes(List<LaneRange> named) {
        if (isFromHome(named)) {
            return named;
        }
        return named.stream().map(PartitionedSequence::inLane).toList();
    }

    private static LaneRange inLane(LaneRange named) {
        return new LaneRange(named.lane(), inLane(named.firstSequence()), inLane(named.lastSequence()));
    }

    /** Whether all ranges are from queue partition 0, the usual case. */
    static boolean isFromHome(List<LaneRange> named) {
        for (int i = 0; i < named.size(); i++) {
            if (queuePartitionOf(named.get(i)) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Groups ranges by queue partition and strips the queue partition from them. */
    static NavigableMap<Integer, List<LaneRange>> byQueuePartition(List<LaneRange> named) {
        NavigableMap<Integer, List<LaneRange>> queuePartitions = new TreeMap<>();
        for (LaneRange range : named) {
            queuePartitions
                    .computeIfAbsent(queuePartitionOf(range), queuePartition -> new ArrayList<>())
                    .add(inLane(range));
        }
        return queuePartitions;
    }
}
