package io.corduroy.simulation.network;

import io.corduroy.simulation.world.Chance;

/** The latencies of a run's network. */
public final class NetworkConditions {

    private final Chance chance;
    private final long usualTravelUs;
    private final boolean steady;

    /** @param usualTravelUs how long a frame usually takes one way */
    public NetworkConditions(Chance chance, long usualTravelUs) {
        this(chance, usualTravelUs, false);
    }

    NetworkConditions(Chance chance, long usualTravelUs, boolean steady) {
        this.steady = steady;
        this.chance = chance;
        this.usualTravelUs = usualTravelUs;
    }

    /** How long a frame of this length takes, at a gigabit per second. */
    long travelUs(int lengthBytes) {
        return (steady ? usualTravelUs : chance.delayUs(usualTravelUs)) + lengthBytes / 125;
    }

    /** How long a side takes to detect a silent peer. */
    long silenceUs() {
        return chance.between(200_000L, 5_000_000L);
    }

    boolean oneIn(int times) {
        return chance.oneIn(times);
    }
}
