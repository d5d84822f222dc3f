package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Gives consumers without credit their turn. Such a consumer, a <i>watcher</i>, is notified of a message, and one
 * message is held for each notified watcher. Only the last messages of a backlog are held, so other consumers go on
 * with the rest.
 */
final class ConsumerNotifier {
    /** How long a message waits for a watcher that does not respond. */
    private static final long WAIT_MS = 100;

    /** The watchers that were told, with the end of their wait, the earliest first. */
    private final Map<Consumer, Long> told = new LinkedHashMap<>(0);

    private boolean hasHeldUp;

    /** A wait has run out in this round. The next watcher may be on the same silent node, so consumers with credit go on. */
    private boolean timedOut;

    void beginTurn(long nowMs) {
        timedOut |= told.values().removeIf(endMs -> endMs <= nowMs);
    }

    void onTold(Consumer watcher, long nowMs) {
        told.putIfAbsent(watcher, nowMs + WAIT_MS);
    }

    void onDelivered(Consumer consumer) {
        told.remove(consumer);
    }

    /** Whether a consumer must leave its next message to the watchers. One that drains must not, as they may decline it. */
    boolean holdUp(Consumer consumer, LaneProgress progress, long sequence) {
        if (told.isEmpty()
                || told.containsKey(consumer)
                || consumer.awaitsResponse()
                || (timedOut && !consumer.onlyWatches())) {
            return false;
        }
        long left = Math.min(
                progress.pendingCount() - progress.takenCount(), progress.lane().nextSequence() - sequence);
        hasHeldUp |= left <= told.size();
        return left <= told.size();
    }

    /** Forgets the watchers that have responded and taken nothing. Returns when to dispatch again. */
    long endRound(long nowMs) {
        boolean freed = told.keySet().removeIf(each -> !each.isAnnounced());
        long nextMs = !hasHeldUp
                ? PrefetchRecaller.NEVER
                : freed || told.isEmpty() ? nowMs : told.values().iterator().next();
        hasHeldUp = false;
        timedOut = false;
        return nextMs;
    }
}
