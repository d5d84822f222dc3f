package io.corduroy.simulation.node;

import io.corduroy.client.engine.Completion;
import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.ClientInstanceId;
import io.corduroy.simulation.application.NodeView;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.meaning.RoundTrips;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.OpenCalls;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A simulated standalone machine: a disk, and a node process that crashes and restarts. */
public final class SimulatedNode implements NodeView, AdminDesk {

    private static final long LONGEST_DOWN_US = 2_000_000;
    private static final long ORDERLY_STOP_US = 500_000;
    private static final int MOST_OPERATIONS = 40;
    /** A recovery changes little on the disk. */
    private static final int MOST_OPERATIONS_OF_RECOVERY = 5;

    private static final String ADDRESS = "node";

    private final World world;
    private final SimulatedNetwork network;
    private final NodeSettings settings;
    private final Ledger ledger;
    private final Totals totals;
    private final Mutant mutant;
    private final Chance chance;
    private SimulatedDisk disk;
    private final DiskTrouble diskTrouble;
    final RoundTrips roundTrips;
    private final TreeMap<ClientInstanceId, Long> awaySinceMs = new TreeMap<>();
    private final TreeMap<ClientInstanceId, Long> wasAwaySinceMs = new TreeMap<>();
    /** By client: the partitions that may have expired it without its knowledge. */
    private final TreeMap<ClientInstanceId, TreeSet<Integer>> unaware = new TreeMap<>();

    private final TreeMap<Integer, DispatchChecker.Acknowledged> acknowledged = new TreeMap<>();
    private @Nullable NodeProcess process;
    private long life = 1;
    private boolean calm;

    public SimulatedNode(World world, SimulatedNetwork network, NodeSettings settings, Ledger ledger, Mutant mutant) {
        this.world = world;
        this.network = network;
        this.settings = settings;
        this.ledger = ledger;
        this.totals = ledger.totals();
        this.mutant = mutant;
        chance = world.chance("node");
        disk = new SimulatedDisk(chance.between(0, Long.MAX_VALUE - 1));
        diskTrouble = new DiskTrouble(world, disk, totals, "disk");
        roundTrips = new RoundTrips(world, totals);
    }

    /** Starts the process. It may crash during recovery. */
    public void start() {
        if (!calm && life > 1 && chance.oneIn(4)) {
            disk.crashAfter(chance.between(0, MOST_OPERATIONS_OF_RECOVERY));
            totals.count("crashes planned during recovery");
        }
        diskTrouble.countSparseSegments();
        NodeProcess starting =
                new NodeProcess(world, settings, chance, mutant.storage(disk.storage()), this, totals, mutant);
        process = starting;
        long failuresBefore = totals.of("failed forces");
        try {
            starting.start(chance.between(1, Long.MAX_VALUE - 1));
            totals.count("starts");
            network.listen(ADDRESS, starting::accept);
        } catch (SimulatedCrash e) {
            totals.count("crashes during recovery");
            crash(chance.oneIn(2));
        } catch (IOException e) {
            if (failuresBefore == totals.of("failed forces")) {
                world.violated("does not start again: " + e);
            } else {
                crash(false); // the crash schedules another start
            }
        }
    }

    /** Schedules a crash during one of the next disk operations. */
    public void crashSoon() {
        if (process != null) {
            disk.crashAfter(chance.between(0, MOST_OPERATIONS));
        }
    }

    /** The process begins an orderly shutdown, which may or may not be complete when it ends. */
    public void shutDown() {
        NodeProcess stopping = process;
        if (stopping != null) {
            totals.count("shutdowns");
            stopping.guarded(() -> stopping.partitions().forEach(SimulatedPartition::prepareStop));
            stopping.after(chance.between(1_000L, 200_000L), () -> crash(false));
        }
    }

    /** Stops the process once its last records are durable, and runs an action when its clients have had time to resume. */
    public void restartInOrder(Runnable then) {
        NodeProcess stopping = process;
        if (stopping == null) {
            then.run();
            return;
        }
        totals.count("orderly restarts");
        stopping.guarded(() -> stopping.partitions().forEach(SimulatedPartition::prepareStop));
        stopping.after(ORDERLY_STOP_US, () -> crash(false));
        world.after(ORDERLY_STOP_US + 2 * LONGEST_DOWN_US, then);
    }

    /** Kills the process or cuts the power, and schedules a restart. */
    public void crash(boolean power) {
        NodeProcess dying = process;
        if (dying == null) {
            return;
        }
        process = null;
        life++;
        totals.count(power ? "power cuts" : "kills");
        ledger.onCrash();
        world.note(power ? "power cut" : "kill", "node", life);
        network.stopListening(ADDRESS);
        dying.die(power);
        if (power) {
            disk.powerCut();
        } else {
            disk.kill();
        }
        world.after(chance.between(1_000L, LONGEST_DOWN_US), this::start);
    }

    /** Kills the process, which starts again on an earlier {@linkplain #copyOfDisk copy} that is not marked as restored. */
    public void putBack(SimulatedDisk copy) {
        crash(false);
        disk = copy;
        acknowledged.clear();
    }

    /** A disk operation has hit the scheduled crash. */
    void onSimulatedCrash() {
        crash(!chance.oneIn(3));
    }

    /** A partition has failed; an operator restarts the process after a while. */
    void onPartitionFailed(NodeProcess failed, int partition, Throwable why) {
        totals.count("failed partitions");
        world.note("partition failed", why, partition);
        if (totals.of("failed forces") == 0) {
            world.violated("partition " + partition + " has stopped: " + why);
        }
        world.after(chance.between(1_000L, LONGEST_DOWN_US), () -> {
            if (process == failed) {
                crash(chance.oneIn(2));
            }
        });
    }

    /** Stops injecting faults. */
    public void calmDown() {
        calm = true;
        diskTrouble.repair();
        disk.crashAfter(Long.MAX_VALUE);
    }

    /** The fault injector of the disk. */
    public DiskTrouble diskTrouble() {
        return diskTrouble;
    }

    /** What a kill would leave now. */
    public SimulatedDisk copyOfDisk() {
        return disk.copy(world.seed());
    }

    public NodeSettings settings() {
        return settings;
    }

    public boolean isUp() {
        return process != null;
    }

    public @Nullable NodeProcess process() {
        return process;
    }

    SimulatedNetwork network() {
        return network;
    }

    @Override
    public void changePolicy(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (process == null) {
            completion.onFailed(OpenCalls.NODE_DOWN);
        } else {
            process.clients.changePolicy(request, completion);
        }
    }

    @Override
    public void execute(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (process == null) {
            completion.onFailed(OpenCalls.NODE_DOWN);
        } else {
            process.clients.execute(request, completion);
        }
    }

    /** A new dispatch checker for a starting partition. */
    DispatchChecker watch(int partition) {
        DispatchChecker.Acknowledged known =
                acknowledged.computeIfAbsent(partition, number -> new DispatchChecker.Acknowledged());
        return new DispatchChecker(world, this, partition, known, ledger);
    }

    /** Compares each partition's state with the state that recovery from the disk would produce. */
    public void compareWithReplay() {
        NodeProcess running = process;
        if (running != null) {
            running.partitions()
                    .forEach(partition -> new StateComparison(world, settings, disk, totals).check(partition));
        }
    }

    /** Its partitions, for the final checks; none if it is down. */
    public List<PartitionFinalCheck> atRest() {
        NodeProcess running = process;
        return running == null
                ? List.of()
                : running.partitions().stream().map(SimulatedPartition::atRest).toList();
    }

    @Override
    public int chunkBytes() {
        return settings.chunkBytes();
    }

    /** The incarnation: the number of crashes plus one. */
    public long life() {
        return life;
    }

    @Override
    public long incarnation(int partition, long epoch) {
        return life;
    }

    @Override
    public List<String> addresses() {
        return List.of(ADDRESS);
    }

    // Client expiry

    /** A partition has attached the client. Partitions do so one by one, and their responses arrive later. */
    void onClientHere(ClientInstanceId client, int partition) {
        Long since = awaySinceMs.remove(client);
        if (since != null) {
            wasAwaySinceMs.put(client, since);
        }
        Long wasSince = wasAwaySinceMs.get(client);
        if (wasSince != null && world.nowMs() - wasSince >= settings.broker().graceMs()) {
            TreeSet<Integer> partitions = unaware.computeIfAbsent(client, c -> new TreeSet<>());
            partitions.add(partition);
            if (since != null) { // the other partitions have expired it too, and it does not know yet
                IntStream.rangeClosed(1, settings.partitions()).forEach(partitions::add);
            }
        }
    }

    @Override
    public void onAttached(ClientInstanceId client, int partition) {
        TreeSet<Integer> partitions = unaware.get(client);
        if (partitions != null) {
            partitions.remove(partition);
        }
    }

    @Override
    public boolean mayHaveExpired(ClientInstanceId client, int partition) {
        TreeSet<Integer> partitions = unaware.get(client);
        return mayHaveExpired(client) || (partitions != null && partitions.contains(partition));
    }

    void onClientAway(ClientInstanceId client) {
        awaySinceMs.put(client, world.nowMs());
    }

    /** A restart renews the grace period of every client that has not expired. */
    void onProcessStarted() {
        awaySinceMs.replaceAll((client, since) -> mayHaveExpired(client) ? since : Long.valueOf(world.nowMs()));
    }

    @Override
    public boolean mayHaveExpired(ClientInstanceId client) {
        Long since = awaySinceMs.get(client);
        return since != null && world.nowMs() - since >= settings.broker().graceMs();
    }
}
