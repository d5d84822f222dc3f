package io.corduroy.artemis;

import io.corduroy.artemis.message.Messages;
import io.corduroy.artemis.wire.Request;
import io.corduroy.artemis.wire.Response;
import io.corduroy.artemis.wire.WireMessage;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.Outcome;
import io.corduroy.gateway.Receiver;
import io.corduroy.gateway.Redelivery;
import io.corduroy.gateway.Tally;
import io.corduroy.gateway.Unsettled;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.server.partition.LoopTasks;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Translates one consumer's credit, which counts the bytes of whole packets and may become negative, into messages. It assumes
 * that the next messages are as large as the latest, and gives back what that has taken too much.
 */
final class CoreConsumer implements Receiver.Listener {
    private static final int MIN_CHUNK_BYTES = 1 << 10;
    private static final int MAX_CHUNK_BYTES = 512 << 10;

    /** The client's default. A consumer with a smaller window wants little buffered. */
    private static final int USUAL_WINDOW_BYTES = 1 << 20;

    /** That window holds so few messages of this size that the consumer would wait for the broker each time it has read them. */
    private static final int AHEAD_FROM_BYTES = USUAL_WINDOW_BYTES / 4;

    private final CoreSession session;
    private final CoreSocket socket;
    private final long id;
    private final String queue;
    private final boolean browses;

    /** The unacknowledged messages by their numbers, which rise. */
    private final TreeMap<Long, Unsettled> held = new TreeMap<>();

    private @Nullable Receiver receiver;
    private @Nullable Transfer transfer;
    private OptionalLong forced = OptionalLong.empty();
    private long creditBytes;
    private boolean unlimited;

    /** The first credit. */
    private int windowBytes;

    private boolean needsAhead;
    private boolean keepsAhead;
    private long latestBytes = Integer.MAX_VALUE;
    private long grantedCount;

    /** The numbers of the deliveries since the latest rollback. */
    private long firstNumber = Long.MAX_VALUE;

    private long lastNumber;

    CoreConsumer(CoreSession session, Request.CreateConsumer request) {
        this.session = session;
        socket = session.client.socket;
        id = request.consumer();
        queue = request.queue();
        browses = request.browses();
    }

    void attach(Receiver opened) {
        receiver = opened;
    }

    Receiver receiver() {
        return Objects.requireNonNull(receiver);
    }

    boolean consumes(String name) {
        return !browses && queue.equals(name);
    }

    @Override
    public Redelivery redelivery() {
        return Redelivery.BY_BROKER;
    }

    @Override
    public boolean browsesHeld() {
        return false;
    }

    // Credit

    void onCredit(int bytes) {
        unlimited |= bytes == -1;
        windowBytes = windowBytes == 0 ? bytes : windowBytes;
        creditBytes = bytes <= 0 ? 0 : creditBytes + bytes;
        grantCredit();
    }

    /** A client forces a delivery when its buffer is empty. If it has no credit then, that is on its way. */
    void force(long sequence) {
        forced = OptionalLong.of(sequence);
        grantCredit();
    }

    void grantCredit() {
        boolean active = browses || session.consumers.isStarted();
        long count = !active || transfer != null
                ? 0
                : unlimited
                        ? Integer.MAX_VALUE
                        : Math.max(0, Math.floorDiv(creditBytes + latestBytes - 1, latestBytes));
        boolean keptAhead = keepsAhead;
        keepsAhead = needsAhead && active;
        receiver().keepAhead(keepsAhead);
        receiver().credit(count);
        if (count == 0 && !keepsAhead && (grantedCount > 0 || keptAhead)) {
            receiver().withdraw();
        }
        grantedCount = count;
        if (!active) {
            endForced();
        } else if (count > 0 && forced.isPresent()) {
            receiver().drain(() -> {
                grantedCount = 0;
                endForced();
                grantCredit();
            });
        }
    }

    /** The marker is free of charge. */
    private void endForced() {
        forced.ifPresent(
                sequence -> session.replies.write(new Response.Deliver(id, 0, Messages.marker(queue, sequence))));
        forced = OptionalLong.empty();
    }

    // Deliveries

    @Override
    public void onMessage(InboundMessage inbound, Unsettled handle) throws JMSException {
        WireMessage message = Messages.toWire(inbound, session.client.nextNumber(), socket.gateway.maxMessageBytes());
        int deliveryCount = browses ? 0 : inbound.delivery().deliveryCount();
        int chunkBytes = Math.max(MIN_CHUNK_BYTES, Math.min(MAX_CHUNK_BYTES, session.mode.minLargeBytes()));
        grantedCount--;
        needsAhead =
                !browses && windowBytes >= USUAL_WINDOW_BYTES && message.body().remaining() >= AHEAD_FROM_BYTES;
        lastNumber = message.number();
        firstNumber = Math.min(firstNumber, lastNumber);
        if (!browses) {
            held.put(message.number(), handle);
        }
        latestBytes = 0;
        if (message.body().remaining() <= chunkBytes) {
            write(new Response.Deliver(id, deliveryCount, message));
            onSent(message, handle);
        } else {
            message.properties().put(Messages.LARGE_SIZE, (long) message.body().remaining());
            write(new Response.DeliverLarge(id, deliveryCount, message));
            transfer = new Transfer(message, handle, chunkBytes);
            transfer.proceed();
        }
        grantCredit();
    }

    private void write(Response packet) {
        int bytes = session.replies.write(packet);
        creditBytes -= bytes;
        latestBytes += bytes;
    }

    private void onSent(WireMessage message, Unsettled handle) {
        boolean consumes = session.mode.preAcknowledges() && !browses;
        handle.onSent(consumes);
        if (consumes) {
            held.remove(message.number());
            socket.onConsumedByWriting();
        }
        if (message.expirationMs() == 0) { // the client would go on waiting after an expired one
            endForced();
        }
    }

    /**
     * A large body on its way. Its chunks follow as the socket takes them, so that responses and pings can pass on a slow link.
     * They do not wait for credit, or a consumer that is busy would keep the body in the server's memory.
     */
    private final class Transfer {
        private final WireMessage message;
        private final Unsettled handle;
        private final ByteBuffer rest;
        private final int chunkBytes;

        Transfer(WireMessage message, Unsettled handle, int chunkBytes) {
            this.message = message;
            this.handle = handle;
            this.chunkBytes = chunkBytes;
            rest = message.body().slice();
            socket.link.dispatchRoom().hold(rest.capacity());
        }

        void proceed() {
            do {
                int bytes = Math.min(chunkBytes, rest.remaining());
                write(new Response.DeliverChunk(id, rest.slice(rest.position(), bytes), bytes == rest.remaining()));
                rest.position(rest.position() + bytes);
            } while (rest.hasRemaining() && socket.link.isWritable());
            socket.link.dispatchRoom().onDispatched();
            if (rest.hasRemaining()) {
                socket.link.whenWritten(() -> LoopTasks.queue(socket.link.loop(), this::resume));
            } else {
                stopTransfer();
                onSent(message, handle);
            }
        }

        private void resume() {
            if (transfer == this && socket.link.isOpen()) {
                proceed();
                grantCredit();
            }
        }
    }

    void stopTransfer() {
        if (transfer != null) {
            socket.link.dispatchRoom().hold(-transfer.rest.capacity());
            transfer = null;
        }
    }

    // Settlement

    /** Removes what an acknowledgment covers; nothing if it names no unacknowledged message. */
    List<Unsettled> take(long number, boolean individual) {
        if (!held.containsKey(number)) {
            return List.of();
        }
        Map<Long, Unsettled> covered = held.subMap(individual ? number : Long.MIN_VALUE, true, number, true);
        List<Unsettled> messages = List.copyOf(covered.values());
        covered.clear();
        return messages;
    }

    /** Whether a message was acknowledged before. An application may call {@code acknowledge} twice. */
    boolean isRepeated(long number) {
        return number >= firstNumber && number <= lastNumber;
    }

    void expire(long number) {
        take(number, true).forEach(receiver()::expire);
    }

    void returnHeld(boolean firstHasFailed, Tally returned) {
        stopTransfer();
        firstNumber = Long.MAX_VALUE;
        if (firstHasFailed && !held.isEmpty()) {
            receiver().release(take(held.firstKey(), true), Outcome.FAILED, returned.part());
        }
        if (!held.isEmpty()) {
            receiver().release(take(held.lastKey(), false), Outcome.UNSEEN, returned.part());
        }
        grantCredit();
    }

    /** The client has acknowledged what the application has seen. */
    void close(Completion<Nothing> completion) {
        stopTransfer();
        forced = OptionalLong.empty();
        receiver().close(List.of(), Outcome.UNSEEN, completion);
    }

    @Override
    public void onBrowsed() {
        // The client finds the end by forcing a delivery.
    }

    /** Only for a deleted queue does Artemis end a consumer without telling the application. */
    @Override
    public void onClosed(Failure failure) {
        stopTransfer();
        held.clear();
        firstNumber = Long.MAX_VALUE;
        if (failure.code() == ErrorCode.DESTINATION_UNKNOWN || failure.code() == ErrorCode.SUBSCRIPTION_UNKNOWN) {
            socket.warn("a consumer was closed", failure.text());
            session.replies.write(new Response.ConsumerEnded(id));
        } else {
            if (browses) { // a client that reconnects would start the browser again, and again
                session.replies.write(new Response.ConsumerEnded(id));
            }
            socket.onFailed(failure);
        }
    }
}
