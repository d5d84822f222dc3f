package io.corduroy.simulation;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.OverflowPolicy;
import io.corduroy.simulation.application.Population;
import io.corduroy.simulation.application.Scenario;
import io.corduroy.simulation.cluster.Administrator;
import io.corduroy.simulation.cluster.ClusterFaults;
import io.corduroy.simulation.cluster.ClusterMutant;
import io.corduroy.simulation.cluster.OperationWorkload;
import io.corduroy.simulation.cluster.PartitionAdditions;
import io.corduroy.simulation.cluster.SimulatedCluster;
import io.corduroy.simulation.cluster.ZoneFaults;
import io.corduroy.simulation.history.FinalCheck;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.RetentionCheck;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.node.PartitionFinalCheck;
import io.corduroy.simulation.script.Feature;
import io.corduroy.simulation.script.Mix;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Ingredient;
import io.corduroy.simulation.world.Sizes;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One simulated run of a cluster: a phase with faults, then a calm phase until all messages are consumed and all
 * replicas agree, then the final checks.
 */
public final class ClusterSimulation implements Run {

    private static final long SECOND_US = 1_000_000;
    private static final long LONGEST_AGREEMENT_US = 150 * SECOND_US; // a failed log copy is retried after 30 s
    /** The quiet period, before the grace period and the clock skew are added. */
    private static final long SOON_US = 4 * SECOND_US;

    private static final long USUAL_START_US = 1_500_000;
    private static final long ENOUGH_BATCHES = 100;
    /** Applications work on until a hung node resumes, if that is this soon. Minutes of their load would be too slow. */
    private static final long LONGEST_OVERTIME_US = 15 * SECOND_US;

    private final World world;
    private final Mix mix;
    private final Totals totals = new Totals();
    private final SimulatedNetwork network;
    private final SimulatedCluster cluster;
    private final Ledger ledger;
    private final Population population;
    private final ClusterFaults storms;
    private final List<DestinationName> streams;
    private final Administrator administrator;
    private final Chance chance;
    private final long quietUs;
    private boolean calm;
    private final Function<DestinationName, DestinationSettings> newDestinations;

    /**
     * Prepares a run.
     *
     * @param nodes the number of founding nodes
     * @param partitions the number of log partitions
     */
    public ClusterSimulation(long seed, int nodes, int partitions, boolean keepsTrace, ClusterMutant mutant) {
        this(seed, nodes, partitions, keepsTrace, mutant, Mix.ORDINARY);
    }

    public ClusterSimulation(long seed, int nodes, int partitions, boolean keepsTrace, ClusterMutant mutant, Mix mix) {
        this.mix = mix;
        world = Workloads.worldOf(mix, seed, keepsTrace);
        chance = world.chance("scenario");
        network = new SimulatedNetwork(world, chance.pick(List.of(20L, 200L, 2_000L)), false);
        ledger = new Ledger(world, totals);
        int longestRecord = Workloads.longestRecord(world, mix);
        NodeSettings settings = RandomSettings.of(
                chance,
                world.chance("retention"),
                new QueuePartitionCounts(world.chance("spreads"), partitions),
                world.chance("backlogs"),
                partitions,
                longestRecord);
        if (partitions > 1 && world.chance("dead letters").oneIn(3)) {
            settings = RandomSettings.withManyDeadLetters(settings);
        }
        settings = Workloads.fit(settings, mix, seed).with(world.thresholds());
        settings = LimitedQueue.among(world, BlockingDelays.among(world, settings));
        settings = Layouts.among(world, StreamTopics.among(world, settings)).withCachedDestinations();
        newDestinations = settings.broker().newDestinations();
        ledger.useSettings(newDestinations);
        long travelUs = chance.pick(List.of(50L, 500L, 5_000L));
        cluster = new SimulatedCluster(world, network, settings, ledger, nodes, travelUs, mutant);
        cluster.shrinkReplication();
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
        quietUs = scenario.roles().isEmpty()
                ? QuietPhase.WITHOUT_APPLICATIONS_US
                : SOON_US + (settings.broker().graceMs() + world.clockErrorMs()) * 1_000;
        population = new Population(world, network, ledger, cluster, cluster, scenario);
        streams = scenario.topicsWithoutKeys().stream()
                .filter(topic -> newDestinations.apply(topic).stream())
                .toList();
        storms = new ClusterFaults(world, cluster);
        administrator = new Administrator(world, cluster);
        if (!mix.isOfOneWorkload()) {
            administrator.whenQueueIsPlaced(population::addQueue);
        }
    }

    @Override
    public ClusterSimulation run() {
        Optional<ZoneFaults> zones =
                mix == Mix.ZONES ? Optional.of(new ZoneFaults(world, cluster).sometimesLate()) : Optional.empty();
        cluster.start();
        world.after(chance.oneIn(4) ? 0 : USUAL_START_US, () -> {
            population.start();
            Stage stage = new Stage(world, totals, network, cluster.addresses(), cluster::clockOf, cluster::onAttached);
            Workloads.start(mix, stage, cluster, population);
            if (mix.has(Feature.OPERATIONS, world.seed())) {
                population.add(new OperationWorkload(stage, cluster).start());
            }
            storms.start();
            storms.sometimesHangANode();
            zones.ifPresent(faults -> faults.start(() -> calm));
            administrator.start();
            PartitionAdditions.start(world, cluster, streams, () -> calm);
            if (world.has(Ingredient.BROKEN_LINKS)) {
                repeat(chance.pick(List.of(1_000L, 10_000L, 100_000L)), network::disturb);
            }
            repeat(chance.pick(List.of(2_000L, 10_000L)), population::strike);
        });
        world.run(chance.between(3, 9) * SECOND_US + mix.extraTroubleUs() / 2);
        calm = true;
        storms.calmDown();
        administrator.calmDown();
        long hangEndUs = storms.hangEndUs();
        if (hangEndUs > world.nowUs() && hangEndUs <= world.nowUs() + LONGEST_OVERTIME_US) {
            totals.count("runs whose hung node resumes under load");
            world.run(hangEndUs + SECOND_US);
        }
        untilEnoughIsCommitted(Math.max(world.nowUs(), hangEndUs));
        zones.ifPresent(faults -> {
            untilHangEnds();
            faults.spreadAndCutOffEach(administrator::isContent);
        });
        population.calmDown();
        untilHangEnds();
        QuietPhase ofApplications = new QuietPhase(world, totals, population, quietUs, cluster::lastDisruptionUs);
        long idleSinceUs;
        do {
            ofApplications.untilNothingMoves();
            idleSinceUs = world.nowUs();
            untilAllAgree();
        } while (world.violations().isEmpty() && cluster.lastDisruptionUs() > idleSinceUs);
        if (world.violations().isEmpty()) {
            judge();
        }
        return this;
    }

    private void repeat(long usualMs, Runnable mishap) {
        world.after(chance.between(0, usualMs * 2_000), () -> {
            if (!calm) {
                mishap.run();
                repeat(usualMs, mishap);
            }
        });
    }

    private void untilHangEnds() {
        if (storms.hangEndUs() > world.nowUs()) {
            world.run(storms.hangEndUs());
        }
    }

    /** Faults may have prevented all progress so far, and a run without commits proves nothing. */
    private void untilEnoughIsCommitted(long troubleEndUs) {
        long end = troubleEndUs + LONGEST_AGREEMENT_US;
        while (world.violations().isEmpty() && totals.of("committed batches") < ENOUGH_BATCHES) {
            population.endFreezes(); // the only sender may be frozen for minutes
            world.run(world.nowUs() + SECOND_US / 10);
            if (world.nowUs() > end) {
                world.violated("only " + totals.of("committed batches") + " batches are committed after "
                        + LONGEST_AGREEMENT_US / SECOND_US + " s without trouble: " + cluster.describe());
            }
        }
    }

    private void untilAllAgree() {
        long end = world.nowUs() + LONGEST_AGREEMENT_US;
        while (world.violations().isEmpty() && !isInOrder()) {
            world.run(world.nowUs() + SECOND_US / 10);
            if (world.nowUs() > end) {
                world.violated("the replicas do not come to agree within " + LONGEST_AGREEMENT_US / SECOND_US + " s: "
                        + cluster.describe());
            }
        }
    }

    private boolean isInOrder() {
        return !cluster.hasDiskTrouble() && administrator.isContent() && cluster.isInAgreement();
    }

    private void judge() {
        cluster.compareStates();
        cluster.atRest().forEach(PartitionFinalCheck::requireNothingInDoubt);
        cluster.atRest().forEach(PartitionFinalCheck::requireInOrder);
        new FinalCheck(world, ledger, cluster::life).judge();
        new RetentionCheck(world, ledger).judge(() -> PartitionFinalCheck.retainedOn(cluster.atRest()));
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
