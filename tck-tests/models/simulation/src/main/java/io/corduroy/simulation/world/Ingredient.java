package io.corduroy.simulation.world;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The kinds of operation and fault that a seed may leave out (swarm testing, Groce et al., ISSTA 2012). A fault of the product
 * that one kind hides or repairs shows only in a run without that kind.
 */
public enum Ingredient {
    NON_PERSISTENT_SENDS,
    PRIORITIES,
    LARGE_MESSAGES,
    DELIVERY_DELAYS,
    EXPIRATIONS,
    ROLLBACKS,
    CONSUMER_CLOSES,
    DRAINS,
    PAUSES,
    CONNECTION_STOPS,
    RECEIPTS,

    /** Of a topic with many durable subscriptions. */
    LATE_SUBSCRIPTIONS,
    UNSUBSCRIPTIONS,
    RETURNS_OF_SUBSCRIBERS,

    CRASHES,
    BROKEN_LINKS,
    APPLICATION_DEATHS,
    FROZEN_CLIENTS;

    /** A run without faults proves less, so these are left out half as often. */
    private static final Set<Ingredient> FAULTS = EnumSet.of(CRASHES, BROKEN_LINKS, APPLICATION_DEATHS);

    /** A seed leaves out a half, a quarter or an eighth of the kinds. */
    static Set<Ingredient> draw(Chance chance) {
        int oneIn = chance.pick(List.of(2, 4, 8));
        Set<Ingredient> drawn = EnumSet.noneOf(Ingredient.class);
        for (Ingredient each : values()) {
            if (!chance.oneIn(FAULTS.contains(each) ? 2 * oneIn : oneIn)) {
                drawn.add(each);
            }
        }
        return drawn;
    }
}
