package io.corduroy.load;

import java.nio.ByteBuffer;

/**
 * The header at the start of every message body.
 *
 * <pre>
 *   u32 producer   u64 number, from 0 without gaps   u64 due time, in ns   padding
 * </pre>
 *
 * @param dueNs the send time by this machine's clock; at a fixed rate the scheduled time, so that a provider's pause
 *     counts for every message it delays (coordinated omission)
 */
public record Letter(int producer, long number, long dueNs) {

    /** The minimum body size. */
    public static final int HEADER_BYTES = 20;

    /** A body of that many bytes. */
    public byte[] body(int bytes) {
        byte[] body = new byte[bytes];
        ByteBuffer.wrap(body).putInt(producer).putLong(number).putLong(dueNs);
        return body;
    }

    /** Reads the beginning of a body. */
    public static Letter of(byte[] body) {
        ByteBuffer in = ByteBuffer.wrap(body);
        return new Letter(in.getInt(), in.getLong(), in.getLong());
    }
}
