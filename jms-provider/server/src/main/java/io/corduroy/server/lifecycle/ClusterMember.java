package io.corduroy.server.lifecycle;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.replication.Release;
import io.corduroy.server.admin.InternalClients;
import io.corduroy.server.cluster.Cluster;
import io.corduroy.server.cluster.ClusterEnvironment;
import io.corduroy.server.cluster.ClusterHealth;
import io.corduroy.server.cluster.PeerPort;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.DurabilityMode;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.directory.PowerLossMarker;
import io.corduroy.server.health.Problem;
import io.corduroy.server.health.ProblemKind;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.LinkContext.ClusterAcceptor;
import io.corduroy.transport.loop.Loop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Joins a node to its cluster. Any thread. */
public final class ClusterMember implements NodeMode {
    private final int node;
    private final NodeConfig config;
    private final Cluster cluster;
    private final ReadinessCheck readiness;
    private final Topology topology;

    /**
     * Opens the replicas as followers. Blocks.
     *
     * @param afterLastWrite closed once the disk threads have stopped
     */
    public ClusterMember(NodePartitions host, Release release, CloseableStack resources, CloseableStack afterLastWrite)
            throws IOException {
        node = host.node();
        config = host.config();
        if (config.dataDirectory().isEmpty()) { // it would forget its votes and the records it acknowledged
            throw new ConfigException("cluster.nodes needs a data directory: an in-memory node cannot hold replicas");
        }
        PowerLossMarker power = host.powerMark();
        power.revokeVotesIfLost();
        boolean countsOnPower = config.get(Settings.LOG_DURABILITY) == DurabilityMode.REPLICATED;
        if (countsOnPower) {
            power.begin(true);
        }
        cluster = new Cluster(
                config,
                node,
                host.runners(),
                host.router(),
                host.disks,
                host.storage,
                (atStart, directory, runner, replication) ->
                        PartitionStart.openReplica(host.config(), directory, runner, replication),
                ClusterEnvironment.real(config, host.loops, release),
                Optional.of(host));
        resources.onClose("the links to other nodes", cluster);
        readiness = new ReadinessCheck(node);
        cluster.setReady(false);
        topology = new Topology(node, config.get(Settings.NODE_ZONE), cluster::image, Optional.of(cluster));
        if (countsOnPower) {
            afterLastWrite.onClose(
                    "the power-loss marker", () -> power.end(host.firstFailed().isPresent()));
            CompletableFuture<Void> unused = // never fails; markDiskFailure logs its own errors
                    host.whenAnyFailed().thenRun(() -> host.disks.background().submit(power::markDiskFailure));
        } else {
            power.begin(false);
        }
    }

    @Override
    public MetadataImage image() {
        return cluster.image();
    }

    @Override
    public Topology topology() {
        return topology;
    }

    @Override
    public ClusterAcceptor administration() {
        return cluster.desk();
    }

    @Override
    public InternalClients connect(ClientAcceptor acceptor, Loop loop) {
        cluster.whenImageChanges(acceptor::tell);
        return new InternalClients(node, loop, acceptor, PartitionStart::newLogId, cluster);
    }

    @Override
    public void open(CloseableStack resources) {
        resources.onClose("the leaderships", cluster::leave);
    }

    @Override
    public Optional<String> notReady() {
        return rejection().or(() -> readiness.problem(cluster.health()));
    }

    @Override
    public Optional<String> rejection() {
        return cluster.elsewhere();
    }

    @Override
    public Optional<PeerPort> peerPort() {
        return cluster.peerPort();
    }

    @Override
    public Optional<ClusterHealth> health() {
        return Optional.of(cluster.health());
    }

    @Override
    public List<Problem> problems() {
        return cluster.problems(config.get(Settings.CLUSTER_NODES).keySet());
    }

    @Override
    public void onHealthPoll(List<Problem> own) {
        cluster.share(own);
        readiness.observe(cluster.health());
        boolean isStalled =
                own.stream().map(Problem::kind).anyMatch(kind -> kind.failsReadiness() && kind != ProblemKind.FENCED);
        cluster.setReady(readiness.hasCaughtUp() && !isStalled);
    }

    @Override
    public void advertise(ListenAddress bound) {
        cluster.advertise(config.get(Settings.LISTEN_ADVERTISED)
                .orElseGet(() -> reachable(bound))
                .toString());
    }

    /** Replaces the wildcard address with this node's host in {@code cluster.nodes}. */
    private ListenAddress reachable(ListenAddress bound) {
        boolean everywhere =
                new InetSocketAddress(bound.host(), bound.port()).getAddress().isAnyLocalAddress();
        ListenAddress own = config.get(Settings.CLUSTER_NODES).getOrDefault(node, bound);
        return everywhere ? new ListenAddress(own.host(), bound.port()) : bound;
    }
}
