package io.corduroy.broker.connection;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.ClientTraffic;
import io.corduroy.broker.attachment.ClientTraffic.Target;
import io.corduroy.broker.attachment.RateMeter;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.PartitionState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts what the applications send and acknowledge, for administrators. A departed client's counts go to its user, or an
 * application that connects for each message would never be seen.
 */
public final class TrafficTable {
    /** Pairs of a sender and a destination. Sends of further ones count only for their client. */
    private static final int MAX_TARGETS = 10_000;

    private static final int MAX_DEPARTED_USERS = 1_000;
    private static final int KEPT_MS = 10 * 60_000;

    /** A full table makes room by dropping the pairs that have been silent for this long. */
    private static final int CROWDED_KEPT_MS = 10_000;

    private static final int SWEEP_MS = 1_000;

    private final PartitionState state;
    private final Journal journal;
    private final List<AttachedClient> clients;
    private final Map<String, ClientTraffic> departed = new LinkedHashMap<>();
    private int targetCount;
    private long sweptMs;

    TrafficTable(PartitionState state, Journal journal, List<AttachedClient> clients) {
        this.state = state;
        this.journal = journal;
        this.clients = clients;
    }

    public void onSent(AttachedClient client, int destinationId, int count) {
        ClientTraffic traffic = client.traffic();
        traffic.sent.add(count, journal.nowMs());
        Target target = traffic.target(destinationId);
        if (target == null && !client.instance.isInternal()) {
            target = open(traffic, destinationId);
        }
        if (target != null) {
            target.sent().add(count, journal.nowMs());
        }
    }

    private @Nullable Target open(ClientTraffic traffic, int destinationId) {
        if (targetCount >= MAX_TARGETS && journal.nowMs() - sweptMs >= SWEEP_MS) {
            sweep(CROWDED_KEPT_MS);
        }
        if (targetCount >= MAX_TARGETS) {
            return null;
        }
        Target target = new Target(destinationId, new RateMeter());
        traffic.targets.put(destinationId, target);
        targetCount++;
        return target;
    }

    private void sweep(long keptMs) {
        sweptMs = journal.nowMs();
        for (AttachedClient client : clients) {
            if (client.hasTraffic()) {
                sweep(client.traffic(), keptMs);
            }
        }
        sweepDeparted(keptMs);
    }

    private void sweepDeparted(long keptMs) {
        departed.values().forEach(each -> sweep(each, keptMs));
        departed.values()
                .removeIf(each ->
                        each.targets.isEmpty() && isOlder(each.sent, keptMs) && isOlder(each.acknowledged, keptMs));
    }

    private void sweep(ClientTraffic traffic, long keptMs) {
        for (Target stale : traffic.targets.select(
                each -> isOlder(each.sent(), keptMs) || state.destination(each.destinationId()) == null)) {
            traffic.remove(stale);
            targetCount--;
        }
    }

    private boolean isOlder(RateMeter meter, long ageMs) {
        return journal.nowMs() - meter.lastMs() >= ageMs;
    }

    void onDeparted(AttachedClient client) {
        if (!client.hasTraffic() || client.instance.isInternal()) {
            return;
        }
        ClientTraffic own = client.traffic();
        List<Target> targets = own.targets.select(any -> true);
        targets.forEach(own::remove);
        targetCount -= targets.size();
        if (departed.size() >= MAX_DEPARTED_USERS && journal.nowMs() - sweptMs >= SWEEP_MS) {
            sweep(CROWDED_KEPT_MS);
        }
        if (departed.size() >= MAX_DEPARTED_USERS && !departed.containsKey(client.info.user())) {
            return;
        }
        ClientTraffic ofUser = departed.computeIfAbsent(client.info.user(), user -> new ClientTraffic());
        ofUser.sent.add(own.sent, journal.nowMs());
        ofUser.acknowledged.add(own.acknowledged, journal.nowMs());
        for (Target each : targets) {
            Target known = ofUser.target(each.destinationId());
            if (known != null) {
                known.sent().add(each.sent(), journal.nowMs());
            } else {
                ofUser.targets.put(each.destinationId(), each);
                targetCount++;
            }
        }
    }

    /** Visits the users whose departed clients were active in the last minutes. */
    public void forEachDeparted(BiConsumer<String, ClientTraffic> visitor) {
        sweepDeparted(KEPT_MS);
        departed.forEach(visitor);
    }
}
