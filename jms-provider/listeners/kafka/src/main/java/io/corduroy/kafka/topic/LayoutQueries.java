package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Call;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.listener.RequestFailure;
import io.corduroy.transport.loop.Cancellable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Asks log partitions for layouts. A look-up holds up its connection, so it waits for a leader only during the first seconds of
 * an outage. One instance serves all connections. Any thread.
 */
final class LayoutQueries {

    private static final int TIMEOUT_MS = 5_000;

    private record Outage(long epoch, long sinceNs) {}

    private record Term(int log, long epoch) {}

    private final Map<Integer, Outage> outages = new ConcurrentHashMap<>();

    /** A leader that has lost its quorum may stay in the image. Its log counts as offline until it responds or is replaced. */
    private final Map<Term, CompletableFuture<?>> overdue = new ConcurrentHashMap<>();

    private LayoutQueries() {}

    static LayoutQueries of(Call call) {
        return call.listener().get(LayoutQueries.class, LayoutQueries::new);
    }

    boolean isOnline(Call call, int log) {
        return infoOf(call, log).leaderNode() >= 0 && !overdue.containsKey(termOf(call, log));
    }

    /** The rows of {@link AdminVerb#TOPIC_LAYOUT}; fails with {@link ErrorCode#NOT_LEADER} if the log is offline. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callbacks complete the result
    CompletableFuture<List<Map<String, String>>> ask(Call call, int log, Map<String, String> arguments) {
        long waitMs = remainingWaitMs(call, log);
        if (waitMs <= 0) {
            return CompletableFuture.failedFuture(offline(log));
        }
        Map<String, String> all = new HashMap<>(arguments);
        all.put(AdminArgument.PARTITION.key(), String.valueOf(log));
        CompletableFuture<List<Map<String, String>>> requested = call.session().admin(AdminVerb.TOPIC_LAYOUT, all);
        CompletableFuture<List<Map<String, String>>> rows = requested.copy();
        Term term = termOf(call, log);
        Cancellable timer = call.session().loop().schedule(waitMs, () -> {
            overdue.put(term, requested);
            requested.whenComplete((late, failure) -> overdue.remove(term, requested));
            rows.completeExceptionally(offline(log));
        });
        return rows.whenComplete((found, failure) -> timer.cancel());
    }

    private long remainingWaitMs(Call call, int log) {
        MetadataImage.PartitionInfo info = infoOf(call, log);
        if (overdue.containsKey(termOf(call, log))) {
            return 0;
        }
        if (info.leaderNode() >= 0) {
            return TIMEOUT_MS;
        }
        long nowNs = call.session().loop().nowNs();
        Outage outage = outages.merge(
                log, new Outage(info.epoch(), nowNs), (old, fresh) -> old.epoch() == fresh.epoch() ? old : fresh);
        return TIMEOUT_MS - TimeUnit.NANOSECONDS.toMillis(nowNs - outage.sinceNs());
    }

    private static Term termOf(Call call, int log) {
        return new Term(log, infoOf(call, log).epoch());
    }

    static MetadataImage.PartitionInfo infoOf(Call call, int log) {
        return call.session().image().partitions().get(log - 1);
    }

    static RequestFailure offline(int log) {
        return new RequestFailure(ErrorCode.NOT_LEADER, "log partition " + log + " has no leader; try again later");
    }
}
