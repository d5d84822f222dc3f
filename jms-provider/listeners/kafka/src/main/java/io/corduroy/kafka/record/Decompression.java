package io.corduroy.kafka.record;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/** Decompresses batches, each within a limit. */
record Decompression(int maxBytes, int maxBatchBytes) {

    private static final long SNAPPY_STREAM_MAGIC = 0x82534e4150505900L;
    private static final int SNAPPY_STREAM_HEADER_BYTES = 16;

    /** Null if the records have more than {@code allowedBytes}, but may still be within the limits. */
    @Nullable
    ByteBuffer apply(CompressionType type, ByteBuffer compressed, int allowedBytes) throws IOException {
        boolean plain = type == CompressionType.NONE;

        int limit = plain ? maxBatchBytes : Math.min(maxBytes, maxBatchBytes);
        int readBytes = Math.min(limit, allowedBytes);

        ByteBuffer records = plain ? compressed : decompress(type, compressed, readBytes);
        if (records != null && records.remaining() <= readBytes) {

            return records;
        }
        if (readBytes == limit) {
            throw limit == maxBatchBytes ? batchTooLarge() : tooLarge();
        }

        return null;
    }

    /** Beyond the limit it stops, and returns null or one byte more. */
    private static @Nullable ByteBuffer decompress(CompressionType type, ByteBuffer compressed, int limit)
            throws IOException {
        if (limit == 0 || (type == CompressionType.SNAPPY && snappyBytes(compressed.slice()) > limit)) {
            return null;
        }
        try (InputStream in = Compression.of(type)
                .build()
                .wrapForInput(compressed, RecordBatch.MAGIC_VALUE_V2, BufferSupplier.NO_CACHING)) {
            return ByteBuffer.wrap(in.readNBytes(limit + 1));
        } catch (LinkageError e) {
            throw Errors.UNSUPPORTED_COMPRESSION_TYPE.exception(
                    "the server cannot load its " + type + " library: " + e);
        }
    }

    /** The library allocates whatever a block declares. The Java client sends a stream of blocks, librdkafka a single one. */
    private static long snappyBytes(ByteBuffer in) {
        if (!isAtSnappyHeader(in)) {
            return Integer.toUnsignedLong(ByteUtils.readUnsignedVarint(in));
        }
        long total = 0;
        while (in.hasRemaining()) {
            int length = SNAPPY_STREAM_HEADER_BYTES;
            if (!isAtSnappyHeader(in)) {
                length = in.getInt();
                total += Integer.toUnsignedLong(ByteUtils.readUnsignedVarint(in.slice(in.position(), length)));
            }
            in.position(in.position() + length);
        }
        return total;
    }

    private static boolean isAtSnappyHeader(ByteBuffer in) {
        return in.remaining() >= SNAPPY_STREAM_HEADER_BYTES && in.getLong(in.position()) == SNAPPY_STREAM_MAGIC;
    }

    ApiException batchTooLarge() {
        return Errors.MESSAGE_TOO_LARGE.exception(
                "a batch is limited to " + maxBatchBytes + " uncompressed bytes; lower batch.size");
    }

    private ApiException tooLarge() {
        return Errors.MESSAGE_TOO_LARGE.exception("a batch decompresses to more than " + maxBytes
                + " bytes; lower batch.size or raise kafka.max-request-size");
    }
}
