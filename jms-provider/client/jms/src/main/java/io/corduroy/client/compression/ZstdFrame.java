package io.corduroy.client.compression;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.io.IOException;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Zstandard frames (RFC 8878), using zstd-jni. Only this class refers to that library, which keeps it optional. */
final class ZstdFrame {

    /** Level 3 does not compress JSON orders any better. */
    private static final int LEVEL = 1;

    // Creating a context costs several times as much as a small message. The pools grow to the peak thread count.
    private static final ConcurrentLinkedQueue<ZstdCompressCtx> COMPRESSING = new ConcurrentLinkedQueue<>();
    private static final ConcurrentLinkedQueue<ZstdDecompressCtx> INFLATING = new ConcurrentLinkedQueue<>();

    private ZstdFrame() {}

    /**
     * Loads the library and its native code.
     *
     * @throws LinkageError if either is missing; it can be thrown while this class loads, so the caller catches it
     */
    static void load() {
        Zstd.maxCompressionLevel();
    }

    static int compress(byte[] source, int start, int length, byte[] target, int targetStart) {
        ZstdCompressCtx polled = COMPRESSING.poll();
        ZstdCompressCtx context = polled != null
                ? polled
                : new ZstdCompressCtx().setLevel(LEVEL).setContentSize(false).setChecksum(false);
        try {
            return targetStart
                    + context.compressByteArray(
                            target, targetStart, target.length - targetStart, source, start, length);
        } catch (ZstdException e) {
            return -1; // the target is too small
        } finally {
            COMPRESSING.add(context);
        }
    }

    static void inflate(byte[] source, int length, byte[] target, int targetStart, int targetLength)
            throws IOException {
        ZstdDecompressCtx polled = INFLATING.poll();
        ZstdDecompressCtx context = polled != null ? polled : new ZstdDecompressCtx();
        try {
            int inflated = context.decompressByteArray(target, targetStart, targetLength, source, 0, length);
            if (inflated != targetLength) {
                throw new IOException("a Zstandard frame of " + inflated + " bytes claims " + targetLength);
            }
        } catch (ZstdException e) {
            throw new IOException("no Zstandard frame of the length that it claims: " + e.getMessage(), e);
        } finally {
            INFLATING.add(context);
        }
    }
}
