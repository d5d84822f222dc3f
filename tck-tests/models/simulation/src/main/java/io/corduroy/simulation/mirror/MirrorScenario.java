package io.corduroy.simulation.mirror;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.Nothing;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.simulation.node.PartitionFinalCheck;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The course of a run with a mirror. Under load and faults it rehearses promotions and tries switches; a mirror that takes
 * over is mirrored in turn. The run ends in a disaster, or calms down until all work is done and the mirror has caught up.
 */
public final class MirrorScenario {

    private static final long SECOND_US = 1_000_000;

    /** A failed copy of a replica is retried after 30 s, and a disk may be full for as long. */
    private static final long LONGEST_CALM_US = 200 * SECOND_US;

    /** A switch and its fail-back. */
    private static final List<String> LATER_SITES = List.of("second-site:9750", "third-site:9750");

    private static final int MOST_REHEARSALS = 4;
    private static final int MOST_AIMED_REHEARSALS = 8;

    private final Environment environment;
    private final World world;
    private final Chance chance;
    private final MirrorMutant mutant;
    private final TransactionLoad load;
    private final List<Site> sites = new ArrayList<>();
    private SimulatedMirror mirror;
    private long faultsEndUs;
    private int rehearsals;
    private int aimedRehearsals;
    private boolean handedOver;
    private boolean calm;

    /** Prepares the run of a site that is starting. */
    public MirrorScenario(Environment environment, Site first, MirrorMutant mutant) {
        this.environment = environment;
        this.mutant = mutant;
        world = environment.world();
        chance = world.chance("mirror scenario");
        List<String> addresses = new ArrayList<>(first.addresses());
        addresses.addAll(LATER_SITES);
        load = new TransactionLoad(environment.stage(addresses));
        sites.add(first);
        mirror = new SimulatedMirror(environment, "mirror 1", first, mutant, new MirrorEvents());
    }

    private Site site() {
        return sites.get(sites.size() - 1);
    }

    private boolean isCluster() {
        return site().addresses().size() > 1;
    }

    /**
     * Runs to the end, or to the first violation.
     *
     * @param startUs the time that the first site gets to start
     */
    public void run(long startUs) {
        load.start();
        world.run(startUs);
        site().startFaults(load::addQueue);
        faultsEndUs = startUs + chance.between(2 * SECOND_US, 5 * SECOND_US);
        repeat(chance.pick(List.of(500L, 2_000L, 20_000L)), environment.network()::disturb);
        repeat(2_000, this::rehearse);
        if (chance.oneIn(2)) {
            repeat(chance.pick(List.of(500L, 1_500L)), this::beginSwitch);
        }
        while (world.violations().isEmpty() && world.nowUs() < faultsEndUs) {
            world.run(faultsEndUs);
        }
        if (world.violations().isEmpty() && sites.size() == 1 && chance.oneIn(isCluster() ? 3 : 2)) {
            environment.totals().count("disasters");
            Rehearsal disaster = judge(mirror.disk, mirror.promoteRunning());
            calm = true; // the mirror has ended
            if (world.violations().isEmpty()) {
                disaster.counts()
                        .ifPresent(counts ->
                                new TwoSites(environment, load.stage, site(), mutant).run(mirror.disk.copy(0), counts));
            }
        } else {
            calmDown();
        }
    }

    private void repeat(long usualMs, Runnable action) {
        environment.repeat(chance, usualMs, () -> !calm, action);
    }

    private void beginSwitch() {
        if (sites.size() <= LATER_SITES.size()) {
            long timeoutMs = chance.between(1L, chance.pick(List.of(100L, 500L, 5_000L)));
            mirror.beginSwitch(isCluster() ? 10 * timeoutMs : timeoutMs);
        }
    }

    private void rehearse() {
        if (rehearsals++ < MOST_REHEARSALS) {
            judge(mirror.disk.copy(chance.between(0, Long.MAX_VALUE - 1)), false);
        }
    }

    private Rehearsal judge(SimulatedDisk disk, boolean isPromoted) {
        Rehearsal rehearsal = new Rehearsal(environment, chance.between(0, Long.MAX_VALUE - 1), load, mirror, disk);
        rehearsal.run(isPromoted, site()).ifPresent(violation -> world.violated("after a promotion: " + violation));
        return rehearsal;
    }

    private void calmDown() {
        calm = true;
        sites.forEach(Site::calmDown);
        mirror.calmDown();
        load.calmDown();
        long endUs = world.nowUs() + LONGEST_CALM_US;
        Optional<String> unfinished = unfinished();
        while (world.violations().isEmpty() && unfinished.isPresent()) {
            world.run(world.nowUs() + SECOND_US / 4);
            unfinished = unfinished();
            if (world.nowUs() > endUs) {
                unfinished.ifPresent(
                        what -> world.violated(LONGEST_CALM_US / SECOND_US + " s after the faults: " + what));
            }
        }
        if (world.violations().isEmpty()) {
            MirrorComparison.require(environment, mirror.disk, site().atRest());
        }
        if (world.violations().isEmpty()) {
            judge(mirror.disk.copy(0), false); // no acknowledged message has come back
        }
    }

    private Optional<String> unfinished() {
        if (handedOver || !site().isSettled()) {
            return Optional.of("the site does not settle: " + site() + "; " + mirror);
        }
        List<PartitionFinalCheck> leaders = site().atRest();
        List<Long> ends =
                leaders.stream().map(leader -> leader.log().endPosition()).toList();
        if (leaders.stream().anyMatch(leader -> leader.state().mirrors().isFenced())) {
            return Optional.of("the source stays fenced without a switch: " + mirror);
        } else if (!mirror.isAt(ends)) {
            return Optional.of("the mirror does not catch up with " + ends + ": " + mirror);
        }
        return load.unfinished();
    }

    /** A client that knows only a site that has handed over, and keeps trying to attach to one of its partitions. */
    private void probe(Site former) {
        EngineConfig config = new EngineConfig(
                load.stage.newInstance(""), former.addresses(), "", "", "", 0, true, "probe", 3, -1, 10, 1_000);
        ScriptedConnection probe = new ScriptedConnection(
                world,
                environment.network(),
                config,
                partition -> world.violated("partition " + partition + " accepts a client after the switch"));
        int partition = chance.between(1, environment.settings().partitions());
        Completion<Nothing> opened = probe.then(
                open -> probe.engine.recoverBranches(partition, Completion.of(entries -> {}, failure -> {})),
                failure -> probe(former));
        probe.after(0, () -> probe.engine.open(world.nowMs(), opened));
    }

    private final class MirrorEvents implements SimulatedMirror.Listener {
        @Override
        public void onCrashed() {
            if (chance.oneIn(2)) {
                rehearse();
            }
        }

        /** The leaders of a cluster take their ends at different times, which matters if work is completed in between. */
        @Override
        public void onCutStored(long fromUs, long toUs) {
            if (isCluster()
                    && aimedRehearsals < MOST_AIMED_REHEARSALS
                    && load.history.works.stream().anyMatch(work -> work.requestedUs > fromUs && work.knownUs < toUs)) {
                aimedRehearsals++;
                judge(mirror.disk.copy(0), false);
            }
        }

        @Override
        public void onHandedOver() {
            if (!handedOver) {
                handedOver = true;
                probe(site());
            }
        }

        @Override
        public void onSwitched(Cut last) {
            handedOver = false;
            environment.totals().count(sites.size() == 1 ? "switches" : "fail-backs");
            world.note("switched", last, sites.size());
            Site next = new StandaloneSite(
                    environment,
                    LATER_SITES.get(sites.size() - 1),
                    mirror.disk,
                    new PartitionCounts(last.hashModulus(), last.active(), last.created()));
            sites.add(next);
            mirror = new SimulatedMirror(environment, "mirror " + sites.size(), next, mutant, this);
            if (calm) {
                mirror.calmDown();
            } else {
                next.startFaults(load::addQueue);
                faultsEndUs = Math.max(faultsEndUs, world.nowUs() + chance.between(SECOND_US, 3 * SECOND_US));
            }
        }
    }
}
