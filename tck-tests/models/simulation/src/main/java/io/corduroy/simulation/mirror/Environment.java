package io.corduroy.simulation.mirror;

import io.corduroy.server.mirror.LogSettings;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.network.SimulatedNetwork;
import io.corduroy.simulation.node.NodeSettings;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.World;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What the sites, mirrors and clients of a run share.
 *
 * @param keepBytes the setting {@code mirror.keep}
 */
public record Environment(World world, SimulatedNetwork network, Totals totals, NodeSettings settings, long keepBytes) {

    /** Clients that know these addresses. */
    Stage stage(List<String> addresses) {
        return new Stage(world, totals, network, addresses, address -> world.nowMs(), (client, partition) -> {});
    }

    LogSettings logSettings() {
        return new LogSettings(settings.log(), settings.transientLog(), settings.broker(), Optional.empty());
    }

    /** Runs an action at random times, while the condition holds. */
    void repeat(Chance chance, long usualMs, BooleanSupplier goesOn, Runnable action) {
        world.after(chance.between(0, usualMs * 2_000), () -> {
            if (goesOn.getAsBoolean()) {
                action.run();
                repeat(chance, usualMs, goesOn, action);
            }
        });
    }
}
