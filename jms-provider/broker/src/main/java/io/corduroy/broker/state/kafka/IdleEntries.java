package io.corduroy.broker.state.kafka;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which entry of a table is forgotten when a user's {@linkplain UserQuotas share} is used up. The largest user pays
 * first, so that a flood displaces only its own entries.
 */
public final class IdleEntries<K, V> {
    /** As Kafka's default {@code producer.id.expiration.ms}. */
    private static final long ABANDONED_MS = 86_400_000;

    private final UserQuotas quotas;
    private final ToLongFunction<V> usedMs;
    private final long protectedMs;

    /** Each owner's least recently used entry comes first. */
    private final Map<Long, Map<K, V>> byOwner = new TreeMap<>();

    /** An entry is never chosen within {@code protectedMs} of its last use. */
    public IdleEntries(UserQuotas quotas, ToLongFunction<V> usedMs, long protectedMs) {
        this.quotas = quotas;
        this.usedMs = usedMs;
        this.protectedMs = protectedMs;
    }

    /** Adds an entry as its owner's most recently used. */
    public void add(long owner, K key, V entry) {
        byOwner.computeIfAbsent(owner, first -> new LinkedHashMap<>()).put(key, entry);
    }

    public void remove(long owner, K key) {
        Map<K, V> owned = byOwner.get(owner);
        if (owned != null && owned.remove(key) != null && owned.isEmpty()) {
            byOwner.remove(owner);
        }
    }

    /**
     * The entry that gives way to a user; null if none may. A smaller user loses one only after a day without use, and
     * only to a user that holds less than all others together.
     */
    public @Nullable V displacedBy(long requester, long nowMs) {
        long ownBytes = quotas.bytesOf(requester);
        long smallerMs = ownBytes < quotas.totalBytes() - ownBytes ? ABANDONED_MS : Long.MAX_VALUE;
        V chosen = null;
        long mostBytes = 0;
        for (Map.Entry<Long, Map<K, V>> owned : byOwner.entrySet()) {
            long bytes = quotas.bytesOf(owned.getKey());
            V oldest = owned.getValue().values().iterator().next();
            long idleMs = nowMs - usedMs.applyAsLong(oldest);
            if (bytes > mostBytes && idleMs >= (bytes >= ownBytes ? protectedMs : smallerMs)) {
                chosen = oldest;
                mostBytes = bytes;
            }
        }
        return chosen;
    }
}
