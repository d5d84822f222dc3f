package io.corduroy.server.link;

import io.corduroy.broker.access.Permissions;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.access.NodeAccess;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.partition.MirrorGateway;
import io.corduroy.server.partition.NodeFence;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The acceptor: creates the handlers of a node's client connections, on any transport, and tracks them. Any thread. */
public final class ClientAcceptor {

    private final LinkContext context;
    private final ClientRegistry registry;
    private final LinkCounters counters = new LinkCounters();
    private final ClientRegistry internalRegistry;
    private final QueryHandlers queries = new QueryHandlers();
    private volatile AdminEndpoint admin;
    private volatile LongSupplier clockMs = () -> 0;

    /**
     * Creates the acceptor.
     *
     * @param maxLinks the connection limit
     * @param heap the heap that the node may use
     */
    public ClientAcceptor(LinkContext context, int maxLinks, Heap heap) {
        this.context = context;
        this.registry = new ClientRegistry(maxLinks, heap);
        this.internalRegistry = new ClientRegistry(Integer.MAX_VALUE, heap);
        this.admin = AdminEndpoint.ofCluster(context.cluster());
    }

    /** Applies per-user limits to later connections. */
    public void limitWith(NodeAccess access) {
        registry.access = access;
    }

    /** Serves mirrors, and refuses all other clients while the node is fenced. */
    public void serveMirrors(MirrorGateway gateway) {
        registry.mirrors = Optional.of(gateway);
        gateway.fence()
                .whenRaised(() -> registry.links().stream()
                        .filter(link -> !link.isOfMirror())
                        .forEach(link -> link.refuse(ErrorCode.NOT_LEADER, NodeFence.REFUSAL)));
    }

    /** Gives later links the node's administration service and its wall clock. */
    public void serve(AdminEndpoint newAdmin, LongSupplier newClockMs) {
        admin = newAdmin;
        clockMs = newClockMs;
    }

    /**
     * The handler of a client that a node of this cluster runs itself. It is not authenticated, authorized, limited or counted, and
     * addresses nodes by their numbers.
     */
    public LinkHandler<Frame> acceptInternal() {
        LinkContext internal = new LinkContext(
                context.node(),
                context.codec(),
                context.image(),
                context.elsewhere(),
                context.cluster(),
                context.partitions(),
                Authenticator.ANYBODY,
                false,
                context.maxMessageBytes(),
                context.wholeBytes(),
                context.chunkBytes(),
                0,
                context.inMemory());
        return new ServerLink(
                internal,
                internalRegistry,
                new LinkCounters(),
                ServerLink.Kind.INTERNAL,
                new NodeConnections(context, registry, queries),
                clockMs);
    }

    /** The queries that this node serves to internal clients. */
    public QueryHandlers queryHandlers() {
        return queries;
    }

    static MetadataImage byNodeNumber(MetadataImage image) {
        return new MetadataImage(
                image.version(),
                image.partitions().stream()
                        .map(each -> new MetadataImage.PartitionInfo(
                                each.partition(),
                                each.leaderNode(),
                                String.valueOf(each.leaderNode()),
                                each.epoch(),
                                each.logId()))
                        .toList(),
                image.hashModulus());
    }

    /** An image that directs every request to the node that the client is connected to. */
    static MetadataImage ledBy(int node, MetadataImage image) {
        return new MetadataImage(
                image.version(),
                image.partitions().stream()
                        .map(each ->
                                new MetadataImage.PartitionInfo(each.partition(), node, "", each.epoch(), each.logId()))
                        .toList(),
                image.hashModulus());
    }

    /** The handler of a link over the network: payloads live in its buffers. */
    public LinkHandler<Frame> acceptTcp(Link<Frame> link) {
        return new ServerLink(context, registry, counters, ServerLink.Kind.TCP, admin, clockMs);
    }

    /** The handler of a link within this process: payloads are the client's own and never change. */
    public LinkHandler<Frame> acceptInVm(Link<Frame> link) {
        return new ServerLink(context, registry, counters, ServerLink.Kind.IN_VM, admin, clockMs);
    }

    /** The handler of an engine that this node runs for a client of another protocol. It addresses nodes by their numbers. */
    public LinkHandler<Frame> acceptGateway(GatewayClient client) {
        return new ServerLink(context, registry, counters, ServerLink.Kind.IN_VM, admin, clockMs).actFor(client);
    }

    /** The same for an engine of another node, whose {@link ForwardedLogin} is trusted. For the peer port only. */
    public LinkHandler<Frame> acceptForwarded(long clusterId) {
        return new ServerLink(context, registry, counters, ServerLink.Kind.TCP, admin, clockMs)
                .trustLoginsOf(clusterId);
    }

    /** Whether a link's handler has stopped reading because of its user's rate limit. On the link's loop only. */
    public static boolean isThrottled(LinkHandler<Frame> handler) {
        return handler instanceof ServerLink link && link.isThrottled();
    }

    /** For how long the rate limit still keeps a link's handler from reading. On the link's loop only. */
    public static long throttleMs(LinkHandler<Frame> handler) {
        return ((ServerLink) handler).throttleMs();
    }

    /** Counts a gateway's send against its user's rate limit; see {@link #throttleMs}. On the link's loop only. */
    public static void chargeSend(LinkHandler<Frame> handler) {
        ((ServerLink) handler).chargeSend();
    }

    /** The rights of the user that a link's handler has authenticated. On the link's loop only. */
    public static Permissions permissionsOf(LinkHandler<Frame> handler) {
        return ((ServerLink) handler).permissions();
    }

    /** Checks the send right of a link's user ahead of a send. Call it on the link's loop; it completes on any thread. */
    public static void authorizeProducer(
            LinkHandler<Frame> handler, DestinationName destination, Completion<Nothing> completion) {
        ((ServerLink) handler).authorizeProducer(destination, completion);
    }

    /** How long the login of a link's handler stays valid; 0 if it does not expire. On the link's loop only. */
    public static long loginLifetimeMs(LinkHandler<Frame> handler) {
        return ((ServerLink) handler).lease().remainingMs();
    }

    /** Ends the links whose users are gone, and renews the proofs of the others. */
    public void reviewLogins() {
        registry.links().forEach(link -> link.standing().review());
    }

    /** Ends the links whose logins this node has accepted. */
    public void endLogins(String reason) {
        registry.links().forEach(link -> link.endLogin(reason));
    }

    /** Sends a new metadata image to all connected clients. */
    public void tell(MetadataImage image) {
        registry.links().forEach(link -> link.tell(image));
        internalRegistry.links().forEach(link -> link.tell(image));
    }

    /** The number of open links, including unauthenticated ones. */
    public int connections() {
        return registry.count();
    }

    /** The number of open links of each protocol that has any. */
    public Map<String, Integer> connectionsByProtocol() {
        Map<String, Integer> counts = new TreeMap<>();
        registry.links().forEach(link -> counts.merge(link.protocol(), 1, Integer::sum));
        return counts;
    }

    /** The connection counters. */
    public LinkCounters counters() {
        return counters;
    }

    /** Rejects new links and disconnects all clients with SHUTTING_DOWN, after which they may reconnect. */
    public void close() {
        Stream.concat(registry.close().stream(), internalRegistry.close().stream())
                .forEach(link -> link.refuse(ErrorCode.SHUTTING_DOWN, "the server is shutting down"));
    }
}
