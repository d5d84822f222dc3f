package io.corduroy.server.lifecycle;

import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.GatewaySettings;
import io.corduroy.server.config.KafkaSettings;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.DescriptorLimits;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.OrderlyStop;
import io.corduroy.server.listener.UserLinks;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.port.ListenerProtocol;
import io.corduroy.server.port.PortPlan;
import io.corduroy.server.port.ProtocolChoice;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.PortProtocol;
import io.corduroy.transport.SharedPort;
import io.corduroy.transport.SocketLimit;
import io.corduroy.transport.TcpListener;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves a node's listen addresses, limits its clients' sockets, and starts the listeners of other protocols. Any thread. */
public final class NodeListeners {

    private static final Logger LOG = LoggerFactory.getLogger(NodeListeners.class);

    /** Without a quorum, connections cannot end in order. */
    private static final long MAX_STOP_MS = 5_000;

    private final NodeConfig config;
    private final int node;
    private final Topology topology;
    private final IntSupplier partitions;
    private final SocketLimit sockets;
    private final BufferBudget buffers;
    private final ConcurrentMap<Class<?>, Object> shared = new ConcurrentHashMap<>();
    private final PortPlan plan;
    private final Map<String, PortProtocol<?>> protocols = new ConcurrentHashMap<>();
    private final Map<InetSocketAddress, TcpListener> ports = new ConcurrentHashMap<>();

    /** The first address of each protocol; Kafka's is the advertised one. */
    private final Map<ListenerProtocol, ListenAddress> running = new ConcurrentHashMap<>();

    private volatile boolean drained;

    public NodeListeners(NodeConfig config, int node, Topology topology, IntSupplier partitions, BufferBudget buffers) {
        this.buffers = buffers;
        this.config = config;
        this.plan = new PortPlan(config);
        this.node = node;
        this.topology = topology;
        this.partitions = partitions;
        this.sockets = new SocketLimit(() -> DescriptorLimits.ofProcess().clientSockets(partitions.getAsInt()));
    }

    public SocketLimit nativeSockets() {
        return sockets;
    }

    /** Clients of other protocols that leak connections must not lock out the command line. */
    private SocketLimit foreignSockets() {
        return sockets.withoutLastEighth();
    }

    /** Whether a client port closes new connections. */
    public boolean isOutOfSockets() {
        return (running.isEmpty() ? sockets : foreignSockets()).isReached();
    }

    public void warnOfLowFileLimit() {
        DescriptorLimits shares = DescriptorLimits.ofProcess();
        int needed = shares.limitFor(partitions.getAsInt(), config.get(Settings.LISTEN_MAX_CONNECTIONS));
        if (shares.limit() < needed) {
            LOG.warn(
                    "the open-file limit is low for the logs and listen.max-connections; raise it with \"ulimit -n\" or"
                            + " LimitNOFILE: limit={} needed={} clientSockets={}",
                    shares.limit(),
                    needed,
                    shares.clientSockets(partitions.getAsInt()));
        }
    }

    /** Resolves a setting's address. */
    public InetSocketAddress resolve(String setting, ListenAddress address) throws IOException {
        InetSocketAddress socket = new InetSocketAddress(address.host(), address.port());
        if (socket.isUnresolved()) {
            throw new IOException(setting + " " + address + ": no such host");
        }
        return socket;
    }

    public void start(
            NodeLoops loops,
            LinkOptions options,
            ClientAcceptor acceptor,
            Authenticator authenticator,
            UserLinks userLinks,
            ListenerContext.Queries queries,
            LongSupplier clockMs)
            throws IOException {
        if (config.get(KafkaSettings.ADVERTISED).isPresent()
                && config.get(KafkaSettings.ADDRESS).isEmpty()) {
            throw new ConfigException("kafka.advertised needs kafka.address");
        }
        if (!config.get(GatewaySettings.ARTEMIS_ADVERTISED).isEmpty()
                && config.get(GatewaySettings.ARTEMIS_ADDRESS).isEmpty()) {
            throw new ConfigException("artemis.advertised needs artemis.address");
        }

        for (ListenerProtocol protocol : ListenerProtocol.configured(config)) {
            ListenerContext context = new ListenerContext(
                    config,
                    Objects.requireNonNull(loops.listeners().get(protocol.group)),
                    options,
                    acceptor,
                    authenticator,
                    topology,
                    () -> advertised(protocol),
                    clockMs,
                    foreignSockets(),
                    userLinks,
                    buffers,
                    queries,
                    shared);
            protocols.put(protocol.setting(), protocol.service().open(context));
        }
        for (ListenerProtocol protocol : ListenerProtocol.configured(config)) {
            for (ListenAddress address : protocol.addresses(config)) {
                start(
                        protocol,
                        address,
                        Objects.requireNonNull(loops.listeners().get(protocol.group)),
                        options);
            }
        }
    }

    private void start(ListenerProtocol protocol, ListenAddress address, Loops loops, LinkOptions options)
            throws IOException {
        InetSocketAddress socket = resolve(protocol.setting(), address);
        TcpListener listener = portFor(protocol.setting(), socket, loops, options);
        ListenAddress bound = new ListenAddress(address.host(), listener.port());
        Optional<ListenAddress> advertised =
                advertisedFor(protocol, bound, socket.getAddress().isAnyLocalAddress());
        if (running.putIfAbsent(protocol, protocol == ListenerProtocol.KAFKA ? advertised.orElseThrow() : bound)
                == null) {
            advertised.ifPresent(first -> topology.advertise(protocol.key(), first.toString()));
        }
        LOG.info(
                "{} listener started: address={}{}",
                protocol.key(),
                listener.address(),
                advertised.map(each -> " advertised=" + each).orElse(""));
    }

    /** Empty for a protocol whose clients stay with the address that they were given. */
    private Optional<ListenAddress> advertisedFor(
            ListenerProtocol protocol, ListenAddress bound, boolean onAllInterfaces) throws IOException {
        String given = switch (protocol) {
            case KAFKA ->
                config.get(KafkaSettings.ADVERTISED)
                        .map(ListenAddress::toString)
                        .orElse("");
            case ARTEMIS -> config.get(GatewaySettings.ARTEMIS_ADVERTISED);
            default -> "none";
        };
        if (!given.isEmpty() || (protocol == ListenerProtocol.ARTEMIS && !topology.isClustered())) {
            return ListenAddress.parse(given);
        }
        return Optional.of(onAllInterfaces ? new ListenAddress(ownHost(protocol), bound.port()) : bound);
    }

    /** On a port that it shares, the native protocol runs on the gateway's loops. */
    public TcpListener listenNatively(PortProtocol<?> protocol, InetSocketAddress socket, Loops loops)
            throws IOException {
        protocols.put(Settings.LISTEN_ADDRESS.key(), protocol);
        TcpListener open = ports.get(socket);
        return open == null ? protocol.listen(loops, socket) : open;
    }

    private TcpListener portFor(String setting, InetSocketAddress socket, Loops loops, LinkOptions options)
            throws IOException {
        TcpListener port = ports.get(socket);
        if (port == null) {
            List<String> settings = plan.settingsAt(socket);
            SocketLimit limit = settings.contains(Settings.LISTEN_ADDRESS.key()) ? sockets : foreignSockets();
            port = settings.size() > 1
                    ? SharedPort.listen(loops, socket, options, limit, new ProtocolChoice(settings, protocols))
                    : Objects.requireNonNull(protocols.get(setting)).listen(loops, socket);
            ports.put(new InetSocketAddress(socket.getAddress(), port.port()), port);
        }
        return port;
    }

    /** The host to advertise for a listener on all interfaces. */
    private String ownHost(ListenerProtocol protocol) throws IOException {
        Optional<ListenAddress> known = config.get(Settings.LISTEN_ADVERTISED)
                .or(() -> Optional.ofNullable(config.get(Settings.CLUSTER_NODES).get(node)));
        try {
            return known.isPresent()
                    ? known.get().host()
                    : InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            throw new IOException(
                    "this machine's host name cannot be resolved; set " + protocol.key() + ".advertised", e);
        }
    }

    private Map<Integer, ListenAddress> advertised(ListenerProtocol protocol) {
        Map<Integer, ListenAddress> addresses = new TreeMap<>();
        for (Topology.NodeInfo each : topology.nodes()) {
            if (each.online()) {
                ListenAddress.parse(each.listeners().getOrDefault(protocol.key(), ""))
                        .ifPresent(address -> addresses.put(each.node(), address));
            }
        }
        return addresses;
    }

    public Optional<String> address(ListenerProtocol protocol) {
        return Optional.ofNullable(running.get(protocol)).map(ListenAddress::toString);
    }

    /** Sends the gateway's clients away once the leaders have moved, so that they are interrupted only once. */
    public void followDrain() {
        drained = topology.isDrained() && (drained || !topology.hasLeadershipToTransfer());
        orderlyStops().forEach(each -> each.setDrained(drained));
    }

    private Stream<OrderlyStop> orderlyStops() {
        return shared.values().stream().filter(OrderlyStop.class::isInstance).map(OrderlyStop.class::cast);
    }

    /** Stops accepting, and ends the gateway's connections in order. Others end with those of the native listener. */
    public void close() {
        ports.values().forEach(TcpListener::close);
        CompletableFuture<?>[] stops =
                orderlyStops().map(each -> each.stop().toCompletableFuture()).toArray(CompletableFuture<?>[]::new);
        try {
            PartitionStart.await(
                    CompletableFuture.allOf(stops), Math.min(MAX_STOP_MS, config.get(Settings.NODE_SHUTDOWN_TIMEOUT)));
        } catch (IOException e) {
            LOG.warn("gateway connections did not end in time; their prefetched messages will be flagged redelivered");
        }
    }
}
