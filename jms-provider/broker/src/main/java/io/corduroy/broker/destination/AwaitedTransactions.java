package io.corduroy.broker.destination;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Waits a limited time for the transactions that have sent to some topics so far. Later ones cannot prolong the wait. */
final class AwaitedTransactions {
    /** Beyond the grace period, after which the transaction of a lost client is rolled back. */
    private static final int EXTRA_WAIT_MS = 5_000;

    private final PartitionState state;
    private final long maxWaitMs;
    private final Map<Long, Awaited> open = new TreeMap<>();

    private record Awaited(Set<Destination> topics, long untilMs) {}

    AwaitedTransactions(PartitionState state, long graceMs) {
        this.state = state;
        this.maxWaitMs = graceMs + EXTRA_WAIT_MS;
    }

    void add(Predicate<Destination> topics, long nowMs) {
        state.uncommittedSendsTo(topics)
                .forEach((transaction, sentTo) -> open.computeIfAbsent(
                                transaction, any -> new Awaited(new LinkedHashSet<>(), nowMs + maxWaitMs))
                        .topics()
                        .addAll(sentTo));
    }

    /** Stops waiting for the transactions that are decided or overdue, and returns the topics of the overdue ones. */
    Set<Destination> takeOverdue(long nowMs) {
        open.keySet().removeIf(transaction -> !state.isUndecided(transaction));
        Set<Destination> overdue = new LinkedHashSet<>();
        open.values().stream().filter(each -> each.untilMs() <= nowMs).forEach(each -> overdue.addAll(each.topics()));
        open.values().removeIf(each -> each.untilMs() <= nowMs);
        return overdue;
    }

    boolean isEmpty() {
        return open.isEmpty();
    }
}
