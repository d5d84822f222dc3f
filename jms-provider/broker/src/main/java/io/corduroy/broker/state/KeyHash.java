package io.corduroy.broker.state;

/**
 * Places a {@link Subscription#key} in a table with open addressing. Eight consecutive messages of a lane get consecutive
 * slots, because passes over a large table go in sequence order and would otherwise miss the CPU cache at every message.
 */
public final class KeyHash {
    private static final int RUN = 8;
    private static final long RUN_BITS = Subscription.key(0, RUN - 1);
    private static final long MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;

    private KeyHash() {}

    /** The first slot to try in a table of {@code mask + 1} slots, a power of two. */
    public static int home(long key, int mask) {
        long sequence = Subscription.sequenceOf(key);
        // The top bits of the product distribute consecutive runs evenly.
        long mixed = Long.rotateRight(key & ~RUN_BITS, Long.SIZE - Long.numberOfLeadingZeros(RUN_BITS)) * MULTIPLIER;
        return (int) ((mixed >>> Long.numberOfLeadingZeros(mask)) + (sequence & (RUN - 1))) & mask;
    }
}
