package io.corduroy.cli.transfer;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.OverflowPolicy;
import io.corduroy.protocol.value.SettingText;
import jakarta.jms.JMSException;
import jakarta.jms.ResourceAllocationException;
import java.util.Map;
import java.util.OptionalLong;

/** What a queue with {@code overflow=drop-oldest} takes before it drops messages. A transfer stops there, as a move does. */
record RingRoom(DestinationName queue, long count, long bytes) {
    /** More than the log adds to a message. */
    static final int HEAD_BYTES = 128;

    /** Reads the room; any other destination has no end of it, and refuses or blocks a send itself. */
    static RingRoom of(AdminConnection connection, DestinationName target) throws JMSException {
        Map<String, String> row = target.kind().isQueue()
                ? connection
                        .administer(AdminVerb.QUEUE_STAT, Map.of("name", target.name()))
                        .get(0)
                : Map.of();
        if (!OverflowPolicy.DROP_OLDEST.key().equals(row.get("overflow"))) {
            return new RingRoom(target, Long.MAX_VALUE, Long.MAX_VALUE);
        }
        long messages = Long.parseLong(row.getOrDefault("messages", ""));
        long mostMessages = numberIn(row.getOrDefault("max-messages", "")).orElse(Long.MAX_VALUE);
        OptionalLong mostBytes = SettingText.parseSizeBytes(row.getOrDefault("max-bytes", ""));
        OptionalLong bytes = messages == 0 ? OptionalLong.of(0) : numberIn(row.getOrDefault("bytes", ""));
        return new RingRoom(
                target,
                mostMessages - messages,
                mostBytes.isEmpty() ? Long.MAX_VALUE : mostBytes.getAsLong() - bytes.orElse(mostBytes.getAsLong()));
    }

    private static OptionalLong numberIn(String text) {
        return text.matches("[0-9]+") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }

    /** Throws unless a batch fits. */
    void require(long batchCount, long batchBytes) throws JMSException {
        if (batchCount > count || batchBytes > bytes) {
            throw new ResourceAllocationException(
                    queue + " has no room within its " + (batchCount > count ? "max-messages" : "max-bytes")
                            + ", and overflow=drop-oldest would delete messages; consume some, or raise the limit");
        }
    }

    /** Whether to commit a batch, because the next message may not fit. */
    boolean isNearlyFilledBy(long batchCount, long batchBytes) {
        return batchCount >= count || batchBytes >= bytes / 2;
    }
}
