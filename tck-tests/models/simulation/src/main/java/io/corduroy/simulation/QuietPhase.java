package io.corduroy.simulation;

import io.corduroy.simulation.application.Population;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.world.World;
import java.util.function.LongSupplier;

/** The phase after fault injection, in which all messages are consumed. */
final class QuietPhase {
    static final long SECOND_US = 1_000_000;
    /**
     * The quiet period of a run that has only workloads, which know when they are finished. A coordinator needs a second to
     * resend their last commit, and another to forget it.
     */
    static final long WITHOUT_APPLICATIONS_US = 3 * SECOND_US;

    private static final long LONGEST_US = 120 * SECOND_US;
    /** A backlog may be consumed with one commit per message on a slow disk. */
    private static final long PER_MESSAGE_US = 100_000;

    private final World world;
    private final Totals totals;
    private final Population population;
    private final long quietUs;
    private final LongSupplier lastCauseUs;

    /**
     * Starts the phase.
     *
     * @param quietUs how long nothing may happen; longer than any timeout for an absent client or node
     * @param lastCauseUs the time of the last event that may still cause delayed activity
     */
    QuietPhase(World world, Totals totals, Population population, long quietUs, LongSupplier lastCauseUs) {
        this.quietUs = quietUs;
        this.lastCauseUs = lastCauseUs;
        this.world = world;
        this.totals = totals;
        this.population = population;
    }

    /** Runs until the applications have been idle for the quiet period. Not reaching it is a violation. */
    void untilNothingMoves() {
        long beganUs = world.nowUs();
        long quietSince = world.nowUs();
        long deliveries = -1;
        while (world.violations().isEmpty() && world.nowUs() - quietSince < quietUs) {
            world.run(world.nowUs() + SECOND_US);
            boolean moved = totals.of("deliveries") != deliveries || !population.isIdle();
            deliveries = totals.of("deliveries");
            quietSince = moved ? world.nowUs() : Math.max(quietSince, lastCauseUs.getAsLong());
            // Sends that were under way are confirmed during this phase.
            long messages = totals.of("sends CONFIRMED") + totals.of("kafka: records processed");
            long longestUs = LONGEST_US + PER_MESSAGE_US * messages;
            if (world.nowUs() > beganUs + longestUs) {
                world.violated("does not come to rest within " + longestUs / SECOND_US + " s of calm: "
                        + population.whoIsBusy());
            }
        }
    }
}
