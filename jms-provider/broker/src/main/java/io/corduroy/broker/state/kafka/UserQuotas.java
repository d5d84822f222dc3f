package io.corduroy.broker.state.kafka;

import java.util.HashMap;
import java.util.Map;

/**
 * The memory that each user's clients hold in one table, and the rule by which users share its limit. A user is known by
 * a hash of the name, the <i>owner</i>. Replicas apply batches by this rule, so changing it needs a cluster level.
 */
public final class UserQuotas {
    /** Clients without a login, and state from before owners were recorded. */
    public static final long ANONYMOUS = 0;

    /** For look-ups only. */
    private final Map<Long, Long> byOwner = new HashMap<>();

    private long totalBytes;

    public UserQuotas() {}

    /** Charges an owner; a negative amount releases memory. */
    public void add(long owner, long bytes) {
        totalBytes += bytes;
        if (byOwner.merge(owner, bytes, Long::sum) == 0) {
            byOwner.remove(owner);
        }
    }

    public long bytesOf(long owner) {
        return byOwner.getOrDefault(owner, 0L);
    }

    public long totalBytes() {
        return totalBytes;
    }

    /**
     * Whether an owner may take more memory. New entries stay out of the last eighth of the limit, and get three quarters
     * of what the other users leave of the rest. Existing ones grow until their user has three quarters of the limit.
     */
    public boolean admits(long owner, long growthBytes, boolean isNew, long limitBytes) {
        long others = totalBytes - bytesOf(owner);
        long allowed =
                isNew ? (limitBytes / 8 * 7 - others) / 4 * 3 : Math.min(limitBytes / 4 * 3, limitBytes - others);
        return growthBytes <= 0 || bytesOf(owner) + growthBytes <= allowed;
    }
}
