package io.corduroy.client.large;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.PendingResponse;
import io.corduroy.client.message.LargeBody;
import io.corduroy.protocol.ErrorCode;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The transfer of one large body into memory or a file. It can be suspended and continued, by one thread at a time. */
public final class BodyDownload {

    /** Chunks requested ahead, to avoid a round trip per chunk. */
    private static final int CHUNKS_AHEAD = 4;

    private final ConnectionCore core;
    private final Delivery delivery;
    private final @Nullable ByteBuffer whole;
    private final @Nullable BodyFile file;
    private final ArrayDeque<PendingResponse<ByteBuffer>> pending = new ArrayDeque<>();
    private int nextChunk;

    /** How the caller waits for a chunk. */
    public interface ChunkWait {
        /** Returns the chunk, or empty to suspend the download. */
        Optional<ByteBuffer> await(PendingResponse<ByteBuffer> chunk) throws JMSException;
    }

    public BodyDownload(ConnectionCore core, Delivery delivery, boolean toFile) throws JMSException {
        this.core = core;
        this.delivery = delivery;
        this.whole = toFile ? null : bufferFor(delivery);
        this.file = toFile ? newFile() : null;
    }

    /** Whether a fetch failed because the consumer no longer holds the message, or a browsed message is gone. */
    public static boolean isLost(Throwable failure) {
        return failure instanceof JMSException e
                && ErrorCode.DELIVERY_UNKNOWN.name().equals(e.getErrorCode());
    }

    /** One buffer holds the message; the body is the last part of the encoding. */
    private static ByteBuffer bufferFor(Delivery delivery) throws JMSException {
        long length = delivery.message().remaining() + delivery.bodyBytes();
        if (length > Integer.MAX_VALUE - 16) {
            throw new JMSException(
                    "a body of " + delivery.bodyBytes() + " bytes does not fit into memory, and only"
                            + " bytes messages can be kept in a file",
                    "MESSAGE_TOO_LARGE");
        }
        return ByteBuffer.allocate((int) length).put(delivery.message().duplicate());
    }

    /**
     * The file is unlinked where the system allows it. It is freed when the body becomes unreachable or the process ends, not
     * when the consumer closes: a message stays readable after that (Jakarta Messaging 3.1, 6.1.8).
     */
    private static BodyFile newFile() throws JMSException {
        try {
            return BodyFile.create();
        } catch (IOException e) {
            throw JmsExceptions.withCause(
                    new JMSException("a large body cannot be kept in a temporary file in "
                            + System.getProperty("java.io.tmpdir") + ": " + e.getMessage()),
                    e);
        }
    }

    /** Whether it belongs to this very delivery; a redelivery of the message is another one. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isOf(Delivery other) {
        return delivery == other;
    }

    /** Continues the transfer; returns false if it was suspended. After an exception it cannot be continued. */
    public boolean proceed(ChunkWait wait) throws JMSException {
        try {
            return fetch(wait);
        } catch (IOException e) {
            discard();
            throw JmsExceptions.withCause(new JMSException("a large body cannot be written: " + e.getMessage()), e);
        } catch (JMSException | RuntimeException e) {
            discard();
            throw e;
        }
    }

    private boolean fetch(ChunkWait wait) throws JMSException, IOException {
        while (nextChunk < delivery.pieces() || !pending.isEmpty()) {
            while (nextChunk < delivery.pieces() && pending.size() < CHUNKS_AHEAD) {
                pending.add(ask(nextChunk++));
            }
            Optional<ByteBuffer> chunk = wait.await(pending.element());
            if (chunk.isEmpty()) {
                return false;
            }
            pending.remove();
            if (file != null) {
                file.append(chunk.get());
            } else {
                inMemory().put(chunk.get());
            }
        }
        if (file != null) {
            file.requireLength(delivery.bodyBytes());
        } else if (inMemory().hasRemaining()) {
            throw new JMSException(
                    "the body of a large message ends " + inMemory().remaining() + " bytes too early");
        }
        return true;
    }

    private PendingResponse<ByteBuffer> ask(int chunk) throws JMSException {
        return core.request((engine, reply) ->
                engine.fetchPiece(delivery.consumerId(), delivery.lane(), delivery.sequence(), chunk, reply));
    }

    private ByteBuffer inMemory() {
        return Objects.requireNonNull(whole);
    }

    /** The complete body, if it went to a file. */
    public Optional<LargeBody> file() {
        return Optional.ofNullable(file);
    }

    /** The complete message, if its body did not go to a file. */
    public ByteBuffer message() {
        return inMemory().duplicate().flip();
    }

    /** Frees the file of a body that will not be used. */
    public void discard() {
        if (file != null) {
            file.discard();
        }
    }
}
