package io.corduroy.client.compression;

import io.corduroy.protocol.message.MessageFields;
import jakarta.jms.JMSException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A producer's compression settings.
 *
 * @param algorithm null for no compression
 * @param minBytes shorter bodies are not compressed; 1 or more
 */
public record BodyCompression(@Nullable Algorithm algorithm, int minBytes) {
    /** No compression. */
    public static final BodyCompression NONE = new BodyCompression(null, 1);

    /**
     * Checks that the algorithm's library is available.
     *
     * @throws JMSException naming the missing dependency
     */
    public void requireLibrary() throws JMSException {
        if (algorithm != null) {
            algorithm.requireLibrary();
        }
    }

    /**
     * Compresses a message's body if it is long enough and shrinks.
     *
     * @return the bytes saved; 0 if the body is unchanged
     */
    public int apply(MessageFields fields) {
        if (algorithm == null) {
            return 0;
        }
        int length = 0;
        for (ByteBuffer part : fields.body()) {
            length = Math.addExact(length, part.remaining());
        }
        if (length < minBytes) {
            return 0;
        }
        byte[] target = new byte[length - 1];
        int end = compress(algorithm, inOneArray(fields.body(), length), length, target);
        if (end < 0) {
            return 0;
        }
        fields.body(fields.bodyType(), ByteBuffer.wrap(target, 0, end)).compression(algorithm.number());
        return length - end;
    }

    private static int compress(Algorithm algorithm, ByteBuffer plain, int length, byte[] target) {
        int end = 0;
        for (int at = 0; at < length && end >= 0; at += CompressedBlock.MAX_BYTES) {
            int chunk = Math.min(CompressedBlock.MAX_BYTES, length - at);
            end = CompressedBlock.write(
                    algorithm, plain.array(), plain.arrayOffset() + plain.position() + at, chunk, target, end);
        }
        return end;
    }

    private static ByteBuffer inOneArray(List<ByteBuffer> parts, int length) {
        if (parts.size() == 1 && parts.get(0).hasArray()) {
            return parts.get(0);
        }
        ByteBuffer joined = ByteBuffer.allocate(length);
        parts.forEach(part -> joined.put(part.duplicate()));
        return joined.flip();
    }

    /** Compresses a stream, whatever its length. */
    public InputStream stream(InputStream plain) {
        return algorithm == null ? plain : new CompressingStream(algorithm, plain);
    }

    /** The compression header field for a body from {@link #stream}. */
    public int number() {
        return algorithm == null ? 0 : algorithm.number();
    }
}
