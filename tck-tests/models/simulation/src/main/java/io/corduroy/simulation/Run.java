package io.corduroy.simulation;

import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.world.World;

/** A run of one seed. */
public interface Run {

    /** Runs to the end, or to the first violation. */
    Run run();

    /** The run's world, which holds the violations. */
    World world();

    /** The run's event counters. */
    Totals totals();
}
