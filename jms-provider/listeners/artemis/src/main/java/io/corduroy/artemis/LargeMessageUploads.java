package io.corduroy.artemis;

import io.corduroy.artemis.message.CoreMessageConverter;
import io.corduroy.artemis.wire.CoreWireMessage;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.codec.MalformedFrameException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The large messages that a socket's sessions are sending. Credit cannot bound their memory: each session sends a chunk before it
 * asks, and a client does not say that it has abandoned a message. So they move to the {@link LargeBodySpool} when they take much memory, or
 * pause.
 */
final class LargeMessageUploads {
    /** Twice this is less than the time after which the gateway closes a socket that stalls with memory. */
    private static final int PAUSE_MS = 1_000;

    private static final int TURN_MS = 20;

    private final UploadTurns turns = new UploadTurns();
    private final CoreSocket socket;
    private final LargeBodySpool spool;
    private final int maxMessageBytes;
    private final Set<Upload> open = new LinkedHashSet<>(0);
    private long totalBytes;
    private boolean watches;
    private boolean watchesTurns;

    /** One message. After a failure, its further chunks are discarded. */
    final class Upload {
        final CoreWireMessage head;
        private final LargeBodySpool.Part spooled = spool.newPart();

        /** What follows the spooled bytes. */
        private final ArrayDeque<ByteBuffer> chunks = new ArrayDeque<>(2);

        private int bodyBytes;
        private long chargedBytes;
        private boolean hasGrown;
        private boolean isWhole;
        private @Nullable Failure failure;

        private Upload(CoreWireMessage head) {
            this.head = head;
        }

        private void charge(long bytes) {
            totalBytes += bytes;
            chargedBytes += bytes;
        }

        /** Runs its session's request for credit in its turn. */
        void inTurn(Runnable request) {
            turns.request(this, request);
            watchTurns();
        }

        /** Keeps the chunk, and with it its packet. */
        void add(ByteBuffer chunk, boolean last) {
            turns.endTurn(this);
            if (failure != null) {
                return;
            } else if (chunk.remaining() > maxMessageBytes - bodyBytes) {
                fail(Failure.refused(ErrorCode.MESSAGE_TOO_LARGE, CoreMessageConverter.tooLarge(maxMessageBytes)));
                return;
            }
            chunks.add(chunk);
            bodyBytes += chunk.remaining();
            charge(CoreWireMessage.heapBytesOf(chunk));
            hasGrown = true;
            isWhole = last;
            if (!last && totalBytes > maxMessageBytes / 4) {
                spill();
            }
            watch();
        }

        /** Without a spool, the heap takes two of the largest messages. */
        private void spill() {
            try {
                while (!chunks.isEmpty()) {
                    spooled.append(chunks.element());
                    charge(-CoreWireMessage.heapBytesOf(chunks.remove()));
                }
            } catch (IOException e) {
                socket.warn("a large message stays in the heap", String.valueOf(e.getMessage()));
                if (totalBytes > 2L * maxMessageBytes) {
                    fail(failureOf(e));
                }
            }
        }

        void fail(Failure why) {
            failure = why;
            chunks.clear();
            spooled.free();
            charge(head.heapBytes() - chargedBytes);
        }

        /** Yields the whole message. A spooled one first waits for memory, and the socket's further input with it. */
        void end(Completion<CoreWireMessage> completion) {
            if (failure != null) {
                discard();
                completion.onFailed(failure);
            } else if (spooled.size() == 0) {
                load(completion);
            } else {
                charge(spooled.size());
                socket.whenUnfinishedFits(() -> load(completion));
            }
        }

        private void load(Completion<CoreWireMessage> completion) {
            List<ByteBuffer> parts = new ArrayList<>(chunks);
            try {
                if (spooled.size() > 0) {
                    parts.add(0, spooled.read(0, spooled.size()));
                }
            } catch (IOException e) {
                discard();
                completion.onFailed(failureOf(e));
                return;
            }
            discard();
            completion.onDone(head.withBody(parts));
        }

        void discard() {
            open.remove(this);
            turns.remove(this);
            chunks.clear();
            spooled.free();
            charge(-chargedBytes);
        }
    }

    LargeMessageUploads(CoreSocket socket, LargeBodySpool spool) {
        this.socket = socket;
        this.spool = spool;
        maxMessageBytes = socket.gateway.maxMessageBytes();
    }

    Upload begin(CoreWireMessage head) throws MalformedFrameException {
        int headBytes = head.heapBytes();
        if (!open.isEmpty() && totalBytes + headBytes > 3L * maxMessageBytes) {
            throw new MalformedFrameException("the unfinished large messages of this connection have too many bytes");
        }
        Upload upload = new Upload(head);
        open.add(upload);
        upload.charge(headBytes);
        return upload;
    }

    private void watchTurns() {
        if (!watchesTurns && turns.hasWaiting()) {
            watchesTurns = true;
            watch();
            LoopTasks.schedule(socket.link.loop(), TURN_MS, () -> {
                watchesTurns = false;
                if (!socket.hasUnread() && socket.unfinishedBytes() == totalBytes) {
                    turns.onIdle();
                }
                watchTurns();
            });
        }
    }

    private void watch() {
        if (!watches) {
            watches = true;
            LoopTasks.schedule(socket.link.loop(), PAUSE_MS, this::spillPaused);
        }
    }

    private void spillPaused() {
        watches = false;
        for (Upload upload : List.copyOf(open)) {
            if (upload.hasGrown) {
                upload.hasGrown = false;
                watch();
            } else if (!upload.isWhole) {
                upload.spill();
                turns.endTurn(upload);
            }
        }
        socket.countUnfinished();
    }

    private static Failure failureOf(IOException e) {
        return Failure.refused(
                ErrorCode.RESOURCE_EXHAUSTED,
                "message not sent: the server cannot keep its body in a temporary file: " + e.getMessage());
    }

    long totalBytes() {
        return totalBytes;
    }

    void clear() {
        turns.clear();
        List.copyOf(open).forEach(Upload::discard);
    }
}
