package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.loop.Cancellable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One client's connection, with its user's rights and limits. It reaches every destination and hides leader changes.
 *
 * <p>Call it, and what it opens, on the socket's loop. Nothing blocks, and calls take effect in order, except that
 * one which waits for other clients holds up only those that depend on it. While too many are
 * unfinished, it pauses the socket's reading.
 */
public final class GatewayConnection {
    /** How long the sends of a closing connection wait for room before they are stored beyond the limit. */
    private static final int BLOCKED_AT_CLOSE_MS = 1_000;

    private static final int CLOSE_TIMEOUT_MS = 30_000;
    private static final int RETRY_MS = 250;

    /** Events of the whole connection. */
    public interface Listener {
        /** The connection cannot continue. Tell the client, and close the socket. */
        void onFailed(Failure failure);

        /** The server is stopping. Confirm what is under way, {@link #dismissReceivers}, and close the connection and the socket. */
        void onDismissed(Failure why);

        /** Non-durable subscriptions or temporary queues may have missed messages in a leader change. */
        void onGap(List<DestinationName> destinations, String cause);

        /** The connection has paused the socket's reading, and takes calls again. */
        default void onBacklogCleared(Link<?> socket) {
            socket.resumeReading();
        }
    }

    private final Supplier<GatewayEngine> engines;
    private final ClientIdLease lease;
    private final GatewayCredentials credentials;
    private final Set<DestinationName> temporaries = new HashSet<>();
    private final List<Completion<Nothing>> closers = new ArrayList<>(0);
    private GatewayEngine host;
    private @Nullable Cancellable waitingLimit;
    private @Nullable Cancellable closeTimeout;
    private boolean attempted;
    private boolean loggingIn;
    private boolean dismissed;
    private long patientUntilMs = Long.MIN_VALUE;

    public GatewayConnection(Gateway gateway, Link<?> socket, LoginRequest login, Listener listener) {
        engines = () -> new GatewayEngine(gateway, socket, login, listener);
        host = engines.get();
        lease = new ClientIdLease(gateway.connections, socket, login, listener, this::liftThrottle);
        credentials = login.credentials();
    }

    /** Logs in. Until that has succeeded, only {@link #close} may be called. */
    public void open(Completion<Nothing> completion) {
        loggingIn = true;
        lease.begin(this::attemptLogin, completion.precededBy(() -> {
            loggingIn = false;
            if (!closers.isEmpty()) {
                close(Completion.ignored());
            }
        }));
    }

    /** A refusal ends an engine. */
    private void attemptLogin(Completion<Nothing> completion) {
        host = attempted ? engines.get() : host;
        attempted = true;
        host.steps.await(completion, opened -> {
            host.engine.startOnDemand();
            host.engine.open(host.nowMs(), opened);
        });
    }

    /** The authenticated user; empty for none. */
    public String user() {
        return host.welcome().user();
    }

    /** The client comes from a failed node, so its subscriptions and temporary destinations may be in use for a while. */
    public void awaitPredecessor() {
        patientUntilMs = host.nowMs() + 2 * host.gateway.graceMs();
    }

    public boolean isAwaitingPredecessor() {
        return host.nowMs() < patientUntilMs;
    }

    /** Repeats an attempt while a predecessor may be in its way, and the test agrees. */
    private <T> void patiently(Completion<T> completion, BooleanSupplier mayRepeat, Consumer<Completion<T>> attempt) {
        attempt.accept(Completion.of(completion::onDone, failure -> {
            boolean inUse = failure.code() == ErrorCode.IN_USE || failure.code() == ErrorCode.SUBSCRIPTION_CONFLICT;
            if (inUse && !host.closing && isAwaitingPredecessor() && mayRepeat.getAsBoolean()) {
                host.schedule(RETRY_MS, () -> patiently(completion, mayRepeat, attempt));
            } else {
                completion.onFailed(failure);
            }
        }));
    }

    /** Whether a call that opens or deletes something depends on one that has stepped aside. */
    private boolean mustWait(@Nullable DestinationName name) {
        return host.awaitedTemporaries.contains(name)
                || host.receivers.values().stream().anyMatch(Receiver::blocksSuccessors);
    }

    /**
     * Opens a sender.
     *
     * @param key chooses the queue partition; senders with equal keys use the same one, on any node
     */
    public Sender sender(int key) {
        return new Sender(host, key);
    }

    /** A send to a full destination is stored at once, because the client would give it up. See {@link OutboundMessage#withholdCredit}. */
    public void storeBlockedSends() {
        host.storesBlockedSends = true;
    }

    public DestinationFinder lookups() {
        return host.lookups;
    }

    /** Creates a queue or topic, also if that is not done automatically. It fails with DESTINATION_CONFLICT if the name exists. */
    public void create(DestinationName name, Completion<Nothing> completion) {
        create(name, Map.of(), completion);
    }

    /** The same with settings of the destination. */
    public void create(DestinationName name, Map<String, String> settings, Completion<Nothing> completion) {
        Map<String, String> arguments = new HashMap<>(settings);
        arguments.put(AdminArgument.NAME.key(), name.name());
        host.steps.await(
                completion,
                done -> host.names.administer(
                        name.kind().isQueue() ? AdminVerb.QUEUE_CREATE : AdminVerb.TOPIC_CREATE,
                        arguments,
                        done.after(rows -> done.onDone(Nothing.NOTHING))));
    }

    /** Yields the queue, or the topic of its name, for an address that does not state its kind. It waits for no earlier call. */
    public void resolveBare(DestinationName queue, Completion<DestinationName> completion) {
        host.run(() -> host.names.resolveBare(queue, host.gateway::isTopicIfNew, host.steps.outside(completion)));
    }

    /** Checks that a destination exists, and creates it if that is allowed. */
    public void resolve(DestinationName written, Completion<Nothing> completion) {
        host.steps.await(
                completion,
                done -> host.names.targetsOf(
                        written,
                        done.after(members -> host.engine.openDestination(
                                members.get(0), true, done.after(partition -> done.onDone(Nothing.NOTHING))))));
    }

    /** The same, and checks the send right, for a client that is not told of each failed send. Only the lookup delays later calls. */
    public void resolveForSending(DestinationName written, Completion<Nothing> completion) {
        resolve(
                written,
                completion.after(found -> host.names.targetsOf(
                        written, completion.after(members -> authorize(members.iterator(), completion)))));
    }

    private void authorize(Iterator<DestinationName> members, Completion<Nothing> completion) {
        DestinationName member = members.hasNext() ? members.next() : null;
        if (member == null) {
            completion.onDone(Nothing.NOTHING);
        } else if (owns(member)) {
            authorize(members, completion);
        } else {
            credentials.authorizeProducer(member, completion.after(done -> authorize(members, completion)));
        }
    }

    /** Opens a receiver without credit. It may be used at once, and closes itself if it fails to open. */
    public Receiver receiver(
            ConsumerTarget source, boolean browses, Receiver.Listener listener, Completion<Nothing> completion) {
        Receiver receiver = new Receiver(host, browses, listener);
        Completion<Nothing> outcome = Completion.<Nothing>of(completion::onDone, failure -> {
                    receiver.close(List.of(), DeliveryOutcome.UNSEEN, Completion.ignored());
                    completion.onFailed(failure);
                })
                .precededBy(receiver::onOpeningEnded);
        host.steps.await(() -> mustWait(source.name()), outcome, (opened, stepAside) -> {
            BooleanSupplier mayRepeat = () -> {
                stepAside.run();
                return !receiver.isClosed();
            };
            patiently(opened, mayRepeat, attempt -> receiver.open(source, stepAside, attempt));
        });
        return receiver;
    }

    public GatewayTransaction transaction() {
        return new GatewayTransaction(host);
    }

    /** Creates this connection's table of XA branches. */
    public XaBranches branches() {
        return new XaBranches(host);
    }

    /** Creates a temporary destination that ends with this connection. */
    public void createTemporary(DestinationName name, Completion<Nothing> completion) {
        Completion<Integer> outcome = completion
                .<Integer>after(partition -> {
                    temporaries.add(name);
                    completion.onDone(Nothing.NOTHING);
                })
                .precededBy(() -> host.awaitedTemporaries.remove(name));
        host.steps.await(() -> mustWait(name), outcome, (created, stepAside) -> {
            BooleanSupplier mayRepeat = () -> {
                host.awaitedTemporaries.add(name);
                stepAside.run();
                return true;
            };
            patiently(created, mayRepeat, attempt -> host.engine.createTemporary(name, attempt));
        });
    }

    /** Whether this connection has created a temporary destination, and not deleted it. */
    public boolean owns(DestinationName name) {
        return temporaries.contains(name);
    }

    public void deleteTemporary(DestinationName name, Completion<Nothing> completion) {
        host.steps.await(() -> mustWait(name), completion, (deleted, stepAside) -> {
            if (temporaries.remove(name)) {
                host.onDestinationDeleted(name);
                afterLastWrites(() -> host.engine.deleteTemporary(name, deleted));
            } else {
                deleted.onFailed(
                        Failure.refused(ErrorCode.DESTINATION_UNKNOWN, "this connection has no temporary " + name));
            }
        });
    }

    /** Deletes a queue or topic with its messages, unless it has consumers. A missing one counts as deleted. */
    public void delete(DestinationName name, Completion<Nothing> completion) {
        host.steps.await(
                () -> mustWait(name),
                completion,
                (done, stepAside) -> new DestinationDeletion(host, name, done).start());
    }

    /** Finds the durable subscription with this client ID and name, on any topic. */
    public void findDurable(SubscriptionSpec subscription, Completion<ConsumerTarget> completion) {
        host.steps.await(completion, done -> host.names.findDurable(subscription, done));
    }

    /** Deletes a durable subscription. */
    public void unsubscribe(SubscriptionSpec subscription, Completion<Nothing> completion) {
        host.steps.await(
                () -> mustWait(null),
                completion,
                (done, stepAside) -> afterLastWrites(() -> host.engine.unsubscribe(subscription, done)));
    }

    /** A closed receiver holds the messages that it consumes by writing until they are written, which would fail a deletion. */
    private void afterLastWrites(Runnable deletion) {
        if (host.receivers.values().stream().anyMatch(each -> each.isClosed() && each.settlement.isWriting())) {
            host.socket.whenWritten(() -> host.run(() -> {
                host.engine.onTurnEnd();
                deletion.run();
            }));
        } else {
            deletion.run();
        }
    }

    /** Runs an action after the earlier calls have taken effect or stepped aside. Their sends may still be unconfirmed. */
    public void afterCalls(Runnable action) {
        host.steps.run(action);
    }

    /** Runs an action when no call is unfinished, unless the connection is closed first. Sends no longer wait long for room. */
    public void whenIdle(Runnable action) {
        dismissed = true;
        onClientGone();
        limitWaiting();
        host.steps.run(() -> host.backlog.whenEmpty(() -> host.run(action)));
    }

    /**
     * Call before {@link #close} if the server ends the connection, and the client is not at fault. Its protocol does not tell which
     * of the unsettled messages the application has seen, so they return flagged, but without counting as delivered.
     */
    public void dismissReceivers() {
        dismissed = true;
        List.copyOf(host.receivers.values()).forEach(Receiver::dismiss);
    }

    /** Counts an adapter's own small objects against the memory limit, or releases them if negative. */
    public void addHandles(int count) {
        host.addHandles(count);
    }

    /** The same for objects that dispatch has caused. They never end the connection, so the adapter must limit them. */
    public void addDeliveryHandles(int count) {
        host.addDeliveryHandles(count);
    }

    /** How many messages the client holds. */
    public int unsettledCount() {
        return host.unsettledCount;
    }

    /** How many calls have not completed. */
    public int unfinishedCalls() {
        return host.backlog.size();
    }

    /** Whether the rate limit has held it up within so long. */
    boolean wasThrottledWithin(long timeMs) {
        return host.throttle.wasActiveWithin(timeMs);
    }

    boolean isBacklogged() {
        return host.backlog.isPaused();
    }

    /**
     * Call when the socket has ended. A client's kernel keeps the sends that a pause has left there, also after the client has closed,
     * and discards them when a heartbeat resets the socket.
     */
    public void onSocketClosed(CloseReason reason) {
        if (reason.kind() == CloseReason.Kind.IO_ERROR
                && !host.closing
                && host.backlog.wasPausedWithin(CLOSE_TIMEOUT_MS)) {
            warnOfLoss("the socket was reset while the server had stopped reading it, because sends waited at a"
                    + " full destination, a rate limit or the disk; those that had arrived are stored");
        }
    }

    private void warnOfLoss(String reason) {
        host.gateway.warn(host.socket, "a client's last unconfirmed sends may be lost", reason);
    }

    /** Call when the socket has become writable. */
    public void onWritable() {
        List.copyOf(host.receivers.values()).forEach(Receiver::wake);
        host.onWritable();
    }

    /**
     * Ends the connection after its sends and acknowledgments are confirmed. Unprepared transactions roll back. The broker
     * treats receivers that are still open as crashed.
     */
    public void close(Completion<Nothing> completion) {
        if (host.ended) {
            host.whenDisconnected(() -> completion.onDone(Nothing.NOTHING));
            return;
        }
        closers.add(completion);
        lease.onClosing();
        if (host.closing || loggingIn) {
            return;
        }
        host.beginClosing();
        List.copyOf(host.receivers.values()).forEach(Receiver::wake);
        limitClosing();
        onClientGone();
        limitWaiting();
        awaitWrites();
        List.copyOf(host.receivers.values()).forEach(each -> each.credit.end());
        host.steps.run(() -> {
            limitBlocking();
            host.engine.onTurnEnd();
            for (SessionPool.Session session : host.receivingSessions.all) {
                host.engine.whenAcknowledged(session.id(), host.backlog.add(UnfinishedCalls.Kind.CALL)::release);
            }
            host.backlog.whenEmpty(() -> host.run(this::endAfterReturns));
        });
    }

    /** The time in which the rate limit holds up the last sends does not count. */
    private void limitClosing() {
        closeTimeout = host.schedule(CLOSE_TIMEOUT_MS, () -> {
            if (host.throttle.wasActiveWithin(CLOSE_TIMEOUT_MS)) {
                limitClosing();
            } else {
                if (host.senders.stream().anyMatch(Sender::hasUnfinished)) {
                    warnOfLoss("no leader confirmed them in time after the connection had closed");
                }
                end(false);
            }
        });
    }

    /** The server is stopping, so the rate limit no longer holds up the sends that have arrived. */
    private void liftThrottle() {
        host.run(host.throttle::lift);
    }

    /** The broker may count messages as delivered if the connection ends before their release is confirmed. */
    private void endAfterReturns() {
        host.receivers.values().forEach(each -> host.steps.<Nothing>start(Completion.ignored(), each::returnUnwritten));
        host.steps.run(() -> host.backlog.whenEmpty(() -> host.run(() -> end(true))));
    }

    /** The socket's last writes decide which messages count as delivered. A stopping server does not wait long for them. */
    private void awaitWrites() {
        if (host.receivers.values().stream().anyMatch(each -> each.settlement.isWriting())) {
            host.steps.<Nothing>await(Completion.ignored(), done -> {
                host.socket.whenWritten(() -> done.onDone(Nothing.NOTHING));
                if (dismissed) {
                    host.schedule(BLOCKED_AT_CLOSE_MS, () -> done.onDone(Nothing.NOTHING));
                }
            });
        }
    }

    /** Sends no longer wait long for room. */
    void onClientGone() {
        host.run(this::limitBlocking);
    }

    /**
     * Gives up calls that wait for other clients, unless the client is there to await them. They would hold up its next login or the
     * server's stop, and may be waiting for a transaction that only the end of this connection rolls back.
     */
    private void limitWaiting() {
        if (waitingLimit == null && !host.ended) {
            waitingLimit = host.schedule(BLOCKED_AT_CLOSE_MS, () -> {
                waitingLimit = null;
                limitWaiting();
                if (dismissed || !host.socket.isOpen()) {
                    host.steps.abandonAside(Failure.connectionLost("the connection ended while the call waited"));
                }
            });
        }
    }

    private void limitBlocking() {
        host.sendingSessions.all.forEach(session -> host.engine.limitBlocking(session.id(), BLOCKED_AT_CLOSE_MS));
    }

    private void end(boolean confirmed) {
        if (host.ended) {
            return;
        }
        host.ended = true;
        if (closeTimeout != null) {
            closeTimeout.cancel();
        }
        if (waitingLimit != null) {
            waitingLimit.cancel();
        }
        host.receivers.values().forEach(each -> each.returnUnwritten(Completion.ignored()));
        host.receivers.values().forEach(Receiver::discard);
        host.receivers.clear();
        host.engine.close();
        host.throttle.lift();
        host.whenDisconnected(() -> onEnded(confirmed));
    }

    private void onEnded(boolean confirmed) {
        lease.onEnded();
        for (Completion<Nothing> closer : closers) {
            if (confirmed) {
                closer.onDone(Nothing.NOTHING);
            } else {
                closer.onFailed(new Failure(
                        Failure.Kind.OUTCOME_UNKNOWN,
                        ErrorCode.INTERNAL,
                        "sends or acknowledgments were unconfirmed when the connection closed"));
            }
        }
    }
}
