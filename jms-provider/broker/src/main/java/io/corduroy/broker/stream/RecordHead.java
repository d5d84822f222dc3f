package io.corduroy.broker.stream;

import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RecordType;
import java.nio.ByteBuffer;

/**
 * Finds the timestamp and the message in a record that has been applied, and so is known to be well formed. It skips
 * through the usual head, and leaves any other to {@link MessageRecord}.
 *
 * <pre>
 * MESSAGE flags destination producer sequence timestamp:z [transaction] [extras: GROUP only, group ID] message
 * </pre>
 */
final class RecordHead {
    private static final int HAS_TRANSACTION = 1 << 5;
    private static final int HAS_EXTRAS = 1 << 6;
    private static final int GROUP = 1 << 2;

    private final MessageRecord unusual = new MessageRecord();

    long timestampMs;
    int messageAt;

    void read(byte[] bytes, int start, int end, long baseTimestampMs) {
        if (bytes[start] != RecordType.MESSAGE || !readUsual(bytes, start, baseTimestampMs)) {
            unusual.read(ByteBuffer.wrap(bytes, start, end - start), baseTimestampMs);
            timestampMs = unusual.timestampMs();
            messageAt = unusual.message().position();
        }
    }

    private boolean readUsual(byte[] bytes, int start, long baseTimestampMs) {
        int flags = bytes[start + 1];
        int at = skip(bytes, skip(bytes, skip(bytes, start + 2)));
        long zigzag = varint(bytes, at);
        timestampMs = baseTimestampMs + (zigzag >>> 1 ^ -(zigzag & 1));
        at = skip(bytes, at);
        if ((flags & HAS_TRANSACTION) != 0) {
            at = skip(bytes, at);
        }
        if ((flags & HAS_EXTRAS) != 0) {
            if (bytes[at] != GROUP) {
                return false;
            }
            at = skip(bytes, at + 1) + (int) varint(bytes, at + 1);
        }
        messageAt = at;
        return true;
    }

    private static int skip(byte[] bytes, int varintAt) {
        int at = varintAt;
        while (bytes[at] < 0) {
            at++;
        }
        return at + 1;
    }

    private static long varint(byte[] bytes, int varintAt) {
        int at = varintAt;
        long value = bytes[at] & 0x7f;
        for (int shift = 7; bytes[at] < 0; shift += 7) {
            value |= (bytes[++at] & 0x7fL) << shift;
        }
        return value;
    }
}
