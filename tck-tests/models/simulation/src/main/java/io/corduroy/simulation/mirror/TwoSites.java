package io.corduroy.simulation.mirror;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineConfig;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.SeenHistories;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.metadata.PartitionCounts;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * After a disaster the old site is reachable again and is not fenced, while the promoted one has faults. An application that
 * lists both keeps opening connections. Once it has reached the promoted site, none may attach to the old one.
 */
final class TwoSites {
    private static final String PROMOTED = "promoted-site:9750";
    private static final int CONNECTIONS = 6;
    private static final long PAUSE_US = 250_000;

    private final Environment environment;
    private final World world;
    private final Chance chance;
    private final Stage stage;
    private final Site old;
    private final MirrorMutant mutant;
    private final SeenHistories histories = new SeenHistories(new HashMap<>());
    private boolean hasReachedPromoted;

    TwoSites(Environment environment, Stage stage, Site old, MirrorMutant mutant) {
        this.environment = environment;
        this.stage = stage;
        this.old = old;
        this.mutant = mutant;
        world = environment.world();
        chance = world.chance("two sites");
    }

    void run(SimulatedDisk promotedDisk, PartitionCounts counts) {
        Site promoted = new StandaloneSite(environment, PROMOTED, promotedDisk, counts);
        for (int i = 0; i < CONNECTIONS && world.violations().isEmpty(); i++) {
            if (i == 2) {
                promoted.startFaults(queue -> {});
            }
            environment.network().setReachable(PROMOTED, !hasReachedPromoted || chance.oneIn(2));
            connect(chance.between(1, counts.hashModulus()));
            world.run(world.nowUs() + PAUSE_US);
        }
    }

    private void connect(int partition) {
        List<String> addresses = new ArrayList<>(List.of(PROMOTED));
        addresses.addAll(old.addresses());
        EngineConfig config =
                new EngineConfig(stage.newInstance(""), addresses, "", "", "", 0, true, "two sites", 3, -1, 10, 100);
        new Application(config, partition).open();
    }

    private final class Application {
        private final ScriptedConnection connection;
        private final int partition;
        private boolean knowsPromoted = hasReachedPromoted;

        Application(EngineConfig config, int partition) {
            this.partition = partition;
            connection = new ScriptedConnection(world, environment.network(), config, any -> onAttached());
        }

        void open() {
            connection.engine.share(mutant.histories(histories));
            connection.whenFailed(failure -> {
                if (knowsPromoted) { // one that began at the old site cannot resume
                    world.violated("a connection to the promoted site fails: " + failure);
                }
            });
            Completion<Nothing> opened = connection.then(
                    open -> connection.engine.recoverBranches(partition, Completion.of(entries -> {}, failure -> {})),
                    failure -> {});
            connection.after(0, () -> connection.engine.open(world.nowMs(), opened));
        }

        private void onAttached() {
            if (connection.attachedAt.equals(PROMOTED)) {
                environment.totals().count("attachments to a promoted site");
                hasReachedPromoted = true;
                knowsPromoted = true;
            } else if (knowsPromoted) {
                world.violated("a client goes back from the promoted site to " + connection.attachedAt);
            }
        }
    }
}
