package io.corduroy.client.large;

import io.corduroy.client.compression.CompressingStream;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.ConnectionCore.Limits;
import io.corduroy.client.message.CorduroyBytesMessage;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.send.SendWindow;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A large message to send.
 *
 * @param head the encoding without the body
 * @param rest the unsent part of a body in memory
 * @param stream the body, if it is not in memory
 */
public record ChunkedBody(
        ByteBuffer head, ByteBuffer rest, @Nullable InputStream stream, int chunkBytes) {
    /** Generous bound of the bytes that a frame and its log record add to a message. */
    private static final int FRAME_OVERHEAD_BYTES = 128 * 1024;

    /** Checks a message's size; null if it is sent whole. */
    public static @Nullable ChunkedBody of(CorduroyMessage message, ByteBuffer encoded, Limits limits)
            throws JMSException {
        requireFits(message.plainBytes(), limits);
        InputStream stream = message instanceof CorduroyBytesMessage bytes && bytes.hasStreamedBody()
                ? bytes.openStreamedBody()
                : null;
        return split(encoded, stream, limits);
    }

    /** The same for an encoded message with its body in memory. */
    public static @Nullable ChunkedBody of(ByteBuffer encoded, Limits limits) throws JMSException {
        requireFits(encoded.remaining(), limits);
        return split(encoded, null, limits);
    }

    private static @Nullable ChunkedBody split(ByteBuffer encoded, @Nullable InputStream stream, Limits limits)
            throws JMSException {
        int bodyBytes = stream != null || encoded.remaining() <= limits.wholeBytes() ? 0 : bodyBytes(encoded);
        boolean whole = stream == null && bodyBytes <= limits.wholeBytes();
        int headBytes = encoded.remaining() - (whole ? 0 : bodyBytes);
        if (headBytes > limits.maxFrameBytes() - FRAME_OVERHEAD_BYTES) {
            throw new JMSException(
                    "the headers and properties of the message make " + headBytes + " bytes that cannot be split into"
                            + " chunks, the broker takes frames of at most " + limits.maxFrameBytes()
                            + "; put large values into the body",
                    "MESSAGE_TOO_LARGE");
        }
        if (whole) {
            return null;
        }
        ByteBuffer body = encoded.slice(encoded.position() + headBytes, bodyBytes);
        return new ChunkedBody(encoded.slice(encoded.position(), headBytes), body, stream, limits.chunkBytes());
    }

    private static void requireFits(long bytes, Limits limits) throws JMSException {
        if (bytes > limits.maxMessageBytes()) {
            throw new JMSException(
                    "the message has " + bytes + " bytes, the broker takes at most " + limits.maxMessageBytes()
                            + "; raise its limit, or send less",
                    "MESSAGE_TOO_LARGE");
        }
    }

    private static int bodyBytes(ByteBuffer encoded) throws JMSException {
        try {
            return EncodedMessage.of(encoded).body().remaining();
        } catch (MalformedMessageException e) {
            throw JmsExceptions.withCause(
                    new JMSException("the message cannot be split into chunks: " + e.getMessage()), e);
        }
    }

    /**
     * Sends the chunks ahead of the message, under its sequence and with the send lock held, and returns their number. If this
     * fails partway, the broker discards the stored chunks at the next send.
     */
    public int send(
            ConnectionCore core,
            SendWindow window,
            int sessionId,
            int partition,
            long sequence,
            boolean persistent,
            long timeoutMs)
            throws JMSException {
        AtomicReference<@Nullable Failure> failure = new AtomicReference<>();
        int count = 0;
        long bytes = 0;
        for (ByteBuffer next = next(); next.hasRemaining(); next = next()) {
            ByteBuffer chunk = next;
            int number = count++;
            int length = chunk.remaining();
            bytes += length;
            long plainBytes = stream instanceof CompressingStream compressing ? compressing.plainBytes() : 0;
            requireFits(Math.max(bytes, plainBytes), core.limits());
            window.acquire(length, timeoutMs);
            Completion<Nothing> stored = Completion.<Nothing>of(done -> {}, why -> failure.compareAndSet(null, why))
                    .precededBy(() -> window.release(length));
            core.post(engine -> engine.sendChunk(sessionId, partition, sequence, number, persistent, chunk, stored));
            Failure failed = failure.get();
            if (failed != null) {
                throw JmsExceptions.of(failed);
            }
        }
        return count;
    }

    /** Empty after the last chunk. */
    public ByteBuffer next() throws JMSException {
        if (stream == null) {
            ByteBuffer chunk = rest.slice(rest.position(), Math.min(chunkBytes, rest.remaining()));
            rest.position(rest.position() + chunk.remaining());
            return chunk;
        }
        try {
            return ByteBuffer.wrap(stream.readNBytes(chunkBytes));
        } catch (IOException e) {
            throw JmsExceptions.withCause(
                    new JMSException("the stream with the body failed, nothing was sent: " + e.getMessage()), e);
        }
    }
}
