package io.corduroy.simulation.cluster;

import io.corduroy.log.LogConfig;
import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.MetadataRecord;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.replication.wire.PeerFrame.Hello;
import io.corduroy.server.admin.InternalClients;
import io.corduroy.server.cluster.Cluster;
import io.corduroy.server.cluster.ClusterEnvironment;
import io.corduroy.server.cluster.ClusterHealth;
import io.corduroy.server.cluster.PartitionHost;
import io.corduroy.server.cluster.PeerTransport;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.Settings;
import io.corduroy.server.disk.DiskWatch;
import io.corduroy.server.health.Problem;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.MirrorGateway;
import io.corduroy.server.partition.NodeClock;
import io.corduroy.server.partition.PartitionRouter;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.process.SimulatedDiskThread;
import io.corduroy.simulation.process.SimulatedProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One incarnation of a node's process: the real server's partitions, replicas and links on simulated loops and disk
 * threads. It runs no events while it is suspended or after it has died.
 */
final class MachineProcess extends SimulatedProcess implements ClusterEnvironment {

    private static final long SAMPLE_INTERVAL_US = 2_000_000;

    final Machine machine;
    private final SimulatedCluster cluster;
    private final long life;
    private final List<WatchedReplica> partitions = new ArrayList<>();
    private @Nullable Cluster node;
    private @Nullable SimulatedPeers others;
    private DiskWatch diskWatch = new DiskWatch();
    private long incarnation;
    private boolean failed;

    MachineProcess(Machine machine, long life) {
        super(machine.world);
        this.machine = machine;
        this.life = life;
        cluster = machine.cluster;
    }

    /** Recovers the partitions and joins the cluster. */
    void start() throws IOException {
        NodeSettings settings = cluster.settings;
        DiskThreads disks = startThreads(machine.chance.between(1, 2));
        PartitionRouter router = new PartitionRouter(settings.partitions(), Optional.empty());
        router.grow(machine.storedCounts);
        diskWatch = router.disk();
        Storage observed = diskWatch.observe(machine.storage());
        if (cluster.mutant.watchesDisks()) {
            diskWatch.start(loopFor(0), observed, disks.read()::submit, true, () -> !machine.diskTrouble.isFull());
        }
        router.mirrorBudget().allow(cluster.mirrorKeepBytes);
        PartitionHost host = new PartitionHost() {
            @Override
            public PartitionRunner add(int number) {
                cluster.watchUpTo(number);
                PartitionRunner runner = new PartitionRunner(
                        number, loopFor(number - 1), disks, router, NodeClock.of(machine::nowMs, machine::monotonicMs));
                partitions.add(new WatchedReplica(MachineProcess.this, runner));
                return runner;
            }

            @Override
            public void store(PartitionCounts counts) {
                machine.storedCounts = counts;
            }
        };
        List<PartitionRunner> runners = IntStream.rangeClosed(1, router.counts().created())
                .mapToObj(host::add)
                .toList();
        Cluster joining = new Cluster(
                machine.config.with(Settings.NODE_ZONE, cluster.zoneOf.apply(machine.number)),
                machine.number,
                runners,
                router,
                disks,
                observed,
                (config, storage, runner, replication) ->
                        partitions.get(runner.number() - 1).open(storage, replication),
                this,
                Optional.of(host));
        node = joining;
        ClientAcceptor opened =
                settings.acceptor(machine.number, joining::image, joining::elsewhere, joining.desk(), partitions);
        opened.serveMirrors(new MirrorGateway(router, this::newIdentity));
        useInternalClients(new InternalClients(machine.number, loopFor(0), opened, this::newIdentity, joining), router);
        if (cluster.mutant.sendsClientsAway()) {
            joining.whenImageChanges(opened::tell);
        }
        cluster.applications.listen(cluster.addressOf(machine.number), side -> accept(side, opened));
        joining.advertise(cluster.addressOf(machine.number));
        after(SAMPLE_INTERVAL_US, this::sampleMetrics);
    }

    private void sampleMetrics() {
        partitions.forEach(WatchedReplica::sampleMetrics);
        after(SAMPLE_INTERVAL_US, this::sampleMetrics);
    }

    /** Runs a cluster command. Its outcome, if any, shows only in the metadata. */
    void administer(AdminVerb verb, Map<String, String> arguments) {
        Cluster asked = node;
        if (asked == null) {
            return;
        }
        whenAwake(() -> loopFor(0).happen(() -> {
            try {
                asked.desk()
                        .administer(AdminRequest.parse(verb, arguments))
                        .thenRun(() -> cluster.totals().count("commands done"));
            } catch (InvalidArgumentException e) {
                cluster.totals().count("commands refused");
            }
        }));
    }

    /** Proposes a metadata record to the other nodes. */
    void propose(MetadataRecord record) {
        SimulatedPeers told = others;
        if (told != null) {
            whenAwake(() -> told.noteAll(SimulatedPeers.PROPOSAL, record.encode()));
        }
    }

    /** The health of the cluster as this process sees it; empty while it starts. */
    Optional<ClusterHealth> health() {
        return Optional.ofNullable(node).map(Cluster::health);
    }

    /** Does what the server's health thread does, and returns the problems that this node lists. */
    List<Problem> pollHealth() {
        Cluster joined = Objects.requireNonNull(node);
        whenAwake(() -> joined.share(List.of()));
        return joined.problems(Set.of());
    }

    List<WatchedReplica> partitions() {
        return partitions;
    }

    // Lifecycle

    /** Kills the process and breaks its links. */
    void die(boolean power) {
        markDead();
        cluster.applications.stopListening(cluster.addressOf(machine.number));
        cluster.peers.stopListening(machine.number);
        breakLinks(power);
    }

    // Threads

    @Override
    protected long nowNs() {
        return machine.nowNs();
    }

    @Override
    protected long worldUs(long ms) {
        return machine.worldUs(ms);
    }

    @Override
    protected long turnUs() {
        return machine.chance.delayUs(cluster.settings.usualTurnUs());
    }

    @Override
    protected long diskTakesUs() {
        return machine.diskTakesUs();
    }

    /** Calls to the simulated disk take no time, so the watch is shown the wait that stands for them. */
    @Override
    protected void afterDiskCall(SimulatedDiskThread thread, Runnable next) {
        DiskWatch.Call call = diskWatch.begin();
        after(
                diskTakesUs(),
                () -> machine.delays.pass(
                        isFlushThread(thread),
                        () -> whenAwake(() -> {
                            call.end();
                            next.run();
                        })));
    }

    DiskWatch diskWatch() {
        return diskWatch;
    }

    @Override
    protected void run(Runnable task) {
        try {
            task.run();
            look();
        } catch (SimulatedCrash e) {
            world.note("crash", "node " + machine.number, life);
        } catch (RuntimeException e) {
            world.violated("node " + machine.number + " threw " + e);
            world.trace().onException(e);
        }
        if (!isDead()) {
            machine.dieIfCrashed(); // also if the server caught the crash as an ordinary failure
        }
    }

    /** Checks that an operation that may take seconds does not run on the flush thread. */
    void onLongWork(String what) {
        if (isFlushing()) {
            world.violated("node " + machine.number + ": " + what + " by the thread that flushes for all partitions");
        }
    }

    /** Runs the invariant checks. */
    void look() {
        for (WatchedReplica partition : partitions) {
            cluster.judge.look(partition);
            partition.failure().ifPresent(why -> onFailed("partition " + partition.number, why));
        }
        Cluster joined = node;
        if (joined != null && joined.failure().isPresent()) {
            onFailed("partition 0", joined.failure().get());
        }
    }

    void onFailed(String what, Throwable why) {
        if (!failed && !(why instanceof SimulatedCrash)) {
            failed = true;
            machine.onFailed(this, what, why);
        }
    }

    // Surroundings

    @Override
    public long nowMs() {
        return machine.nowMs();
    }

    @Override
    public long newIdentity() {
        return machine.chance.between(1, Long.MAX_VALUE - 1);
    }

    @Override
    public ReplicaConfig replication() {
        return cluster.replication;
    }

    @Override
    public LogConfig metadataLogConfig() {
        return cluster.metadataLog;
    }

    @Override
    public Watch watch(int number, Map<Integer, ListenAddress> nodes, Consumer<List<Integer>> onView) {
        cluster.views.watch(this, onView);
        return new Watch() {
            @Override
            public void rejoin() {
                cluster.totals().count("rejoins of the group");
                cluster.views.onRejoin(number);
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public PeerTransport peers(Hello hello, Map<Integer, ListenAddress> nodes, PeerTransport.Listener listener) {
        incarnation = hello.incarnation();
        SimulatedPeers made = new SimulatedPeers(this, hello, nodes.keySet(), listener);
        others = made;
        return made;
    }

    /** Distinguishes this process from the node's other ones; 0 before the start. */
    long incarnation() {
        return incarnation;
    }

    /** Names the node and its incarnation, for violations. */
    String inItsLife() {
        return "node " + machine.number + " in life " + life;
    }

    @Override
    public String toString() {
        return "node " + machine.number;
    }
}
