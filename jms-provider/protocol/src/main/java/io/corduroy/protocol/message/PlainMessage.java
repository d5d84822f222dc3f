package io.corduroy.protocol.message;

/**
 * Locates the parts of the simplest messages without allocating: uncompressed bytes or text with no header field but
 * JMSXGroupID. {@link EncodedMessage} reads all others. Not thread-safe.
 */
@SuppressWarnings("EnumOrdinal") // ordinals are part of the encoding
public final class PlainMessage {
    private static final int BYTES = BodyType.BYTES.ordinal();
    private static final int TEXT = BodyType.TEXT.ordinal();

    private int groupIdAt;
    private int groupIdBytes;
    private int bodyAt;

    /** A view of no message yet. */
    public PlainMessage() {}

    /** Moves to the message in a part of an array. False if it is not plain, is malformed, or has a group ID of 16 KiB. */
    public boolean wrap(byte[] bytes, int at, int lengthBytes) {
        int first = lengthBytes == 0 ? 0 : bytes[at];
        int form = first & 0x7f;
        if (form != BYTES && form != TEXT) {
            return false;
        }
        if (first >= 0) {
            groupIdBytes = -1;
            bodyAt = at + 1;
            return true;
        }
        return lengthBytes > 2
                && bytes[at + 1] == HeaderFlags.GROUP_ID >>> 7
                && readGroupId(bytes, at + 2, at + lengthBytes);
    }

    private boolean readGroupId(byte[] bytes, int from, int end) {
        int at = from;
        int length = bytes[at++];
        if (length < 0) {
            if (at == end || bytes[at] <= 0) {
                return false;
            }
            length = (length & 0x7f) | bytes[at++] << 7;
        }
        groupIdAt = at;
        groupIdBytes = length;
        bodyAt = at + length;
        return length <= end - at;
    }

    /** The index in the array at which JMSXGroupID begins. */
    public int groupIdAt() {
        return groupIdAt;
    }

    /** The length of JMSXGroupID; -1 if there is none. */
    public int groupIdBytes() {
        return groupIdBytes;
    }

    /** The index in the array at which the body begins. It ends with the message. */
    public int bodyAt() {
        return bodyAt;
    }
}
