package io.corduroy.client.large;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.PendingResponse;
import io.corduroy.client.message.LargeBody;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The transfer of one large body into memory or a file. It can be suspended and continued, by one thread at a time. */
public final class BodyDownload {

    /** A body that has found no room is refused for this long. */
    public static final long RETRY_MS = 5_000;

    static final int MAX_BUFFER_BYTES = Integer.MAX_VALUE - 16;

    private static final BodySpace SPACE = BodySpace.OF_PROCESS;

    /** Chunks requested ahead, to avoid a round trip per chunk. */
    private static final int CHUNKS_AHEAD = 4;

    private final ConnectionCore core;
    private final Delivery delivery;
    private @Nullable ByteBuffer whole;
    private @Nullable BodyFile file;
    private final ArrayDeque<PendingResponse<ByteBuffer>> pending = new ArrayDeque<>();
    private int nextChunk;

    /** How the caller waits for a chunk. */
    public interface ChunkWait {
        /** Returns the chunk, or empty to suspend the download. */
        Optional<ByteBuffer> await(PendingResponse<ByteBuffer> chunk) throws JMSException;
    }

    /**
     * Makes room for the body. This and {@link #proceed} throw a {@linkplain JmsExceptions#isStorageFailure storage failure} if there is none.
     *
     * @param toFile whether to prefer a file to the heap
     */
    public BodyDownload(ConnectionCore core, Delivery delivery, boolean toFile) throws JMSException {
        this.core = core;
        this.delivery = delivery;
        SPACE.requireNotRefused(messageBytes(), toFile);
        if (toFile) {
            openFile();
        } else {
            openBuffer();
        }
    }

    /** Whether a fetch failed because the consumer no longer holds the message, or a browsed message is gone. */
    public static boolean isLost(Throwable failure) {
        return failure instanceof JMSException e
                && ErrorCode.DELIVERY_UNKNOWN.name().equals(e.getErrorCode());
    }

    /** One buffer holds the message; the body is the last part of the encoding. */
    private long messageBytes() {
        return delivery.message().remaining() + delivery.bodyBytes();
    }

    private void openBuffer() throws JMSException {
        if (messageBytes() > MAX_BUFFER_BYTES) {
            throw new JMSException(
                    "a body of " + delivery.bodyBytes() + " bytes does not fit into memory, and only"
                            + " bytes messages can be kept in a file",
                    "MESSAGE_TOO_LARGE");
        }
        whole = SPACE.newBuffer((int) messageBytes()).put(delivery.message().duplicate());
    }

    private void openFile() throws JMSException {
        try {
            file = SPACE.newFile(delivery.bodyBytes());
        } catch (IOException e) {
            openBufferInstead(e);
        }
    }

    private void openBufferInstead(IOException why) throws JMSException {
        whole = SPACE.newBufferInstead(messageBytes(), why)
                .put(delivery.message().duplicate());
    }

    private void append(ByteBuffer chunk) throws JMSException {
        if (file != null) {
            try {
                file.append(chunk);
                return;
            } catch (IOException e) {
                moveToHeap(file, e);
            }
        }
        inMemory().put(chunk);
    }

    private void moveToHeap(BodyFile failed, IOException why) throws JMSException {
        openBufferInstead(why);
        ByteBuffer buffer = inMemory();
        try (InputStream written = failed.open()) {
            int count = written.readNBytes(
                    buffer.array(), buffer.arrayOffset() + buffer.position(), (int) failed.lengthBytes());
            buffer.position(buffer.position() + count);
        } catch (IOException e) {
            throw JmsExceptions.ofStorage("the temporary file of a large body cannot be read: " + e, e);
        }
        discard();
        file = null;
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
            throw JmsExceptions.withCause(new JMSException("a large message is incomplete: " + e.getMessage()), e);
        } catch (JMSException | RuntimeException e) {
            discard();
            throw e;
        }
    }

    private boolean fetch(ChunkWait wait) throws JMSException, IOException {
        while (nextChunk < delivery.chunks() || !pending.isEmpty()) {
            while (nextChunk < delivery.chunks() && pending.size() < CHUNKS_AHEAD) {
                pending.add(ask(nextChunk++));
            }
            Optional<ByteBuffer> chunk = wait.await(pending.element());
            if (chunk.isEmpty()) {
                return false;
            }
            pending.remove();
            append(chunk.get());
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
                engine.fetchChunk(delivery.consumerId(), delivery.lane(), delivery.sequence(), chunk, reply));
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
