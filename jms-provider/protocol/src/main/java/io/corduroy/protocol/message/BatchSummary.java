package io.corduroy.protocol.message;

import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * What the broker checks of a Kafka batch whose records all map to {@linkplain PlainMessage plain messages}. The listener has
 * validated them, so a broker that stores the batch whole needs no pass over them.
 *
 * @param messageBytes the length of the {@link MessageBatch} that they map to
 * @param keyedCount how many have a key, which is their group ID
 * @param keyBytes the total length of the keys, which are ASCII
 * @param longestBytes the highest {@link #chargedBytes} of a message
 * @param lowestTimestampMs among those that have a timestamp; -1 if none has
 * @param messages converts the records, on any thread
 */
public record BatchSummary(
        int count,
        int messageBytes,
        int keyedCount,
        int keyBytes,
        int longestBytes,
        long lowestTimestampMs,
        long highestTimestampMs,
        Supplier<ByteBuffer> messages) {

    /** What messages count for in size limits: the head of a log record repeats the group ID. */
    public static int chargedBytes(int messageBytes, int groupIdChars) {
        return messageBytes + 3 * groupIdChars;
    }
}
