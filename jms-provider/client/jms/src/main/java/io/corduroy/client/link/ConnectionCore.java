package io.corduroy.client.link;

import io.corduroy.client.config.JmsxProperties;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.EngineOutbox;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Gap;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.oauth.TokenCache;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.Times;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Log;
import io.corduroy.transport.loop.Loop;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Connects a connection's engine to its links, timers and application threads. */
public final class ConnectionCore implements EngineOutbox {

    private static final Log LOG = Log.of(ConnectionCore.class).deferred();

    private static final long GOODBYE_TIMEOUT_MS = 3_000;

    /** The free heap that failing a connection waits for. */
    private static final int HEADROOM_BYTES = 256 << 10;

    /** Callbacks to the connection, on the event loop. */
    public interface Observer {
        void onProducerOpened(int sessionId, int partition, ProducerIdentity identity);

        void onDestinationDeleted(DestinationName name);

        /** See {@link EngineOutbox#forgetRoutes}. */
        void forgetRoutes(int partition);

        void onServiceInterrupted(String why);

        void onServiceResumed();

        void onGap(Gap gap);

        void onConnectionFailed(Failure failure);
    }

    /** The broker's size limits. */
    public record Limits(int maxFrameBytes, long maxMessageBytes, int wholeBytes, int chunkBytes) {
        public static Limits of(ServerFrame.Welcome welcome) {
            return new Limits(
                    welcome.maxFrameBytes(), welcome.maxMessageBytes(), welcome.wholeBytes(), welcome.chunkBytes());
        }
    }

    private final AtomicLong returnedSends = new AtomicLong();
    private final LinkConnector connector;
    private final ClientLoop shared;
    private final SendPacing pacing;
    private final Loop loop;
    private final ClientEngine engine;
    private final Observer observer;
    private final EngineExecutor executor;
    private final Executor afterTurn;
    private final ConcurrentMap<Integer, DeliveryTarget> targets = new ConcurrentHashMap<>();
    /** The same targets, in a form that can be visited without allocation. Guarded by itself. */
    private final List<DeliveryTarget> buffers = new ArrayList<>();

    private final ConnectionStatus status = new ConnectionStatus();
    private volatile boolean ended;
    private volatile LongSupplier maxOutageMs = () -> Long.MAX_VALUE;
    private volatile JmsxProperties.Sender sender = new JmsxProperties.Sender("", false, true);
    private volatile Limits limits = new Limits(1 << 20, Long.MAX_VALUE, 1 << 20, 1 << 20);

    private volatile int maxUnconfirmed = ServerFrame.Welcome.BASE_MAX_UNCONFIRMED;

    // Guarded by the executor's lock
    private final EngineLinks links;
    private Optional<Cancellable> timer = Optional.empty();
    private boolean failedAfterError;

    public ConnectionCore(
            LinkConnector connector,
            ClientLoop shared,
            Object factory,
            EngineConfig config,
            @Nullable TokenCache tokens,
            Observer observer) {
        this.connector = connector;
        this.shared = shared;
        this.pacing = shared.pacingOf(factory);
        this.loop = shared.loop();
        this.observer = observer;
        this.engine = new ClientEngine(config, this, new SplittableRandom());
        this.executor = new EngineExecutor(shared, engine, this::onTurnStart, this::onTurnEnd);
        this.afterTurn = executor::afterTurn;
        this.links = new EngineLinks(connector, loop, pacing, engine, executor, status, tokens);
        shared.watch.add(this);
        if (hasError()) {
            shared.watch.wake();
        }
    }

    // After an error

    /** Fails the connection, because an error has cut the client's own work short. Any thread. Allocates nothing. */
    public void onError(Error error) {
        executor.onError(error);
    }

    boolean hasError() {
        return executor.error() != null;
    }

    /** Allocates nothing. */
    void discardPrefetch() {
        for (int i = Integer.MAX_VALUE; i > 0; ) {
            DeliveryTarget target;
            synchronized (buffers) {
                i = Math.min(i, buffers.size()) - 1;
                target = i < 0 ? null : buffers.get(i);
            }
            if (target != null) {
                target.discard();
            }
        }
    }

    /** Fails the connection once, and the commands that were posted since. Returns false if it has to be repeated. */
    boolean failAfterError() {
        return executor.finish(() -> {
            if (!failedAfterError) {
                discardPrefetch();
                Objects.requireNonNull(ByteBuffer.allocate(HEADROOM_BYTES)); // throws now, and not halfway through
                LOG.error("the client cannot continue this connection", executor.error());
                links.receipts.revokeAll();
                abort("the client cannot continue after " + executor.error() + "; open a new connection");
                timer.ifPresent(Cancellable::cancel);
                links.ended.complete();
                failedAfterError = true;
            }
        });
    }

    private void abort(String why) {
        try {
            engine.abort(why);
        } catch (RuntimeException e) {
            LOG.error("the engine could not end its requests", e);
            links.closeAll(why);
            Failure failure = Failure.connectionLost(why);
            onEnding(failure);
            onConnectionFailed(failure);
        }
    }

    // For application threads

    /** The time for timestamps, delivery delays and expiry: the broker's, if the local clock differs from it. */
    public long wallClockMs() {
        return wallClockMs(localClockMs());
    }

    /** The same for a reading of {@link #localClockMs} that was just made. */
    public long wallClockMs(long localMs) {
        return links.brokerClock().nowMs(localMs, nowMs());
    }

    /** The application's clock. */
    public long localClockMs() {
        return connector.wallClockMs();
    }

    /** Queues a command for the engine. */
    public void post(Consumer<ClientEngine> command) {
        executor.post(command);
    }

    /** Like {@link #post}, for a command that another will probably follow at once: both then share a socket write. */
    public void defer(Consumer<ClientEngine> command) {
        if (connector.isRemote()) {
            executor.defer(command);
        } else {
            post(command);
        }
    }

    /** Returns whether the calling thread could transmit a receipt for a message; see {@link #allowReceipts}. */
    public boolean writeReceipt(Delivery delivery) {
        return links.receipts.write(delivery);
    }

    public boolean hasDeferred() {
        return executor.hasDeferred();
    }

    /** Runs the deferred commands now, because no other command follows. */
    public void flushDeferred() {
        executor.flush();
    }

    public SendPacing pacing() {
        return pacing;
    }

    /** A session has waited for the broker after messages of these consumers. If that has delayed one with buffered messages, tells {@link SendPacing}. */
    public void onConsumersWaited(Set<Integer> consumerIds, long sinceNs) {
        for (int consumerId : consumerIds) {
            if (bufferedBytes(consumerId) > 0) {
                pacing.onConsumerWaited(sinceNs, System.nanoTime());
                return;
            }
        }
    }

    public ClientLoop sharedLoop() {
        return shared;
    }

    /**
     * Like {@link #post}, for a caller that will wait for the result: if the engine is idle, the calling thread runs the command
     * and writes its frames. The command may call back into any session of the connection.
     */
    public void runOrPost(Consumer<ClientEngine> command) {
        if (ended || !connector.writesDirectly() || !executor.tryRun(command)) {
            post(command);
        }
    }

    /**
     * Runs a task after the current burst of events, so that a thread is woken once for all of them and finds the engine
     * free. Outside a burst the task runs at once.
     */
    public void afterTurn(Runnable task) {
        executor.afterTurn(task);
    }

    /** Makes a request and waits uninterruptibly for its outcome. */
    public <T> T ask(BiConsumer<ClientEngine, Completion<T>> question) throws JMSException {
        return requestNow(question).await();
    }

    /** For requests that can be abandoned; see {@link PendingResponse#awaitInterruptibly}. */
    public <T> T askInterruptibly(BiConsumer<ClientEngine, Completion<T>> question) throws JMSException {
        return requestNow(question).awaitInterruptibly();
    }

    /** Makes a request that the calling thread will wait for. It completes even if the engine throws or has ended. */
    public <T> PendingResponse<T> request(BiConsumer<ClientEngine, Completion<T>> question) throws JMSException {
        return request(question, this::post);
    }

    /** Like {@link #request}, by {@link #runOrPost}: what the engine knows already costs no thread switch. */
    public <T> PendingResponse<T> requestNow(BiConsumer<ClientEngine, Completion<T>> question) throws JMSException {
        return request(question, this::runOrPost);
    }

    private <T> PendingResponse<T> request(
            BiConsumer<ClientEngine, Completion<T>> question, Consumer<Consumer<ClientEngine>> runner)
            throws JMSException {
        requireNotOnLoop();
        PendingResponse<T> reply = new PendingResponse<>(afterTurn);
        runner.accept(requested -> {
            try {
                question.accept(requested, reply);
            } catch (RuntimeException | Error e) {
                reply.onFailed(new Failure(
                        Failure.Kind.REFUSED, ErrorCode.INTERNAL, "the request failed in the client: " + e));
                throw e;
            }
        });
        if (ended) {
            reply.onFailed(Failure.closed());
        }
        return reply;
    }

    /** Makes a request and waits uninterruptibly; empty on timeout. */
    public <T> Optional<T> askQuietly(long timeoutMs, BiConsumer<ClientEngine, Completion<T>> question)
            throws JMSException {
        return requestNow(question).awaitQuietly(timeoutMs);
    }

    /** An operation that has no effect if it fails. */
    public interface Attempt<T> {
        T run() throws JMSException;
    }

    /** Repeats an operation once if the destination was deleted, and possibly re-created, since it was resolved. */
    public <T> T resolvingAgain(DestinationName name, Attempt<T> attempt) throws JMSException {
        try {
            return attempt.run();
        } catch (InvalidDestinationException e) {
            resolveAgainOrThrow(name, e);
            return attempt.run();
        }
    }

    /** Returns if the failed operation is worth repeating; see {@link #resolvingAgain}. */
    public void resolveAgainOrThrow(DestinationName name, InvalidDestinationException failure) throws JMSException {
        if (name.kind().isTemporary() || !ErrorCode.DESTINATION_UNKNOWN.name().equals(failure.getErrorCode())) {
            throw failure;
        }
        post(engine -> engine.invalidateDestination(name));
    }

    /** Whether the broker can outlive this process. */
    public boolean isRemote() {
        return connector.isRemote();
    }

    /**
     * Requests a close and waits until the deadline. It is no error if another thread has already closed the object or
     * its connection (Jakarta Messaging 3.1, 6.1.8), or if the connection has failed, which the ExceptionListener
     * reports.
     */
    public void askToClose(CloseDeadline deadline, BiConsumer<ClientEngine, Completion<Nothing>> question)
            throws JMSException {
        try {
            await(deadline, requestNow(question));
        } catch (JMSException e) {
            if (!JmsExceptions.isClosed(e) && !JmsExceptions.isConnectionLost(e)) {
                throw e;
            }
        }
    }

    /** Waits for the response to a close or stop. During an outage it waits only if something is unconfirmed. */
    public void await(CloseDeadline deadline, PendingResponse<Nothing> response) throws JMSException {
        deadline.await(response, this::isSettled);
    }

    private boolean isSettled() throws JMSException {
        return this.<Boolean>askQuietly(CloseDeadline.CHECK_MS, (asked, reply) -> reply.onDone(asked.isSettled()))
                .orElse(false);
    }

    private void requireNotOnLoop() throws JMSException {
        if (loop.inLoop()) {
            throw new jakarta.jms.IllegalStateException(
                    "this call waits for the broker and cannot be made on the client's I/O thread");
        }
    }

    /** Sets the limit for a stopping application. The connection fails at its first retry after an outage has exceeded it. */
    public void limitOutages(LongSupplier limitMs) {
        maxOutageMs = limitMs;
    }

    public ConnectionStatus status() {
        return status;
    }

    public Limits limits() {
        return limits;
    }

    /** The broker's limit of unconfirmed sends per session. */
    public int maxUnconfirmed() {
        return maxUnconfirmed;
    }

    /** This connection's identity as reported by the broker. */
    public JmsxProperties.Sender sender() {
        return sender;
    }

    /** Opens a consumer, whose messages go to the target until it is unregistered. */
    public void openConsumer(ConsumerSpec spec, DeliveryTarget target) throws JMSException {
        synchronized (buffers) {
            buffers.add(target);
        }
        targets.put(spec.consumerId(), target);
        try {
            this.<Nothing>ask((engine, completion) -> engine.openConsumer(spec, completion));
        } catch (JMSException e) {
            unregister(spec.consumerId());
            throw e;
        }
    }

    /** Releases a message without waiting. A seen one counts as delivered. */
    public void release(Delivery delivery, boolean seen) {
        post(engine -> engine.release(delivery.consumerId(), seen, List.of(delivery.range()), Completion.ignored()));
    }

    public void unregister(int consumerId) {
        removeTarget(consumerId);
        links.receipts.revokeAll();
    }

    private @Nullable DeliveryTarget removeTarget(int consumerId) {
        DeliveryTarget target = targets.remove(consumerId);
        if (target != null) {
            synchronized (buffers) {
                buffers.remove(target);
            }
        }
        return target;
    }

    /** Sends Bye without waiting. Every pending and later request fails. */
    public void shutDown() {
        post(ending -> links.onClosing(() -> {
            ending.close();
            targets.values().forEach(target -> target.onClosed(Failure.closed()));
            status.onEnded();
            timer.ifPresent(Cancellable::cancel);
        }));
    }

    /** Sends Bye and waits a limited time for the links to close. Nothing may be posted afterwards. */
    public void close(long timeoutMs) {
        shutDown();
        links.ended.awaitQuietly(Math.min(timeoutMs, GOODBYE_TIMEOUT_MS));
        ended = true; // before the loop may be stopped
        status.onEnded();
        shared.watch.remove(this);
        if (hasError()) {
            failAfterError(); // the commands that the watch has not seen
        }
        connector.close();
    }

    // With the executor's lock

    /** A send outside a transaction is queued, and its call returns without a confirmation. Any thread. */
    public void onSendReturning() {
        returnedSends.incrementAndGet();
    }

    /** How many such sends there have been. Any thread. */
    public long returnedSends() {
        return returnedSends.get();
    }

    /** Runs an action when a session's acknowledgments for a partition would survive this process. */
    public void whenAcknowledgmentsWritten(int partition, int sessionId, Runnable action) {
        links.acknowledgmentWrites.awaitAcknowledgment(partition, sessionId, null, action);
    }

    /** The same for one message whose acknowledgment may overtake the connection's sends, so that a receipt can stand in for it. */
    public void whenAcknowledgmentWritten(Delivery delivery, int sessionId, Runnable action) {
        links.acknowledgmentWrites.awaitAcknowledgment(delivery.partition(), sessionId, delivery, action);
    }

    /** Lets sessions write receipts for the messages that follow a delivery, if that is possible now. */
    public void allowReceipts(Delivery delivery) {
        links.allowReceipts(delivery);
    }

    /** Runs an action when the redelivery notices for a partition have been written to the socket, or dropped. */
    public void whenNoticesWritten(int partition, Runnable action) {
        links.acknowledgmentWrites.awaitWrite(partition, action);
    }

    private void onTurnStart() {
        if (connector.isRemote()) {
            engine.onTurnStart(connector.wallClockMs());
        }
    }

    private void onTurnEnd() {
        try {
            engine.onTurnEnd();
        } finally {
            links.flush();
        }
        links.acknowledgmentWrites.onTurnEnd();
    }

    /** The engine's monotonic clock. */
    public static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void connect(int number, String address) {
        links.connect(number, address);
    }

    @Override
    public void send(int number, ClientFrame frame) {
        links.send(number, frame);
    }

    @Override
    public void onWelcome(int number, ServerFrame.Welcome welcome) {
        status.onConnected();
        limits = Limits.of(welcome);
        maxUnconfirmed = welcome.maxUnconfirmed();
        sender = JmsxProperties.Sender.of(welcome);
        links.onWelcome(number, welcome);
    }

    @Override
    public void close(int number, String reason) {
        links.close(number, reason);
    }

    @Override
    public void closeAfter(int number, ClientFrame lastFrame) {
        links.closeAfter(number, lastFrame);
    }

    @Override
    public void wakeAt(long timeMs) {
        timer.ifPresent(Cancellable::cancel);
        timer = timeMs == Long.MAX_VALUE || hasError()
                ? Optional.empty()
                : Optional.of(loop.schedule(Times.until(nowMs(), timeMs), this::onTimer));
    }

    private void onTimer() {
        try {
            if (executor.enter()) {
                links.onTimer();
                engine.onTimer(nowMs());
                if (status.outageMs() > maxOutageMs.getAsLong() && !status.isEnding()) {
                    abort("the application is stopping, and the broker was unavailable for closeTimeoutMs");
                }
            }
        } catch (Error e) {
            onError(e);
        }
    }

    @Override
    public boolean deliver(Delivery delivery) {
        DeliveryTarget target = targets.get(delivery.consumerId());
        return target != null && target.offer(delivery, afterTurn);
    }

    @Override
    public void deliverAll(List<Delivery> deliveries) {
        DeliveryTarget target = targets.get(deliveries.get(0).consumerId());
        if (target != null) {
            target.offerAll(deliveries);
        }
    }

    @Override
    public List<LaneRange> revoke(int consumerId, Predicate<Delivery> which) {
        return drop(consumerId, which);
    }

    @Override
    public List<LaneRange> drop(int consumerId, Predicate<Delivery> which) {
        DeliveryTarget target = targets.get(consumerId);
        return target == null ? List.of() : target.revoke(which);
    }

    @Override
    public List<LaneRange> recall(int consumerId, Predicate<Delivery> which) {
        DeliveryTarget target = targets.get(consumerId);
        return target == null ? List.of() : target.recall(which);
    }

    @Override
    public long bufferedBytes(int consumerId) {
        DeliveryTarget target = targets.get(consumerId);
        return target == null ? 0 : target.bufferedBytes();
    }

    @Override
    public void onBrowsed(int consumerId) {
        DeliveryTarget target = targets.get(consumerId);
        if (target != null) {
            target.onBrowsed();
        }
    }

    @Override
    public void onConsumerClosed(int consumerId, Failure failure) {
        DeliveryTarget target = removeTarget(consumerId);
        if (target != null) {
            target.onClosed(failure);
        }
    }

    @Override
    public void onProducerOpened(int sessionId, int partition, ProducerIdentity identity) {
        observer.onProducerOpened(sessionId, partition, identity);
    }

    @Override
    public void onInterrupted(String why) {
        status.onInterrupted();
        if (links.isLossPlanned()) {
            LOG.info("reconnecting: {}", why);
        } else {
            LOG.warn("lost the connection to the broker, reconnecting: {}", why);
        }
    }

    @Override
    public void onReconnected() {
        status.onReconnected();
        LOG.info("reconnected to the broker");
    }

    @Override
    public void onServiceInterrupted(String why) {
        status.onOutageBegun();
        observer.onServiceInterrupted(why);
    }

    @Override
    public void onServiceResumed() {
        status.onOutageEnded();
        observer.onServiceResumed();
    }

    @Override
    public void onGap(Gap gap) {
        observer.onGap(gap);
    }

    @Override
    public void onEnding(Failure failure) {
        status.onEnding(failure);
    }

    @Override
    public void onConnectionFailed(Failure failure) {
        for (Map.Entry<Integer, DeliveryTarget> target : targets.entrySet()) {
            target.getValue().onClosed(failure);
        }
        observer.onConnectionFailed(failure);
        status.onEnded();
    }

    @Override
    public void onDestinationDeleted(DestinationName name) {
        observer.onDestinationDeleted(name);
    }

    @Override
    public boolean forgetRoutes(int partition) {
        observer.forgetRoutes(partition);
        return true;
    }
}
