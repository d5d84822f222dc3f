package io.corduroy.server;

import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.replication.Release;
import io.corduroy.server.access.MetricsReaders;
import io.corduroy.server.access.NodeAccess;
import io.corduroy.server.admin.AdminService;
import io.corduroy.server.admin.AdministrationBean;
import io.corduroy.server.admin.BlockingClient;
import io.corduroy.server.admin.ClusterLogins;
import io.corduroy.server.admin.GroupLagSampler;
import io.corduroy.server.admin.InternalClients;
import io.corduroy.server.admin.NodeResources;
import io.corduroy.server.admin.PolicySource;
import io.corduroy.server.admin.RuleUpdates;
import io.corduroy.server.admin.StartupImport;
import io.corduroy.server.cluster.ClusterHealth;
import io.corduroy.server.cluster.DirectoryMark;
import io.corduroy.server.cluster.PeerPort;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.LoginSettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.directory.DirectoryRestorer;
import io.corduroy.server.directory.NodeIdentity;
import io.corduroy.server.directory.NodeLogs;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.HeapLimit;
import io.corduroy.server.heap.PartitionHeap;
import io.corduroy.server.lifecycle.CloseableStack;
import io.corduroy.server.lifecycle.ClusterMember;
import io.corduroy.server.lifecycle.FenceMarker;
import io.corduroy.server.lifecycle.FirstImport;
import io.corduroy.server.lifecycle.LoginWatch;
import io.corduroy.server.lifecycle.LoopTimes;
import io.corduroy.server.lifecycle.LoopWatchdog;
import io.corduroy.server.lifecycle.NodeListeners;
import io.corduroy.server.lifecycle.NodeLoops;
import io.corduroy.server.lifecycle.NodeMode;
import io.corduroy.server.lifecycle.NodePartitions;
import io.corduroy.server.lifecycle.NodeSampler;
import io.corduroy.server.lifecycle.PartitionStart;
import io.corduroy.server.lifecycle.ProblemCommands;
import io.corduroy.server.lifecycle.StandalonePartitions;
import io.corduroy.server.lifecycle.StoredUsersGuard;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.GrowingPartitions;
import io.corduroy.server.link.LinkContext;
import io.corduroy.server.listener.RemoteLinks;
import io.corduroy.server.listener.UserLinks;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Authenticators;
import io.corduroy.server.metrics.NodeMetrics;
import io.corduroy.server.metrics.PartitionSnapshot;
import io.corduroy.server.metrics.ScrapeCheck;
import io.corduroy.server.mirror.MirrorSource;
import io.corduroy.server.mirror.SourceFencer;
import io.corduroy.server.mirror.StoredSource;
import io.corduroy.server.offline.OfflineNode;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.MirrorGateway;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.server.partition.SystemClock;
import io.corduroy.server.port.ClientLinks;
import io.corduroy.server.port.ExposureCheck;
import io.corduroy.server.port.ListenerProtocol;
import io.corduroy.transport.InVmTransport;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.PortProtocol;
import io.corduroy.transport.TcpListener;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.MemoryPool;
import io.corduroy.transport.channel.MultiplexedTransport;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running broker node: its data directory, partitions, event loops and listeners. Starting it recovers all confirmed
 * data; closing it flushes and unlocks the directory. A process that exits without closing it loses no confirmed data.
 * Thread-safe.
 */
public final class Node implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final String IN_VM_NAME = "node";
    private static final AtomicInteger NODES_SO_FAR = new AtomicInteger();

    private final CloseableStack resources;
    private final NodeConfig config;
    private final NodeLoops loops;
    private final NodePartitions host;
    private final List<PartitionRunner> partitions;
    private final NodeMode mode;
    private final ClientAcceptor acceptor;
    private final InternalClients internalClients;
    private final NodeSampler sampler;
    private final AdminService administration;
    private final RuleUpdates rules;
    private final ClusterLogins logins;
    private final ProtocolCodec codec;
    private final InVmTransport<Frame> inVm;

    private volatile @Nullable NodeMetrics metrics; // set once, at the end of the start

    private final Authenticator authenticator;
    private final MetricsReaders metricsReaders;
    private final LoopWatchdog watchdog;
    private final NodeListeners listeners;
    private final Heap heap;
    private final BufferBudget clientBuffers;
    private volatile UserLinks userLinks;
    private final NodeHealth health;
    private volatile Optional<HttpService.Listener> http = Optional.empty();

    // Guarded by this.
    private boolean listening;
    private boolean closed;

    private Node(
            CloseableStack resources,
            NodeLoops loops,
            NodePartitions host,
            NodeMode mode,
            Authenticator configured,
            boolean joining) {
        this.resources = resources;
        this.host = host;
        this.mode = mode;
        this.config = host.config();
        this.heap = Heap.of(config);
        MemoryPool pool = new MemoryPool(heap.bytes(HeapLimit.TRANSIENT));
        this.clientBuffers = PartitionHeap.clientBuffers(heap, pool);
        this.listeners = new NodeListeners(
                config, host.node(), mode.topology(), host.runners()::size, PartitionHeap.clientBuffers(heap, pool));
        NodeAccess access = host.router().access();
        StoredUsersGuard guard = new StoredUsersGuard(
                config, configured, () -> access.lastKnown().orElseGet(access::policy));
        guard.objection().ifPresent(why -> {
            throw new ConfigException(why);
        });
        if (joining) {
            guard.awaitLeader(host.storage, host.disks.background()::submit);
        }
        this.authenticator = guard.authenticator(this::storedLogins, this::lacksReplica);
        this.metricsReaders = new MetricsReaders(config, authenticator.verifiesUsers(), access);
        this.watchdog =
                resources.own("the watchdog", LoopWatchdog.start(loops.all(), config.get(Settings.NODE_STALL_TIMEOUT)));
        this.health = new NodeHealth(host, mode, watchdog, listeners, guard, configured.verifiesUsers());
        this.loops = loops;
        this.partitions = host.runners();
        this.codec = ProtocolCodec.ofServer(NodeLogs.maxFrameBytes(config), PartitionHeap.maxRanges(heap));
        this.inVm = new InVmTransport<>(codec, ClientLinks.options(config));
        LinkContext context = new LinkContext(
                host.node(),
                codec,
                mode::image,
                mode::rejection,
                new ProblemCommands(mode.administration(), health::problems),
                new GrowingPartitions(partitions),
                authenticator,
                config.get(Settings.LOGIN_POPULATE_USER_ID),
                config.get(Settings.MESSAGE_MAX_SIZE),
                Math.toIntExact(config.get(Settings.MESSAGE_WHOLE_SIZE)),
                Math.toIntExact(config.get(Settings.MESSAGE_PIECE_SIZE)),
                ClientLinks.heartbeatMs(config),
                config.dataDirectory().isEmpty());
        this.acceptor = new ClientAcceptor(context, config.get(Settings.LISTEN_MAX_CONNECTIONS), heap);
        this.userLinks = new UserLinks(host.node(), acceptor, authenticator);
        this.internalClients = mode.connect(acceptor, partitions.get(0).loop());

        access.exempt(config.get(LoginSettings.SUPERUSERS));
        acceptor.limitWith(access);
        acceptor.serveMirrors(new MirrorGateway(
                host.router(), () -> ThreadLocalRandom.current().nextLong()));
        PolicySource policies =
                new PolicySource(access, partitions, mode::image, internalClients, authenticator.verifiesUsers());
        this.logins = new ClusterLogins(policies, host.clockMs);
        authenticator.directory().ifPresent(directory -> directory.join(logins));
        this.administration =
                new AdminService(context.cluster(), internalClients, policies, logins, authenticator.directory());
        administration.refuseAnonymousWhile(guard::objection);
        this.rules = new RuleUpdates(
                host.node(),
                config.rulesDigest(),
                partitions,
                internalClients,
                administration.nodeQueries(),
                () -> host.router().fence().rejection().isPresent());
        this.sampler = new NodeSampler(
                host,
                mode,
                acceptor,
                administration,
                health::diskFreeBytes,
                listeners,
                new GroupLagSampler(host.node(), internalClients, mode::image));
        health.watch(rules);
        health.atEachPoll(() -> {
            guard.review(acceptor, logins, this::lacksReplica);
            rules.poll();
        });
    }

    /**
     * Starts a node with the configured authentication; see {@link #start(NodeConfig, Authenticator)}.
     *
     * @param config the settings
     * @return a node that accepts in-VM connections
     * @throws IOException if the directory or the users file cannot be used
     */
    public static Node start(NodeConfig config) throws IOException {
        return startWithClock(config, SystemClock.REAL);
    }

    /** Starts a node that reads the given wall clock if it is standalone; see {@link #onClockAdvanced}. */
    static Node startWithClock(NodeConfig config, LongSupplier clockMs) throws IOException {
        return startWithClock(config, clockMs, Authenticators.of(config));
    }

    /**
     * Opens the data directory, then recovers and starts every partition. Call {@link #listen} to accept TCP clients.
     *
     * @param config the settings
     * @param authenticator authenticates clients
     * @return a node that accepts in-VM connections
     * @throws io.corduroy.log.storage.DirectoryLockedException if another process or node has locked the directory
     * @throws io.corduroy.log.CorruptLogException if confirmed data is corrupt
     * @throws IOException if the directory cannot be read or written
     * @throws io.corduroy.server.config.ConfigException if the configuration does not fit the directory
     */
    public static Node start(NodeConfig config, Authenticator authenticator) throws IOException {
        return startWithClock(config, SystemClock.REAL, authenticator);
    }

    private static Node startWithClock(NodeConfig config, LongSupplier clockMs, Authenticator authenticator)
            throws IOException {
        NodeLogs.durableLog(config); // validates the configuration before touching the disk
        NodeLogs.requireReplicated(config);
        config.requireUnmasked();
        ExposureCheck.check(config, authenticator.verifiesUsers());
        return recover(
                config,
                authenticator,
                NodeLogs.open(config, memoryName(config)),
                thisRelease(),
                config.isStandalone() ? clockMs : SystemClock.REAL);
    }

    /** A unique name for logs and MBeans; a test suite may run several in-memory nodes in one process. */
    private static String memoryName(NodeConfig config) {
        String name = "node-" + config.get(Settings.NODE_ID);
        int number = NODES_SO_FAR.incrementAndGet();
        return number == 1 ? name : name + "-" + number;
    }

    /**
     * As {@link #start(NodeConfig, Authenticator)}, on an open storage.
     *
     * @param storage closed with the node, or if the start fails
     */
    public static Node start(NodeConfig config, Authenticator authenticator, Storage storage) throws IOException {
        return start(config, authenticator, storage, thisRelease());
    }

    private static Release thisRelease() {
        String product = Node.class.getPackage().getImplementationVersion();
        return Release.present(product == null ? "development" : product);
    }

    /**
     * Starts a node that poses as another release, for mixed-version tests.
     *
     * @param release what it advertises to other nodes; also determines the formats it can read
     */
    public static Node start(NodeConfig config, Authenticator authenticator, Storage storage, Release release)
            throws IOException {
        return start(config, authenticator, storage, release, SystemClock.REAL);
    }

    static Node start(
            NodeConfig given, Authenticator authenticator, Storage storage, Release release, LongSupplier clockMs)
            throws IOException {
        try {
            ExposureCheck.check(given, authenticator.verifiesUsers());
        } catch (ConfigException e) {
            storage.close();
            throw e;
        }
        return recover(given, authenticator, storage, release, clockMs);
    }

    private static Node recover(
            NodeConfig given, Authenticator authenticator, Storage storage, Release release, LongSupplier clockMs)
            throws IOException {
        CloseableStack resources = new CloseableStack();
        try {
            resources.onClose("the data directory " + storage.location(), storage);
            Optional<StartupImport.Changes> definitions = StartupImport.of(given);
            NodeLogs.warnOfWeakDurability(given);
            NodeLogs.layoutWarning(given).ifPresent(LOG::warn);
            CloseableStack afterLastWrite = resources.own("the power-loss marker", new CloseableStack());
            DiskThreads disks = resources.own("the disk threads", DiskThreads.start("corduroy", Heap.of(given)));
            NodeLoops loops = NodeLoops.start(given, resources);
            NodeIdentity found = NodeIdentity.establish(storage, given);
            DirectoryRestorer.markIfOlderBackup(given, found, storage);
            OfflineNode.requireKind(given, found, storage);
            NodeIdentity identity = NodeIdentity.read(storage);
            boolean standalone = given.isStandalone();
            if (standalone) {
                DirectoryRestorer.completeIfDue(given, identity, storage);
            }
            if (!standalone
                    && !NodeLogs.offlineReplicas(storage, identity, given).areOfCluster()) {
                // Set it first, because opened replicas look like those of a member.
                DirectoryMark.JOINING.set(storage);
                if (definitions.isPresent()) {
                    DirectoryMark.DEFINITIONS_DUE.set(storage);
                }
            }
            NodePartitions host = new NodePartitions(given, identity, storage, loops.main(), disks, clockMs);
            resources.onClose("the partitions", host::stop);
            LoopTimes loopTimes = new LoopTimes(loops.all());
            host.router().describeNodeBy(() -> loopTimes.cells(host.node()));
            NodeMode mode = standalone
                    ? new StandalonePartitions(host, afterLastWrite)
                    : new ClusterMember(host, release, resources, afterLastWrite);
            host.clusterId = () -> standalone ? 0 : mode.topology().clusterId();
            return new Node(resources, loops, host, mode, authenticator, DirectoryMark.JOINING.isIn(storage))
                    .open(definitions);
        } catch (IOException | RuntimeException | Error e) {
            resources.close();
            throw e;
        }
    }

    private ClusterLogins storedLogins() {
        return logins;
    }

    /** Whether only a leader can say if users are stored. */
    private boolean lacksReplica() {
        return mode.health()
                .filter(cluster -> cluster.servesWithout(host.node()))
                .isPresent();
    }

    /** Nodes, leaders and replicas as this node knows them. */
    public Topology topology() {
        return mode.topology();
    }

    /** The administration service of this node. */
    public AdminService administration() {
        return administration;
    }

    private Node open(Optional<StartupImport.Changes> definitions) throws IOException {
        resources.onClose("the client connections", acceptor::close);
        administration.limitTo(heap);
        acceptor.serve(administration, host.clockMs);
        administration
                .nodeQueries()
                .register(
                        NodeResources.QUERY,
                        new NodeResources(host.node(), config.dataDirectory(), host.disks.read()::submit));
        host.router().forwardWith(internalClients);
        mode.open(resources);
        FenceMarker.enforce(host, resources);
        if (config.isStandalone()) {
            rules.applyNow();
        }
        resources.own("the health reports", health).start();
        if (definitions.isPresent() && config.isStandalone()) {
            definitions.get().apply(administration, false);
        } else if (definitions.isPresent()) {
            FirstImport.runIfDue(definitions.get(), administration, mode, config, host.storage);
        }
        inVm.listen(IN_VM_NAME, loops.main(), acceptor::acceptInVm);
        startMetrics();
        if (config.get(Settings.METRICS_JMX_ADMINISTRATION)) {
            metrics().publishBean("Administration", new AdministrationBean(administration));
        }
        startListeners();
        authenticator
                .directory()
                .ifPresent(directory ->
                        resources.own("the watch of the users", new LoginWatch(directory, logins, acceptor)));
        sampler.warmUp();
        host.setServing(true);
        return this;
    }

    /** Also without a listener of its own, a node serves the gateways of the others. */
    private void connectGateways(PeerPort port) throws IOException {
        RemoteLinks remote =
                new RemoteLinks(port, topology()::clusterId, ClientLinks.options(config), listeners.nativeSockets());
        remote.serve(acceptor, codec, PartitionHeap.heldInputBytes(heap), clientBuffers);
        userLinks = userLinks.with(remote);
    }

    UserLinks userLinks() {
        return userLinks;
    }

    private void startListeners() throws IOException {
        if (mode.peerPort().isPresent()) {
            connectGateways(mode.peerPort().get());
        }
        resources.onClose("the protocol listeners", listeners::close);
        listeners.start(
                loops,
                ClientLinks.options(config),
                acceptor,
                authenticator,
                userLinks,
                administration().nodeQueries()::ask,
                host.clockMs);
        Optional<HttpService> service = NodeHttp.service(config);
        if (service.isPresent()) {
            HttpService.Context context = new HttpService.Context(
                    config,
                    this,
                    authenticator,
                    metricsReaders,
                    NodeHttp.tls(config),
                    this::openInternalClient,
                    health::notReady);
            HttpService.Listener started = service.get().start(context);
            resources.onClose("the HTTP listener", started);
            http = Optional.of(started);
        }
    }

    /** Keeps trying to fence the source of a promoted mirror, if that is still due, until this node is closed. */
    public synchronized void fenceFormerSource(Function<StoredSource, MirrorSource> connector) throws IOException {
        Optional<Path> file = config.dataDirectory().map(directory -> directory.resolve(StoredSource.TO_FENCE));
        if (file.isPresent() && !closed) {
            StoredSource.read(file.get())
                    .map(connector)
                    .ifPresent(source -> resources.onClose(
                            "the fencing of the former source", new SourceFencer(source, file.get(), mode::image)));
        }
    }

    /** A new internal client, which the caller closes. */
    BlockingClient openInternalClient() {
        return internalClients.openBlocking();
    }

    /** Describes an event loop that has run no task for {@code node.stall-timeout}; empty if there is none. Does not block. */
    public Optional<String> stall() {
        return watchdog.stall();
    }

    /** The URL of the HTTP listener, such as {@code http://127.0.0.1:9780}; empty without {@code http.address}. */
    public Optional<String> httpUrl() {
        return http.map(HttpService.Listener::url);
    }

    /** The {@code host:port} of a listener: the advertised one for Kafka, otherwise the first that it is bound to. Empty if it is off. */
    public Optional<String> address(ListenerProtocol protocol) {
        return listeners.address(protocol);
    }

    private void startMetrics() throws IOException {
        NodeCertificates certificates = new NodeCertificates(config);
        health.watch(certificates);
        Optional<String> jmxPlace =
                config.get(Settings.METRICS_JMX) ? Optional.of(host.storage.location()) : Optional.empty();
        metrics = resources.own(
                "the metrics",
                NodeMetrics.start(
                        () -> sampler.snapshot(certificates.expiry()), // reads files, so not on a loop
                        health::problems,
                        jmxPlace,
                        config.get(Settings.METRICS_HTTP_PORT),
                        ScrapeCheck.of(authenticator, metricsReaders)));
    }

    /** Fires every partition's timer, which was set by the clock before its jump, and waits for that. */
    void onClockAdvanced() throws IOException {
        for (PartitionRunner partition : partitions) {
            CompletableFuture<Boolean> fired = new CompletableFuture<>();
            partition.loop().execute(() -> {
                partition.wakeAt(0);
                partition.loop().schedule(1, () -> fired.complete(true));
            });
            PartitionStart.await(fired, PartitionStart.START_TIMEOUT_MS);
        }
    }

    /** The number of messages in all partitions. */
    long messageCount() throws IOException {
        return PartitionStart.await(sampler.partitionSnapshots(), config.get(Settings.NODE_SHUTDOWN_TIMEOUT)).stream()
                .mapToLong(PartitionSnapshot::messages)
                .sum();
    }

    /** Offline and under-replicated partitions and replica lag; empty for a standalone node. Does not block. */
    public Optional<ClusterHealth> clusterHealth() {
        return mode.health();
    }

    /** This node's metrics: snapshots, and a binder for the application's Micrometer registry. */
    public NodeMetrics metrics() {
        return Objects.requireNonNull(metrics, "the node has not started");
    }

    /**
     * Listens for clients at the configured address.
     *
     * @return the URL for clients, such as {@code corduroy://127.0.0.1:9750}
     * @throws IOException if the address cannot be bound or the certificates cannot be used
     */
    public synchronized String listen() throws IOException {
        if (closed || listening) {
            throw new IllegalStateException(closed ? "the node is closed" : "the node is already listening");
        }
        host.setServing(false); // the lookup of the address can outlast the grace period of remote clients
        try {
            return openClientPort();
        } finally {
            host.setServing(true);
        }
    }

    private String openClientPort() throws IOException {
        ListenAddress address = config.get(Settings.LISTEN_ADDRESS);
        InetSocketAddress socket = listeners.resolve(Settings.LISTEN_ADDRESS.key(), address);
        listeners.warnOfLowFileLimit();

        PortProtocol<?> protocol = new MultiplexedTransport<Frame>(codec, ClientLinks.options(config))
                .protocol(
                        PartitionHeap.heldInputBytes(heap),
                        clientBuffers,
                        listeners.nativeSockets(),
                        acceptor::acceptTcp);
        TcpListener opened = listeners.listenNatively(protocol, socket, loops.main());
        resources.onClose("the client listener", opened);
        listening = true;
        String scheme = config.get(Settings.TLS_ENABLED) ? "corduroy+ssl" : "corduroy";
        ListenAddress bound = new ListenAddress(address.host(), opened.port());
        String url = scheme + "://" + bound;
        mode.advertise(bound);
        LOG.info("listening: url={} node={} partitions={}", url, host.node(), partitions.size());
        return url;
    }

    /**
     * Starts opening an in-VM link, which passes frames by reference.
     *
     * @param loop owns the client side
     * @param handler receives the link's events on that loop
     */
    public Link<Frame> connect(Loop loop, LinkHandler<Frame> handler) {
        return inVm.connect(loop, IN_VM_NAME, handler);
    }

    /**
     * Reports that all partitions have failed, as after a disk failure. A restart recovers the confirmed data.
     *
     * @return completes with the first partition's cause
     */
    public CompletableFuture<Throwable> whenAllPartitionsFailed() {
        return host.whenAllFailed();
    }

    /**
     * Shuts down: stops accepting, disconnects clients, flushes every partition and unlocks the directory. Returns when
     * done or after {@code node.shutdown-timeout}. Idempotent.
     */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        long startNs = System.nanoTime();
        resources.close();
        LOG.info("node closed: ms={}", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
    }
}
