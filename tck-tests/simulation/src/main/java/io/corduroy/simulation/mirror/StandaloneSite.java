package io.corduroy.simulation.mirror;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.PartitionEngine;
import io.corduroy.broker.state.LogAtRest;
import io.corduroy.broker.storage.RestoredLog;
import io.corduroy.client.engine.Completion;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.MetadataImage;
import io.corduroy.protocol.MetadataImage.PartitionInfo;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.server.admin.InternalClients;
import io.corduroy.server.link.FrontDoor;
import io.corduroy.server.link.GrowingPartitions;
import io.corduroy.server.link.LinkContext;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.MirrorGateway;
import io.corduroy.server.partition.Neighbours;
import io.corduroy.server.partition.PartitionActivation;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.server.partition.PartitionRunner.PartitionIdentity;
import io.corduroy.simulation.cluster.SimulatedProcess;
import io.corduroy.simulation.node.DiskTrouble;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.node.PartitionFinalCheck;
import io.corduroy.simulation.world.Chance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A standalone server, new or promoted: the real partition runners, links and gateway on simulated threads. */
public final class StandaloneSite implements Site {

    private static final int MAX_FRAME_BYTES = 1 << 20;
    private static final int MOST_LINKS = 10_000;
    private static final long LONGEST_DOWN_US = 1_500_000;
    private static final long POLL_US = 10_000;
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
    List<LogAtRest> logsAfterKill() throws IOException {
        Storage files = disk.copy(0).storage();
        BrokerConfig broker = environment.settings().broker();
        List<LogAtRest> logs = new ArrayList<>();
        for (int partition = 1; partition <= counts.created(); partition++) {
            OpenedLog opened = PartitionLog.open(
                    files.directory("partition-" + partition),
                    environment.settings().log());
            logs.add(new LogAtRest(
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

    /** One incarnation of the process. It starts and adds partitions in the order of the real server, without blocking. */
    private final class Server extends SimulatedProcess {
        final List<PartitionFinalCheck> leaders = new ArrayList<>();
        private final NodeSettings settings = environment.settings();
        private final DiskThreads disks = startThreads(chance.between(1, 3));
        private final Neighbours neighbours = new Neighbours(counts.hashModulus(), Optional.empty());
        private final List<PartitionRunner> runners = new ArrayList<>();
        private final List<CompletableFuture<PartitionIdentity>> starts = new ArrayList<>();
        private MetadataImage image = new MetadataImage(0, List.of());
        private @Nullable FrontDoor acceptor;
        private @Nullable InternalClients internal;
        private boolean changing = true;
        private boolean failed;
        private int prepared;

        Server() {
            super(environment.world());
        }

        void start() {
            neighbours.grow(counts);
            neighbours.mirrorBudget().allow(environment.keepBytes());
            startUpTo(counts.created(), this::listen);
        }

        private void startUpTo(int total, Runnable next) {
            while (runners.size() < total) {
                int number = runners.size() + 1;
                PartitionRunner runner =
                        new PartitionRunner(number, loopFor(number - 1), disks, neighbours, world::nowMs);
                runners.add(runner);
                runner.setServing(acceptor != null);
                try {
                    starts.add(recover(runner));
                } catch (IOException e) {
                    onFailed(e);
                    return;
                }
            }
            await(() -> starts.stream().allMatch(start -> start.isDone() && !start.isCompletedExceptionally()), next);
        }

        private CompletableFuture<PartitionIdentity> recover(PartitionRunner runner) throws IOException {
            int number = runner.number();
            Storage storage = disk.storage();
            OpenedLog opened = PartitionLog.open(storage.directory("partition-" + number), settings.log());
            OpenedLog transients = PartitionLog.open(storage.directory("transient-" + number), settings.transientLog());
            transients.replay(batch -> {});
            PartitionEngine engine =
                    new PartitionEngine(number, settings.broker(), opened.log(), transients.log(), runner);
            engine.recover(opened, newId(), world.nowMs());
            leaders.add(
                    new PartitionFinalCheck(world, environment.totals(), number, engine, opened.log(), client -> true));
            var unused = runner.whenFailed().thenAccept(this::onFailed);
            return runner.start(engine, opened.log());
        }

        private void listen() {
            image = currentImage();
            LinkContext context = new LinkContext(
                    1,
                    ProtocolCodec.ofServer(MAX_FRAME_BYTES),
                    () -> image,
                    Optional::empty,
                    LinkContext.ClusterDoor.NONE,
                    new GrowingPartitions(runners),
                    login -> CompletableFuture.completedFuture(Authenticator.Verdict.ACCEPTED),
                    false,
                    settings.broker().maxMessageBytes(),
                    NodeSettings.CHUNK_BYTES,
                    NodeSettings.CHUNK_BYTES,
                    0,
                    false);
            FrontDoor opened = new FrontDoor(context, MOST_LINKS);
            acceptor = opened;
            opened.serveMirrors(new MirrorGateway(neighbours, this::newId));
            internal = new InternalClients(1, loopFor(0), opened, this::newId);
            neighbours.forwardWith(internal);
            environment.network().listen(address, side -> accept(side, opened));
            runners.forEach(runner -> runner.setServing(true));
            activate();
        }

        /** Adds partitions or, once they are active, creates a queue on the last. */
        void grow(int total, Consumer<DestinationName> whenPlaced) {
            if (!changing && counts.created() < total) {
                changing = true;
                run(() -> startUpTo(total, () -> {
                    environment.totals().count("additions of partitions");
                    store(counts.withCreated(total));
                    activate();
                }));
            } else if (!changing && !hasPlaced && internal != null) {
                hasPlaced = true;
                String name = "placed on " + total;
                internal.runAlone(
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
            new PartitionActivation(runners.get(0), neighbours, count -> prepared = count).start();
            await(() -> prepared >= counts.created(), () -> {
                store(counts.withActive(counts.created()));
                image = currentImage();
                Objects.requireNonNull(acceptor).tell(image);
                changing = false;
            });
        }

        private void store(PartitionCounts newer) {
            counts = newer;
            neighbours.grow(newer);
        }

        private MetadataImage currentImage() {
            List<PartitionInfo> active = new ArrayList<>();
            for (int number = 1; number <= counts.active(); number++) {
                PartitionIdentity ready = starts.get(number - 1).join();
                active.add(new PartitionInfo(number, 1, "", ready.epoch(), ready.logId()));
            }
            return new MetadataImage(1L + counts.active() - counts.hashModulus(), active, counts.hashModulus());
        }

        private void await(BooleanSupplier condition, Runnable next) {
            after(POLL_US, () -> run(condition.getAsBoolean() ? next : () -> await(condition, next)));
        }

        private long newId() {
            return chance.between(1, Long.MAX_VALUE - 1);
        }

        boolean isAtRest() {
            return !changing && !failed;
        }

        /** An operator restarts the process. */
        private void onFailed(Throwable why) {
            if (why instanceof SimulatedCrash) {
                return;
            }
            failed = true;
            if (!trouble.explains(why)) {
                world.violated("a partition of " + address + " has stopped: " + why);
            }
            after(chance.between(1_000L, LONGEST_DOWN_US), () -> crash(chance.oneIn(2)));
        }

        void die(boolean power) {
            markDead();
            breakLinks(power);
        }

        @Override
        protected long nowNs() {
            return world.nowUs() * 1_000;
        }

        /** A due timer is set again until the turn ends, so it is a little late: it would spin during a stall. */
        @Override
        protected long worldUs(long ms) {
            return ms * 1_000 + 500;
        }

        /** A stalled loop makes the ends of a cut lie far apart, or lets its hold time out. */
        @Override
        protected long turnUs() {
            return faulty && stalls && chance.oneIn(50)
                    ? chance.between(1_000L, chance.oneIn(20) ? 300_000L : 20_000L)
                    : chance.delayUs(settings.usualTurnUs());
        }

        @Override
        protected long diskTakesUs() {
            return chance.delayUs(settings.usualFlushUs());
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
