package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.large.BodyDownload;
import io.corduroy.client.link.CloseDeadline;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.PendingResponse;
import io.corduroy.client.receive.ConsumerQueue;
import io.corduroy.client.receive.ReceiveDeadline;
import io.corduroy.client.receive.RedeliveryNotice;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageListener;
import jakarta.jms.Queue;
import jakarta.jms.QueueReceiver;
import jakarta.jms.Topic;
import jakarta.jms.TopicSubscriber;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A consumer of a queue or of a topic's subscription. */
public final class CorduroyConsumer implements QueueReceiver, TopicSubscriber {
    private static final long REPORT_MS = 10;
    private static final long FAILED_RECEIVE_MS = 1_000;

    private final CorduroySession session;
    private final ConnectionCore core;
    private final SessionDeliveries deliveries;
    private final CorduroyDestination destination;
    private final ConsumerTarget target;
    private final int id;
    final ConsumerQueue queue;
    final UnacknowledgedMessages.Wait acknowledgmentWait;

    /** The latest run of automatic acknowledgments. */
    volatile @Nullable AcknowledgmentRun acknowledgments;

    /** Of the running receive; used by its thread only. */
    private Condition receiveCondition = Condition.ANY;

    // Left by a receive that returned no message, for the next one
    volatile @Nullable PendingResponse<Nothing> overduePoll;
    private final AtomicReference<@Nullable BodyDownload> suspended = new AtomicReference<>();

    // Guarded by the session's lock
    private @Nullable MessageListener listener;
    boolean ready; // whether the session has it in line for a listener call
    boolean awaiting; // whether a receive call has yet to take its message
    private final List<Delivery> fetching = new ArrayList<>(); // out of the buffer, until the body has arrived
    private boolean listenerPaused;
    private int taken;
    private long reportedMs = ConnectionCore.nowMs();
    private boolean closed;
    private boolean failureReported;

    CorduroyConsumer(CorduroySession session, int id, CorduroyDestination destination, ConsumerTarget target) {
        this.session = session;
        this.core = session.core();
        this.deliveries = session.deliveries;
        this.id = id;
        this.destination = destination;
        this.target = target;
        this.acknowledgmentWait =
                deliveries.seen.waitFor(target.subscription().kind().isDurable()
                        && !destination.destinationName().kind().isTemporary());
        this.queue = new ConsumerQueue(deliveries.lock, this::onChange, deliveries.listening::wake);
        queue.keepAtRecall(any -> deliveries.isAboutToTake(this));
    }

    /**
     * With the session's lock held. A listener has no call that could throw, so the ExceptionListener gets the failure.
     */
    private void onChange() {
        deliveries.onChange(this);
        Optional<Failure> failure = queue.failure();
        if (listener != null
                && !failureReported
                && failure.isPresent()
                && failure.get().kind() == Failure.Kind.REFUSED) {
            failureReported = true;
            session.connection.exceptions.report(JmsExceptions.of(failure.get()));
        }
    }

    int id() {
        return id;
    }

    int prefetch() {
        return target.prefetch();
    }

    CorduroyDestination destination() {
        return destination;
    }

    /** Null also while the listener is paused. */
    @Nullable
    MessageListener listener() {
        return listenerPaused ? null : listener;
    }

    /** The session's other consumers continue, and the broker can recall this one's messages. */
    void pauseListener() {
        synchronized (deliveries.lock) {
            listenerPaused = true;
        }
    }

    void resumeListener() {
        synchronized (deliveries.lock) {
            listenerPaused = false;
            if (listener == null || queue.isClosed()) {
                return;
            }
            if (prefetch() == 0 && queue.isEmpty()) {
                core.post(engine -> engine.pull(id));
            }
            onChange();
        }
        deliveries.listening.wake();
    }

    // Counting, with the session's lock held or not: the lock is taken again where it matters

    /** Counts a message that the application has taken; reported to the engine in batches, which are small if it is slow. */
    void onTaken() {
        synchronized (deliveries.lock) {
            taken++;
            if (taken >= Math.max(1, prefetch() / 4)
                    || (!queue.isEmpty() && ConnectionCore.nowMs() - reportedMs >= REPORT_MS)) {
                flush();
            } else if (taken == 1) { // it stays registered until the next flush
                deliveries.onDeferred(this);
            }
        }
    }

    /**
     * Like {@link #onTaken}, for a message that was read by offset. The engine has already fetched the next ones, so the calling
     * thread gets them itself if it can. Call without the session's lock.
     */
    void onRead() {
        int count;
        synchronized (deliveries.lock) {
            if (taken + 1 < Math.max(1, prefetch() / 2)) {
                if (++taken == 1) {
                    deliveries.onDeferred(this);
                }
                return;
            }
            count = taken + 1;
            taken = 0;
        }
        core.runOrPost(engine -> engine.taken(id, count));
    }

    /** Sends the deferred credit; with the session's lock held. */
    void flush() {
        int count = taken;
        taken = 0;
        if (count > 0) {
            reportedMs = ConnectionCore.nowMs();
            core.post(engine -> engine.taken(id, count, ConnectionCore.nowMs()));
        }
    }

    /** Whether the application is going to take a message that a recall has left; with the session's lock held. */
    boolean awaitsKept() {
        return queue.hasKept() && (listener() != null || awaiting);
    }

    /** The application waits for a message; with the session's lock held. */
    void want() {
        if (queue.isRecalled() && deliveries.canPoll(this) && queue.endRecall()) {
            core.post(engine -> engine.wanted(id));
        }
    }

    // The interface

    @Override
    public @Nullable String getMessageSelector() throws JMSException {
        requireOpen();
        return target.selector().isEmpty() ? null : target.selector();
    }

    @Override
    public @Nullable MessageListener getMessageListener() throws JMSException {
        requireOpen();
        synchronized (deliveries.lock) {
            return listener;
        }
    }

    @Override
    public void setMessageListener(@Nullable MessageListener newListener) throws JMSException {
        requireOpen();
        synchronized (deliveries.lock) {
            listener = newListener;
            onChange();
        }
        if (newListener != null) {
            if (prefetch() == 0) {
                core.post(engine -> engine.pull(id));
            }
            deliveries.listening.ensureThread();
        }
    }

    @Override
    public @Nullable Message receive() throws JMSException {
        return receiveWithin(0);
    }

    @Override
    public @Nullable Message receive(long timeoutMs) throws JMSException {
        return receiveWithin(Math.max(-1, timeoutMs));
    }

    @Override
    public @Nullable Message receiveNoWait() throws JMSException {
        return receiveWithin(-1);
    }

    /** A test of a received message. */
    public interface Condition {
        Condition ANY = message -> true;

        boolean holdsFor(Message message) throws JMSException;
    }

    /**
     * Receives a message and tests it. With automatic acknowledgment, a message that fails the test stays unconsumed
     * (8.6); in other modes it is returned.
     *
     * @param timeoutMs 0: unlimited; negative: no wait
     */
    public @Nullable Message receiveIf(long timeoutMs, Condition condition) throws JMSException {
        receiveCondition = condition;
        try {
            return receive(timeoutMs); // the method that tracing agents instrument
        } finally {
            receiveCondition = Condition.ANY;
        }
    }

    private @Nullable Message receiveWithin(long timeoutMs) throws JMSException {
        requireOpen();
        requireNoListener();
        deliveries.beginReceive();
        try {
            return receiveOne(new ReceiveDeadline(timeoutMs, core.status()), receiveCondition);
        } finally {
            deliveries.endReceive();
        }
    }

    private @Nullable Message receiveOne(ReceiveDeadline deadline, Condition condition) throws JMSException {
        while (true) {
            Delivery next = deliveries.take(this, deadline);
            if (next == null) {
                return null;
            }
            Message message;
            BodyDownload body;
            try {
                RedeliveryNotice.send(core, next);
                body = downloadOf(next);
                message = body == null || body.proceed(deadline::awaitChunk)
                        ? session.messages.messageOf(next, destination, body)
                        : null;
            } catch (JMSException | RuntimeException | Error e) {
                if (!endFetch(next)) {
                    return null;
                } else if (JmsExceptions.isStorageFailure(e)) {
                    putBackAndPause(next);
                    throw e;
                }
                onTaken();
                if (BodyDownload.isLost(e)) {
                    continue; // revoked during the download; the broker redelivers it
                }
                core.release(next, true); // as delivered, so that it is not redelivered forever
                throw e;
            }
            if (!endFetch(next)) {
                Objects.requireNonNull(body).discard();
                return null;
            } else if (message == null) {
                suspended.set(body);
                deliveries.putBack(this, next);
                return null;
            }
            try {
                if (deliveries.seen.isAutomatic()) {
                    require(condition, message, next);
                }
                deliveries.seen.onReceived(this, next, deadline);
            } catch (JMSException e) {
                suspended.set(body); // the message was put back
                throw e;
            }
            return message;
        }
    }

    /** With the lock held: a thread has taken a message from the buffer, and calls {@link #endFetch} before it shows it. */
    void beginFetch(@Nullable Delivery delivery) {
        if (delivery != null && delivery.chunks() > 0) {
            fetching.add(delivery);
        }
    }

    /** Returns false if the close has given the message back meanwhile. */
    boolean endFetch(Delivery delivery) {
        if (delivery.chunks() == 0) {
            return true;
        }
        synchronized (deliveries.lock) {
            return fetching.remove(delivery);
        }
    }

    /** The application has not seen the message whose body is being fetched either. */
    private List<LaneRange> withFetching(List<LaneRange> unseen) {
        synchronized (deliveries.lock) {
            LaneRangeSet all = new LaneRangeSet();
            all.addAll(unseen);
            fetching.removeIf(queue::isRevoked);
            fetching.forEach(each -> all.add(each.lane(), each.sequence()));
            fetching.clear();
            return all.toList();
        }
    }

    /** The pause slows an application that retries at once. */
    private void putBackAndPause(Delivery delivery) {
        synchronized (deliveries.lock) {
            deliveries.putBackUnstored(this, delivery);
            deliveries.gate.awaitWhile(() -> !queue.isClosed(), FAILED_RECEIVE_MS);
        }
    }

    /** Continues the suspended download if it is this delivery's; null for an unchunked message. */
    private @Nullable BodyDownload downloadOf(Delivery delivery) throws JMSException {
        BodyDownload earlier = suspended.get() == null ? null : suspended.getAndSet(null);
        if (earlier != null) {
            if (earlier.isOf(delivery)) {
                return earlier;
            }
            earlier.discard();
        }
        return delivery.chunks() == 0 ? null : session.messages.download(delivery);
    }

    private void discardSuspended() {
        BodyDownload unused = suspended.getAndSet(null);
        if (unused != null) {
            unused.discard();
        }
    }

    private void require(Condition condition, Message message, Delivery delivery) throws JMSException {
        try {
            if (!condition.holdsFor(message)) {
                throw new MessageFormatException("the message has no body of the requested type and was not consumed");
            }
        } catch (JMSException | RuntimeException | Error e) {
            deliveries.putBack(this, delivery);
            throw e;
        }
    }

    private void requireNoListener() throws JMSException {
        synchronized (deliveries.lock) {
            for (CorduroyConsumer consumer : deliveries.consumers()) {
                if (consumer.listener != null) {
                    throw new IllegalStateException("receive cannot be called on a session whose consumer of "
                            + consumer.destination + " has a message listener; use another session (6.2.5)");
                }
            }
        }
    }

    @Override
    public void close() throws JMSException {
        List<LaneRange> buffered;
        synchronized (deliveries.lock) {
            if (closed) {
                return;
            }
            closed = true;
            listener = null;
            buffered = queue.close();
            flush();
        }
        discardSuspended();
        CloseDeadline deadline = session.newCloseDeadline();
        deliveries.listening.awaitQuiet(deadline);
        deliveries.remove(this);
        List<LaneRange> unseen = withFetching(buffered);
        try {
            core.askToClose(deadline, (engine, completion) -> engine.closeConsumer(id, unseen, completion));
            deliveries.seen.onConsumerClosed(id, deadline);
        } finally {
            core.unregister(id);
        }
    }

    /** Closes without waiting for the broker; the session waits for all together. */
    void closeWithSession() {
        synchronized (deliveries.lock) {
            if (!closed) {
                closed = true;
                List<LaneRange> unseen = withFetching(queue.close());
                flush();
                core.post(engine -> engine.closeConsumer(id, unseen, Completion.ignored()));
            }
        }
        discardSuspended();
    }

    public void unregister() {
        core.unregister(id);
    }

    private void requireOpen() throws IllegalStateException {
        synchronized (deliveries.lock) {
            if (closed) {
                throw new IllegalStateException("the consumer of " + destination + " is closed");
            }
        }
        core.status().requireAlive();
    }

    // Domain-specific methods

    @Override
    public Queue getQueue() throws JMSException {
        requireOpen();
        if (destination instanceof Queue queueDestination) {
            return queueDestination;
        }
        throw new IllegalStateException("this consumer consumes from the topic " + destination);
    }

    @Override
    public Topic getTopic() throws JMSException {
        requireOpen();
        if (destination instanceof Topic topic) {
            return topic;
        }
        throw new IllegalStateException("this consumer consumes from the queue " + destination);
    }

    @Override
    public boolean getNoLocal() throws JMSException {
        requireOpen();
        return target.subscription().noLocal();
    }
}
