package io.corduroy.broker.delivery;

import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import io.corduroy.selector.Selector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides which consumers wait for the messages that are in a blocking redelivery delay: one worker for each session that
 * returned some.
 *
 * <p>Frameworks close the consumer, and often the session, after each transaction, and nothing tells which new session belongs to
 * the same worker. While a session has no consumer, the next one that opens therefore waits in its place.
 */
final class DelayWaits {
    private final int maxClosedSessions;
    private final ConsumerList consumers;
    /** By {@link SessionName#fingerprint}. */
    private final Map<Long, Wait> waits = new LinkedHashMap<>();
    /** The messages of all waits. */
    private final LaneRangeSet attributed = new LaneRangeSet();

    /** The delayed messages of one session. */
    static final class Wait {
        private final LaneRangeSet messages = new LaneRangeSet();
        private @Nullable Selector selector;
        private GroupOwners.@Nullable Owner worker;

        private void passTo(Consumer consumer) {
            worker = consumer.owner;
            consumer.delayWait = this;
        }

        private boolean isVacantFor(Consumer consumer) {
            return (worker == null || worker.consumer == null) && consumer.competesWith(selector);
        }
    }

    DelayWaits(ConsumerList consumers, int maxClosedSessions) {
        this.maxClosedSessions = maxClosedSessions;
        this.consumers = consumers;
    }

    /**
     * A session has returned messages that are now delayed.
     *
     * @param consumer one of its consumers, open or closed; null if none is known
     */
    void add(long session, @Nullable Consumer consumer, List<LaneRange> messages) {
        boolean full = waits.size() >= maxClosedSessions + consumers.all().size();
        if (messages.isEmpty() || (full && !waits.containsKey(session))) {
            return;
        }
        Wait wait = waits.computeIfAbsent(session, absent -> new Wait());
        wait.messages.addAll(messages);
        attributed.addAll(messages);
        if (consumer != null) {
            wait.selector = consumer.selector();
            wait.passTo(consumer);
        }
    }

    /** A blocking consumer takes over the wait of its session, or else one that has no worker. */
    void onOpened(Consumer consumer) {
        Wait own = waits.get(consumer.sessionFingerprint());
        if (own != null) {
            own.passTo(consumer);
        } else if (!hasWait(consumer)) {
            waits.values().stream()
                    .filter(wait -> wait.isVacantFor(consumer))
                    .findFirst()
                    .ifPresent(wait -> wait.passTo(consumer));
        }
    }

    void onDelayEnded(int lane, long sequence) {
        if (attributed.contains(lane, sequence)) {
            attributed.remove(lane, sequence, sequence);
            waits.values().forEach(wait -> wait.messages.remove(lane, sequence, sequence));
            waits.values().removeIf(wait -> wait.messages.isEmpty());
        }
    }

    /** Whether a blocking consumer waits while this many messages, one or more, are delayed. An only consumer does, unless its selector differs. */
    boolean holdsBack(Consumer consumer, int delayedCount) {
        return attributed.count() < delayedCount
                || hasWait(consumer)
                || waits.containsKey(consumer.sessionFingerprint())
                || (consumers.firstCurrent(other -> other != consumer) == null
                        && waits.values().stream().anyMatch(wait -> consumer.competesWith(wait.selector)));
    }

    private static boolean hasWait(Consumer consumer) {
        Wait wait = consumer.delayWait;
        return wait != null && wait.worker == consumer.owner && !wait.messages.isEmpty();
    }
}
