package io.corduroy.client.compression;

import jakarta.jms.JMSException;
import java.io.IOException;

/** A compression algorithm for bodies. The numbers are stored in messages and must not change. */
public enum Algorithm {
    /** LZ4: fast, and every client can read it. */
    LZ4(1) {
        @Override
        int compress(byte[] source, int start, int length, byte[] target, int targetStart) {
            return Lz4Block.compress(source, start, length, target, targetStart);
        }

        @Override
        void inflate(byte[] source, int length, byte[] target, int targetStart, int targetLength) throws IOException {
            Lz4Block.inflate(source, length, target, targetStart, targetLength);
        }
    },

    /** Zstandard: smaller and slower; needs an optional library. */
    ZSTD(2) {
        @Override
        int compress(byte[] source, int start, int length, byte[] target, int targetStart) {
            return ZstdFrame.compress(source, start, length, target, targetStart);
        }

        @Override
        void inflate(byte[] source, int length, byte[] target, int targetStart, int targetLength) throws IOException {
            ZstdFrame.inflate(source, length, target, targetStart, targetLength);
        }

        @Override
        public void requireLibrary() throws JMSException {
            try {
                ZstdFrame.load();
            } catch (LinkageError e) {
                JMSException missing = new JMSException(
                        "zstd needs a library that is not on the class path, or does not run on this system: add"
                                + " com.github.luben:zstd-jni, or let senders use compression=lz4",
                        "CONFIGURATION");
                missing.initCause(e);
                throw missing;
            }
        }
    };

    private final int number;

    Algorithm(int number) {
        this.number = number;
    }

    /** The value of a message's compression header field. */
    public int number() {
        return number;
    }

    /**
     * Finds an algorithm by its number and checks that it is available.
     *
     * @throws JMSException if it is unknown or its library is missing
     */
    public static Algorithm of(int number) throws JMSException {
        for (Algorithm each : values()) {
            if (each.number == number) {
                each.requireLibrary();
                return each;
            }
        }
        throw new JMSException("the body is compressed with algorithm " + number
                + ", which this client does not know; use a client as new as the sender's");
    }

    /**
     * Checks that the algorithm's library is available.
     *
     * @throws JMSException naming the missing dependency
     */
    public void requireLibrary() throws JMSException {}

    /**
     * Compresses up to 1 MiB.
     *
     * @return the end offset in the target, or -1 if the result does not fit
     */
    abstract int compress(byte[] source, int start, int length, byte[] target, int targetStart);

    /** Inflates the first {@code length} bytes of the source to exactly {@code targetLength} bytes. */
    abstract void inflate(byte[] source, int length, byte[] target, int targetStart, int targetLength)
            throws IOException;
}
