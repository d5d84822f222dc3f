package io.corduroy.load.bench;

/** How a scenario is measured and judged. */
interface Method {

    /** The contenders warm up one after the other and then take turns, which cancels the machine's drift. Any speed passes. */
    Method ROUNDS = comparison -> {
        comparison.warmUp();
        for (int round = 1; round <= comparison.rounds(); round++) {
            comparison.round(round);
            comparison.timeBareReplication(round);
        }
        return true;
    };

    /** Returns whether the first contender has met the scenario's limits. The comparison itself notes failed and wrong turns. */
    boolean run(Comparison comparison) throws Exception;
}
