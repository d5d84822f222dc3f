package io.corduroy.simulation.world;

import java.util.List;

/** Message counts on both sides of the thresholds at which the client and the broker change their behaviour. */
public final class Sizes {
    /** The receive window that a consumer starts with. */
    public static final int FIRST_WINDOW = 32;

    /** The default prefetch, the smallest dispatch mark, and the step of moves and removals. */
    public static final int PREFETCH = 256;

    /** A chunk of a lane, the selector lookahead, and the sends of a transaction in one checkpoint item. */
    public static final int CHUNK = 4_096;

    /** The most sends of a session that may be unconfirmed. */
    public static final int SEND_WINDOW = 8_192;

    public static final List<Integer> THRESHOLDS = List.of(FIRST_WINDOW, PREFETCH, CHUNK, SEND_WINDOW);

    /**
     * One in this many seeds aims at the threshold of the same index. Primes, so that no other cycle over seeds aligns.
     */
    private static final List<Integer> PERIODS = List.of(3, 13, 127, 251);

    private Sizes() {}

    /** The threshold that a seed aims a burst at, or 0. Any 251 consecutive seeds aim at the largest. */
    public static int thresholdOf(long seed) {
        for (int i = THRESHOLDS.size() - 1; i >= 0; i--) {
            if (seed % PERIODS.get(i) == 0) {
                return THRESHOLDS.get(i);
            }
        }
        return 0;
    }

    /** One below the threshold, the threshold, one above it, or up to a quarter above it. */
    public static int around(int threshold, Chance chance) {
        return threshold + (chance.oneIn(3) ? chance.between(2, threshold / 4) : chance.between(-1, 1));
    }

    /** A size around a threshold that is not above {@code largest}. */
    public static int upTo(int largest, Chance chance) {
        return around(THRESHOLDS.get(chance.between(0, THRESHOLDS.indexOf(largest))), chance);
    }

    /** Names the highest threshold that a count exceeds, for the totals of a run. */
    public static String band(long count) {
        String band = "up to " + FIRST_WINDOW;
        for (int threshold : THRESHOLDS) {
            if (count > threshold) {
                band = "above " + threshold;
            }
        }
        return band;
    }
}
