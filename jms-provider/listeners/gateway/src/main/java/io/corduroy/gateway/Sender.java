package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.Route;
import io.corduroy.client.send.SessionRoutes;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.TextEncoding;
import io.corduroy.protocol.message.ValueReader;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sends messages to any destination, in order. A full destination holds up only the senders that send to it. */
public final class Sender {
    private static final int HANDLES = 4;
    private static final int RETRY_MS = 20;

    /** Makes a message that may be far larger than its frame. */
    public interface Inflation {
        OutboundMessage inflate() throws JMSException;
    }

    final SessionRoutes routes = new SessionRoutes();
    final int key;
    private final GatewayEngine host;

    private SessionPool.@Nullable Session session;
    private int countedRoutes;
    private int unfinished;
    private boolean closed;
    private boolean credited;

    /** Whether the session commits the copies for a composite or for repeats. The next send waits for that. */
    boolean committing;

    @Nullable
    Runnable afterCommit;

    Sender(GatewayEngine host, int key) {
        this.host = host;
        this.key = key;
        host.senders.add(this);
        host.addHandles(HANDLES);
    }

    /** The client has only so much credit as its sends are confirmed. A full destination then never pauses its consumers. */
    public void onCredited() {
        credited = true;
    }

    /** Completes when the message is confirmed. A failure other than that of the conversion, or a deleted temporary destination, dooms the transaction. */
    public void send(
            OutboundMessage message, @Nullable GatewayTransaction transaction, Completion<Nothing> completion) {
        send(() -> message, transaction, completion);
    }

    /** The same for a message whose conversion may fail. */
    public void send(Inflation message, @Nullable GatewayTransaction transaction, Completion<Nothing> completion) {
        admit(message, transaction, completion).ifPresent(send -> host.steps.addPart(send, send::start));
    }

    /** The same for a compressed message. Like a large frame it waits for memory, and other connections run before each one. */
    public void sendInflated(
            int compressedBytes,
            Inflation message,
            @Nullable GatewayTransaction transaction,
            Completion<Nothing> completion) {
        unfinished++;
        UnfinishedCalls.Ticket ticket = host.backlog.add(UnfinishedCalls.Kind.CALL, compressedBytes);
        host.gateway.compressedBytes.addAndGet(compressedBytes);
        host.steps.addPart(
                CallSequencer.Caller.of(transaction == null ? this : transaction),
                next -> whenRoom(0, () -> {
                    unfinished--;
                    host.gateway.compressedBytes.addAndGet(-compressedBytes);
                    ticket.release();
                    admit(message, transaction, completion).ifPresentOrElse(send -> send.start(next), next);
                    releaseIfDone();
                }));
    }

    /**
     * For a client that is slowed by credit. Completes when a destination has room after the earlier sends, and fails if it
     * is full and rejects. Neither later calls nor the end of the connection wait for it.
     */
    public void checkRoom(DestinationName written, Completion<Nothing> completion) {
        host.steps.run(CallSequencer.Caller.of(this), () -> new RoomCheck(host, this).start(written, completion));
    }

    private void whenRoom(int delayMs, Runnable action) {
        host.schedule(delayMs, () -> {
            if (!host.gateway.mayInflate() && !host.ended) {
                whenRoom(RETRY_MS, action);
            } else {
                action.run();
            }
        });
    }

    private Optional<SendOperation> admit(
            Inflation message, @Nullable GatewayTransaction transaction, Completion<Nothing> completion) {
        OutboundMessage plain;
        MessageEnvelope envelope;
        try {
            plain = message.inflate();
            requireDeliverable(plain);
            envelope = MessageEnvelope.of(plain, host.welcome(), host.gateway.nowMs());
        } catch (JMSException e) {
            completion.onFailed(Failure.invalid(String.valueOf(e.getMessage())));
            return Optional.empty();
        }
        boolean paced = unfinished++ == 0 || (credited && !host.receivers.isEmpty());
        SendConfirmation confirmation = new SendConfirmation(
                host, envelope.sizeBytes(), paced, plain.withholdCredit, completion.precededBy(() -> {
                    unfinished--;
                    releaseIfDone();
                }));
        return Optional.of(new SendOperation(host, this, envelope, transaction, confirmation, plain.fireAndForget));
    }

    /** A body can be larger as it is stored or delivered than it was in the sender's frames. */
    private void requireDeliverable(OutboundMessage message) throws JMSException {
        long bytes = 0;
        for (ByteBuffer part : message.fields.body()) {
            bytes += part.remaining();
        }
        if (2 * bytes > host.gateway.maxMessageBytes()) {
            for (ByteBuffer part : message.fields.body()) {
                bytes += growthInOpenWire(message.fields.bodyType(), part);
            }
        }
        if (bytes > host.gateway.maxMessageBytes()) {
            throw new JMSException("message not sent: its body has " + bytes
                    + " bytes with text in modified UTF-8, and gateway.max-message-size and the heap allow "
                    + host.gateway.maxMessageBytes());
        }
    }

    /** OpenWire has Java's modified UTF-8, with two bytes for a NUL, and six instead of four for an emoji. */
    private static long growthInOpenWire(BodyType type, ByteBuffer part) {
        long bytes = type == BodyType.TEXT ? growthOf(part) : 0;
        if (type == BodyType.STREAM) {
            for (ValueReader values = new ValueReader(part.duplicate()); values.hasNext(); ) {
                if (values.nextValue() instanceof String text) {
                    bytes += growthOf(ByteBuffer.wrap(TextEncoding.encode(text)));
                }
            }
        }
        return bytes;
    }

    private static long growthOf(ByteBuffer utf8) {
        long bytes = 0;
        for (int i = utf8.position(); i < utf8.limit(); i++) {
            int unit = Byte.toUnsignedInt(utf8.get(i));
            bytes += unit == 0 ? 1 : unit >= 0xf0 ? 2 : 0;
        }
        return bytes;
    }

    /** Unconfirmed sends continue. */
    public void close() {
        closed = true;
        releaseIfDone();
    }

    private void releaseIfDone() {
        if (closed && unfinished == 0 && host.senders.remove(this)) {
            host.addHandles(-HANDLES - countedRoutes);
            if (session != null) {
                host.sendingSessions.give(session);
            }
        }
    }

    void onCommitEnded() {
        committing = false;
        Runnable waiting = afterCommit;
        afterCommit = null;
        if (waiting != null) {
            host.run(waiting);
        }
    }

    boolean isClosed() {
        return closed;
    }

    boolean hasUnfinished() {
        return unfinished > 0;
    }

    /** Whether repeating a send cannot change the order. */
    boolean hasOneSend() {
        return unfinished == 1;
    }

    SessionPool.Session session() {
        if (session == null) {
            session = host.sendingSessions.take();
        }
        return session;
    }

    /** Puts a destination's route into {@link #routes}. */
    void resolve(int sessionId, DestinationName name, Completion<Nothing> completion) {
        host.engine.route(sessionId, name, true, completion.after(route -> {
            Route own = route.isPartitioned()
                    ? route.withOwnQueuePartition(
                            Math.floorMod(key, route.partitionSet().size()))
                    : route;
            routes.put(name, routes.continuing(name, own));
            host.addHandles(routes.size() - countedRoutes);
            countedRoutes = routes.size();
            completion.onDone(Nothing.NOTHING);
        }));
    }
}
