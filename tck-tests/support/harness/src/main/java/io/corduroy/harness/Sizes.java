package io.corduroy.harness;

/** Chooses between a test's sizes. */
public final class Sizes {
    private Sizes() {}

    /** Whether tests run at their full sizes, as with {@code -Pfull}. */
    public static boolean areFull() {
        return Integer.getInteger("test.scale", 1) > 1;
    }

    /** The value for the size that tests run at. */
    public static int of(int small, int full) {
        return areFull() ? full : small;
    }
}
