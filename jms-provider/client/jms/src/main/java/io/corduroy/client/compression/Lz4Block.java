package io.corduroy.client.compression;

import java.io.IOException;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;

/** Blocks of LZ4 (lz4_Block_format.md of github.com/lz4/lz4), using lz4-java. */
final class Lz4Block {

    // Pure Java: the native library causes a console warning from JDK 24 on, and is unpacked to a shared directory.
    private static final LZ4Compressor COMPRESSOR = LZ4Factory.safeInstance().fastCompressor();

    // The bounds-checking decompressor, because senders are untrusted.
    private static final LZ4SafeDecompressor DECOMPRESSOR =
            LZ4Factory.safeInstance().safeDecompressor();

    private Lz4Block() {}

    static int compress(byte[] source, int start, int length, byte[] target, int targetStart) {
        try {
            return targetStart
                    + COMPRESSOR.compress(source, start, length, target, targetStart, target.length - targetStart);
        } catch (LZ4Exception e) {
            return -1; // the target is too small
        }
    }

    static void inflate(byte[] source, int length, byte[] target, int targetStart, int targetLength)
            throws IOException {
        int inflated;
        try {
            inflated = DECOMPRESSOR.decompress(source, 0, length, target, targetStart, targetLength);
        } catch (LZ4Exception e) {
            throw new IOException("no LZ4 block of the length that it claims", e);
        }
        if (inflated != targetLength) {
            throw new IOException("an LZ4 block of " + inflated + " bytes claims " + targetLength);
        }
    }
}
