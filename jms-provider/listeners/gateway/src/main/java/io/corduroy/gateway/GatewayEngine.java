package io.corduroy.gateway;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Gap;
import io.corduroy.client.engine.ProducerIdentity;
import io.corduroy.client.engine.routing.NameTranslator;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.server.listener.EngineHost;
import io.corduroy.transport.Link;
import io.corduroy.transport.loop.Cancellable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the client engine of one connection, and passes its events to the connection's senders and receivers. */
final class GatewayEngine extends EngineHost {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayEngine.class);

    /** A round waits 3 s for the leader that checks the client ID, and an election can take longer. */
    private static final int LOGIN_ROUNDS = 5;

    /** After this the client is disconnected, so that it can try a node that is not cut off. */
    private static final int RECONNECT_TIMEOUT_MS = 30_000;

    /** Sessions are reused, so they count until the connection ends. */
    private static final int SESSION_HANDLES = 2;

    final Gateway gateway;
    final Link<?> socket;
    final UnfinishedCalls backlog;
    final RateThrottle throttle;
    final CallSequencer steps;
    final DestinationFinder lookups;
    final NameTranslator names;
    final SessionPool sendingSessions;
    final SessionPool receivingSessions;
    final Map<Integer, Receiver> receivers = new LinkedHashMap<>();
    final Set<Sender> senders = new HashSet<>();

    /** Temporary destinations that a failed node still has for this client. */
    final Set<DestinationName> awaitedTemporaries = new HashSet<>(0);

    private final GatewayConnection.Listener listener;
    private ServerFrame.@Nullable Welcome welcome;
    private boolean failed;
    private int lastSessionId;
    private int lastConsumerId;
    private long handles;
    private long deliveryHandles;

    /** The messages that its receivers have passed on and that are not settled. */
    int unsettledCount;

    /** The size of the announced messages that are on their way to its browsers. */
    long lentBytes;

    /** Whether its client gives up a call that waits long. */
    boolean storesBlockedSends;
    /** Whether the client gets no more messages or errors. */
    boolean closing;

    /** Whether the engine is closed, so that every call fails. */
    boolean ended;

    GatewayEngine(Gateway gateway, Link<?> socket, LoginRequest login, GatewayConnection.Listener listener) {
        super(configOf(gateway, login), socket.loop(), login.credentials().account);
        this.gateway = gateway;
        this.socket = socket;
        this.listener = listener;
        throttle = new RateThrottle(this, login.credentials().account);
        backlog = new UnfinishedCalls(
                socket, gateway.context.buffers(), gateway.context.tuning(), listener, () -> run(this::freeMemory));
        steps = new CallSequencer(this, backlog);
        lookups = new DestinationFinder(this, gateway.context.tuning().maxLookups());
        IntSupplier sessionIds = () -> ++lastSessionId;
        names = NameTranslator.interpreting(engine, gateway.nameSyntax(), sessionIds, this::nextConsumerId);
        sendingSessions = new SessionPool(engine, this::nextPooledSession);
        receivingSessions = new SessionPool(engine, this::nextPooledSession);
    }

    private static EngineConfig configOf(Gateway gateway, LoginRequest login) {

        return new EngineConfig(
                gateway.context.newInstance(),
                List.of(String.valueOf(gateway.context.number())),
                login.clientId(),
                "",
                "",
                0,
                true,
                login.product(),
                LOGIN_ROUNDS,
                RECONNECT_TIMEOUT_MS,
                20,
                500);
    }

    private void freeMemory() {
        engine.storeBlockedSends();
        throttle.retry();
    }

    @Override
    public boolean mustStoreBlockedSends() {
        return storesBlockedSends || backlog.mustFreeMemory();
    }

    private int nextPooledSession() {
        addHandles(SESSION_HANDLES);
        return ++lastSessionId;
    }

    int nextConsumerId() {
        return ++lastConsumerId;
    }

    ServerFrame.Welcome welcome() {
        return Objects.requireNonNull(welcome, "the login has not succeeded");
    }

    Cancellable schedule(long delayMs, Runnable task) {
        return socket.loop().schedule(delayMs, () -> run(task));
    }

    void addHandles(int count) {
        if (closing) {
            return;
        }
        handles += count;
        if (handles > gateway.addHandles(count) && count > 0) {
            onConnectionFailed(Failure.refused(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "this connection has too many open resources for the server's heap; close what is unused"));
        }
    }

    /** Counts state that dispatch has caused. It slows dispatch, and never ends the connection. */
    void addDeliveryHandles(int count) {
        if (!closing) {
            deliveryHandles += count;
            gateway.addDeliveryHandles(count);
        }
    }

    void beginClosing() {
        addDeliveryHandles(Math.toIntExact(-deliveryHandles));
        onWritable();
        closing = true;
        gateway.addHandles(-handles);
        handles = 0;
    }

    @Override
    public void onWelcome(int link, ServerFrame.Welcome newest) {
        welcome = newest;
    }

    @Override
    public boolean deliver(Delivery delivery) {
        Receiver receiver = receivers.get(delivery.consumerId());
        return receiver != null && receiver.credit.offer(delivery);
    }

    /** What was written to the socket cannot be taken back. */
    @Override
    public List<LaneRange> revoke(int consumerId, Predicate<Delivery> which) {
        Receiver receiver = receivers.get(consumerId);
        if (receiver != null && receiver.settlement.deliveries().anyMatch(which)) {
            onConnectionFailed(
                    Failure.refused(
                            ErrorCode.NOT_LEADER,
                            "this node was cut off for longer than delivery.grace-period, and unacknowledged messages may have gone to other consumers; reconnect"));
        }
        return recall(consumerId, which);
    }

    @Override
    public List<LaneRange> drop(int consumerId, Predicate<Delivery> which) {
        return recall(consumerId, which);
    }

    @Override
    public List<LaneRange> recall(int consumerId, Predicate<Delivery> which) {
        Receiver receiver = receivers.get(consumerId);
        return receiver == null ? List.of() : receiver.credit.recall(which);
    }

    @Override
    public void onVanished(int consumerId, Predicate<Delivery> which) {
        Receiver receiver = receivers.get(consumerId);
        if (receiver != null) {
            receiver.deliveries().filter(which).forEach(each -> receiver.inBranches.onVanished(each.range()));
        }
    }

    @Override
    public long bufferedBytes(int consumerId) {
        Receiver receiver = receivers.get(consumerId);
        return receiver == null ? 0 : receiver.prefetch.bytes();
    }

    @Override
    public boolean reserveBrowsed(int consumerId, int bytes) {
        Receiver receiver = receivers.get(consumerId);
        return receiver != null && !receiver.isClosed() && receiver.credit.memory.lend(bytes);
    }

    @Override
    public void releaseBrowsed(int consumerId, int bytes) {
        tell(consumerId, receiver -> receiver.credit.memory.endLoan(bytes));
    }

    @Override
    public void onBrowsed(int consumerId) {
        tell(consumerId, receiver -> receiver.credit.onBrowsed());
    }

    @Override
    public void onConsumerClosed(int consumerId, Failure failure) {
        tell(consumerId, receiver -> receiver.onClosedByBroker(failure));
    }

    private void tell(int consumerId, Consumer<Receiver> event) {
        run(() -> Optional.ofNullable(receivers.get(consumerId)).ifPresent(event));
    }

    @Override
    public void onDestinationDeleted(DestinationName name) {
        senders.forEach(sender -> sender.routes.invalidate(name));
    }

    @Override
    public boolean forgetRoutes(int partition) {
        senders.forEach(sender -> sender.routes.invalidateTopicsOn(partition));
        return true;
    }

    @Override
    public void onGapAhead(int consumerId) {
        tell(consumerId, receiver -> receiver.credit.awaitGapReport(true));
    }

    @Override
    public void onGap(Gap gap) {
        List<DestinationName> affected = new ArrayList<>(gap.temporaryQueues());
        gap.subscribers().forEach(subscriber -> affected.add(subscriber.destination()));
        run(() -> listener.onGap(affected, gap.cause()));
        gap.subscribers().forEach(each -> tell(each.consumerId(), receiver -> receiver.credit.awaitGapReport(false)));
    }

    @Override
    public void onConnectionFailed(Failure failure) {
        run(() -> {
            if (!closing && !failed) {
                failed = true;
                listener.onFailed(failure);
            }
        });
    }

    @Override
    protected void onBug(RuntimeException bug) {
        LOG.error("{} connection failed: peer={}", gateway.protocol, socket.peer(), bug);
        socket.close("internal error");
        abort("internal error");
    }

    @Override
    public void onProducerOpened(int sessionId, int partition, ProducerIdentity identity) {}

    @Override
    public void onInterrupted(String why) {}

    @Override
    public void onReconnected() {}
}
