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

/** Decompresses the batches of one request, which share a limit. */
final class Decompression {

    private static final long SNAPPY_STREAM_MAGIC = 0x82534e4150505900L;
    private static final int SNAPPY_STREAM_HEADER_BYTES = 16;

    private final int maxBytes;
    private int remainingBytes;

    Decompression(int maxBytes) {
        this.maxBytes = maxBytes;
        this.remainingBytes = maxBytes;
    }

    ByteBuffer apply(CompressionType type, ByteBuffer compressed) throws IOException {
        if (type == CompressionType.NONE) {
            return compressed;
        }
        int limit = remainingBytes;
        remainingBytes = 0; // a batch that fails may have cost all of it
        if (limit == 0 || (type == CompressionType.SNAPPY && snappyBytes(compressed.slice()) > limit)) {
            throw tooLarge();
        }
        try (InputStream in = Compression.of(type)
                .build()
                .wrapForInput(compressed, RecordBatch.MAGIC_VALUE_V2, BufferSupplier.NO_CACHING)) {
            byte[] plain = in.readNBytes(limit + 1);
            if (plain.length > limit) {
                throw tooLarge();
            }
            remainingBytes = limit - plain.length;
            return ByteBuffer.wrap(plain);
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

    private ApiException tooLarge() {
        return Errors.MESSAGE_TOO_LARGE.exception("the request decompresses to more than " + maxBytes
                + " bytes; lower batch.size or raise kafka.max-request-size");
    }
}
