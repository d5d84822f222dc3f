package io.corduroy.client.link;

import io.corduroy.client.config.JmsxProperties;
import io.corduroy.client.engine.BrokerClock;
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
import io.corduroy.client.engine.SendRuns;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.oauth.TokenCache;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.Times;
import io.corduroy.protocol.WireFeature;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.Cancellable;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.InliningBarrier;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.Loop;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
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
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a connection's engine to its links, timers and application threads. */
public final class ConnectionCore implements EngineOutbox {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionCore.class);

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
                    welcome.maxFrameBytes(), welcome.maxMessageBytes(), welcome.wholeBytes(), welcome.pieceBytes());
        }
    }

    private final LinkConnector connector;
    private final ClientLoop shared;
    private final SendPacing pacing;
    private final Loop loop;
    private final ClientEngine engine;
    private final Observer observer;
    private final TokenLogin.@Nullable Shared tokenLogins;
    private final EngineExecutor executor;
    private final Executor afterTurn;
    private final ConcurrentMap<Integer, DeliveryTarget> targets = new ConcurrentHashMap<>();
    /** The same targets, in a form that can be visited without allocation. Guarded by itself. */
    private final List<DeliveryTarget> buffers = new ArrayList<>();

    private final ReceiptWriter receipts = new ReceiptWriter();
    private final ConnectionStatus status = new ConnectionStatus();
    private volatile boolean ended;
    private volatile BrokerClock brokerClock = BrokerClock.LOCAL;
    private final CloseLatch linkEnded = new CloseLatch();
    private volatile JmsxProperties.Sender sender = new JmsxProperties.Sender("", false, true);
    private volatile Limits limits = new Limits(1 << 20, Long.MAX_VALUE, 1 << 20, 1 << 20);

    private volatile int maxUnconfirmed = ServerFrame.Welcome.BASE_MAX_UNCONFIRMED;

    // Guarded by the executor's lock
    private final Map<Integer, EngineLink> links = new HashMap<>();
    private final Heartbeats heartbeats = new Heartbeats();
    private Optional<Cancellable> timer = Optional.empty();
    private final SocketSharing sharing;
    private final AcknowledgmentWrites acknowledgmentWrites;

    private final SendRuns runs = new SendRuns(this::write);
    private final List<Frame> gathered = new ArrayList<>();
    private @Nullable Link<Frame> gatheredFor;
    private boolean closing;
    private boolean failedAfterError;
    /** Whether the engine is handling a server shutdown or a move from a shared socket. */
    private boolean plannedLoss;

    public ConnectionCore(
            LinkConnector connector,
            ClientLoop shared,
            Object factory,
            EngineConfig config,
            @Nullable TokenCache tokens,
            Observer observer) {
        this.tokenLogins = tokens == null ? null : new TokenLogin.Shared(tokens);
        this.connector = connector;
        this.shared = shared;
        this.pacing = shared.pacingOf(factory);
        this.sharing = connector.sharing();
        this.loop = shared.loop();
        this.observer = observer;
        this.engine = new ClientEngine(config, this, new SplittableRandom());
        this.executor = new EngineExecutor(shared, engine, this::onTurnEnd);
        this.afterTurn = executor::afterTurn;
        this.acknowledgmentWrites =
                new AcknowledgmentWrites(engine, task -> executor.post(unused -> task.run()), sharing);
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
                receipts.revokeAll();
                abort("the client cannot continue after " + executor.error() + "; open a new connection");
                timer.ifPresent(Cancellable::cancel);
                linkEnded.complete();
                failedAfterError = true;
            }
        });
    }

    private void abort(String why) {
        try {
            engine.abort(why);
        } catch (RuntimeException e) {
            LOG.error("the engine could not end its requests", e);
            List.copyOf(links.keySet()).forEach(number -> close(number, why));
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
        return brokerClock.nowMs(localMs, nowMs());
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
        return receipts.write(delivery);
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

    /** A session has waited for the broker after messages of these consumers. That has held up those that have further messages. */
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
        if (ended || !connector.writesDirectly() || !InliningBarrier.call(EngineExecutor::tryRun, executor, command)) {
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
            askQuietly(deadline.remainingMs(), question);
        } catch (JMSException e) {
            if (!JmsExceptions.isClosed(e) && !JmsExceptions.isConnectionLost(e)) {
                throw e;
            }
        }
    }

    private void requireNotOnLoop() throws JMSException {
        if (loop.inLoop()) {
            throw new jakarta.jms.IllegalStateException(
                    "this call waits for the broker and cannot be made on the client's I/O thread");
        }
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
        receipts.revokeAll();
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
        post(ending -> {
            closing = true;
            ending.close();
            targets.values().forEach(target -> target.onClosed(Failure.closed()));
            status.onEnded();
            timer.ifPresent(Cancellable::cancel);
            if (links.isEmpty()) {
                linkEnded.complete();
            }
        });
    }

    /** Sends Bye and waits a limited time for the links to close. Nothing may be posted afterwards. */
    public void close(long timeoutMs) {
        shutDown();
        linkEnded.awaitQuietly(Math.min(timeoutMs, GOODBYE_TIMEOUT_MS));
        ended = true; // before the loop may be stopped
        status.onEnded();
        shared.watch.remove(this);
        if (hasError()) {
            failAfterError(); // the commands that the watch has not seen
        }
        connector.close();
    }

    // With the executor's lock

    /** Runs an action when a session's acknowledgments for a partition would survive this process. */
    public void whenAcknowledgmentsWritten(int partition, int sessionId, Runnable action) {
        acknowledgmentWrites.awaitAcknowledgment(partition, sessionId, action);
    }

    /** Lets sessions write receipts for the messages that follow a delivery, if that is possible now. */
    public void allowReceipts(Delivery delivery) {
        engine.receiptRouteOf(delivery).ifPresent(route -> {
            Link<Frame> link = link(route.link());
            if (link != null && !sharing.isLeaving(link)) {
                receipts.grant(delivery, route, link);
            }
        });
    }

    /** Runs an action when the redelivery notices for a partition have been written to the socket, or dropped. */
    public void whenNoticesWritten(int partition, Runnable action) {
        acknowledgmentWrites.awaitWrite(partition, action);
    }

    private void onTurnEnd() {
        try {
            engine.onTurnEnd();
        } finally {
            runs.flush();
            writeGathered();
        }
        acknowledgmentWrites.onTurnEnd();
    }

    private void writeGathered() {
        Link<Frame> link = gatheredFor;
        if (link != null) {
            gatheredFor = null;
            try {
                InliningBarrier.run(Link::sendNow, link, gathered);
            } finally {
                gathered.clear();
            }
        }
    }

    /** The engine's monotonic clock. */
    public static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** One of the engine's links. */
    private final class EngineLink implements LinkHandler<Frame> {
        private final int number;
        private final RequestTimer requests = new RequestTimer(pacing, System::nanoTime);
        private @Nullable Link<Frame> link;
        private @Nullable TokenLogin login;
        private long openedMs;
        private boolean acceptsRuns;

        EngineLink(int number) {
            this.number = number;
        }

        void dial(String address) {
            login = tokenLogins == null ? null : new TokenLogin(tokenLogins, this);
            link = connector.dial(loop, address, login == null ? this : login);
        }

        @Override
        public void onOpen(Link<Frame> opened) {
            try {
                if (executor.enter() && links.get(number) == this) {
                    openedMs = nowMs();
                    engine.onLinkOpened(number);
                }
            } catch (Error e) {
                onError(e);
            }
        }

        @Override
        public void onFrame(Link<Frame> from, Frame frame) {
            try {
                if (executor.enter()) {
                    read(from, frame);
                }
            } catch (Error e) {
                onError(e);
            }
        }

        private void read(Link<Frame> from, Frame frame) {
            receipts.onFrame(frame);
            if (frame instanceof ServerFrame.Refused refusal && heartbeats.takeTimeout(refusal)) {
                from.close(refusal.text());
            } else if (frame instanceof ServerFrame received && links.get(number) == this) {
                status.onFrame();
                requests.onReceived(received);
                if (received instanceof ServerFrame.Welcome welcome) {
                    acceptsRuns = connector.isRemote() && WireFeature.SEND_RUNS.isIn(welcome.version());
                }
                if (received instanceof ServerFrame.Welcome welcome && welcome.timeMs() != 0) {
                    brokerClock = brokerClock.withSample(welcome.timeMs(), nowMs() - openedMs, localClockMs(), nowMs());
                } else if (received instanceof ServerFrame.Clock clock) {
                    brokerClock = brokerClock.withSample(clock.timeMs(), 0, localClockMs(), nowMs());
                }
                plannedLoss =
                        received instanceof ServerFrame.Refused refused && refused.code() == ErrorCode.SHUTTING_DOWN;
                InliningBarrier.run(EngineLink::passOn, this, received);
            }
        }

        private void send(ClientFrame frame) {
            requests.onSent(frame);
            runs.send(
                    number,
                    login != null && frame instanceof ClientFrame.Hello hello ? login.withToken(hello) : frame,
                    acceptsRuns);
        }

        private void passOn(ServerFrame frame) {
            engine.onFrame(number, frame, nowMs());
        }

        @Override
        public void onIdle(Link<Frame> idle) {
            idle.send(Heartbeat.INSTANCE);
        }

        @Override
        public void onClosed(Link<Frame> closed, CloseReason reason) {
            try {
                if (!hasError() && executor.enter()) {
                    onLost(closed, reason);
                }
            } catch (Error e) {
                onError(e);
            }
        }

        private void onLost(Link<Frame> closed, CloseReason reason) {
            receipts.revokeAll();
            if (!links.remove(number, this)) {
                return;
            }
            if (!closing) {
                String why =
                        reason.text().contains(closed.peer()) ? reason.text() : closed.peer() + ": " + reason.text();
                status.onLinkClosed(why);
                plannedLoss = reason.kind() == CloseReason.Kind.LOCAL && sharing.isLeaving(closed);
                engine.onLinkClosed(number, why, nowMs());
            } else if (links.isEmpty()) {
                linkEnded.complete();
            }
        }
    }

    private @Nullable Link<Frame> link(int number) {
        EngineLink found = links.get(number);
        return found == null ? null : found.link;
    }

    @Override
    public void connect(int number, String address) {
        EngineLink opening = new EngineLink(number);
        links.put(number, opening);
        opening.dial(address);
    }

    @Override
    public void send(int number, ClientFrame frame) {
        EngineLink to = links.get(number);
        if (to != null) {
            InliningBarrier.run(EngineLink::send, to, frame);
        }
    }

    private void write(ClientFrame frame, int number) {
        Link<Frame> link = link(number);
        if (link != null) {
            if (loop.inLoop()) {
                InliningBarrier.run(Link::send, link, frame);
            } else {
                gather(link, frame);
            }
            if (frame instanceof ClientFrame.Acknowledge acknowledge) {
                acknowledgmentWrites.onSent(acknowledge.partition(), link);
            } else if (frame instanceof ClientFrame.Processing processing) {
                acknowledgmentWrites.onSent(processing.partition(), link);
            }
        }
    }

    /** An application thread writes the frames of its turn together. */
    private void gather(Link<Frame> link, ClientFrame frame) {
        if (link != gatheredFor) {
            writeGathered();
            gatheredFor = link;
        }
        gathered.add(frame);
    }

    @Override
    public void onWelcome(int number, ServerFrame.Welcome welcome) {
        status.onConnected();
        limits = Limits.of(welcome);
        maxUnconfirmed = welcome.maxUnconfirmed();
        sender = JmsxProperties.Sender.of(welcome);
        Link<Frame> link = link(number);
        if (link != null) {
            link.raiseFrameLimit();
            heartbeats.onWelcome(link, welcome);
        }
    }

    @Override
    public void close(int number, String reason) {
        runs.flush();
        writeGathered();
        Link<Frame> ending = link(number);
        links.remove(number);
        if (ending != null) {
            ending.close(reason);
        }
    }

    @Override
    public void closeAfter(int number, ClientFrame lastFrame) {
        Link<Frame> link = link(number);
        if (link != null) {
            runs.flush();
            writeGathered();
            link.closeAfter(lastFrame, "the connection is closed");
        }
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
                receipts.revokeAll();
                plannedLoss = false;
                engine.onTimer(nowMs());
            }
        } catch (Error e) {
            onError(e);
        }
    }

    @Override
    public boolean deliver(Delivery delivery) {
        return InliningBarrier.call(ConnectionCore::offer, this, delivery);
    }

    private boolean offer(Delivery delivery) {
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
        if (plannedLoss) {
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
        observer.onServiceInterrupted(why);
    }

    @Override
    public void onServiceResumed() {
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
