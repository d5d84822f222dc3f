package io.corduroy.broker.attachment;

import io.corduroy.broker.collection.NumberMap;
import org.jspecify.annotations.Nullable;

/** What one client has sent and acknowledged at this leader, or what the departed clients of one user have. */
public final class ClientTraffic {
    private static final int RECENT = 16;

    public final RateMeter sent = new RateMeter();
    public final RateMeter acknowledged = new RateMeter();

    /** By destination ID. */
    public final NumberMap<Target> targets = new NumberMap<>();

    /** By the low bits of the destination ID, so that a send needs no look-up in {@link #targets}. */
    private final @Nullable Target[] recent = new Target[RECENT];

    /** The sends to one queue or stream partition. */
    public record Target(int destinationId, RateMeter sent) {}

    public @Nullable Target target(int destinationId) {
        int slot = destinationId & (RECENT - 1);
        Target target = recent[slot];
        if (target == null || target.destinationId != destinationId) {
            target = targets.get(destinationId);
            recent[slot] = target;
        }
        return target;
    }

    public void remove(Target target) {
        targets.remove(target.destinationId);
        recent[target.destinationId & (RECENT - 1)] = null;
    }
}
