package io.corduroy.server.admin;

import io.corduroy.broker.port.Forwarder;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.Inspection;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.cluster.Cluster;
import io.corduroy.server.health.IsolationNotice;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.QueryHandlers;
import io.corduroy.server.listener.LocalLink;
import io.corduroy.server.operation.AdminOperation;
import io.corduroy.server.operation.OutboxTransfer;
import io.corduroy.transport.loop.Loop;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Runs the node's own clients: one per transfer, and shared ones for everything else. Any thread. */
public final class InternalClients implements Forwarder {
    /** How long a partition may be without a reachable leader before requests fail. */
    public static final int LEADER_WAIT_MS = 15_000;

    /** The shared client is replaced after this time, which bounds what it caches. */
    private static final int SHARED_LIFE_MS = 60_000;

    private final int node;
    private final Loop loop;
    private final ClientAcceptor acceptor;
    private final LongSupplier ids;
    private final Optional<PeerTunnels> tunnels;
    private final IntSupplier level;
    private BooleanSupplier caughtUp = () -> true;
    private Supplier<Optional<IsolationNotice>> isolation = Optional::empty;
    private final Map<Purpose, Shared> shared = new EnumMap<>(Purpose.class);

    /**
     * A client that attaches to a log partition sends nothing else there until its queue or stream partitions are open.
     * Confirming one on the client that opens it could therefore deadlock.
     */
    private enum Purpose {
        OPERATIONS,
        CONFIRMATIONS,
        STEPS,
        /** A fenced partition detaches a client that asks for a change, but must still supply the access policy. */
        POLICY
    }

    /** Ends when its time is over and its last operation is done. */
    private static final class Shared {
        final InternalClient client;
        int references = 1;

        Shared(InternalClient client) {
            this.client = client;
        }

        void release() {
            references--;
            if (references == 0) {
                client.end();
            }
        }
    }

    /**
     * For a standalone node.
     *
     * @param ids random numbers
     */
    public InternalClients(int node, Loop loop, ClientAcceptor acceptor, LongSupplier ids) {
        this(node, loop, acceptor, ids, Optional.empty(), () -> ClusterLevel.NEWEST);
    }

    /** For a node of a cluster. */
    public InternalClients(int node, Loop loop, ClientAcceptor acceptor, LongSupplier ids, Cluster cluster) {
        this(node, loop, acceptor, ids, Optional.of(tunnels(loop, acceptor, cluster)), cluster::level);
        caughtUp = cluster::hasCaughtUp;
        isolation = cluster::isolation;
    }

    InternalClients(
            int node,
            Loop loop,
            ClientAcceptor acceptor,
            LongSupplier ids,
            Optional<PeerTunnels> tunnels,
            IntSupplier level) {
        this.node = node;
        this.loop = loop;
        this.acceptor = acceptor;
        this.ids = ids;
        this.tunnels = tunnels;
        this.level = level;
    }

    private static PeerTunnels tunnels(Loop loop, ClientAcceptor acceptor, Cluster cluster) {
        PeerTunnels tunnels = new PeerTunnels(
                loop, cluster::sendTunnelNote, client -> LocalLink.connect(loop, acceptor.acceptInternal(), client));
        cluster.whenTunnelNote((from, note) -> {
            if (note.remaining() < PeerTunnels.HEAD_BYTES) {
                throw new IllegalArgumentException("truncated tunnel message");
            }
            ByteBuffer copy =
                    ByteBuffer.allocate(note.remaining()).put(note.duplicate()).flip();
            loop.execute(() -> tunnels.onNote(from, copy));
        });
        return tunnels;
    }

    /** False while a starting node may have an outdated cluster level and outdated leaders. */
    boolean hasCaughtUp() {
        return caughtUp.getAsBoolean();
    }

    /** Present while this node is cut off from its cluster. */
    Optional<IsolationNotice> isolation() {
        return isolation.get();
    }

    /** Runs a task after a delay, or fails the completion if the node is closed. */
    void schedule(long delayMs, Runnable task, Completion<?> completion) {
        onLoop(completion, () -> loop.schedule(delayMs, task));
    }

    /** False until this node has learned that its cluster has formed. */
    boolean isAvailable() {
        return level.getAsInt() > 0;
    }

    @Override
    public void forward(
            DestinationName outbox, DestinationName target, String subscription, Consumer<Optional<String>> whenEnded) {
        Completion<Nothing> ended = ending(whenEnded);
        onLoop(ended, () -> {
            InternalClient client = newClient();
            OutboxTransfer transfer =
                    new OutboxTransfer(client.engine, outbox, target, subscription, ended.precededBy(client::end));
            client.consume(transfer::onDelivery, transfer::fail);
            client.whenOpen(Completion.of(open -> transfer.start(), transfer::fail));
        });
    }

    @Override
    public void checkQueuePartition(DestinationName queue, int partition, Consumer<Optional<String>> whenEnded) {
        run(operation -> operation.removeStrayQueuePartition(queue.name(), partition), ending(whenEnded));
    }

    @Override
    public void confirmLayout(
            DestinationName name, int partition, boolean create, Consumer<Optional<Map<String, String>>> whenEnded) {
        this.<List<Map<String, String>>>lend(
                Purpose.CONFIRMATIONS,
                (engine, done) -> new AdminOperation(engine, done)
                        .withTimer(loop::schedule)
                        .confirmQueuePartition(name, partition, create),
                Completion.of(
                        rows -> whenEnded.accept(Optional.of(rows.get(0))),
                        failure -> whenEnded.accept(
                                failure.code() == ErrorCode.DESTINATION_UNKNOWN
                                        ? Optional.of(Map.of())
                                        : Optional.empty())));
    }

    @Override
    public void call(int partition, OperationCall call, Map<String, String> arguments, Consumer<Reply> whenEnded) {
        lend(
                Purpose.STEPS,
                (engine, done) -> engine.admin(partition, call.key(), new TreeMap<>(arguments), done),
                replying(whenEnded));
    }

    @Override
    public void unsubscribe(AdminRequest deletion, int partition, String ticket, Consumer<Reply> whenEnded) {
        run(operation -> operation.unsubscribe(deletion, partition, ticket), replying(whenEnded));
    }

    @Override
    public void openQueuePartitions(DestinationName name, Consumer<Reply> whenEnded) {
        run(operation -> operation.openQueuePartitions(name), replying(whenEnded));
    }

    private static Completion<List<Map<String, String>>> replying(Consumer<Reply> whenEnded) {
        return Completion.of(
                rows -> whenEnded.accept(Reply.of(rows)),
                failure -> whenEnded.accept(Reply.failed(failure.code(), failure.text())));
    }

    @Override
    public void readFullestQueuePartition(DestinationName queue, Consumer<Optional<Map<String, String>>> whenEnded) {
        run(
                operation -> operation.statFullestQueuePartition(queue),
                Completion.of(
                        rows -> whenEnded.accept(Optional.of(rows.get(0))),
                        failure -> whenEnded.accept(Optional.empty())));
    }

    /** Executes a request on its own client, so that partitions can tell its steps from those of other requests. */
    public void runAlone(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        onLoop(completion, () -> {
            InternalClient client = newClient();
            Completion<List<Map<String, String>>> closing = completion.precededBy(client::end);
            client.whenOpen(closing.after(open -> new AdminOperation(client.engine, closing)
                    .withTimer(loop::schedule)
                    .execute(request)));
        });
    }

    /** A new client, which the caller closes. */
    public BlockingClient openBlocking() {
        return new BlockingClient(loop, newClient(), isAvailable());
    }

    /** Starts an operation on the shared client. */
    public void run(Consumer<AdminOperation> start, Completion<List<Map<String, String>>> completion) {
        withEngine((engine, done) -> start.accept(new AdminOperation(engine, done)), completion);
    }

    /** Asks a partition for the access policy. */
    void readPolicy(int partition, Completion<List<Map<String, String>>> completion) {
        lend(
                Purpose.POLICY,
                (engine, done) -> new AdminOperation(engine, done)
                        .executeAt(partition, new AdminRequest(AdminVerb.ACL_LIST, Map.of())),
                completion);
    }

    /** Lends the shared client to an operation, until it calls the completion that it is given. */
    <T> void withEngine(BiConsumer<ClientEngine, Completion<T>> start, Completion<T> completion) {
        lend(Purpose.OPERATIONS, start, completion);
    }

    private <T> void lend(Purpose purpose, BiConsumer<ClientEngine, Completion<T>> start, Completion<T> completion) {
        onLoop(completion, () -> {
            Shared used = shared(purpose);
            used.references++;
            Completion<T> releasing = completion.precededBy(used::release);
            used.client.whenOpen(releasing.after(open -> start.accept(used.client.engine, releasing)));
        });
    }

    private Shared shared(Purpose purpose) {
        Shared current = shared.get(purpose);
        if (current != null && !current.client.hasEnded()) {
            return current;
        }
        Shared created = new Shared(newClient());
        shared.put(purpose, created);
        loop.schedule(SHARED_LIFE_MS, () -> {
            shared.remove(purpose, created);
            created.release();
        });
        return created;
    }

    private InternalClient newClient() {
        return newClient(node, "node " + node);
    }

    private InternalClient newClient(int firstNode, String product) {
        return new InternalClient(
                firstNode,
                product,
                ids.getAsLong(),
                loop,
                (to, client) -> to == node
                        ? LocalLink.connect(loop, acceptor.acceptInternal(), client)
                        : tunnels.orElseThrow().connect(to, ids.getAsLong(), client));
    }

    boolean isOwnNode(int number) {
        return number == node;
    }

    /** This node's ID, if it is not in a cluster. */
    Optional<Integer> standaloneNode() {
        return tunnels.isEmpty() ? Optional.of(node) : Optional.empty();
    }

    /** Sends a request to one node, whether or not it leads a partition. */
    void askNode(int target, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        askNode(target, request.verb().key(), request.arguments(), completion);
    }

    /** The same for a verb or a query by its name. */
    void askNode(
            int target, String name, Map<String, String> arguments, Completion<List<Map<String, String>>> completion) {
        onLoop(completion, () -> {
            InternalClient client = newClient(target, Inspection.mark("node " + target));
            Completion<List<Map<String, String>>> closing = completion.precededBy(client::end);
            client.whenOpen(closing.after(open -> client.engine.admin(0, name, arguments, closing)));
        });
    }

    QueryHandlers queryHandlers() {
        return acceptor.queryHandlers();
    }

    private void onLoop(Completion<?> completion, Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            completion.onFailed(Failure.closed());
        }
    }

    private static <T> Completion<T> ending(Consumer<Optional<String>> whenEnded) {
        return Completion.of(
                value -> whenEnded.accept(Optional.empty()), failure -> whenEnded.accept(Optional.of(failure.text())));
    }
}
