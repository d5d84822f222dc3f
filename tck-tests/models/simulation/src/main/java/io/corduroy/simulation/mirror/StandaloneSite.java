package io.corduroy.simulation.mirror;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.state.offline.OfflineLog;
import io.corduroy.broker.storage.RestoredLog;
import io.corduroy.client.engine.Completion;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.server.partition.PartitionActivation;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.simulation.node.DiskTrouble;
import io.corduroy.simulation.node.PartitionFinalCheck;
import io.corduroy.simulation.node.StandaloneProcess;
import io.corduroy.simulation.world.Chance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A standalone server, new or promoted: the real partition runners, links and gateway on simulated threads. */
public final class StandaloneSite implements Site {

    private static final long LONGEST_DOWN_US = 1_500_000;
    private static final List<Long> EVERY_MS = List.of(1_000L, 3_000L, 20_000L);

    private final Environment environment;
    private final String address;
    private final SimulatedDisk disk;
    private final DiskTrouble trouble;
    private final Chance chance;
    private PartitionCounts counts;
    private @Nullable Server server;
    private boolean faulty;
    private boolean stalls;
    private boolean hasPlaced;

    /** Starts the server. */
    public StandaloneSite(Environment environment, String address, SimulatedDisk disk, PartitionCounts counts) {
        this.environment = environment;
        this.address = address;
        this.disk = disk;
        this.counts = counts;
        chance = environment.world().chance(address);
        trouble = new DiskTrouble(environment.world(), disk, environment.totals(), address);
        start();
    }

    @Override
    public List<String> addresses() {
        return List.of(address);
    }

    private void start() {
        Server starting = new Server();
        server = starting;
        starting.run(starting::start);
    }

    /** The logs that a kill would leave now. */
    List<OfflineLog> logsAfterKill() throws IOException {
        Storage files = disk.copy(0).storage();
        BrokerConfig broker = environment.settings().broker();
        List<OfflineLog> logs = new ArrayList<>();
        for (int partition = 1; partition <= counts.created(); partition++) {
            OpenedLog opened = PartitionLog.open(
                    files.directory("partition-" + partition),
                    environment.settings().log());
            logs.add(new OfflineLog(
                    RestoredLog.read(
                            partition, opened, broker.laneMemoryBytes(), broker.entriesPerChunk(), broker.tuning()),
                    opened.log(),
                    Optional.empty()));
        }
        return logs;
    }

    private void crash(boolean power) {
        Server dying = server;
        if (dying == null) {
            return;
        }
        server = null;
        environment.totals().count(power ? "power cuts" : "kills");
        environment.world().note(power ? "power cut" : "kill", address, 0);
        environment.network().stopListening(address);
        dying.die(power);
        if (power) {
            disk.powerCut();
        } else {
            disk.kill();
        }
        environment.world().after(chance.between(1_000L, chance.oneIn(2) ? 100_000L : LONGEST_DOWN_US), this::start);
    }

    @Override
    public void startFaults(Consumer<DestinationName> whenPlaced) {
        faulty = true;
        stalls = chance.oneIn(2);
        sometimes(2, () -> crash(chance.oneIn(2)));
        sometimes(3, () -> disk.crashAfter(chance.between(0, 40)));
        sometimes(6, trouble::fill);
        sometimes(8, trouble::failFsyncs);
        int total = counts.created() + chance.between(1, 2);
        sometimes(3, () -> {
            if (server != null) {
                server.grow(total, whenPlaced);
            }
        });
    }

    private void sometimes(int oneRunIn, Runnable fault) {
        if (chance.oneIn(oneRunIn)) {
            environment.repeat(chance, chance.pick(EVERY_MS), () -> faulty, fault);
        }
    }

    @Override
    public void calmDown() {
        faulty = false;
        trouble.repair();
        disk.crashAfter(Long.MAX_VALUE);
    }

    @Override
    public List<PartitionFinalCheck> atRest() {
        return server != null && server.isAtRest() && !trouble.isRecent() ? server.leaders : List.of();
    }

    @Override
    public String toString() {
        return address + (server == null ? " is down" : " has " + counts);
    }

    /** One incarnation of the process. */
    private final class Server extends StandaloneProcess {
        final List<PartitionFinalCheck> leaders = new ArrayList<>();
        private boolean changing = true;
        private boolean failed;
        private int prepared;

        Server() {
            super(environment.world(), environment.settings(), chance, counts);
        }

        void start() {
            router.mirrorBudget().allow(environment.keepBytes());
            startUpTo(counts.created(), disk.storage(), () -> {
                listen(environment.network(), address);
                activate();
            });
        }

        @Override
        protected Partition create(PartitionRunner runner, OpenedLog opened, PartitionLog transientLog) {
            int number = runner.number();
            PartitionEngine engine =
                    new PartitionEngine(number, environment.settings().broker(), opened.log(), transientLog, runner);
            leaders.add(
                    new PartitionFinalCheck(world, environment.totals(), number, engine, opened.log(), client -> true));
            return new Partition(engine, runner);
        }

        /** Adds partitions or, once they are active, creates a queue on the last. */
        void grow(int total, Consumer<DestinationName> whenPlaced) {
            if (!changing && counts.created() < total) {
                changing = true;
                run(() -> startUpTo(total, disk.storage(), () -> {
                    environment.totals().count("additions of partitions");
                    store(counts.withCreated(total));
                    activate();
                }));
            } else if (!changing && !hasPlaced) {
                hasPlaced = true;
                String name = "placed on " + total;
                execute(
                        new AdminRequest(
                                AdminVerb.QUEUE_CREATE, new TreeMap<>(Map.of("name", name, "layout", "" + total))),
                        Completion.of(
                                rows -> whenPlaced.accept(new DestinationName(DestinationName.Kind.QUEUE, name)),
                                failure -> environment.totals().count("commands refused")));
            }
        }

        private void activate() {
            if (counts.active() == counts.created()) {
                changing = false;
                return;
            }
            new PartitionActivation(runners.get(0), router, count -> prepared = count).start();
            await(() -> prepared >= counts.created(), () -> {
                store(counts.withActive(counts.created()));
                announcePartitions();
                changing = false;
            });
        }

        private void store(PartitionCounts newer) {
            counts = newer;
            router.grow(newer);
        }

        boolean isAtRest() {
            return !changing && !failed;
        }

        /** An operator restarts the process. */
        @Override
        protected void onFailed(Throwable why) {
            if (why instanceof SimulatedCrash) {
                return;
            }
            failed = true;
            if (!trouble.explains(why)) {
                world.violated("a partition of " + address + " has stopped: " + why);
            }
            after(chance.between(1_000L, LONGEST_DOWN_US), () -> crash(chance.oneIn(2)));
        }

        /** A stalled loop makes the ends of a cut lie far apart, or lets its hold time out. */
        @Override
        protected long turnUs() {
            return faulty && stalls && chance.oneIn(50)
                    ? chance.between(1_000L, chance.oneIn(20) ? 300_000L : 20_000L)
                    : super.turnUs();
        }

        @Override
        protected void run(Runnable task) {
            try {
                task.run();
            } catch (SimulatedCrash e) {
                world.note("crash", address, 0);
            } catch (RuntimeException e) {
                world.violated(address + " threw " + e);
                world.trace().onException(e);
            }
            if (!isDead() && disk.isCrashed()) {
                crash(!chance.oneIn(3));
            }
        }
    }
}
