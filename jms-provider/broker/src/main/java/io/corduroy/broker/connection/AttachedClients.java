package io.corduroy.broker.connection;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.WorkQueue;
import io.corduroy.broker.attachment.WorkScheduler;
import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.ClientIdentity;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame.Attach;
import io.corduroy.protocol.frame.ClientFrame.CloseSession;
import io.corduroy.protocol.frame.ClientFrame.Resumed;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the life cycle of client instances. A resumable client keeps its state for the grace period after a lost link
 * or a broker restart.
 */
public final class AttachedClients {
    private static final Logger LOG = LoggerFactory.getLogger(AttachedClients.class);

    /** Closing a session or consumer counts as this many messages of a slice. */
    private static final int CLOSE_COST = 4;

    private final int partition;
    private final PartitionSettings config;
    private final PartitionState state;
    private final Journal journal;

    private final PartitionEffects shell;
    private final WorkScheduler scheduler;
    private final Map<ClientInstanceId, AttachedClient> byInstance = new HashMap<>();
    private final List<AttachedClient> inOrder = new ArrayList<>();

    /** No grace period ends earlier. Turns and timers are too frequent to visit every client. */
    private long firstGraceEndMs = Long.MAX_VALUE;

    /** Clients of the previous epoch that have not claimed their messages yet. */
    private final AwaitedClients awaited;

    private final TrafficTable traffic;
    /** Clients whose detachment is appended and not yet applied; for look-ups only. */
    private final Map<ClientInstanceId, Integer> departing = new HashMap<>();

    // Set after construction, because sessions and clients depend on each other.
    private @Nullable Sessions sessions;

    /** Session clean-up callbacks. Each may add steps to the client's work queue. */
    public interface Sessions {
        void rollBack(AttachedClient client, AttachedClient.SessionSide session);

        void closeConsumer(AttachedClient client, Consumer consumer);

        void discard(AttachedClient client, Consumer stale);

        void endSession(ClientState client, AttachedClient.SessionSide session);

        void onGone(ClientInstanceId client);
    }

    public AttachedClients(PartitionContext context, AwaitedClients awaited, WorkScheduler scheduler) {
        this.scheduler = scheduler;
        this.partition = context.partition();
        this.config = context.config();
        this.state = context.state();
        this.journal = context.journal();
        this.awaited = awaited;
        this.shell = context.shell();
        this.traffic = new TrafficTable(state, journal, inOrder);
    }

    public TrafficTable traffic() {
        return traffic;
    }

    public void use(Sessions newSessions) {
        sessions = newSessions;
    }

    private Sessions sessions() {
        Sessions used = sessions;
        if (used == null) {
            throw new IllegalStateException("session cleanup is not initialized");
        }
        return used;
    }

    public @Nullable AttachedClient find(ClientInstanceId instance) {
        return byInstance.get(instance);
    }

    /** Finds a client after finishing its sliced work, for an event that must not see half of a command. */
    public @Nullable AttachedClient findSettled(ClientInstanceId instance) {
        AttachedClient client = byInstance.get(instance);
        if (client != null) {
            client.work.finish();
        }
        return byInstance.get(instance);
    }

    /** For sliced work that no client's commands have to wait for. */
    public WorkQueue newWorkQueue() {
        return scheduler.newQueue(busy -> {});
    }

    /** The applications' clients, connected or within their grace period. */
    public List<AttachedClient> external() {
        return inOrder.stream().filter(each -> !each.instance.isInternal()).toList();
    }

    /** Ends a client at an administrator's request, without a grace period. */
    public void evict(AttachedClient client) {
        client.link.send(new ServerFrame.Refused(ErrorCode.NOT_AUTHORIZED, "closed by an administrator"));
        detach(client);
    }

    /** The currently attached clients. */
    public List<ClientState> attached() {
        List<ClientState> all = new ArrayList<>();
        state.clients().forEach(all::add);
        return all;
    }

    /**
     * Starts the grace period of resumable clients and drops the others.
     *
     * @param earlier the clients attached at the end of the previous epoch; later ones have nothing to resume
     */
    public void onEpochStarted(List<ClientState> earlier) {
        earlier.forEach(client -> {
            if (state.clients().get(client.number()) != client) {
                awaited.remove(client, false);
                return; // gone already
            }
            if (!client.resumable()) {
                forgetUnlessConnected(client);
                awaited.remove(client, false);
                return;
            }
            AttachedClient lost = byInstance.get(client.instance());
            if (lost == null) { // it is not back yet
                lost = add(client.instance(), ClientIdentity.recovered(client.clientId()));
                lost.client = client;
                lose(lost);
            }
        });
    }

    /**
     * Clients cache destination ids, and a send that does not wait could not be repeated with the new one. Temporary
     * destinations are not announced: they are deleted often and never re-created.
     */
    public void announceDeleted(int destinationId, DestinationName name) {
        if (!name.kind().isTemporary() && name.queuePartition() == 0) {
            announce(new ServerFrame.DestinationDeleted(partition, destinationId, name));
        }
    }

    /** Notifies clients that a stream has more partitions. */
    public void announceLayout(Destination home) {
        announce(new ServerFrame.DestinationOpened(partition, 0, home.id(), home.settingsForClients()));
    }

    private void announce(ServerFrame frame) {
        for (AttachedClient client : inOrder) {
            client.link.send(frame);
        }
    }

    /** A view of all clients, in the order of their arrival. */
    public List<AttachedClient> all() {
        return inOrder;
    }

    private AttachedClient add(ClientInstanceId instance, ClientIdentity info) {
        AttachedClient leaving = byInstance.get(instance); // the commands of its successor wait for its end
        WorkQueue work =
                leaving != null ? leaving.work : scheduler.newQueue(busy -> shell.pauseCommands(instance, busy));
        AttachedClient client = new AttachedClient(instance, info, shell, partition, work);
        byInstance.put(instance, client);
        inOrder.add(client);
        return client;
    }

    private void lose(AttachedClient client) {
        client.connected = false;
        client.attached = false;
        client.link.close();
        client.graceEndMs = journal.nowMs() + config.graceMs();
        firstGraceEndMs = Math.min(firstGraceEndMs, client.graceEndMs);
    }

    /** Whether a user may connect with an instance ID, and so resume whatever that instance has left here. */
    public boolean admits(ClientInstanceId instance, String user) {
        AttachedClient present = byInstance.get(instance);
        ClientState durable = state.client(instance);
        String recorded = durable == null ? "" : durable.user();
        String owner = recorded.isEmpty() && present != null ? present.info.user() : recorded;
        return !state.access().policy().enforced() || owner.isEmpty() || owner.equals(user);
    }

    public void onConnected(ClientInstanceId instance, ClientIdentity info) {
        AttachedClient client = byInstance.get(instance);
        if (client != null && client.detaching) {
            client = add(instance, info);
        } else if (client == null) {
            client = add(instance, info);
            client.client = departing.containsKey(instance) ? null : state.client(instance);
        } else {
            client.info = info;
            client.link.close();
            client.link = new AttachedClient.LinkSide(instance, shell, partition, info.protocolVersion());
        }
        client.connected = true;
        client.attached = false;
        client.attaching = false;
        client.deferred.clear();
    }

    public void onAttach(AttachedClient client, Attach command, Runnable whenAttached) {
        Optional<ServerFrame.Refused> refusal = OtherHistories.refusal(state, command.client())
                .or(() -> command.seen().flatMap(seen -> OtherHistories.refusal(state, journal, seen)));
        if (refusal.isPresent()) {
            LOG.warn(
                    "refused a client of another history: partition={} client={} reason={}",
                    partition,
                    client.instance,
                    refusal.get().text());
            client.link.send(refusal.get());
            detach(client);
            return;
        }
        ClientState durable = client.client;
        // A client whose attachment was never committed has nothing in the log that could have expired.
        boolean known = (durable != null && durable.number() == command.client())
                || (command.early() && state.earlyRegistrations().wasLost(command.client()));
        client.link.early = command.early() && !client.instance.isInternal();
        client.consumers.forEach(consumer -> {
            Consumer older = client.stale.get(consumer.id());
            if (older != null) { // this link was lost before Resumed, but what was held had been claimed
                sessions().discard(client, older);
            }
            client.stale.put(consumer.id(), consumer);
        });
        for (long id : client.consumers.sortedKeys()) {
            client.consumers.remove(id);
        }
        client.resuming = true;
        client.reattached = command.client() != 0;
        client.routeRequest = null;
        client.knownIds = client.reattached ? client.knownIds : 0;
        client.attaching = true;
        client.wasDropped = !known && command.client() != 0;
        ClientState early = durable == null ? appendAttachment(client) : null;
        if (early != null) {
            early.registerUserEarly(client.info.user());
        }
        if (!client.info.user().equals(durable == null ? "" : durable.user())) {
            journal.appendLingering(journal.write.clientOwner(client.instance, client.info.user()));
        }
        AttachedClient.LinkSide link = client.link;
        Runnable respond = () -> {
            if (client.link != link || client.detaching) {
                return;
            }
            client.client = early != null ? early : state.client(client.instance);
            client.attached = true;
            client.attaching = false;
            link.send(new ServerFrame.Attached(
                    partition,
                    command.requestId(),
                    state.epoch(),
                    known,
                    client.client().number()));
            if (command.seen().isPresent()) {
                link.reportFrom(journal::durablePoint);
            }
            if (!known) {
                stopAwaiting(client, false); // it has nothing to claim
            }
            detachPredecessors(client);
            whenAttached.run();
        };
        if (early != null) {
            journal.unapplied.anticipate(journal.appendedRecords());
            respond.run();
        } else {
            journal.whenApplied(respond);
        }
    }

    /** Returns the client if it was registered early, or null if the response has to wait for the record. */
    private @Nullable ClientState appendAttachment(AttachedClient client) {
        boolean resumable = client.info.resumable();
        journal.appendLingering(journal.write.clientAttached(client.instance, resumable, client.info.clientId()));
        boolean wanted = client.link.early
                && !client.reattached
                && journal.mayRegisterEarly()
                && state.client(client.instance) == null;
        return state.earlyRegistrations().onAttaching(client.instance, resumable, client.info.clientId(), wanted);
    }

    public void onResumed(AttachedClient client, Resumed command) {
        client.resuming = false;
        client.hasResumed = true;
        NumberMap<Consumer> unclaimed = client.stale;
        client.stale = new NumberMap<>();
        // The remaining messages are known to be unseen only if all claims were accepted.
        boolean complete = client.refusedClaims == 0;
        client.refusedClaims = 0;
        unclaimed.forEach(consumer -> {
            if (complete) {
                sessions().discard(client, consumer);
            } else {
                sessions().closeConsumer(client, consumer);
            }
        });
        AttachedClient.LinkSide link = client.link;
        client.work.then(() -> {
            stopAwaiting(client, complete);
            journal.doneWhenApplied(link, command.requestId());
        });
    }

    /** Whether a client of the previous epoch has yet to resume in this one. */
    public boolean isAwaited(AttachedClient client) {
        ClientState durable = client.client;
        return durable != null && awaited.contains(durable);
    }

    private void stopAwaiting(AttachedClient client, boolean resumed) {
        if (client.client != null) {
            awaited.remove(client.client, resumed);
        }
    }

    /** A disconnected client cannot resume while another one has its client identifier (Jakarta Messaging 3.1, 6.1.2). */
    private void detachPredecessors(AttachedClient client) {
        String clientId = client.info.clientId();
        if (clientId.isEmpty() || !client.connected) {
            return;
        }
        for (AttachedClient other : List.copyOf(inOrder)) {
            if (!other.connected && other.info.clientId().equals(clientId)) {
                LOG.info(
                        "disconnected client replaced by a new one with its client ID: partition={} client={}",
                        partition,
                        other.instance);
                detach(other);
                client.work.await(other.work);
            }
        }
    }

    public void onCloseSession(AttachedClient client, CloseSession command) {
        int id = command.sessionId();
        AttachedClient.LinkSide link = client.link;
        List<Consumer> stale = client.stale.select(consumer -> consumer.session() == id);
        if (client.refusedClaims == 0) { // as in onResumed: a resuming client sends its claims first
            stale.forEach(consumer -> sessions().discard(client, consumer));
        }
        close(client, client.session(id), client.consumers.select(consumer -> consumer.session() == id), stale);
        client.work.then(() -> {
            onConsumerEnded(client);
            journal.doneOnceApplied(link, command.requestId());
            if (!isIdle(client)) {
                journal.requestFlush();
            }
        });
    }

    /** Call before the response. */
    public void onConsumerEnded(AttachedClient client) {
        awaited.onConsumerEnded(client);
    }

    /** Messages have been flagged as redelivered without a delivery count. */
    public void onFlagged(Subscription subscription) {
        awaited.onFlagged(subscription);
    }

    /** Whether a client's close has nothing to wait for, so that its records may linger. */
    public boolean isIdle(AttachedClient client) {
        return client.link.early && client.attached && journal.isApplied(client.lastWork);
    }

    private void close(
            AttachedClient client, AttachedClient.SessionSide session, List<Consumer> current, List<Consumer> stale) {
        client.work.then(() -> {
            if (client.client != null) {
                sessions().rollBack(client, session);
            }
        });
        closeConsumers(client, client.consumers, current);
        closeConsumers(client, client.stale, stale);
        client.work.then(() -> {
            client.sessions.remove(session.id);
            if (client.client != null) {
                sessions().endSession(client.client, session);
            }
            client.work.spend(CLOSE_COST);
        });
    }

    private void closeConsumers(AttachedClient client, NumberMap<Consumer> all, List<Consumer> closing) {
        for (Consumer consumer : closing) {
            sessions().closeConsumer(client, consumer);
            client.work.then(() -> {
                all.remove(consumer.id());
                client.work.spend(CLOSE_COST);
            });
        }
    }

    private static Map<Integer, List<Consumer>> bySession(NumberMap<Consumer> consumers) {
        return consumers.select(any -> true).stream().collect(Collectors.groupingBy(Consumer::session));
    }

    public void onDisconnected(AttachedClient client, boolean orderly) {
        if (orderly || client.detaching || !client.info.resumable()) {
            detach(client);
        } else {
            LOG.info(
                    "connection lost, waiting for the client to reconnect: partition={} client={} graceMs={}",
                    partition,
                    client.instance,
                    config.graceMs());
            lose(client);
        }
    }

    /** Detaches a client permanently and ends its sessions. */
    private void detach(AttachedClient client) {
        if (client.detaching) {
            return;
        }
        client.vanished = !client.connected;
        client.link.close();
        client.connected = false;
        client.detaching = true;
        client.work.then(() -> {
            List<Consumer> all = new ArrayList<>(client.consumers.select(any -> true));
            all.addAll(client.stale.select(any -> true));
            closeSessions(client);
            client.work.then(() -> forget(client));
            all.forEach(consumer -> client.work.pauseDispatch(consumer.delivery())); // until the detachment is appended
        });
    }

    private void closeSessions(AttachedClient client) {
        Map<Integer, List<Consumer>> current = bySession(client.consumers);
        Map<Integer, List<Consumer>> stale = bySession(client.stale);
        client.sessions.forEach(session -> close(
                client,
                session,
                current.getOrDefault(session.id, List.of()),
                stale.getOrDefault(session.id, List.of())));
        client.work.then(() -> {
            closeConsumers(client, client.consumers, client.consumers.select(any -> true));
            closeConsumers(client, client.stale, client.stale.select(any -> true));
        });
    }

    private void forget(AttachedClient client) {
        if (client.client != null) {
            journal.appendLingering(journal.write.clientDetached(client.client.number()));
            if (isIdle(client)) {
                journal.unapplied.anticipate(journal.appendedRecords());
            }
        } else if (client.attaching) {
            journal.whenApplied(() -> {
                ClientState attached = state.client(client.instance);
                if (attached != null) {
                    forgetUnlessConnected(attached);
                }
            });
        }
        if (!isIdle(client) || client.isRegistered) {
            journal.requestFlush();
        }
        sessions().onGone(client.instance);
        markDeparting(client.instance);
        stopAwaiting(client, false);
        traffic.onDeparted(client);
        inOrder.remove(client);
        byInstance.remove(client.instance, client);
    }

    private void forgetUnlessConnected(ClientState client) {
        if (!byInstance.containsKey(client.instance())) {
            journal.append(journal.write.clientDetached(client.number()));
            markDeparting(client.instance());
        }
    }

    /** A client that connects before its detachment is applied has to attach as a new one. */
    private void markDeparting(ClientInstanceId instance) {
        departing.merge(instance, 1, Integer::sum);
        journal.onceApplied(() -> departing.computeIfPresent(instance, (same, count) -> count == 1 ? null : count - 1));
    }

    public void onTimer() {
        if (firstGraceEndMs == Long.MAX_VALUE) {
            return;
        }
        // Other partitions may take longer to recover, and no client can connect before all have, or during a fence.
        long servingMs =
                shell.servingSinceMs() == Long.MAX_VALUE || state.mirrors().isFenced()
                        ? journal.nowMs()
                        : shell.servingSinceMs();
        for (AttachedClient client : List.copyOf(inOrder)) {
            if (!client.connected && servingMs <= journal.nowMs()) {
                client.graceEndMs = Math.max(client.graceEndMs, servingMs + config.graceMs());
            }
            if (!client.connected && !client.detaching && client.graceEndMs <= journal.nowMs()) {
                LOG.info(
                        "client did not reconnect within the grace period: partition={} client={}",
                        partition,
                        client.instance);
                detach(client);
            }
        }
        firstGraceEndMs = inOrder.stream()
                .filter(client -> !client.connected && !client.detaching)
                .mapToLong(client -> client.graceEndMs)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** When the next grace period may end, or {@link Long#MAX_VALUE}. */
    public long nextDueMs() {
        return firstGraceEndMs;
    }

    public void onWritable(ClientInstanceId instance) {
        AttachedClient client = byInstance.get(instance);
        if (client != null) {
            client.consumers.forEach(Consumer::onWritable);
            if (client.chunkReader != null) {
                client.chunkReader.signal();
            }
        }
    }
}
