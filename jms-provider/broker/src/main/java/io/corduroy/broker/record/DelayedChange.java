package io.corduroy.broker.record;

import io.corduroy.protocol.DestinationName;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A {@link RecordType#DELAYED_CHANGED} record. Applying it skips each message that is no longer delayed in the queue or has been
 * relocated.
 *
 * @param queue or the topic of the subscription
 * @param target present only for a move
 * @param subscription a topic's durable subscription; 0 for a queue
 */
public record DelayedChange(
        int queue, Action action, Optional<DestinationName> target, List<Entry> entries, int subscription) {
    private static final int MAX_ENTRY_BYTES = 1 + 2 * Varints.MAX_BYTES;

    /** What happens to the messages. The ordinal is stored. */
    public enum Action {
        DELETE,
        DELIVER,
        MOVE
    }

    /**
     * Names a message in the same way on every replica.
     *
     * @param dueMs 0 for a message in a redelivery delay
     * @param item the sequence of such a message, otherwise the address of its record
     */
    public record Entry(int lane, long dueMs, long item) {
        public boolean isRedelivery() {
            return dueMs == 0;
        }
    }

    /** How many entries fit into a record, whatever the target. */
    public static int maxEntries(int recordBytes) {
        return Math.max(1, (recordBytes - headBytes()) / MAX_ENTRY_BYTES);
    }

    private static int headBytes() {
        return 64 + 3 * DestinationName.MAX_NAME_LENGTH;
    }

    @SuppressWarnings("EnumOrdinal") // the ordinal is the stored value
    public ByteBuffer encode() {
        ByteBuffer out = ByteBuffer.allocate(headBytes() + entries.size() * MAX_ENTRY_BYTES);
        out.put((byte) RecordType.DELAYED_CHANGED);
        Varints.put(out, queue);
        Varints.put(out, action.ordinal());
        target.ifPresent(name -> NameFields.put(out, name));
        Varints.put(out, entries.size());
        Entry last = new Entry(0, 0, 0);
        for (Entry each : entries) {
            Varints.put(out, each.lane);
            Varints.putZigzag(out, each.dueMs - last.dueMs);
            Varints.putZigzag(out, each.item - last.item);
            last = each;
        }
        if (subscription != 0) {
            Varints.put(out, subscription);
        }
        return out.flip();
    }

    /** Reads what follows the type. */
    public static DelayedChange read(ByteBuffer in) {
        int queue = Varints.getInt(in);
        Action action = switch (Varints.getInt(in)) {
            case 0 -> Action.DELETE;
            case 1 -> Action.DELIVER;
            case 2 -> Action.MOVE;
            default -> throw new MalformedRecordException("an unknown action on delayed messages");
        };
        Optional<DestinationName> target = action == Action.MOVE ? Optional.of(NameFields.get(in)) : Optional.empty();
        List<Entry> entries = new ArrayList<>();
        Entry last = new Entry(0, 0, 0);
        for (int left = Varints.getInt(in); left > 0; left--) {
            last = new Entry(
                    RecordFields.lane(in), last.dueMs + Varints.getZigzag(in), last.item + Varints.getZigzag(in));
            entries.add(last);
        }
        return new DelayedChange(queue, action, target, entries, in.hasRemaining() ? Varints.getInt(in) : 0);
    }
}
