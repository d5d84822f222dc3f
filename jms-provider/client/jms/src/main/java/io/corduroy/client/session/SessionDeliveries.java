package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.large.BodyDownload;
import io.corduroy.client.link.CloseDeadline;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.PendingResponse;
import io.corduroy.client.receive.DeliveryGate;
import io.corduroy.client.receive.ListenerExecutor;
import io.corduroy.client.receive.ReceiveDeadline;
import io.corduroy.client.receive.RedeliveryNotice;
import io.corduroy.client.transaction.TransactionFence;
import io.corduroy.transport.loop.Log;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The receiving side of a session: its consumers, and delivery to receive calls and listeners.
 * {@link UnacknowledgedMessages} tracks the seen messages, and {@link ListenerExecutor} serializes the listeners.
 */
final class SessionDeliveries implements ListenerExecutor.Source {

    private static final Log LOG = Log.of(SessionDeliveries.class);

    private final ConnectionCore core;
    private final CorduroySession session;
    final DeliveryGate gate = new DeliveryGate();
    final ListenerExecutor listening;
    final UnacknowledgedMessages seen;
    final ServerSessionMessages loaded;
    final Object lock = gate.lock;
    final TransactionFence fence = gate.fence;

    // Guarded by the lock
    private final List<CorduroyConsumer> consumers = new ArrayList<>();
    /** Consumers that may have a message for their listener, round robin. Avoids scanning thousands. */
    private final ArrayDeque<CorduroyConsumer> ready = new ArrayDeque<>(1);
    /** Consumers with deferred credit, to flush when the session is idle. */
    private final Set<CorduroyConsumer> deferred = new LinkedHashSet<>();
    /** Calls of receive that have not returned. */
    private int receiving;

    // The listener call that the session's thread makes next
    private final Runnable listen = this::listen;
    private @Nullable CorduroyConsumer dueConsumer;
    private @Nullable Delivery due;
    private @Nullable MessageListener dueListener;

    SessionDeliveries(
            ConnectionCore core, CorduroySession session, int mode, ClientOptions options, String threadName) {
        this.core = core;
        this.session = session;
        this.listening = new ListenerExecutor(gate, this, threadName);
        this.seen = new UnacknowledgedMessages(core, this, gate, session.id(), mode, options);
        this.loaded = new ServerSessionMessages(core, session, this);
    }

    void add(CorduroyConsumer consumer) {
        synchronized (lock) {
            consumers.add(consumer);
        }
    }

    void remove(CorduroyConsumer consumer) {
        synchronized (lock) {
            consumers.remove(consumer);
            ready.remove(consumer);
            deferred.remove(consumer);
        }
    }

    /** With the lock held: a consumer's buffer or listener has changed. */
    void onChange(CorduroyConsumer consumer) {
        if (!consumer.ready) {
            consumer.ready = true;
            ready.add(consumer);
        }
        if (consumer.queue.isRecalled()) {
            deferred.add(consumer);
        }
    }

    /** With the lock held: registers a consumer for the next flush. */
    void onDeferred(CorduroyConsumer consumer) {
        deferred.add(consumer);
    }

    List<CorduroyConsumer> consumers() {
        synchronized (lock) {
            return List.copyOf(consumers);
        }
    }

    /** Sends the consumers' deferred credit. */
    void flush() {
        synchronized (lock) {
            consumers.forEach(CorduroyConsumer::flush);
        }
    }

    // Stop and close

    /** The connection begins to stop. A session that has nothing to work on stays open for messages that are on their way. */
    void stopUnlessIdle() {
        synchronized (lock) {
            if (!listening.isIdle()
                    || loaded.hasWaiting()
                    || !consumers.stream().allMatch(each -> each.queue.isEmpty())) {
                gate.stop();
            }
        }
    }

    /** Waits until the application has taken the messages that were left for it. */
    void awaitHandOver(CloseDeadline deadline) {
        synchronized (lock) {
            deadline.awaitWhile(
                    lock,
                    () -> gate.isStarted()
                            && !fence.isUp()
                            && (loaded.hasWaiting() || consumers.stream().anyMatch(CorduroyConsumer::awaitsKept)));
        }
    }

    /** Passes no more messages to the application, and releases those that a recall has left for it. */
    void endDelivery() {
        synchronized (lock) {
            gate.stop();
            consumers.forEach(each -> each.queue.pollKept().forEach(kept -> core.release(kept, false)));
        }
    }

    /** Returns when no listener runs any more. */
    void stop(CloseDeadline deadline) {
        gate.stop();
        listening.awaitQuiet(deadline);
    }

    /** Wakes receivers and the listener thread, and waits until the queued callbacks have run. */
    void close(CloseDeadline deadline) {
        gate.close();
        listening.close();
        listening.awaitEnd(deadline);
    }

    /** A call of receive begins. */
    void beginReceive() {
        synchronized (lock) {
            receiving++;
        }
    }

    void endReceive() {
        synchronized (lock) {
            receiving--;
            gate.signal();
        }
    }

    /** After the consumers are closed, waits until receive calls have returned and acknowledged their messages. */
    void awaitReceives(long timeoutMs) {
        synchronized (lock) {
            gate.awaitWhile(() -> receiving > 0, timeoutMs);
        }
    }

    // Receiving

    /**
     * Takes the next message of a consumer.
     *
     * @return null if none came in time, or the consumer was closed
     */
    @Nullable
    Delivery take(CorduroyConsumer consumer, ReceiveDeadline deadline) throws JMSException {
        boolean pulls = consumer.prefetch() == 0;

        int recalls;
        synchronized (lock) {
            fence.onWork();
            consumer.awaiting = true;
            recalls = consumer.queue.recallCount();
            if (pulls && consumer.queue.isEmpty()) {
                core.post(engine -> engine.pull(consumer.id()));
            }
        }
        Delivery taken = null;
        try {

            taken = await(consumer, deadline.remainingMs());
            boolean mustLook = deadline.isTimed();
            while (taken == null && mustLook) {
                boolean buffered = hasBuffered(consumer);
                boolean responded =
                        buffered ? deadline.awaitOpen(gate) : !canPoll(consumer) || pollBroker(consumer, deadline);
                buffered |= hasBuffered(consumer);
                int recallsAfterLook = recallCount(consumer);
                taken = await(consumer, -1); // also reports a failure that has just closed the consumer
                // Finding nothing proves nothing if a buffered message was held back by the gate or had expired, or
                // if a recall has taken the credit and the prefetch.
                mustLook = responded && (buffered || recallCount(consumer) != recalls);
                recalls = recallsAfterLook;
            }
            return taken;
        } finally {
            if (taken == null) {
                synchronized (lock) {
                    consumer.awaiting = false;
                }
                if (pulls) {
                    core.post(engine -> engine.endPull(consumer.id()));
                }
            }
        }
    }

    /** With the lock held: whether a buffered message of this consumer waits only for a thread to wake up. */
    boolean isAboutToTake(CorduroyConsumer consumer) {
        return gate.isOpen() && !fence.isUp() && (consumer.listener() != null ? listening.isIdle() : consumer.awaiting);
    }

    /**
     * Waits until the broker has delivered what it can; a consumer that is closed meanwhile gets nothing more. A
     * consumer has at most one such poll in flight.
     *
     * @return false if the broker did not respond in time
     */
    private boolean pollBroker(CorduroyConsumer consumer, ReceiveDeadline deadline) throws JMSException {
        if (deadline.isInOutage()) {
            return false;
        }
        try {
            PendingResponse<Nothing> poll = consumer.overduePoll;
            boolean overdue = poll != null && !poll.isDone();
            if (poll == null || !overdue) {
                poll = core.requestNow((engine, completion) -> engine.drain(consumer.id(), completion));
            }
            // An unavailable partition must not hold back what the others have delivered.
            boolean responded = deadline.awaitPoll(poll, overdue, () -> hasBuffered(consumer) || !canPoll(consumer));
            consumer.overduePoll = overdue || !responded ? poll : null;
            return responded;
        } catch (JMSException e) {
            synchronized (lock) {
                if (!consumer.queue.isClosed()) {
                    throw e;
                }
            }
            return true;
        }
    }

    private int recallCount(CorduroyConsumer consumer) {
        synchronized (lock) {
            return consumer.queue.recallCount();
        }
    }

    private boolean hasBuffered(CorduroyConsumer consumer) {
        synchronized (lock) {
            return gate.isStarted() && !consumer.queue.isEmpty();
        }
    }

    boolean canPoll(CorduroyConsumer consumer) {
        synchronized (lock) {
            return gate.isStarted() && !consumer.queue.isClosed();
        }
    }

    private @Nullable Delivery await(CorduroyConsumer consumer, long timeoutMs) throws JMSException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.max(0, timeoutMs));
        synchronized (lock) {
            while (true) {
                if (consumer.queue.isClosed()) {
                    Optional<Failure> failure = consumer.queue.failure();
                    if (failure.isPresent() && failure.get().kind() != Failure.Kind.CLOSED) {
                        throw JmsExceptions.of(failure.get());
                    }
                    return null;
                }
                fence.requireDown();
                Delivery next = gate.isOpen() ? poll(consumer) : null;
                if (next != null) {
                    consumer.awaiting = false;
                    return next;
                }
                consumer.flush();
                consumer.want();
                core.flushDeferred();
                long leftMs = 0;
                if (timeoutMs != 0) {
                    long leftNs = deadlineNs - System.nanoTime();
                    if (timeoutMs < 0 || leftNs <= 0) {
                        return null;
                    }
                    leftMs = leftNs / 1_000_000 + 1;
                }
                if (gate.waitOnce(leftMs)) {
                    Thread.currentThread().interrupt();
                    throw new JMSException("interrupted while waiting for a message", "INTERRUPTED");
                }
            }
        }
    }

    /** With the lock held. Releases and skips expired messages. */
    private @Nullable Delivery poll(CorduroyConsumer consumer) {
        while (true) {
            Delivery delivery = consumer.queue.poll();
            if (delivery == null
                    || delivery.expirationMs() == 0
                    || !consumer.queue.releasesAsExpired(delivery, core.wallClockMs())) {
                consumer.beginFetch(delivery);
                return delivery;
            }
            core.release(delivery, false);
            if (consumer.prefetch() == 0) {
                core.post(engine -> engine.pull(consumer.id()));
            }
        }
    }

    /** Puts a message back at the head without counting it as delivered, or releases it if the consumer is closed. */
    void putBack(CorduroyConsumer consumer, Delivery delivery) {
        synchronized (lock) {
            if (consumer.queue.isClosed()) {
                core.release(delivery, false);
            } else if (consumer.queue.isRevoked(delivery)) {
                consumer.onTaken(); // or its redelivery might get no credit
            } else {
                consumer.queue.putBack(delivery);
            }
        }
    }

    /** The same after a storage failure. The broker does not repeat a recall that has missed the message. */
    void putBackUnstored(CorduroyConsumer consumer, Delivery delivery) {
        synchronized (lock) {
            if (consumer.queue.isRecalled() && consumer.queue.isEmpty() && !consumer.queue.isRevoked(delivery)) {
                core.release(delivery, false);
            } else {
                putBack(consumer, delivery);
            }
        }
    }

    // Listening

    @Override
    public boolean hasWork() {
        while (!ready.isEmpty()
                && (ready.element().listener() == null || ready.element().queue.isEmpty())) {
            ready.remove().ready = false;
        }
        return !deferred.isEmpty() || (!ready.isEmpty() && gate.isOpen());
    }

    /** Serves the consumers round robin. */
    @Override
    public @Nullable Runnable next() {
        if (!gate.isOpen() || fence.pausesListeners()) {
            return null; // consumers stay ready
        }
        while (!ready.isEmpty()) {
            CorduroyConsumer consumer = ready.remove();
            MessageListener listener = consumer.listener();
            Delivery delivery = listener == null ? null : poll(consumer);
            consumer.ready = delivery != null && !consumer.queue.isEmpty();
            if (consumer.ready) {
                ready.add(consumer); // behind the others
            }
            if (listener != null && delivery != null) {
                dueConsumer = consumer;
                due = delivery;
                dueListener = listener;
                return listen;
            }
        }
        return null;
    }

    @Override
    public void onIdle() {
        deferred.removeIf(consumer -> {
            consumer.flush();
            if (consumer.listener() != null) {
                consumer.want();
            }
            return consumer.listener() == null || !consumer.queue.isRecalled();
        });
    }

    @Override
    public void onError(Error error) {
        core.onError(error);
    }

    private void listen() {
        CorduroyConsumer consumer = Objects.requireNonNull(dueConsumer);
        Delivery delivery = Objects.requireNonNull(due);
        MessageListener listener = Objects.requireNonNull(dueListener);
        dueConsumer = null;
        due = null;
        dueListener = null;
        Message message;
        try {
            message = read(delivery, consumer.destination());
        } catch (JMSException e) {
            if (consumer.endFetch(delivery)) {
                consumer.pauseListener();
                putBackUnstored(consumer, delivery);
                onStorageFailure(e, consumer::resumeListener);
            }
            return;
        }
        if (!consumer.endFetch(delivery)) {
            return;
        }
        if (message != null) {
            if (!callListener(consumer, delivery, message, listener)) {
                return;
            }
        } else {
            consumer.onTaken();
            seen.releaseUnread(delivery);
        }
        if (consumer.prefetch() == 0) {
            core.post(engine -> engine.pull(consumer.id()));
        }
    }

    /**
     * Decodes a delivery for a listener. Null if it is malformed or was revoked. The caller must then release it, or a later
     * acknowledgment or commit would include it unseen.
     *
     * @throws JMSException if this process cannot store its body; the caller puts it back and pauses
     */
    @Nullable
    Message read(Delivery delivery, CorduroyDestination destination) throws JMSException {
        try {
            RedeliveryNotice.send(core, delivery);
            return session.messages.messageOf(delivery, destination, null);
        } catch (JMSException | RuntimeException | Error e) {
            if (JmsExceptions.isStorageFailure(e)) {
                throw e;
            }
            if (BodyDownload.isLost(e)) {
                LOG.debug(
                        "a message of {} was recalled while its body was fetched and will be redelivered", destination);
            } else {
                LOG.error("a message of {} cannot be read for its listener and is released", destination, e);
            }
            return null;
        }
    }

    /** Tells the ExceptionListener, and resumes the paused consumer when another attempt is due. */
    void onStorageFailure(JMSException why, Runnable resume) {
        session.connection.exceptions.report(why);
        try {
            core.sharedLoop().loop().schedule(BodyDownload.RETRY_MS, resume);
        } catch (RejectedExecutionException e) {
            // The connection has closed.
        }
    }

    /** Returns false if the session was fenced or stopped meanwhile; the message then stays the next one. */
    private boolean callListener(
            CorduroyConsumer consumer, Delivery delivery, Message message, MessageListener listener) {
        boolean automatic;
        synchronized (lock) {
            if (fence.pausesListeners() || !listening.enterOnMessage()) {
                putBack(consumer, delivery);
                return false;
            }
            fence.onWork();
            automatic = seen.isAutomatic();
            if (automatic) {
                seen.rememberWhileListening(delivery);
            } else {
                seen.remember(consumer, delivery);
            }
        }
        if (!automatic) {
            consumer.onTaken();
        }
        boolean returned = onMessage(listener, message, consumer.destination());
        if (automatic) {
            seen.onListened(consumer, delivery, returned);
        } else if (!returned && seen.recoversAfterFailure()) {
            seen.releaseAfterFailureOf(consumer.id());
        }
        return true;
    }

    /** Calls a listener; returns false if it has thrown. */
    boolean onMessage(MessageListener listener, Message message, CorduroyDestination from) {
        try {
            listener.onMessage(message);
            return true;
        } catch (RuntimeException | Error e) {
            String fate = seen.recoversAfterFailure() ? "will be redelivered" : "stays unacknowledged";
            LOG.warn("a listener on {} has thrown; the message {}", from, fate, e);
            return false;
        } finally {
            listening.leaveOnMessage();
        }
    }
}
