package io.corduroy.broker.record;

import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A record that acknowledges, releases, moves, removes or replays messages of a subscription.
 *
 * @param subscription ID of the subscription
 * @param argument by record type: the transaction, the due time, the reason or the kind of replay
 * @param target the queue that a move goes to, otherwise empty
 * @param ranges the messages
 */
public record SettlementRecord(long subscription, long argument, String target, List<LaneRange> ranges) {
    /** Whether {@link #read} reads records of a type. */
    public static boolean isSettlement(int type) {
        return type == RecordType.ACKNOWLEDGED
                || type == RecordType.RELEASED
                || type == RecordType.MOVED
                || type == RecordType.REMOVED
                || type == RecordType.REPLAY_ADVANCED;
    }

    /** Reads the fields that follow the type. */
    public static SettlementRecord read(int type, ByteBuffer body) {
        long first = Varints.get(body);
        long second = Varints.get(body);
        return type == RecordType.MOVED
                ? new SettlementRecord(second, first, NameFields.get(body).name(), RecordFields.ranges(body))
                : new SettlementRecord(first, second, "", RecordFields.ranges(body));
    }

    public boolean covers(int lane, long sequence) {
        return ranges.stream()
                .anyMatch(range ->
                        range.lane() == lane && range.firstSequence() <= sequence && sequence <= range.lastSequence());
    }
}
