package io.corduroy.server.cluster;

import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.PartitionMessage;
import io.corduroy.broker.PartitionMessageCodec;
import io.corduroy.broker.ReplicationStatus;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.metadata.ReplicaPlacement;
import io.corduroy.metadata.Report;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.Release;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.replication.wire.PeerFrame.Hello;
import io.corduroy.server.config.DurabilityMode;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.health.ClockSkew;
import io.corduroy.server.health.IsolationNotice;
import io.corduroy.server.health.PeerProblems;
import io.corduroy.server.health.Problem;
import io.corduroy.server.link.LinkContext.ClusterAcceptor;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.LogHolder;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.server.partition.PartitionRouter;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's cluster membership: its replicas, peer links and failure detector. Thread-safe. */
public final class Cluster implements AutoCloseable {
    /** Note subject: a message between partitions, preceded by the target partition's number. */
    private static final int TO_PARTITION = 2;

    /** Subject of a note that carries an internal client's connection. */
    private static final int TUNNEL = 20;

    /** A notice without content that the sender leads a fenced partition. */
    private static final int FENCED = 21;

    private static final long LEAVE_TIMEOUT_MS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private final int node;
    private final Storage storage;
    private final long incarnation;
    private final String peerAddress;
    private final String zone;
    private final Release release;
    private final LocalReplicas replicas;
    private final PartitionRouter router;
    private final List<PartitionRunner> runners;
    private final PeerTransport peers;
    private final ReplicaMonitor monitor;
    private final MetadataPartition zero;
    private final FormerMembership formerMembership;
    private final ClusterAdmin desk;
    /** The metadata on the disk at the start, committed or not. */
    private final ClusterImage found;

    private final LeaderRoutes routes;
    private final ClusterGrowth growth;
    private final RemoteBackupLogs distantLogs;
    private final ClusterEnvironment.Watch watch;
    private final LiveNodes liveNodes;
    private final PeerProblems peerProblems = new PeerProblems();
    private final ClockSkew skew = new ClockSkew();
    private final ClusterEnvironment around;

    private volatile ClusterImage image = ClusterImage.EMPTY;

    private volatile String clientAddress = "";
    private volatile boolean leaving;
    private volatile boolean ready = true;
    private volatile Map<String, String> listeners = Map.of();
    private volatile BiConsumer<Integer, ByteBuffer> tunnels = (from, note) -> {};
    /** Whether the cluster has excluded this node. */
    private final AtomicBoolean excluded = new AtomicBoolean();

    /** Opens a partition's logs and creates its engine. */
    public interface Opening {
        Opened open(NodeConfig config, Storage storage, PartitionRunner runner, ReplicationStatus replication)
                throws IOException;
    }

    /** An opened log and its engine. */
    public record Opened(OpenedLog log, PartitionEngine engine) {}

    /**
     * Opens this node's replicas as followers and joins the cluster. Does not wait for a leader.
     *
     * @param initial the runners of the partitions that {@code router} counts as created
     * @throws IOException if a log or an address cannot be used
     */
    public Cluster(
            NodeConfig config,
            int node,
            List<PartitionRunner> initial,
            PartitionRouter router,
            DiskThreads disks,
            Storage storage,
            Opening opening,
            ClusterEnvironment around,
            Optional<PartitionHost> host)
            throws IOException {
        this.node = node;
        this.storage = storage;
        this.around = around;
        incarnation = around.nowMs();
        zone = config.get(Settings.NODE_ZONE);
        this.router = router;
        runners = new CopyOnWriteArrayList<>(initial);
        routes = new LeaderRoutes(node, router, runners);
        int hashModulus = router.counts().hashModulus();
        Map<Integer, ListenAddress> nodes = config.get(Settings.CLUSTER_NODES);
        List<Integer> numbers = List.copyOf(new TreeMap<>(nodes).keySet());
        NavigableMap<Integer, List<Integer>> placement = ReplicaPlacement.spread(hashModulus, numbers);
        ReplicaConfig replication = around.replication()
                .withCopying(config.get(Settings.CLUSTER_KEEP_FOR_ABSENT), config.get(Settings.CLUSTER_COPY_RATE));
        ReplicaConfig ofMessages = config.get(Settings.LOG_DURABILITY) == DurabilityMode.REPLICATED
                ? replication.vouchingForWritten()
                : replication;
        peerAddress = Objects.requireNonNull(nodes.get(node)).toString();
        release = around.release();
        Hello hello = new Hello(
                release, 0, config.get(Settings.CLUSTER_NAME), node, hashModulus, incarnation, peerAddress, 0);
        peers = around.peers(hello, nodes, new PeerListener());
        Loop loop = runners.get(0).loop();
        distantLogs = new RemoteBackupLogs(router.ownLogs(), peers, loop);
        router.fence().shareWith(() -> peers.noteAll(FENCED, ByteBuffer.allocate(0)));
        ScrubBudget budget = new ScrubBudget(
                config.get(Settings.CLUSTER_SCRUB_RATE), config.get(Settings.CLUSTER_SCRUB_INTERVAL), loop.nowNs());
        QuorumContact contact = new QuorumContact(node, around.nowMs(), loop.nowNs());
        monitor = new ReplicaMonitor(node, peers, budget, contact, loop, () -> image);
        zero = new MetadataPartition(
                node,
                zone,
                replication,
                numbers,
                placement,
                storage,
                loop,
                disks,
                router.disk(),
                monitor,
                around,
                this::report,
                this::onImage);
        liveNodes = new LiveNodes(monitor, loop, () -> image, zero::onView);
        found = zero.found();
        formerMembership = new FormerMembership(node, incarnation, found);
        growth = new ClusterGrowth(runners, router, disks, host, zero::propose);
        desk = new ClusterAdmin(
                () -> image,
                this::health,
                zero::propose,
                task -> runners.get(0).loop().schedule(ClusterAdmin.DECISION_TIMEOUT_S * 1_000L, task));
        replicas =
                new LocalReplicas(node, incarnation, runners, storage, disks, (runner, known, files, whenGivenUp) -> {
                    if (runner.number() > hashModulus) {
                        growth.store();
                    }
                    return new ReplicatedPartition(
                            node,
                            ofMessages,
                            known,
                            (of, others) -> opening.open(config, storage, of, others),
                            runner,
                            disks,
                            router.disk(),
                            files,
                            monitor,
                            around,
                            this::copying,
                            zero::reportSoon,
                            whenGivenUp);
                });
        replicas.openFound(found);
        onImage(zero.image());
        router.speakTo(new PartitionRouter.Elsewhere() {
            @Override
            public boolean tell(int partition, PartitionMessage message) {
                return Cluster.this.tell(partition, message);
            }

            @Override
            public Optional<LogHolder> leaderOf(int partition) {
                Partition known = routes.of(partition);
                int leader = known == null ? ClusterImage.NOBODY : known.leader();
                return leader < 0 || leader == node ? Optional.empty() : Optional.of(distantLogs.of(leader));
            }
        });
        try {
            peers.listen();
            peers.meetAll(found);
            watch = around.watch(node, addresses(nodes, found), liveNodes::onView);
        } catch (IOException | RuntimeException e) {
            peers.close(); // the caller gets no object to close
            throw e;
        }
        zero.start();
        liveNodes.start(watch);
        loop.execute(monitor::broadcast);
        loop.execute(this::lookForMissedLeaders);
    }

    /** The last known peer addresses: the configured nodes, and those that joined later. */
    private static Map<Integer, ListenAddress> addresses(Map<Integer, ListenAddress> configured, ClusterImage known) {
        Map<Integer, ListenAddress> addresses = new TreeMap<>(configured);
        known.nodes()
                .forEach((number, other) -> ListenAddress.parse(other.peerAddress())
                        .ifPresent(address -> addresses.putIfAbsent(number, address)));
        return addresses;
    }

    // Messages from peers

    private final class PeerListener implements PeerTransport.Listener {
        @Override
        public void onMessage(int from, int partition, PeerMessage message) {
            if (partition == MetadataPartition.NUMBER) {
                zero.onMessage(from, message);
            } else {
                replicas.onMessage(from, partition, message);
            }
        }

        @Override
        public void onNote(int from, int subject, ByteBuffer text) {
            monitor.contact.onHeard(from, nowNs());
            if (subject == MetadataPartition.REPORT) {
                zero.onReport(from, Report.decode(text));
            } else if (subject == MetadataPartition.PROPOSAL) {
                zero.onProposal(text);
            } else if (subject == TO_PARTITION) {
                router.hear(text.getInt(), PartitionMessageCodec.decode(text));
            } else if (subject == TUNNEL) {
                tunnels.accept(from, text);
            } else if (subject == FENCED) {
                router.fence().onNotice(runners.get(0).loop());
            } else if (subject == PeerProblems.SUBJECT) {
                peerProblems.onNote(from, text, nowNs());
            } else if (subject == ClockSkew.SUBJECT) {
                skew.onNote(from, text, around.nowMs(), nowNs());
            } else if (subject == RemoteBackupLogs.REQUEST) {
                distantLogs.onRequest(from, text);
            } else if (subject == RemoteBackupLogs.RESPONSE) {
                distantLogs.onResponse(text);
            } else if (!monitor.onNote(from, subject, text)) {
                LOG.debug("ignoring a peer message of unknown type: node={} subject={}", from, subject);
            }
        }

        @Override
        public void onLeftBehind(int by) {
            try {
                DirectoryMark.SUPERSEDED.set(
                        storage); // or it would serve again whenever the new cluster is out of reach
            } catch (IOException e) {
                LOG.warn("cannot record that this directory is obsolete; do not start a node on it", e);
            }
            stopAsExcluded(
                    "the cluster was recovered without this node (\"corduroy cluster recover\"), or replaced after a split or a restore, as node "
                            + by + " reports; its data is obsolete. Start it with an empty directory to rejoin");
        }

        @Override
        public void onDecommissioned() {
            zero.onDecommissioned();
            desk.onImage(image.withRemoved(node));
        }

        @Override
        public void onDuplicateId(String refusal) {
            stopAsExcluded("another process is running with node.id " + node + " (" + refusal + ")");
        }
    }

    /** Whether the metadata records the start of this process. */
    public boolean hasCaughtUp() {
        ClusterImage.Node own = image.nodes().get(node);
        return own != null && own.incarnation() == incarnation;
    }

    /** Stops all partitions permanently, so that this node does not serve clients beside the real cluster or node. */
    private void stopAsExcluded(String reason) {
        if (!excluded.compareAndSet(false, true)) {
            return;
        }
        IOException why = new NodeExcludedException(reason);
        LOG.error("THIS NODE STOPS: {}", reason);
        zero.standDown(why);
        runners.forEach(runner -> runner.loop().execute(() -> runner.failed(why)));
    }

    /** Forwards a message to a partition's remote leader. Returns true if another node leads it or it has no leader. */
    private boolean tell(int partition, PartitionMessage message) {
        Partition addressee = routes.of(partition);
        if (addressee == null || addressee.leader() == node) {
            return false;
        }
        if (addressee.leader() >= 0) {
            ByteBuffer bytes = PartitionMessageCodec.encode(message);
            peers.note(
                    addressee.leader(),
                    TO_PARTITION,
                    ByteBuffer.allocate(4 + bytes.remaining())
                            .putInt(partition)
                            .put(bytes)
                            .flip());
        }
        return true;
    }

    private int copying() {
        return replicas.copying();
    }

    private Report report() {
        return new Report(
                node,
                incarnation,
                leaving,
                clientAddress,
                peerAddress,
                replicas.reports(),
                release,
                listeners,
                zone,
                router.disk().condition(),
                ready);
    }

    // Metadata

    private void onImage(ClusterImage newer) {
        if (newer.releases().isBelowFloor()) {
            peers.onImage(newer); // nothing else acts, and no partition is led, until the controller raises the level
            return;
        }
        ClusterImage before = image;
        MetadataImage reported = image();
        growth.onImage(newer);
        image = newer;
        routes.update(newer);
        peers.onImage(newer);
        replicas.onImage(newer);
        noteLevels(before, newer);
        if (GrowthRequests.spareNodesNotice(before).isEmpty()) {
            GrowthRequests.spareNodesNotice(newer).ifPresent(LOG::info);
        }
        formerMembership.warningOn(newer).ifPresent(LOG::warn);
        routes.tellClientsIfChanged(reported);
        desk.onImage(newer);
    }

    private void lookForMissedLeaders() {
        LoopTasks.schedule(runners.get(0).loop(), MissedLeaders.LOOK_MS, this::lookForMissedLeaders);
        if (routes.missedLeaders.look(image, monitor::servingLeader)) {
            MetadataImage reported = image();
            routes.update(image);
            routes.tellClientsIfChanged(reported);
        }
    }

    private static void noteLevels(ClusterImage before, ClusterImage newer) {
        int level = newer.releases().level();
        if (level != before.releases().level()) {
            LOG.info("cluster level is {}", level);
        }
        if (level > 0 && newer.possibleLevel() > Math.max(level, before.possibleLevel())) {
            LOG.info(
                    "all nodes support cluster level {}: \"corduroy cluster upgrade\" enables it; a"
                            + " downgrade is impossible afterwards",
                    newer.possibleLevel());
        }
    }

    ClusterImage metadata() {
        return image;
    }

    void advertiseListeners(Map<String, String> addresses) {
        listeners = Map.copyOf(addresses);
        zero.reportSoon();
    }

    private long nowNs() {
        return runners.get(0).loop().nowNs();
    }

    /** Present if the cluster has formed, and this node is cut off from it. Does not block. */
    public Optional<IsolationNotice> isolation() {
        return monitor.contact
                .isolation(zero.voters(), nowNs())
                .filter(why -> why.isRemoved() || (zero.leader() < 0 && (image.id() != 0 || found.id() != 0)));
    }

    /** The metadata for operators. Without a quorum the log records no failure, and a restarted node applies none of it. */
    private ClusterImage observed() {
        return isolation().isEmpty()
                ? image
                : monitor.observe(hasCaughtUp() || image.position() >= found.position() ? image : found);
    }

    /** Offline and under-replicated partitions and the lag of each replica. Does not block, and needs no quorum. */
    public ClusterHealth health() {
        ClusterImage known = observed();
        return ClusterHealth.of(
                IntStream.rangeClosed(MetadataPartition.NUMBER, runners.size())
                        .mapToObj(number -> monitor.health(number, known))
                        .toList(),
                known.zones(),
                zero.voters());
    }

    /**
     * The problems of replication, and those that the other nodes report. Does not block, and needs no quorum.
     *
     * @param configured the nodes in {@code cluster.nodes}
     */
    public List<Problem> problems(Set<Integer> configured) {
        List<Problem> problems = new ArrayList<>();
        Optional<IsolationNotice> isolation = isolation();
        isolation.ifPresent(why -> problems.add(new Problem(node, why.kind(), why.detail())));
        if (isolation.filter(IsolationNotice::isRemoved).isPresent()) {
            return problems;
        }
        problems.addAll(ReplicaProblems.of(node, configured, observed(), health()));
        long nowNs = nowNs();
        image.nodes().keySet().forEach(other -> problems.addAll(peerProblems.of(other, nowNs)));
        skew.problem(node, nowNs).ifPresent(problems::add);
        liveNodes.problem().ifPresent(problems::add);
        return problems;
    }

    /** Tells the other nodes the time, and the problems that only this one can observe. */
    public void share(List<Problem> own) {
        long nowNs = runners.get(0).loop().nowNs();
        List<Problem> all = new ArrayList<>(own);
        skew.problem(node, nowNs).ifPresent(all::add);
        liveNodes.problem().ifPresent(all::add);
        peers.noteAll(PeerProblems.SUBJECT, PeerProblems.encode(all));
        for (int peer : image.nodes().keySet()) {
            if (peer != node) {
                peers.note(peer, ClockSkew.SUBJECT, skew.noteFor(peer, around.nowMs(), nowNs));
            }
        }
    }

    /** Says whether this node is ready. Leadership does not move back to it while it is not. */
    public void setReady(boolean value) {
        ready = value;
    }

    /** The handler of cluster administration commands. */
    public ClusterAcceptor desk() {
        return new IsolatedCommands(node, desk, this::isolation, this::observed);
    }

    /** The cluster level as far as this node knows it: 0 until the cluster has formed, then at least {@link Release#LEVEL_FLOOR}. */
    public int level() {
        return image.releases().level();
    }

    /** Empty in a simulation. */
    public Optional<PeerPort> peerPort() {
        return peers instanceof PeerPort port ? Optional.of(port) : Optional.empty();
    }

    /** Sends a part of an internal client's connection to another node; it may be dropped. */
    public void sendTunnelNote(int to, ByteBuffer note) {
        peers.note(to, TUNNEL, note);
    }

    /** Sets the receiver of {@link #sendTunnelNote}; the bytes are valid only during the call. */
    public void whenTunnelNote(BiConsumer<Integer, ByteBuffer> listener) {
        tunnels = listener;
    }

    /** The metadata for clients: each partition's leader and its address. */
    public MetadataImage image() {
        return routes.forClients();
    }

    /** Sets the listener for changes of {@link #image()}. It runs on an event loop and must not block. */
    public void whenImageChanges(Consumer<MetadataImage> listener) {
        routes.whenChanged = listener;
    }

    /** Publishes the {@code host:port} at which clients reach this node. */
    public void advertise(String address) {
        clientAddress = address;
        zero.reportSoon();
    }

    /** Why this node rejects clients; empty if it is in contact with the metadata leader. With zones, there can be a
     * leader long before the cluster has formed. */
    public Optional<String> elsewhere() {
        Optional<IsolationNotice> removal = isolation().filter(IsolationNotice::isRemoved);
        if (removal.isPresent()) {
            return removal.map(IsolationNotice::refusal);
        }
        if (!zone.isEmpty() && image.id() == 0) {
            return Optional.of(
                    "this node has not joined a cluster yet; the first start of a cluster needs all of cluster.nodes");
        }
        return zero.leader() >= 0
                ? Optional.empty()
                : Optional.of(
                        "this node has no contact with the metadata leader; list all nodes in the URL so that"
                                + " the client can try another one. If all reject it, check that a majority of the nodes is running and connected");
    }

    /** Why this node's metadata replica has stopped; empty if it runs. Call on the loop of partition 1. */
    public Optional<Throwable> failure() {
        return zero.failure();
    }

    // Shutdown

    /** Transfers leadership to other nodes before a shutdown, so that clients fail over quickly. Waits up to 2 s. */
    public void leave() {
        leaving = true;
        zero.reportSoon();
        CompletableFuture<?>[] done =
                replicas.all().stream().map(ReplicatedPartition::leave).toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(done).get(LEAVE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.info(
                    "leadership transfer did not finish before shutdown ({}); clients wait until a quorum"
                            + " elects a leader",
                    e.toString());
        }
        zero.leave(); // last, because the controller nominates the successors
    }

    @Override
    public void close() {
        watch.close();
        peers.close();
    }
}
