package io.corduroy.broker.schedule;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.schedule.DelayedMessage.Sender;
import io.corduroy.protocol.value.ClientInstanceId;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Immutable, encoded delayed messages. Each field is stored as its distance from the page's lowest value, in as few
 * bytes as the page needs, so a message takes about 10 bytes and can be read without decoding the others.
 *
 * <pre>
 * count
 * 11 times  lowest:z width:1        one for each component of DelayedMessage, in its order
 * count rows of 11 distances        little-endian, of those widths
 * senders { instance:8 8 clientId:s }   the sender field is 0 for none, else 1 + the offset in this table
 * </pre>
 *
 * <p>The expiration field holds the distance from the due time if the message expires, and the lane field holds
 * 2 * lane + expires.
 */
final class SchedulePage {
    private static final int DUE = 0;
    private static final int ORDINAL = 1;
    private static final int POSITION = 2;
    private static final int RECORD_INDEX = 3;
    private static final int RECORD_BYTES = 4;
    private static final int DESTINATION = 5;
    private static final int LANE = 6;
    private static final int EXPIRATION = 7;
    private static final int SUBSCRIPTIONS_BELOW = 8;
    private static final int TRANSIENT_ABOVE = 9;
    private static final int SENDER = 10;
    private static final int FIELDS = 11;

    private final byte[] bytes;
    private final int count;
    private final int rowsOffset;
    private final long[] lowest = new long[FIELDS];
    /** Where each field begins in a row; the last element is the length of a row. */
    private final int[] offsets = new int[FIELDS + 1];

    /** Copies an encoded page. */
    SchedulePage(ByteBuffer encoded) {
        bytes = new byte[encoded.remaining()];
        encoded.get(encoded.position(), bytes);
        ByteBuffer in = encoded();
        count = Varints.getInt(in);
        for (int field = 0; field < FIELDS; field++) {
            lowest[field] = Varints.getZigzag(in);
            offsets[field + 1] = offsets[field] + in.get();
        }
        rowsOffset = in.position();
    }

    static SchedulePage of(List<DelayedMessage> messages) {
        Map<Sender, Integer> senders = new LinkedHashMap<>();
        ByteBuffer table = senderTable(messages, senders);
        long[][] rows = new long[messages.size()][];
        for (int i = 0; i < rows.length; i++) {
            rows[i] = row(messages.get(i), senders);
        }
        ByteBuffer out = ByteBuffer.allocate((rows.length + 2) * FIELDS * Long.BYTES + table.remaining());
        Varints.put(out, rows.length);
        long[] lowest = new long[FIELDS];
        int[] widths = new int[FIELDS];
        for (int field = 0; field < FIELDS; field++) {
            long low = Long.MAX_VALUE;
            long high = Long.MIN_VALUE;
            for (long[] row : rows) {
                low = Math.min(low, row[field]);
                high = Math.max(high, row[field]);
            }
            lowest[field] = low;
            widths[field] = Long.BYTES - Long.numberOfLeadingZeros(high - low) / Byte.SIZE;
            Varints.putZigzag(out, low);
            out.put((byte) widths[field]);
        }
        for (long[] row : rows) {
            for (int field = 0; field < FIELDS; field++) {
                for (int i = 0; i < widths[field]; i++) {
                    out.put((byte) ((row[field] - lowest[field]) >>> (Byte.SIZE * i)));
                }
            }
        }
        return new SchedulePage(out.put(table).flip());
    }

    private static ByteBuffer senderTable(List<DelayedMessage> messages, Map<Sender, Integer> fieldValues) {
        int maxBytes = 0;
        for (DelayedMessage message : messages) {
            Sender sender = message.sender();
            if (sender != null && fieldValues.putIfAbsent(sender, 0) == null) {
                maxBytes += 2 * Long.BYTES
                        + Varints.MAX_BYTES
                        + 3 * sender.clientId().length();
            }
        }
        ByteBuffer table = ByteBuffer.allocate(maxBytes);
        for (Map.Entry<Sender, Integer> each : fieldValues.entrySet()) {
            Sender sender = each.getKey();
            each.setValue(1 + table.position());
            table.putLong(sender.instance().high()).putLong(sender.instance().low());
            Varints.putString(table, sender.clientId());
        }
        return table.flip();
    }

    private static long[] row(DelayedMessage message, Map<Sender, Integer> senders) {
        boolean expires = message.expirationMs() != 0;
        return new long[] {
            message.dueMs(),
            message.ordinal(),
            message.position(),
            message.recordIndex(),
            message.recordBytes(),
            message.destination(),
            2L * message.lane() + (expires ? 1 : 0),
            expires ? message.expirationMs() - message.dueMs() : 0,
            message.subscriptionsBelow(),
            message.transientAbove(),
            senders.getOrDefault(message.sender(), 0)
        };
    }

    /** Decodes a message; if the page was restored, the non-durable subscriptions it was meant for are gone. */
    DelayedMessage get(int row, boolean restored) {
        long dueMs = field(row, DUE);
        int lane = (int) field(row, LANE);
        return new DelayedMessage(
                dueMs,
                field(row, ORDINAL),
                field(row, POSITION),
                (int) field(row, RECORD_INDEX),
                (int) field(row, RECORD_BYTES),
                (int) field(row, DESTINATION),
                lane >>> 1,
                (lane & 1) == 0 ? 0 : dueMs + field(row, EXPIRATION),
                (int) field(row, SUBSCRIPTIONS_BELOW),
                restored ? 0 : (int) field(row, TRANSIENT_ABOVE),
                sender((int) field(row, SENDER)));
    }

    private long field(int row, int field) {
        int start = rowsOffset + row * offsets[FIELDS];
        long distance = 0;
        for (int at = start + offsets[field + 1] - 1; at >= start + offsets[field]; at--) {
            distance = (distance << Byte.SIZE) | (bytes[at] & 0xFF);
        }
        return lowest[field] + distance;
    }

    private @Nullable Sender sender(int value) {
        if (value == 0) {
            return null;
        }
        ByteBuffer in = encoded().position(rowsOffset + count * offsets[FIELDS] + value - 1);
        return new Sender(new ClientInstanceId(in.getLong(), in.getLong()), Varints.getString(in));
    }

    int count() {
        return count;
    }

    ByteBuffer encoded() {
        return ByteBuffer.wrap(bytes);
    }

    long footprintBytes() {
        return 220L + bytes.length;
    }
}
