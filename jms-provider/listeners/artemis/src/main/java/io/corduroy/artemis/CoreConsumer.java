package io.corduroy.artemis;

import io.corduroy.artemis.message.CoreMessageConverter;
import io.corduroy.artemis.message.Form;
import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.artemis.wire.CoreWireMessage;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.DeliveryOutcome;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.OutcomeJoiner;
import io.corduroy.gateway.Receiver;
import io.corduroy.gateway.RollbackRedelivery;
import io.corduroy.gateway.UnsettledMessage;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.partition.LoopTasks;
import jakarta.jms.JMSException;
import java.io.IOException;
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

    /** The rest of a body that has waited for credit moves to the spool after so long. */
    private static final int SPILL_MS = 1_000;

    private final CoreSession session;
    private final CoreSocket socket;
    private final long id;
    private final String queue;
    private final boolean browses;

    /** The unacknowledged messages by their numbers, which rise. */
    private final TreeMap<Long, UnsettledMessage> held = new TreeMap<>();

    private @Nullable Receiver receiver;
    private @Nullable Transfer transfer;
    private OptionalLong forced = OptionalLong.empty();
    private long creditBytes;
    private boolean unlimited;

    /** The first credit. */
    private int windowBytes;

    /** Whether the client may be collecting acknowledgments that it can be asked to send one by one. */
    private boolean mayBePrompted;

    private boolean needsAhead;
    private boolean keepsAhead;
    private long latestBytes = Integer.MAX_VALUE;
    private long grantedCount;

    /** The numbers of the deliveries since the latest rollback. */
    private long firstNumber = Long.MAX_VALUE;

    private long lastNumber;

    CoreConsumer(CoreSession session, CoreRequest.CreateConsumer request) {
        this.session = session;
        socket = session.client.socket;
        id = request.consumer();
        queue = request.queue();
        browses = request.browses();
    }

    void attach(Receiver opened) {
        receiver = opened;
        // A program on the Core API may rely on one acknowledgment covering the earlier messages.
        setMayBePrompted(session.client.isJms
                && session.mode.commitsAcknowledgments()
                && !session.mode.preAcknowledges()
                && !browses);
    }

    private void setMayBePrompted(boolean may) {
        mayBePrompted = may;
        receiver().expectLateAcknowledgments(0, may);
    }

    Receiver receiver() {
        return Objects.requireNonNull(receiver);
    }

    boolean consumes(String name) {
        return !browses && queue.equals(name);
    }

    @Override
    public RollbackRedelivery redelivery() {
        return RollbackRedelivery.BY_BROKER;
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
        if (transfer != null && transfer.awaitsCredit) {
            transfer.proceed();
        }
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
        forced.ifPresent(sequence ->
                session.replies.write(new CoreResponse.Deliver(id, 0, CoreMessageConverter.marker(queue, sequence))));
        forced = OptionalLong.empty();
    }

    // Deliveries

    @Override
    public void onMessage(InboundMessage inbound, UnsettledMessage handle) throws JMSException {
        CoreMessageConverter.Outgoing outgoing = CoreMessageConverter.toWire(
                inbound, session.client.nextNumber(), socket.gateway.maxMessageBytes(), session.client.isJms);
        CoreWireMessage message = outgoing.message();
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
        promptIfNeeded(inbound.head().groupSeq().orElse(0) < 0);
        latestBytes = 0;
        if (outgoing.form() != Form.CHUNKS || message.body().remaining() <= chunkBytes) {
            write(new CoreResponse.Deliver(id, deliveryCount, message));
            onSent(message.number(), handle);
            onWhole(message.expirationMs());
        } else {
            message.properties()
                    .put(CoreMessageConverter.LARGE_SIZE, (long) message.body().remaining());
            write(new CoreResponse.DeliverLarge(id, deliveryCount, message));
            transfer = new Transfer(message, handle, chunkBytes);
            transfer.proceed();
        }
        grantCredit();
    }

    /**
     * With DUPS_OK_ACKNOWLEDGE, a client's batch can have more messages than the node has memory to track. It would also keep an
     * ended group from its next consumer.
     */
    private void promptIfNeeded(boolean endsGroup) {
        if (mayBePrompted && (endsGroup || held.size() > socket.gateway.deliveryAllowance() / 2)) {
            setMayBePrompted(false);
            write(new CoreResponse.Deliver(id, 0, CoreMessageConverter.prompt(queue)));
        }
    }

    private void write(CoreResponse packet) {
        int bytes = session.replies.write(packet);
        creditBytes -= bytes;
        latestBytes += bytes;
    }

    private void onSent(long number, UnsettledMessage handle) {
        boolean consumes = session.mode.preAcknowledges() && !browses;
        handle.onSent(consumes);
        if (consumes) {
            held.remove(number);
            socket.onConsumedByWriting();
        }
    }

    private void onWhole(long expirationMs) {
        if (expirationMs == 0) { // the client would go on waiting after an expired one
            endForced();
        }
    }

    /**
     * A large body on its way. Its chunks follow as the socket takes them, so that responses and pings can pass on a slow link. They
     * may overdraw the credit by a window: messages that this one has overtaken in the client's buffer return none while it is read.
     */
    private final class Transfer {
        private final long number;
        private final long expirationMs;
        private final UnsettledMessage handle;
        private final int chunkBytes;
        private final WaitingBody rest;
        private boolean awaitsCredit;
        private boolean hasWaited;

        Transfer(CoreWireMessage message, UnsettledMessage handle, int chunkBytes) {
            number = message.number();
            expirationMs = message.expirationMs();
            this.handle = handle;
            this.chunkBytes = chunkBytes;
            rest = new WaitingBody(message.body(), socket.link.dispatchRoom(), session.client.spool);
        }

        private boolean hasCredit() {
            return unlimited || creditBytes > -Math.max(windowBytes, USUAL_WINDOW_BYTES);
        }

        void proceed() {
            try {
                for (boolean room = true; room && rest.hasRemaining() && hasCredit(); room = socket.link.isWritable()) {
                    ByteBuffer chunk = rest.take(chunkBytes);
                    write(new CoreResponse.DeliverChunk(id, chunk, !rest.hasRemaining()));
                }
            } catch (IOException e) {
                socket.onFailed(Failure.refused(
                        ErrorCode.INTERNAL, "a body cannot be read from its temporary file: " + e.getMessage()));
                return;
            }
            socket.link.dispatchRoom().onDispatched();
            awaitsCredit = !hasCredit();
            if (!rest.hasRemaining()) {
                stopTransfer();
                if (!hasWaited) {
                    onSent(number, handle);
                }
                onWhole(expirationMs);
            } else if (!awaitsCredit) {
                socket.link.whenWritten(() -> LoopTasks.queue(socket.link.loop(), this::resume));
            } else if (!hasWaited) {
                hasWaited = true;
                onSent(number, handle); // the application may take it, and never read the rest
                LoopTasks.schedule(socket.link.loop(), SPILL_MS, this::spill);
            }
        }

        private void resume() {
            if (transfer == this && socket.link.isOpen()) {
                proceed();
                grantCredit();
            }
        }

        private void spill() {
            try {
                if (transfer == this) {
                    rest.spill();
                }
            } catch (IOException e) {
                socket.warn("a large message stays in the heap", String.valueOf(e.getMessage()));
            }
        }
    }

    void stopTransfer() {
        if (transfer != null) {
            transfer.rest.free();
            transfer = null;
        }
    }

    // Settlement

    /** Removes what an acknowledgment covers; nothing if it names no unacknowledged message. */
    List<UnsettledMessage> take(long number, boolean individual) {
        if (!held.containsKey(number)) {
            return List.of();
        }
        Map<Long, UnsettledMessage> covered = held.subMap(individual ? number : Long.MIN_VALUE, true, number, true);
        List<UnsettledMessage> messages = List.copyOf(covered.values());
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

    void returnHeld(boolean firstHasFailed, OutcomeJoiner returned) {
        stopTransfer();
        firstNumber = Long.MAX_VALUE;
        if (firstHasFailed && !held.isEmpty()) {
            receiver().release(take(held.firstKey(), true), DeliveryOutcome.FAILED, returned.part());
        }
        if (!held.isEmpty()) {
            receiver().release(take(held.lastKey(), false), DeliveryOutcome.UNSEEN, returned.part());
        }
        grantCredit();
    }

    /** The client has acknowledged what the application has seen. */
    void close(Completion<Nothing> completion) {
        stopTransfer();
        forced = OptionalLong.empty();
        receiver().close(List.of(), DeliveryOutcome.UNSEEN, completion);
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
            session.replies.write(new CoreResponse.ConsumerEnded(id));
        } else {
            if (browses) { // a client that reconnects would start the browser again, and again
                session.replies.write(new CoreResponse.ConsumerEnded(id));
            }
            socket.onFailed(failure);
        }
    }
}
