package io.corduroy.artemis;

import io.corduroy.artemis.message.Messages;
import io.corduroy.artemis.wire.WireMessage;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.transport.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The large messages that a socket's sessions are sending. While they take much memory, only the oldest gets more credit, so
 * that it can finish.
 */
final class Uploads {
    private final int maxMessageBytes;
    private final Set<Upload> open = new LinkedHashSet<>(0);
    private long totalBytes;

    /** One message. After a failure, its further chunks are discarded. */
    final class Upload {
        final WireMessage head;
        private final Runnable onRoom;
        private List<ByteBuffer> chunks = new ArrayList<>();
        private int bodyBytes;
        private long chargedBytes;
        private @Nullable Failure failure;

        private Upload(WireMessage head, Runnable onRoom) {
            this.head = head;
            this.onRoom = onRoom;
        }

        private void charge(long bytes) {
            totalBytes += bytes - chargedBytes;
            chargedBytes = bytes;
        }

        /** Keeps the chunk, and with it its packet. */
        void add(ByteBuffer chunk) {
            long heapBytes = WireMessage.heapBytesOf(chunk);
            if (failure != null) {
                return;
            } else if (chunk.remaining() > maxMessageBytes - bodyBytes) {
                failure = Failure.refused(ErrorCode.MESSAGE_TOO_LARGE, Messages.tooLarge(maxMessageBytes));
            } else if (totalBytes + heapBytes > 2L * maxMessageBytes) {
                failure = Failure.refused(
                        ErrorCode.RESOURCE_EXHAUSTED,
                        "message not sent: this connection sends too many large messages at once; do not set producerWindowSize to -1");
            }
            if (failure == null) {
                chunks.add(chunk);
                bodyBytes += chunk.remaining();
                charge(chargedBytes + heapBytes);
            } else {
                takeChunks();
                charge(head.heapBytes());
            }
        }

        private List<ByteBuffer> takeChunks() {
            List<ByteBuffer> taken = chunks;
            chunks = new ArrayList<>(0);
            return taken;
        }

        boolean mayGrow() {
            return totalBytes <= maxMessageBytes / 4 || open.iterator().next() == this;
        }

        /** Yields the whole message. */
        void end(Completion<WireMessage> completion) {
            discard();
            if (failure == null) {
                completion.onDone(head.withBody(takeChunks()));
            } else {
                completion.onFailed(failure);
            }
        }

        void discard() {
            if (open.remove(this)) {
                charge(0);
                List.copyOf(open).forEach(each -> each.onRoom.run());
            }
        }
    }

    Uploads(int maxMessageBytes) {
        this.maxMessageBytes = maxMessageBytes;
    }

    /** The action runs whenever another message has ended. */
    Upload begin(WireMessage head, Runnable onRoom) throws MalformedFrameException {
        int headBytes = head.heapBytes();
        if (!open.isEmpty() && totalBytes + headBytes > 3L * maxMessageBytes) {
            throw new MalformedFrameException("the unfinished large messages of this connection have too many bytes");
        }
        Upload upload = new Upload(head, onRoom);
        open.add(upload);
        upload.charge(headBytes);
        return upload;
    }

    long totalBytes() {
        return totalBytes;
    }

    void clear() {
        open.forEach(Upload::takeChunks);
        open.clear();
        totalBytes = 0;
    }
}
