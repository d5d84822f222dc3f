package io.corduroy.simulation.node;

import io.corduroy.client.engine.Completion;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.simulation.application.NodeView;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.meaning.RoundTrips;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.OpenCalls;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A simulated standalone machine: a disk, and a node process that crashes and restarts. */
public final class SimulatedNode implements NodeView, AdminDesk {

    private static final long LONGEST_DOWN_US = 2_000_000;
    private static final long ORDERLY_STOP_US = 500_000;
    private static final int MOST_OPERATIONS = 40;
    /** A recovery changes little on the disk. */
    private static final int MOST_OPERATIONS_OF_RECOVERY = 5;

    private static final String ADDRESS = "node";

    final World world;
    final Totals totals;
    final Mutant mutant;
    final Chance chance;
    final RoundTrips roundTrips;
    private final SimulatedNetwork network;
    private final NodeSettings settings;
    private final Ledger ledger;
    private final DiskTrouble diskTrouble;
    private final List<DisconnectedClients> absences = new ArrayList<>();
    private final TreeMap<Integer, DispatchChecker.Acknowledged> acknowledged = new TreeMap<>();
    private SimulatedDisk disk;
    private @Nullable Server process;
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
        while (absences.size() < settings.partitions()) {
            absences.add(new DisconnectedClients(world, settings.broker().graceMs()));
        }
    }

    /** Starts the process. It may crash during recovery. */
    public void start() {
        if (!calm && life > 1 && chance.oneIn(4)) {
            disk.crashAfter(chance.between(0, MOST_OPERATIONS_OF_RECOVERY));
            totals.count("crashes planned during recovery");
        }
        diskTrouble.countSparseSegments();
        absences.forEach(DisconnectedClients::onNewEpoch);
        Server starting = new Server();
        process = starting;
        starting.run(starting::start);
    }

    /** Runs the world until the started node accepts links, or to the first violation. */
    public void awaitListening() {
        while ((process == null || !process.isListening()) && world.violations().isEmpty()) {
            world.run(world.nowUs() + 100);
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
        Server stopping = process;
        if (stopping != null) {
            totals.count("shutdowns");
            stopping.stop(chance.oneIn(2));
            stopping.after(chance.between(1_000L, 200_000L), () -> crash(false));
        }
    }

    /** Stops the process once its last records are durable, and runs an action when its clients have had time to resume. */
    public void restartInOrder(Runnable then) {
        Server stopping = process;
        if (stopping == null) {
            then.run();
            return;
        }
        totals.count("orderly restarts");
        stopping.stop(false);
        stopping.after(ORDERLY_STOP_US, () -> crash(false));
        world.after(ORDERLY_STOP_US + 2 * LONGEST_DOWN_US, then);
    }

    /** Kills the process or cuts the power, and schedules a restart. */
    public void crash(boolean power) {
        Server dying = process;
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

    @Override
    public void changePolicy(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (process == null) {
            completion.onFailed(OpenCalls.NODE_DOWN);
        } else {
            process.changePolicy(request, completion);
        }
    }

    @Override
    public void execute(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (process == null) {
            completion.onFailed(OpenCalls.NODE_DOWN);
        } else {
            process.execute(request, completion);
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
        Server running = process;
        if (running != null) {
            running.partitions.forEach(
                    partition -> new StateComparison(world, settings, disk, totals).check(partition));
        }
    }

    /** Its partitions, for the final checks; none if it is down. */
    public List<PartitionFinalCheck> atRest() {
        Server running = process;
        return running == null
                ? List.of()
                : running.partitions.stream().map(StandalonePartition::atRest).toList();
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

    DisconnectedClients absences(int partition) {
        return absences.get(partition - 1);
    }

    @Override
    public void onAttached(ClientInstanceId client, int partition) {
        absences(partition).onTold(client);
    }

    @Override
    public boolean mayHaveExpired(ClientInstanceId client, int partition) {
        return absences(partition).mayHaveGivenUp(client);
    }

    @Override
    public boolean mayHaveExpired(ClientInstanceId client) {
        return absences.stream().anyMatch(partition -> partition.mayHaveGivenUp(client));
    }

    /** One incarnation of the process. */
    final class Server extends StandaloneProcess {
        private final List<StandalonePartition> partitions = new ArrayList<>();
        private final long failedFsyncsBefore = totals.of("failed forces");
        private boolean recovering = true;

        private Server() {
            super(SimulatedNode.this.world, settings, chance, PartitionCounts.of(settings.partitions()));
        }

        private void start() {
            startUpTo(settings.partitions(), mutant.storage(disk.storage()), () -> listen(network, ADDRESS));
            recovering = false;
        }

        @Override
        protected Partition create(PartitionRunner runner, OpenedLog opened, PartitionLog transientLog) {
            opened.cut().ifPresent(cut -> totals.count("torn tails"));
            StandalonePartition partition =
                    new StandalonePartition(SimulatedNode.this, this, runner, opened.log(), transientLog);
            partitions.add(partition);
            return new Partition(partition.engine, partition);
        }

        StandalonePartition partition(int number) {
            return partitions.get(number - 1);
        }

        @Override
        protected void endTurn(int partition, Runnable end) {
            partition(partition).endTurn(end);
        }

        /** Stops the partitions in order. A standalone server closes its links first, but a leader that hands over does not. */
        private void stop(boolean closesLinks) {
            if (closesLinks && isListening()) {
                acceptor().close();
            }
            for (PartitionRunner runner : runners) {
                var unused = runner.stop(); // the process ends at a set time, finished or not
            }
        }

        /** Only a failed fsync may stop a partition. An operator then restarts the process, at once if it did not start. */
        @Override
        protected void onFailed(Throwable why) {
            if (disk.isCrashed()) {
                return;
            }
            world.note("partition failed", why, 0);
            if (totals.of("failed forces") == failedFsyncsBefore || !diskTrouble.explains(why)) {
                world.violated((recovering ? "does not start again: " : "a partition has stopped: ") + why);
                world.trace().onException(why);
            } else if (recovering) {
                crash(false);
            } else {
                totals.count("failed partitions");
                after(chance.between(1_000L, LONGEST_DOWN_US), () -> crash(chance.oneIn(2)));
            }
        }

        @Override
        protected void run(Runnable task) {
            try {
                task.run();
            } catch (SimulatedCrash e) {
                totals.add("crashes during recovery", recovering ? 1 : 0);
            } catch (RuntimeException e) {
                world.violated("the server threw " + e);
                world.trace().onException(e);
            }
            if (!isDead() && disk.isCrashed()) { // also if the server caught the crash as an ordinary failure
                crash(!chance.oneIn(3));
            }
        }
    }
}
