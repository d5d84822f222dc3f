package io.corduroy.broker.admin;

import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the messages of a dead-letter queue by their original destination. */
final class OriginCounts {
    private static final int MAX_ORIGINS = 10_000;

    private final Map<String, Long> counts = new LinkedHashMap<>();
    private long overflow;

    void add(Origin origin) {
        if (counts.size() < MAX_ORIGINS || counts.containsKey(origin.destination())) {
            counts.merge(origin.destination(), 1L, Long::sum);
        } else {
            overflow++;
        }
    }

    /**
     * A row per origin, oldest first. Only a row without a detail names a queue or subscription that messages can return to.
     *
     * @param withoutRoom how many messages do not fit, if all come from one queue
     */
    List<Map<String, String>> rows(long withoutRoom) {
        String queuePrefix = "queue://";
        List<Map<String, String>> rows = new ArrayList<>();
        counts.forEach((origin, count) -> {
            if (origin.startsWith(queuePrefix)) {
                rows.add(row(origin.substring(queuePrefix.length()), count, "", withoutRoom));
            } else if (origin.startsWith(SubscriptionAddress.PREFIX)) {
                rows.add(row(origin, count, "", 0));
            } else if (origin.isEmpty()) {
                rows.add(row("", count, "sent directly to this queue, or the original destination was deleted", 0));
            } else {
                rows.add(row(
                        origin,
                        count,
                        "they name no durable subscription; to choose one, use \"corduroy message move\"",
                        0));
            }
        });
        if (overflow > 0) {
            rows.add(row(
                    "",
                    overflow,
                    "more than " + MAX_ORIGINS + " original destinations; repeat the command or use a selector",
                    0));
        }
        return rows;
    }

    private static Map<String, String> row(String target, long count, String detail, long withoutRoom) {
        return Map.of(
                AdminColumn.SKIPPED.key(),
                String.valueOf(withoutRoom),
                AdminColumn.TARGET.key(),
                target,
                AdminColumn.MESSAGES.key(),
                String.valueOf(count),
                AdminColumn.DETAIL.key(),
                detail);
    }
}
