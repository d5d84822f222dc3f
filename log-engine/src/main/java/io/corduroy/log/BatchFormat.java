package io.corduroy.log;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** The batch layout from the package documentation: header access, validation and varints. */
final class BatchFormat {
    static final int HEADER_BYTES = 40;
    static final int LENGTH_OFFSET = 4;
    static final int POSITION_OFFSET = 24;
    static final byte VERSION = 1;
    static final byte FLAG_FSYNCED = 1;
    /** Records for which the batch has no bytes left are empty, like the one before them. */
    static final byte FLAG_EMPTY_TAIL = 2;

    private static final byte KNOWN_FLAGS = FLAG_FSYNCED | FLAG_EMPTY_TAIL;
    static final int MAX_RECORDS = 0xFFFF;
    /** Upper bound under any configuration. Limits the allocation that a corrupt length can cause. */
    static final int MAX_BATCH_BYTES = 32 << 20;

    static final String FOUND_ZEROS = "zeros";
    static final String FOUND_END_OF_FILE = "the end of the file";

    private static final long UNKNOWN_FSYNCED = 0xFFFF_FFFFL;
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private BatchFormat() {}

    static void writeHeader(
            byte[] batch,
            int lengthBytes,
            byte flags,
            int recordCount,
            long epoch,
            long position,
            long fsyncedPosition,
            long baseTimestampMs) {
        INT.set(batch, LENGTH_OFFSET, lengthBytes);
        batch[8] = VERSION;
        batch[9] = flags;
        batch[10] = (byte) (recordCount >>> 8);
        batch[11] = (byte) recordCount;
        INT.set(batch, 12, (int) Math.min(position - fsyncedPosition, UNKNOWN_FSYNCED));
        LONG.set(batch, 16, epoch);
        LONG.set(batch, POSITION_OFFSET, position);
        LONG.set(batch, 32, baseTimestampMs);
        INT.set(batch, 0, crc(batch, 0, lengthBytes));
    }

    static int length(byte[] bytes, int offset) {
        return (int) INT.get(bytes, offset + LENGTH_OFFSET);
    }

    static int recordCount(byte[] bytes, int offset) {
        return ((bytes[offset + 10] & 0xFF) << 8) | (bytes[offset + 11] & 0xFF);
    }

    static int recordCount(ByteBuffer batch) {
        return batch.getChar(10);
    }

    static byte flags(byte[] bytes, int offset) {
        return bytes[offset + 9];
    }

    static long epoch(byte[] bytes, int offset) {
        return (long) LONG.get(bytes, offset + 16);
    }

    static long position(byte[] bytes, int offset) {
        return (long) LONG.get(bytes, offset + POSITION_OFFSET);
    }

    static long baseTimestampMs(byte[] bytes, int offset) {
        return (long) LONG.get(bytes, offset + 32);
    }

    /** The fsynced position when the batch was sealed, or 0 if unknown. */
    static long fsyncedPosition(byte[] bytes, int offset) {
        long delta = (int) INT.get(bytes, offset + 12) & 0xFFFF_FFFFL;
        return delta == UNKNOWN_FSYNCED ? 0 : position(bytes, offset) - delta;
    }

    /**
     * Validates only the header.
     *
     * @param expectedPosition log position of these bytes
     * @param limitBytes bytes from the offset to the end of the file
     * @return the length of the batch, which is within the limit
     */
    static int checkHeader(byte[] bytes, int offset, long limitBytes, long expectedPosition) throws BadBatch {
        int length = length(bytes, offset);
        if (length == 0 && INT.get(bytes, offset).equals(0)) {
            throw new BadBatch(FOUND_ZEROS, "a batch");
        }
        if (length < HEADER_BYTES || length > MAX_BATCH_BYTES || length > limitBytes) {
            throw new BadBatch(
                    "batch length " + (length & 0xFFFF_FFFFL),
                    "a length from " + HEADER_BYTES + " to " + Math.min(limitBytes, MAX_BATCH_BYTES));
        }
        if (position(bytes, offset) != expectedPosition) {
            throw new BadBatch("a batch of position " + position(bytes, offset), "one of position " + expectedPosition);
        }
        return length;
    }

    /** Validates a batch after {@link #checkHeader}. The CRC comes first, since the other fields depend on it. */
    static void checkBody(byte[] bytes, int offset, int length) throws BadBatch {
        int stored = (int) INT.get(bytes, offset);
        int computed = crc(bytes, offset, length);
        if (stored != computed) {
            throw new BadBatch(
                    "batch CRC " + Integer.toHexString(stored),
                    Integer.toHexString(computed) + " as computed from its bytes");
        }
        if (bytes[offset + 8] != VERSION) {
            throw BadBatch.ofLaterVersion("batch format version " + (bytes[offset + 8] & 0xFF), "version " + VERSION);
        }
        if ((flags(bytes, offset) & ~KNOWN_FLAGS) != 0) {
            throw BadBatch.ofLaterVersion("batch flags " + (flags(bytes, offset) & 0xFF), "0 to " + KNOWN_FLAGS);
        }
    }

    static void checkEpoch(byte[] bytes, int offset, long leastEpoch) throws BadBatch {
        long epoch = epoch(bytes, offset);
        if (epoch < leastEpoch) {
            throw new BadBatch("a batch of epoch " + epoch, "epoch " + leastEpoch + " or later");
        }
    }

    /** Whether a buffer begins with a whole, undamaged batch of this format and position. */
    static boolean isIntact(ByteBuffer bytes, long position) {
        int length = bytes.limit() < HEADER_BYTES ? 0 : bytes.getInt(LENGTH_OFFSET);
        if (length < HEADER_BYTES || length > bytes.limit() || bytes.getLong(POSITION_OFFSET) != position) {
            return false;
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(LENGTH_OFFSET, length - LENGTH_OFFSET));
        return bytes.getInt(0) == (int) crc.getValue() && bytes.get(8) == VERSION && (bytes.get(9) & ~KNOWN_FLAGS) == 0;
    }

    /** Returns the offset of each record's length prefix within a validated batch. */
    static int[] recordOffsets(byte[] bytes, int offset, int length) throws BadBatch {
        int[] offsets = new int[recordCount(bytes, offset)];
        int at = offset + HEADER_BYTES;
        int end = offset + length;
        for (int i = 0; i < offsets.length; i++) {
            if (at == end && i > 0 && hasEmptyTail(bytes, offset) && bytes[offset + offsets[i - 1]] == 0) {
                Arrays.fill(offsets, i, offsets.length, offsets[i - 1]);
                break;
            }
            offsets[i] = at - offset;
            at = skipRecord(bytes, at, end, i);
        }
        for (; at < end; at++) {
            if (bytes[at] != 0) {
                throw new BadBatch("bytes after the last of " + offsets.length + " records", "the end of the batch");
            }
        }
        return offsets;
    }

    private static boolean hasEmptyTail(byte[] bytes, int offset) {
        return (flags(bytes, offset) & FLAG_EMPTY_TAIL) != 0;
    }

    private static int skipRecord(byte[] bytes, int from, int end, int index) throws BadBatch {
        long length = 0;
        int at = from;
        for (int shift = 0; shift < 35 && at < end; shift += 7) {
            byte b = bytes[at++];
            length |= (b & 0x7FL) << shift;
            if (b >= 0) {
                if (length > end - at) {
                    break;
                }
                return at + (int) length;
            }
        }
        throw new BadBatch("record " + index + " running past the end of its batch", "a record within it");
    }

    static int varintBytes(int value) {
        return value < 1 << 7 ? 1 : value < 1 << 14 ? 2 : value < 1 << 21 ? 3 : value < 1 << 28 ? 4 : 5;
    }

    /** Returns the offset after the varint. */
    static int putVarint(byte[] bytes, int offset, int value) {
        int at = offset;
        int rest = value;
        while (rest >= 0x80) {
            bytes[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[at++] = (byte) rest;
        return at;
    }

    static int getVarint(byte[] bytes, int offset) {
        int value = 0;
        int at = offset;
        for (int shift = 0; ; shift += 7) {
            byte b = bytes[at++];
            value |= (b & 0x7F) << shift;
            if (b >= 0) {
                return value;
            }
        }
    }

    private static int crc(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset + LENGTH_OFFSET, length - LENGTH_OFFSET);
        return (int) crc.getValue();
    }
}
