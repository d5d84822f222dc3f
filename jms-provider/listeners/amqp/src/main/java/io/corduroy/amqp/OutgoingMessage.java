package io.corduroy.amqp;

import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.UnsettledMessage;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import org.apache.qpid.protonj2.types.transport.Transfer;

/** Cuts an encoded message into transfer frames. */
final class OutgoingMessage {
    /** Room for the frame's header and performative. */
    private static final int OVERHEAD_BYTES = 64;

    final UnsettledMessage held;
    final long expirationMs;
    final boolean redelivered;
    final long sizeBytes;

    private final ArrayDeque<ByteBuffer> parts;
    private long leftBytes;

    OutgoingMessage(List<ByteBuffer> encoded, UnsettledMessage held, InboundMessage message) {
        this.held = held;
        expirationMs = message.expirationMs();
        redelivered = message.delivery().deliveryCount() > 1;
        parts = new ArrayDeque<>(encoded);
        sizeBytes = encoded.stream().mapToLong(ByteBuffer::remaining).sum();
        leftBytes = sizeBytes;
    }

    boolean hasBegun() {
        return leftBytes < sizeBytes;
    }

    /** Returns whether that was the last frame. */
    boolean writeFrame(AmqpSession session, Transfer transfer) {
        AmqpSocket socket = session.connection.socket;
        int count = (int) Math.min(leftBytes, socket.frames.maxSentBytes - OVERHEAD_BYTES);
        leftBytes -= count;
        session.write(transfer.setMore(leftBytes > 0), count);
        while (count > 0) {
            ByteBuffer part = parts.remove();
            if (part.remaining() > count) {
                parts.push(part.slice(part.position() + count, part.remaining() - count));
                part = part.slice(part.position(), count);
            }
            count -= part.remaining();
            // A slice would keep the whole message in memory, while only its unwritten frames are counted.
            socket.link.send(
                    sizeBytes > AmqpFrameCodec.MAX_BYTES
                            ? ByteBuffer.allocate(part.remaining())
                                    .put(part.duplicate())
                                    .flip()
                            : part);
        }
        return leftBytes == 0;
    }
}
