package io.corduroy.simulation.world;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Draws the product's thresholds for one run, so that a small workload takes the paths of a large one. A value depends only on the
 * seed and the threshold's name, so all nodes get the same one. One run in four keeps the values of production.
 */
public final class Thresholds {
    private static final int TINY = 4;

    /** {@code -Dshrink} limits the thresholds that may shrink, to find the one that a failure needs. */
    private final Pattern shrinkable = Pattern.compile(System.getProperty("shrink", ".*"));

    private final long seed;
    private final boolean shrinks;
    private final Map<String, Integer> shrunk = new TreeMap<>();

    Thresholds(long seed, boolean mayShrink) {
        this.seed = seed;
        shrinks = mayShrink && !new Chance(seed, "thresholds").oneIn(4);
    }

    /** In a run that shrinks, a third of the values are tiny, most often the minimum, and a sixth have any order of magnitude. */
    public int draw(String name, int minimum, int standard) {
        Chance chance = new Chance(seed, "threshold " + name);
        if (!shrinks || !shrinkable.matcher(name).matches() || chance.oneIn(2)) {
            return standard;
        }
        int range = standard - minimum;
        int above = chance.oneIn(3)
                ? (int) StrictMath.pow(range, chance.generator().nextDouble())
                : chance.between(0, chance.between(0, TINY));
        int value = minimum + Math.min(range, above);
        shrunk.put(name, value);
        return value;
    }

    /** The values that were shrunk so far. */
    @Override
    public String toString() {
        return shrunk.toString();
    }
}
