package io.corduroy.simulation.cluster;

import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.client.engine.Completion;
import io.corduroy.log.LogConfig;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.ClusterImage.Partition;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.replication.ReplicaConfig;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.simulation.application.NodeView;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.DisconnectedClients;
import io.corduroy.simulation.node.DispatchChecker;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.node.PartitionFinalCheck;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.OpenCalls;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Tunings;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A simulated cluster: its machines, their network and the checks. */
public final class SimulatedCluster implements NodeView, AdminDesk {

    private static final int PEER_PORT = 9_760;

    final World world;
    final NodeSettings settings;
    final LogConfig metadataLog;
    final ClusterMutant mutant;
    final SimulatedNetwork applications;
    final PeerNetwork peers;
    final SimulatedFailureDetector views;
    final ReplicationChecker judge;
    Optional<BitRot> bitRot = Optional.empty();
    /** Whether a disk may be lost or damaged in this run, which takes three replicas to survive. */
    boolean mayLoseAReplica;

    final Ledger ledger;
    private final NodeConfig config;
    private final List<String> addresses;
    private final List<Machine> machines = new ArrayList<>();
    private final TreeMap<Integer, PartitionView> thrones = new TreeMap<>();
    private int commands;

    long mirrorKeepBytes;
    ReplicaConfig replication = ReplicaConfig.standard();

    /** The zone with which a node starts. */
    IntFunction<String> zoneOf = node -> "";

    /** The observed state of a partition, across its leaders. */
    private static final class PartitionView {
        final DisconnectedClients absences;
        final DispatchChecker.Acknowledged acknowledged = new DispatchChecker.Acknowledged();
        long epoch;
        long sinceUs;

        @Nullable
        WatchedReplica leader;

        @Nullable
        DispatchChecker watch;

        PartitionView(DisconnectedClients absences) {
            this.absences = absences;
        }
    }

    /**
     * Creates the machines without starting them.
     *
     * @param nodes the odd number of founding nodes
     * @param usualTravelUs the typical latency between nodes
     */
    public SimulatedCluster(
            World world,
            SimulatedNetwork applications,
            NodeSettings settings,
            Ledger ledger,
            int nodes,
            long usualTravelUs,
            ClusterMutant mutant) {
        this.world = world;
        this.applications = applications;
        this.settings = settings;
        this.ledger = ledger;
        this.mutant = mutant;
        Chance chance = world.chance("cluster settings");
        config = NodeConfig.defaults()
                .with(Settings.CLUSTER_SCRUB_INTERVAL, 3_000L)
                .with(Settings.CLUSTER_KEEP_FOR_ABSENT, chance.pick(List.of(0L, 4L << 10, 1L << 20)));
        int segmentBytes = chance.pick(List.of(32 << 10, 256 << 10));
        metadataLog = LogConfig.durable()
                .withMaxBatchBytes(4 << 10, 4 << 10)
                .withSegmentBytes(segmentBytes, segmentBytes)
                .withCacheBytes(64 << 10, 64 << 10);
        world.letClocksDiffer(chance.pick(List.of(0L, 0L, 100L, 4_000L)));
        peers = new PeerNetwork(world, totals(), usualTravelUs);
        List<Integer> founders =
                IntStream.rangeClosed(1, nodes).boxed().collect(Collectors.toCollection(ArrayList::new));
        founders.forEach(number -> machines.add(machine(number, founders)));
        addresses = founders.stream().map(this::addressOf).toList();
        views = new SimulatedFailureDetector(world, machines, peers);
        judge = new ReplicationChecker(world, totals(), this);
        watchUpTo(settings.partitions());
    }

    /** Watches this many partitions from now on. */
    void watchUpTo(int count) {
        while (thrones.size() < count) {
            thrones.put(
                    thrones.size() + 1,
                    new PartitionView(
                            new DisconnectedClients(world, settings.broker().graceMs())));
        }
    }

    /** How many partitions there are, including added ones. */
    int partitionCount() {
        return thrones.size();
    }

    /**
     * @param named the nodes in its {@code cluster.nodes}
     */
    private Machine machine(int number, Collection<Integer> named) {
        Map<Integer, ListenAddress> nodes = new TreeMap<>();
        named.forEach(each -> nodes.put(each, new ListenAddress("node-" + each, PEER_PORT)));
        return new Machine(number, config.with(Settings.CLUSTER_NODES, nodes), this, world, totals());
    }

    /** Gives the replicas the thresholds of the run. Call it before the start. */
    public void shrinkReplication() {
        replication = Tunings.replication(world.thresholds());
    }

    /** Sets {@code mirror.keep} of the nodes that start from now on. */
    public void keepForMirrors(long bytes) {
        mirrorKeepBytes = bytes;
    }

    /** Starts all nodes, at slightly different times. */
    public void start() {
        for (Machine machine : machines) {
            world.after(machine.chance.between(0L, 200_000L), machine::start);
        }
    }

    /** Adds and starts a machine whose configuration names itself and the given nodes. */
    Machine install(Collection<Integer> others) {
        int number = machines.size() + 1;
        Set<Integer> named = new HashSet<>(others);
        named.add(number);
        Machine machine = machine(number, named);
        machines.add(machine);
        machine.start();
        return machine;
    }

    Totals totals() {
        return ledger.totals();
    }

    @Override
    public void changePolicy(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        onNextNode(completion, process -> process.changePolicy(request, completion));
    }

    @Override
    public void execute(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        onNextNode(completion, process -> process.execute(request, completion));
    }

    private void onNextNode(Completion<?> completion, Consumer<MachineProcess> command) {
        Machine machine = machines.get(commands++ % machines.size());
        MachineProcess process = machine.process();
        if (process == null || !machine.isAwake()) {
            completion.onFailed(OpenCalls.NODE_DOWN);
        } else {
            command.accept(process);
        }
    }

    List<Machine> machines() {
        return machines;
    }

    String addressOf(int node) {
        return "node-" + node + ":9750";
    }

    /** The newest cluster metadata. */
    ClusterImage metadata() {
        return judge.newestImage();
    }

    /** The open replicas of a partition. */
    private List<WatchedReplica> replicas(int partition) {
        return machines.stream()
                .map(machine -> machine.partition(partition))
                .flatMap(Stream::ofNullable)
                .filter(copy -> copy.opening() != null && copy.opening().isAtWork())
                .toList();
    }

    // Epochs

    private PartitionView throne(int partition) {
        PartitionView throne = thrones.get(partition);
        if (throne == null) {
            throw new IllegalArgumentException("there is no partition " + partition);
        }
        return throne;
    }

    /** A leader has started to serve; its predecessor's in-memory state is lost. */
    DispatchChecker onNewEpoch(WatchedReplica leader, long epoch) {
        PartitionView throne = throne(leader.number);
        DispatchChecker watch = new DispatchChecker(world, this, leader.number, throne.acknowledged, ledger);
        if (epoch > throne.epoch) {
            totals().count("reigns");
            world.note("leads", leader + " epoch " + epoch, epoch);
            throne.epoch = epoch;
            throne.sinceUs = world.nowUs();
            throne.leader = leader;
            throne.watch = watch;
            throne.absences.onNewEpoch();
            ledger.onCrash(leader.number);
        }
        return watch;
    }

    /** The leader of a random partition; null if it is down or unknown. */
    @Nullable
    Machine leader(Chance chance) {
        WatchedReplica leader = throne(chance.between(1, partitionCount())).leader;
        return leader == null || !leader.process.machine.isUp() ? null : leader.process.machine;
    }

    /** Whether some partition has had more than one leader. */
    boolean hasSeenALeaderGo() {
        return totals().of("reigns") > partitionCount();
    }

    void onClientHere(ClientInstanceId client, WatchedReplica partition) {
        PartitionView throne = throne(partition.number);
        if (throne.leader == partition) {
            throne.absences.onHere(client);
        }
    }

    void onClientAway(ClientInstanceId client, WatchedReplica partition) {
        PartitionView throne = throne(partition.number);
        if (throne.leader == partition) {
            throne.absences.onAway(client);
        }
    }

    void onOutcome(int partition, TransactionName transaction) {
        DispatchChecker watch = throne(partition).watch;
        if (watch != null) {
            watch.onOutcome(transaction);
        }
    }

    // NodeView

    @Override
    public int chunkBytes() {
        return settings.chunkBytes();
    }

    /** The monotonic clock of the node at an address. */
    public long clockOf(String address) {
        return machines.stream()
                .filter(each -> addressOf(each.number).equals(address))
                .findFirst()
                .orElseThrow()
                .monotonicMs();
    }

    /** Only the founding nodes; clients discover the others. */
    @Override
    public List<String> addresses() {
        return addresses;
    }

    @Override
    public long incarnation(int partition, long epoch) {
        return epoch;
    }

    /** A partition's current incarnation, which is its epoch. */
    public long life(int partition) {
        return throne(partition).epoch;
    }

    @Override
    public boolean mayHaveExpired(ClientInstanceId client) {
        return thrones.values().stream().anyMatch(throne -> throne.absences.mayHaveGivenUp(client));
    }

    @Override
    public boolean mayHaveExpired(ClientInstanceId client, int partition) {
        return throne(partition).absences.mayHaveGivenUp(client);
    }

    @Override
    public void onAttached(ClientInstanceId client, int partition) {
        throne(partition).absences.onTold(client);
    }

    // Calm phase

    /** Stops injecting faults. */
    public void calmDown() {
        peers.calmDown();
        views.calmDown();
        machines.forEach(machine -> applications.setReachable(addressOf(machine.number), true));
        machines.forEach(Machine::calmDown);
    }

    /** The time of the last leader change, disconnect or full disk, each of which may still cause redeliveries. */
    public long lastDisruptionUs() {
        return hasDiskTrouble()
                ? world.nowUs()
                : thrones.values().stream()
                        .mapToLong(throne -> Math.max(throne.sinceUs, throne.absences.latestUs()))
                        .max()
                        .orElse(0);
    }

    /** Whether a disk is full, or was a moment ago. */
    public boolean hasDiskTrouble() {
        return machines.stream().anyMatch(machine -> machine.diskTrouble.isRecent());
    }

    /** Whether every partition has a leader, its assigned replicas are complete, and no other node keeps its files. */
    public boolean isInAgreement() {
        ClusterImage records = metadata();
        return thrones.keySet().stream().allMatch(number -> {
                    Partition partition = records.partitions().get(number);
                    return partition != null && isInAgreement(partition);
                })
                && bitRot.map(BitRot::isRepaired).orElse(true);
    }

    private boolean isInAgreement(Partition partition) {
        int number = partition.number();
        long end = judge.committedEnd(number);
        List<WatchedReplica> replicas = replicas(number);
        Set<Integer> holders =
                replicas.stream().map(copy -> copy.process.machine.number).collect(Collectors.toSet());
        WatchedReplica leader = throne(number).leader;
        return partition.copies().position() > 0
                && !partition.isMoving()
                && holders.equals(new HashSet<>(partition.replicas()))
                && replicas.stream()
                        .allMatch(
                                copy -> copy.opening() != null && copy.opening().hasAll(end))
                && leader != null
                && replicas.contains(leader)
                && leader.process.machine.number == partition.leader()
                && machines.stream()
                        .filter(machine -> machine.isUp() && !holders.contains(machine.number))
                        .noneMatch(machine -> machine.keepsCopyOf(number));
    }

    /** Compares the states of all replicas, which must have applied the same position. */
    public void compareStates() {
        for (int partition : thrones.keySet()) {
            for (WatchedReplica copy : replicas(partition)) {
                if (copy.opening() != null) {
                    judge.compareState(copy, copy.opening());
                }
            }
        }
    }

    /** The leaders, for the final checks. */
    public List<PartitionFinalCheck> atRest() {
        return thrones.values().stream()
                .map(throne -> throne.leader)
                .flatMap(Stream::ofNullable)
                .map(WatchedReplica::atRest)
                .toList();
    }

    /** Describes the replicas, for violation messages. */
    public String describe() {
        StringBuilder text = new StringBuilder();
        thrones.keySet().forEach(partition -> {
            text.append("partition ")
                    .append(partition)
                    .append(", committed to ")
                    .append(judge.committedEnd(partition));
            replicas(partition).forEach(copy -> text.append("; ").append(copy.describe()));
            text.append(". ");
        });
        machines.forEach(machine -> text.append(machine.isUp() ? "" : "Node " + machine.number + " is not there. "));
        bitRot.filter(rot -> !rot.isRepaired())
                .ifPresent(rot -> text.append(
                        "Partition " + rot.partition() + " on node " + rot.machine().number + " is not repaired. "));
        return text.append("Known: ").append(metadata()).toString();
    }
}
