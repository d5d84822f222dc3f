package io.corduroy.client.compression;

/** Writes the chunks of a compressed body. The package documentation gives the format. */
final class CompressedBlock {
    static final int MAX_BYTES = 1 << 20;

    /** Maximum size of the two length fields. */
    static final int MAX_HEAD_BYTES = 6;

    private CompressedBlock() {}

    /**
     * Writes a chunk, compressed if that makes it smaller.
     *
     * @return the end offset in the target, or -1 if the chunk does not fit
     */
    static int write(Algorithm algorithm, byte[] source, int start, int length, byte[] target, int targetStart) {
        int numberBytes = length < 1 << 7 ? 1 : length < 1 << 14 ? 2 : 3;
        int content = targetStart + 2 * numberBytes;
        int end = content < target.length ? algorithm.compress(source, start, length, target, content) : -1;
        if (end < 0 || end - content >= length) {
            if (length > target.length - content) {
                return -1;
            }
            System.arraycopy(source, start, target, content, length);
            end = content + length;
        }
        writeNumber(length, numberBytes, target, targetStart);
        writeNumber(end - content, numberBytes, target, targetStart + numberBytes);
        return end;
    }

    /** Writes a varint of fixed width, because the stored length is known only after the content is written. */
    private static void writeNumber(int value, int numberBytes, byte[] target, int start) {
        int rest = value;
        for (int i = 0; i < numberBytes; i++) {
            target[start + i] = (byte) (i < numberBytes - 1 ? rest | 0x80 : rest);
            rest >>>= 7;
        }
    }
}
