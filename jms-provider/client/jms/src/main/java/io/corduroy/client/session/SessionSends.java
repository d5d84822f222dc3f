package io.corduroy.client.session;

import io.corduroy.client.compression.BodyCompression;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.Route;
import io.corduroy.client.engine.SendCompletion;
import io.corduroy.client.engine.SendRequest;
import io.corduroy.client.large.ChunkedBody;
import io.corduroy.client.link.CloseDeadline;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.PendingResponse;
import io.corduroy.client.message.CorduroyBytesMessage;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.message.ForeignMessages;
import io.corduroy.client.send.ScheduleProperties;
import io.corduroy.client.send.ScheduledRepeats;
import io.corduroy.client.send.SendCompletions;
import io.corduroy.client.send.SendWindow;
import io.corduroy.client.send.SessionRoutes;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.codec.FrameCheck;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.protocol.value.Times;
import io.corduroy.transport.loop.Log;
import jakarta.jms.CompletionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of a session. It numbers the messages, so that each has its JMSMessageID when send returns, even
 * without a confirmation: sends that are NON_PERSISTENT, transacted or have a completion listener wait only for room in
 * the window.
 */
public final class SessionSends {

    private static final Log LOG = Log.of(SessionSends.class);

    /** A larger message gains more from an early start than from a shared write. */
    private static final int MAX_DEFERRED_BYTES = 8 * 1024;

    /**
     * The settings of one send.
     *
     * @param notBeforeMs by this machine's clock; 0 for none
     */
    record SendSettings(boolean persistent, int priority, long timeToLiveMs, long deliveryDelayMs, long notBeforeMs) {}

    /** This session's producer identity and last sequence on one log partition. */
    private static final class PartitionProducer {
        volatile ProducerIdentity identity;
        long lastSequence; // guarded by the send lock

        PartitionProducer(ProducerIdentity identity) {
            this.identity = identity;
        }
    }

    private final ConnectionCore core;
    private final CorduroySession session;
    private final int sessionId;
    private volatile boolean transacted;
    private final ClientOptions options;
    private final SendWindow window;
    private final BodyCompression compression;
    private final ReentrantLock sendLock = new ReentrantLock();
    private volatile boolean closing;
    /** The latest request that a sender has made with the send lock held. */
    private volatile @Nullable PendingResponse<?> lookup;

    /** When the close ends the wait for room; null before it. */
    private volatile @Nullable Long blocksUntilMs;

    final SessionRoutes routes = new SessionRoutes();
    private final ConcurrentMap<Integer, PartitionProducer> lanes = new ConcurrentHashMap<>();
    final SendCompletions completions;
    final LocalCommits commits;

    SessionSends(
            ConnectionCore core, CorduroySession session, int sessionId, boolean transacted, ClientOptions options) {
        this.core = core;
        this.session = session;
        this.sessionId = sessionId;
        this.transacted = transacted;
        this.options = options;
        this.compression = options.compression();
        this.commits = new LocalCommits(core, sessionId, options.sendTimeoutMs());
        this.window = new SendWindow(
                () -> Math.min(options.sendWindow(), core.maxUnconfirmed()),
                options.sendWindowBytes(),
                core::flushDeferred);
        this.completions = new SendCompletions(window, core::afterTurn, session.deliveries.listening::callBack);
    }

    /** Limits each wait of a send; 0 is unlimited. */
    long timeoutMs() {
        return options.sendTimeoutMs();
    }

    /** Sets whether later sends are transacted. */
    void setTransacted(boolean inTransaction) {
        sendLock.lock();
        try {
            transacted = inTransaction;
        } finally {
            sendLock.unlock();
        }
    }

    /** Stores a new producer number from the broker. */
    void onProducerOpened(int partition, ProducerIdentity identity) {
        PartitionProducer lane = lanes.get(partition);
        if (lane != null) {
            lane.identity = identity;
        }
    }

    /**
     * Sends a message; on return it has its headers.
     *
     * @param listener null: returns when the message is confirmed if it is persistent and not transacted
     */
    void send(Message message, SendTarget to, SendSettings settings, @Nullable CompletionListener listener)
            throws JMSException {
        commits.awaitPrevious();
        ScheduleProperties.warnOfDifferences(message, to.members, transacted);
        ScheduledRepeats repeats = ScheduleProperties.repeats(message);
        if (to.members.size() == 1 && repeats.count() == 0) {
            sendTo(message, to, Origin.HERE, settings, listener);
        } else {
            sendToAll(message, to, repeats, settings, listener);
        }
    }

    private void sendToAll(
            Message message,
            SendTarget to,
            ScheduledRepeats repeats,
            SendSettings settings,
            @Nullable CompletionListener listener)
            throws JMSException {
        repeats.requireFitFor(to.members.size());
        Message repeated = repeats.count() == 0
                ? message
                : ForeignMessages.toOurs(message, session.messages.allowList, options.strictPropertyNames());
        CompositeSend.Sender sender = (member, repeat, origin) -> sendTo(
                repeat == 0 ? message : repeated,
                to.members.size() == 1 ? to : new SendTarget(member, List.of(member)),
                origin,
                repeat == 0 ? settings : ofRepeat(repeated, settings, repeats, repeat),
                null);
        sendLock.lock();
        boolean inTransaction = transacted;
        try {
            requireNotClosing();
            transacted = true;
            new CompositeSend(session, to.members, repeats.count(), sender).run(repeated, inTransaction);
            message.setJMSDestination(to.written);
            if (listener != null) {
                completions.completeNow(listener, message);
            }
        } finally {
            transacted = inTransaction;
            sendLock.unlock();
        }
    }

    /** The send adds the delay of the properties to the time to live, but not to the delivery delay. */
    private SendSettings ofRepeat(Message message, SendSettings first, ScheduledRepeats repeats, int repeat)
            throws JMSException {
        long delayMs = ScheduleProperties.delayMs(message, first.deliveryDelayMs(), core.localClockMs());
        return new SendSettings(
                first.persistent(),
                first.priority(),
                first.timeToLiveMs() == 0 ? 0 : repeats.shiftMs(first.timeToLiveMs(), repeat),
                repeats.shiftMs(delayMs, repeat),
                first.notBeforeMs());
    }

    private MessageIdentity sendTo(
            Message message, SendTarget to, Origin origin, SendSettings settings, @Nullable CompletionListener listener)
            throws JMSException {
        session.fence().onWork();
        CorduroyMessage ours =
                ForeignMessages.toOurs(message, session.messages.allowList, options.strictPropertyNames());
        Optional<String> problem = FrameCheck.problemOfText("JMSXGroupID", ours.groupId());
        if (problem.isPresent()) {
            throw new JMSException("message not sent: " + problem.get(), ErrorCode.INVALID_ARGUMENT.name());
        }
        try {
            return sendOnce(ours, message, to, origin, settings, listener);
        } catch (InvalidDestinationException e) {
            if (ours instanceof CorduroyBytesMessage bytes && bytes.hasStreamedBody()) {
                throw e; // it cannot be read twice
            }
            core.resolveAgainOrThrow(to.name, e);
            return sendOnce(ours, message, to, origin, settings, listener);
        }
    }

    private MessageIdentity sendOnce(
            CorduroyMessage ours,
            Message message,
            SendTarget to,
            Origin origin,
            SendSettings settings,
            @Nullable CompletionListener listener)
            throws JMSException {
        core.status().awaitBeforeSend(options.reconnectSendTimeoutMs());
        long localMs = core.localClockMs();
        long nowMs = core.wallClockMs(localMs);
        long mostMs = Times.until(nowMs, Long.MAX_VALUE); // older servers let these times overflow
        long leastMs = Math.max(settings.deliveryDelayMs(), Times.until(localMs, settings.notBeforeMs()));
        long delayMs = Math.min(mostMs, ScheduleProperties.delayMs(ours, leastMs, localMs));
        long lifeMs = Math.min(mostMs, ScheduleProperties.timeToLiveMs(ours, settings.timeToLiveMs()));
        ByteBuffer whole =
                ours.encode(session.messages.senderValues(), core.sender().verified(), compression);
        ChunkedBody chunks = ChunkedBody.of(ours, whole, core.limits());
        ByteBuffer encoded = chunks == null ? whole : chunks.head();
        String groupId = ours.groupId();
        Posted posted;
        MessageIdentity id;
        sendLock.lock();
        try {
            requireNotClosing();
            session.fence().requireDown();
            boolean awaitable = listener == null && !transacted;
            boolean synchronous = awaitable && (settings.persistent() || options.sendSync() || chunks != null);

            Route.Target target = targetOf(to, groupId, encoded);
            boolean waits = synchronous || (awaitable && !routes.isAccepting(to.name, !groupId.isEmpty()));
            if (waits && Thread.currentThread().isInterrupted()) {
                throw new JMSException("message not sent: the thread is interrupted", "INTERRUPTED");
            }
            PartitionProducer lane = laneOf(target.partition());
            long sequence = ++lane.lastSequence;
            SendRequest request = new SendRequest(
                    sessionId,
                    target.destination(),
                    target.partition(),
                    sequence,
                    transacted,
                    settings.persistent(),
                    settings.priority(),
                    nowMs,
                    lifeMs,
                    delayMs,
                    groupId,
                    chunks == null
                            ? 0
                            : chunks.send(
                                    core,
                                    window,
                                    sessionId,
                                    target.partition(),
                                    sequence,
                                    settings.persistent(),
                                    timeoutMs()),
                    origin,
                    encoded);
            id = setHeaders(ours, message, to, request, lane.identity);
            // Last: nothing may throw between this and the post that releases it.
            enterWindow(encoded.remaining(), settings.persistent(), listener);
            posted = new Posted(
                    request,
                    to.name,
                    waits ? new PendingResponse<>() : null,
                    listener == null ? null : completions.expect(listener, message));
            submit(posted);
        } finally {
            sendLock.unlock();
        }
        if (posted.sender != null) {
            ProducerIdentity producer = awaitConfirmation(posted.sender);
            if (producer.number() != id.producer() || producer.logId() != id.logId()) {
                try {
                    return setHeaders(ours, message, to, posted.request, producer);
                } catch (JMSException | RuntimeException e) {
                    LOG.warn("a message was sent, but its JMSMessageID could not be updated", e);
                }
            }
        }
        return id;
    }

    /** The end of the connection empties the window, which a waiting sender must not take for room. */
    private void enterWindow(int bytes, boolean persistent, @Nullable CompletionListener listener) throws JMSException {
        if (!transacted) { // a transaction's confirmations linger until its commit
            window.yieldTo(core.pacing(), persistent);
        }
        window.acquire(bytes, timeoutMs());
        try {
            if (listener == null) { // a listener gets the failure
                core.status().requireAlive();
            }
        } catch (JMSException e) {
            window.release(bytes);
            throw e;
        }
    }

    /** Chooses the thread that writes a send, so that it shares the write with the frame before or after it. */
    private void submit(Posted posted) {
        boolean waits = posted.sender != null;
        if (!waits && posted.bytes <= MAX_DEFERRED_BYTES && session.deliveries.seen.acknowledgesOnReturn()) {
            core.defer(posted);
        } else if (waits ? !core.sharedLoop().hasBlockingSends() : core.hasDeferred()) {
            core.runOrPost(posted);
        } else {
            core.post(posted);
        }
        if (!waits && !posted.request.transacted()) {
            core.onSendReturning();
        }
    }

    private ProducerIdentity awaitConfirmation(PendingResponse<ProducerIdentity> reply) throws JMSException {
        core.sharedLoop().beginBlockingSend();
        try {
            return reply.awaitInterruptibly(timeoutMs()).orElseThrow(this::unconfirmed);
        } finally {
            core.sharedLoop().endBlockingSend();
        }
    }

    private JMSException unconfirmed() {
        return Thread.currentThread().isInterrupted()
                ? new JMSException(
                        "interrupted while waiting for the broker to confirm the message; it may still be delivered",
                        "INTERRUPTED")
                : new JMSException(
                        "the broker did not confirm the message within " + timeoutMs()
                                + " ms (sendTimeoutMs); it may still be delivered",
                        "SEND_TIMEOUT");
    }

    private Route.Target targetOf(SendTarget to, String groupId, ByteBuffer message) throws JMSException {
        DestinationName name = to.name;
        long removals = routes.removals();
        if (to.route == null || to.routeRemovals != removals) {
            to.route = routeOf(name);
            to.routeRemovals = removals;
        }
        Route route = to.route;
        if (to.chosenQueuePartition.isEmpty()) {
            return route.targetFor(name, groupId, message);
        }
        int queuePartition = to.chosenQueuePartition.getAsInt();
        if (queuePartition >= route.partitionSet().size()) {
            throw new InvalidDestinationException(
                    name + " has no partition " + queuePartition + "; it has 0 to "
                            + (route.partitionSet().size() - 1),
                    ErrorCode.DESTINATION_UNKNOWN.name());
        }
        return route.targetOf(name, queuePartition);
    }

    private Route routeOf(DestinationName name) throws JMSException {
        Route known = routes.get(name);
        if (known == null) {
            long invalidations = routes.invalidations();
            known = lookUp((engine, completion) -> engine.route(sessionId, name, session.creates(name), completion));
            known = routes.continuing(name, known);
            routes.put(name, known);
            if (routes.invalidations() != invalidations) {
                routes.remove(name);
            }
        }
        return known;
    }

    private PartitionProducer laneOf(int partition) throws JMSException {
        PartitionProducer known = lanes.get(partition);
        if (known == null) {
            ProducerIdentity identity =
                    lookUp((engine, completion) -> engine.openProducer(sessionId, partition, completion));
            known = new PartitionProducer(identity);
            lanes.put(partition, known);
        }
        return known;
    }

    /** Makes a request that {@link #close} can fail. */
    private <T> T lookUp(BiConsumer<ClientEngine, Completion<T>> question) throws JMSException {
        PendingResponse<T> response = core.requestNow(question);
        lookup = response;
        requireNotClosing();
        return response.awaitInterruptibly(timeoutMs())
                .orElseThrow(() -> Thread.currentThread().isInterrupted()
                        ? new JMSException(
                                "interrupted while waiting for the broker; the message was not sent", "INTERRUPTED")
                        : SendWindow.notSentWithin(timeoutMs()));
    }

    private static MessageIdentity setHeaders(
            CorduroyMessage ours, Message original, SendTarget to, SendRequest request, ProducerIdentity producer)
            throws JMSException {
        MessageIdentity id = request.origin()
                .identity()
                .orElse(new MessageIdentity(producer.logId(), producer.number(), request.sequence()));
        ours.onSent(request, id, to.members.get(0));
        ForeignMessages.copyProviderHeaders(ours, original);
        return id;
    }

    /** A send from its post to its end. It has a waiting sender, a listener, or neither. */
    private final class Posted implements Consumer<ClientEngine>, SendCompletion {
        private final SendRequest request;
        private final DestinationName name;
        private final int bytes;
        private final @Nullable PendingResponse<ProducerIdentity> sender;
        private final SendCompletions.@Nullable Call call;
        private boolean nearLimit;

        Posted(
                SendRequest request,
                DestinationName name,
                @Nullable PendingResponse<ProducerIdentity> sender,
                SendCompletions.@Nullable Call call) {
            this.request = request;
            this.name = name;
            this.bytes = request.message().remaining();
            this.sender = sender;
            this.call = call;
        }

        @Override
        public void accept(ClientEngine engine) {
            engine.send(request, this);
        }

        @Override
        public boolean isFireAndForget() {
            return sender == null && call == null && !request.transacted(); // in a transaction the commit fails
        }

        @Override
        public void onNearLimit() {
            nearLimit = true;
            routes.onRejected(name);
        }

        @Override
        public void onConfirmed(ProducerIdentity identity) {
            if (sender != null) {
                if (!request.persistent() && !nearLimit) {
                    routes.onAccepted(name, !request.groupId().isEmpty());
                }
                sender.onConfirmed(identity);
            }
            completions.complete(bytes, call, null);
        }

        @Override
        public void onFailed(Failure failure) {
            try {
                if (failure.code() == ErrorCode.DESTINATION_UNKNOWN) {
                    routes.remove(name); // deleted; if re-created, it may have another layout
                }
                if (sender != null) {
                    sender.onFailed(failure);
                } else if (isFireAndForget() && failure.kind() == Failure.Kind.REFUSED) {
                    LOG.warn("the broker rejected a NON_PERSISTENT message: destination={} reason={}", name, failure);
                    routes.onRejected(name);
                }
            } finally {
                completions.complete(bytes, call, failure);
            }
        }
    }

    private void requireNotClosing() throws IllegalStateException {
        if (closing) {
            throw new IllegalStateException("the session is closed");
        }
    }

    /** After so long, or after the send timeout, the broker stores the sends that a full destination blocks. Only the first call counts. */
    void limitBlocking(long maxWaitMs) {
        if (blocksUntilMs == null) {
            int limitMs =
                    (int) Math.min(Integer.MAX_VALUE, timeoutMs() == 0 ? maxWaitMs : Math.min(maxWaitMs, timeoutMs()));
            blocksUntilMs = ConnectionCore.nowMs() + limitMs;
            core.runOrPost(engine -> engine.limitBlocking(sessionId, limitMs));
        }
    }

    /**
     * Rejects further sends and waits for those in progress, also on other threads (7.3.4). A sender that is still
     * blocked at the deadline fails.
     *
     * @return false if an interrupt or the send timeout has ended the wait for sends that were getting through
     */
    boolean close(CloseDeadline deadline) {
        closing = true;
        boolean locked = false;
        try {
            locked = sendLock.tryLock(deadline.remainingForSendsMs(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // closing goes on
        }
        if (locked) {
            sendLock.unlock();
        } else {
            window.close();
            PendingResponse<?> blocked = lookup;
            if (blocked != null && !blocked.isDone()) {
                blocked.onFailed(Failure.closed());
            }
        }
        AtomicBoolean extended = new AtomicBoolean(true);
        boolean confirmed = awaitConfirmations(deadline, waitMs -> {
            boolean empty = window.awaitEmpty(waitMs);
            if (!empty) {
                endBlockingIfDue();
                // The close rolls back a transaction, so its sends need no more time.
                extended.set(areLeftToCommit() || deadline.extendForSends(window.releasedNs(), timeoutMs()));
            }
            return empty;
        });
        return confirmed || extended.get();
    }

    /** The broker keeps the time too, but a new leader would begin it again. */
    private void endBlockingIfDue() {
        Long untilMs = blocksUntilMs;
        if (Thread.currentThread().isInterrupted() || (untilMs != null && ConnectionCore.nowMs() >= untilMs)) {
            core.post(engine -> engine.limitBlocking(sessionId, 1));
        }
    }

    /** The exception for a close that has given up on its sends. */
    JMSException unconfirmedAtClose() {
        boolean interrupted = Thread.currentThread().isInterrupted();
        return new JMSException(
                "the session is closed, but the broker was still taking its messages when "
                        + (interrupted ? "the thread was interrupted" : "closeTimeoutMs and sendTimeoutMs had passed")
                        + "; the last ones may be lost",
                interrupted ? "INTERRUPTED" : "SEND_TIMEOUT");
    }

    /** Waits until the end of the connection has failed the unconfirmed sends; returns whether it has. */
    boolean awaitFailures(CloseDeadline deadline) {
        return window.awaitEmpty(deadline.remainingMs());
    }

    /** Whether the commit will report on the unconfirmed sends, and no completion listener waits for them. */
    boolean areLeftToCommit() {
        return transacted && completions.isEmpty();
    }

    /** Waits until every send has been confirmed or has failed, or the time is over. */
    void awaitConfirmations(CloseDeadline deadline) {
        awaitConfirmations(deadline, window::awaitEmpty);
    }

    private static boolean awaitConfirmations(CloseDeadline deadline, LongPredicate confirmed) {
        boolean all = deadline.awaitSends(confirmed);
        if (!all) {
            LOG.warn("messages were still unconfirmed when their producer or session was closed");
        }
        return all;
    }
}
