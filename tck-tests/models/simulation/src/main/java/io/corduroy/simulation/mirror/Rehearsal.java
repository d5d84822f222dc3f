package io.corduroy.simulation.mirror;

import io.corduroy.broker.storage.PromotionKind;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.server.mirror.MirrorStore;
import io.corduroy.server.mirror.StoredCut;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import io.corduroy.simulation.world.World;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A disaster in a world of its own, so that the run can go on: promotes a mirror's disk, starts a server on it, recovers the
 * XA branches, drains the queues and applies {@link PrefixCheck}.
 */
final class Rehearsal {

    private static final String ADDRESS = "promoted:9750";
    private static final long STEP_US = 50_000;
    private static final long LONGEST_US = 60_000_000;

    private final Environment environment;
    private final World world;
    private final Chance chance;
    private final TransactionLoad load;
    private final SimulatedMirror mirror;
    private final SimulatedDisk disk;
    private Optional<PartitionCounts> counts = Optional.empty();
    private final Set<Work> recovered = new HashSet<>();
    private final List<Work.Message> delivered = new ArrayList<>();

    /** @param disk the mirror's own if it has ended, or a copy */
    Rehearsal(Environment run, long seed, TransactionLoad load, SimulatedMirror mirror, SimulatedDisk disk) {
        this.load = load;
        this.mirror = mirror;
        this.disk = disk;
        world = new World(seed, false);
        world.run(run.world().nowUs());
        chance = world.chance("rehearsal");
        environment = new Environment(world, new SimulatedNetwork(world, 20, false), run.totals(), run.settings(), 0);
    }

    /** Returns the first violation. */
    Optional<String> run(boolean isPromoted, Site source) {
        try {
            Optional<StoredCut> stored = StoredCut.read(disk.storage());
            if (stored.isPresent() && stored.get().exists()) {
                if (!isPromoted) {
                    promote();
                }
                judge(stored.get());
                if (world.violations().isEmpty() && source instanceof StandaloneSite server) {
                    ExportCheck.run(environment, load.history, server.logsAfterKill(), disk, new HashSet<>(delivered));
                }
            }
        } catch (IOException e) {
            world.violated("the mirror cannot be promoted: " + e);
        }
        return world.violations().stream().findFirst();
    }

    /** Those of the promoted server; empty if the mirror had no cut. */
    Optional<PartitionCounts> counts() {
        return counts;
    }

    /** Repeats it after each crash, also after one just before the directory would have been marked as a server's. */
    private void promote() throws IOException {
        for (boolean done = false; !done; ) {
            disk.crashAfter(chance.oneIn(3) ? chance.between(0, 80) : Long.MAX_VALUE);
            try {
                MirrorStore.open(disk.storage(), partitions -> environment.logSettings(), () -> 1)
                        .promote(PromotionKind.DISASTER, world.nowMs());
                done = !chance.oneIn(8);
            } catch (SimulatedCrash e) {
                environment.totals().count("crashes during a promotion");
            }
            if (chance.oneIn(2)) {
                disk.powerCut();
            } else {
                disk.kill();
            }
        }
    }

    private void judge(StoredCut stored) {
        Cut cut = stored.cut();
        counts = Optional.of(new PartitionCounts(cut.hashModulus(), cut.active(), cut.created()));
        Site site = new StandaloneSite(environment, ADDRESS, disk, counts.get());
        List<ScriptedConnection> scanned = new ArrayList<>();
        await("start", () -> !site.atRest().isEmpty());
        Stage stage = environment.stage(site.addresses());
        stage.connect(
                "",
                connection -> new BranchScan(connection, load.history, recovered::add, () -> scanned.add(connection))
                        .start());
        await("resolve its transactions", () -> !scanned.isEmpty() && site.isSettled());
        Queue<DestinationName> left = new ArrayDeque<>(load.queues);
        scanned.forEach(connection -> connection.after(0, () -> drain(connection, left)));
        await("deliver its messages", left::isEmpty);

        new PrefixCheck(load.history, mirror.askedUs(stored), mirror.arrivalUs(cut), delivered, recovered)
                .violation()
                .ifPresent(world::violated);
        environment.totals().count("promotions judged");
        environment.totals().add("messages after a promotion", delivered.size());
        environment.totals().add("branches recovered after a promotion", recovered.size());
    }

    private void drain(ScriptedConnection connection, Queue<DestinationName> left) {
        if (left.isEmpty()) {
            return;
        }
        ConsumerSpec spec = new ConsumerSpec(
                ++connection.consumerId,
                ScriptedConnection.SESSION,
                left.element(),
                SubscriptionSpec.OF_QUEUE,
                "",
                ClientFrame.OpenConsumer.Mode.SHARED,
                Sizes.PREFETCH,
                1 << 20);
        connection.engine.openConsumer(spec, connection.then(open -> take(connection, left), this::onFailed));
    }

    private void take(ScriptedConnection connection, Queue<DestinationName> left) {
        Consumer<Nothing> drained = done -> {
            int count = connection.unseen.size();
            connection.unseen.forEach(each -> delivered.add(load.history.messageOf(each)));
            connection.unseen.clear();
            if (count > 0) {
                connection.engine.taken(connection.consumerId, count);
                take(connection, left);
            } else {
                left.remove();
                drain(connection, left);
            }
        };
        connection.engine.drain(connection.consumerId, connection.then(drained, this::onFailed));
    }

    private void onFailed(Failure failure) {
        world.violated("the promoted server refuses a consumer: " + failure);
    }

    private void await(String what, BooleanSupplier done) {
        long endUs = world.nowUs() + LONGEST_US;
        while (world.violations().isEmpty() && !done.getAsBoolean()) {
            world.run(world.nowUs() + STEP_US);
            if (world.nowUs() > endUs) {
                world.violated("the promoted server does not " + what);
            }
        }
    }
}
