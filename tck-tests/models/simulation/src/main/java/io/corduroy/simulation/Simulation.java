package io.corduroy.simulation;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.OverflowPolicy;
import io.corduroy.simulation.application.Population;
import io.corduroy.simulation.application.Scenario;
import io.corduroy.simulation.history.FinalCheck;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.RetentionCheck;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.Mutant;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.node.PartitionFinalCheck;
import io.corduroy.simulation.node.SimulatedNode;
import io.corduroy.simulation.script.Mix;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.function.Function;

/** One simulated run of a standalone node: a phase with faults, a calm phase that consumes everything, and checks. */
public final class Simulation implements Run {

    private static final long SECOND_US = 1_000_000;

    private final World world;
    private final Mix mix;
    private final Totals totals = new Totals();
    private final SimulatedNetwork network;
    private final SimulatedNode node;
    private final Ledger ledger;
    private final Population population;
    private final NodeFaults weather;
    private final Function<DestinationName, DestinationSettings> newDestinations;
    private final long troubleUs;
    private final long quietUs;

    /** A run on one partition. */
    public Simulation(long seed, boolean keepsTrace) {
        this(seed, 1, keepsTrace);
    }

    /** A run with the given number of log partitions. */
    public Simulation(long seed, int partitions, boolean keepsTrace) {
        this(seed, partitions, keepsTrace, Mutant.NONE);
    }

    /** A run whose node has a deliberate bug. */
    public Simulation(long seed, int partitions, boolean keepsTrace, Mutant mutant) {
        this(seed, partitions, keepsTrace, mutant, Mix.ORDINARY);
    }

    public Simulation(long seed, int partitions, boolean keepsTrace, Mutant mutant, Mix mix) {
        this.mix = mix;
        world = Workloads.worldOf(mix, seed, keepsTrace);
        Chance chance = world.chance("scenario");
        troubleUs = chance.between(1, 4) * SECOND_US + mix.extraTroubleUs();
        network = new SimulatedNetwork(world, chance.pick(List.of(20L, 200L, 2_000L)), chance.oneIn(4));
        ledger = new Ledger(world, totals);
        int longestRecord = Workloads.longestRecord(world, mix);
        Chance retention = world.chance("retention");
        QueuePartitionCounts layouts = new QueuePartitionCounts(world.chance("spreads"), partitions);
        NodeSettings settings =
                RandomSettings.of(chance, retention, layouts, world.chance("backlogs"), partitions, longestRecord);
        settings = Workloads.fit(settings, mix, seed).with(world.thresholds());
        settings = LimitedQueue.among(world, BlockingDelays.among(world, settings));
        settings = Layouts.among(world, StreamTopics.among(world, settings)).withCachedDestinations();
        newDestinations = settings.broker().newDestinations();
        ledger.useSettings(newDestinations);
        node = new SimulatedNode(world, network, settings, ledger, mutant);
        Scenario scenario = new Scenario(
                        chance,
                        partitions,
                        queue -> newDestinations.apply(queue).partitions() > 1)
                .withBranches(world.chance("branches"))
                .withWildcards(world.chance("wildcards"), Workloads.hasTopics(mix, seed))
                .withReaders(topic -> newDestinations.apply(topic).stream())
                .withBurst(Sizes.thresholdOf(seed), world.chance("bursts"))
                .withLimitedQueue(newDestinations.apply(Scenario.LIMITED).overflow() == OverflowPolicy.BLOCK)
                .withAudience(world, mix)
                .in(mix);
        // Messages between partitions are lost to the end, so the last commit across them may be resent several times.
        quietUs = scenario.roles().isEmpty() && mix != Mix.RULES && mix != Mix.LIMITS && mix != Mix.BOOKINGS
                ? QuietPhase.WITHOUT_APPLICATIONS_US
                : 20 * SECOND_US;
        population = new Population(world, network, ledger, node, node, scenario);
        weather = new NodeFaults(world);
    }

    /** Runs the phase with faults only, and returns the node with the backlogs that it then has. */
    SimulatedNode runFaults() {
        world.after(0, () -> {
            node.start();
            population.start();
            Workloads.start(
                    mix,
                    new Stage(world, totals, network, node.addresses(), any -> world.nowMs(), node::onAttached),
                    node,
                    population);
            weather.start(node, network, population);
        });
        world.run(troubleUs);
        return node;
    }

    /** Runs to the end, or to the first violation. */
    @Override
    public Simulation run() {
        runFaults();
        weather.calmDown();
        node.calmDown();
        population.calmDown();
        new QuietPhase(world, totals, population, quietUs, () -> 0).untilNothingMoves();
        while (world.violations().isEmpty() && node.diskTrouble().isRecent()) {
            world.run(world.nowUs() + SECOND_US);
        }
        if (world.violations().isEmpty()) {
            node.compareWithReplay();
            node.atRest().forEach(PartitionFinalCheck::requireNothingInDoubt);
            node.atRest().forEach(PartitionFinalCheck::requireInOrder);
            new FinalCheck(world, ledger, any -> node.life()).judge();
            new RetentionCheck(world, ledger).judge(() -> PartitionFinalCheck.retainedOn(node.atRest()));
        }
        return this;
    }

    @Override
    public World world() {
        return world;
    }

    @Override
    public Totals totals() {
        return totals;
    }
}
