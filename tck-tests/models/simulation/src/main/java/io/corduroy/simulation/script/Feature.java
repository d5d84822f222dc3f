package io.corduroy.simulation.script;

import io.corduroy.simulation.world.World;

/** The workloads that only some seeds have. */
public enum Feature {
    ROUTING,
    GROUPS,
    ACCESS,
    /** A topic with up to 300 durable subscriptions. */
    AUDIENCE,
    /** In clusters only. */
    OPERATIONS,
    /** Half as frequent as the others, because it has {@linkplain Mix#KAFKA runs of its own}. */
    KAFKA;

    /** Every fourth seed has an audience. */
    public static final int AUDIENCE_PERIOD = 4;

    private static final int ONE_IN = 6;

    /** Each is drawn independently of the others. */
    public boolean isIn(long seed) {
        if (this == AUDIENCE) {
            return Math.floorMod(seed, AUDIENCE_PERIOD) == 2;
        }
        return new World(seed, false).chance("feature " + name()).oneIn(this == KAFKA ? 2 * ONE_IN : ONE_IN);
    }
}
