package io.corduroy.server.partition;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.DestinationCounters;
import io.corduroy.protocol.DestinationName;
import io.corduroy.server.metrics.MessageRates;
import io.corduroy.server.metrics.TrafficCounts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Monotonic message counters and their rates. The engine's counters restart with each leadership and vanish with their destination, so
 * these add up the increases between samples. Only a leader counts, which makes the sum over all nodes correct.
 */
final class TrafficCounters {
    private Map<DestinationName, Counter> byName = new HashMap<>();
    private final Counter total = new Counter();
    private TrafficCounts others = TrafficCounts.NONE;

    private long sampledMs;

    /** The time between the last two samples; 0 after the first. */
    private long intervalMs;

    private static final class Counter {
        @Nullable
        DestinationCounters source;

        boolean led;
        TrafficCounts read = TrafficCounts.NONE;
        TrafficCounts value = TrafficCounts.NONE;

        /** What the replica has applied since the previous sample, and what of that it counts as a leader. */
        TrafficCounts applied = TrafficCounts.NONE;

        TrafficCounts increase = TrafficCounts.NONE;

        /** Also picks up the last increase of a source that was replaced. */
        void advance(@Nullable DestinationCounters current, boolean leading) {
            TrafficCounts now = countsOf(current);
            applied = now.minus(read);
            increase = led ? countsOf(source).minus(read) : TrafficCounts.NONE;
            if (leading && (!led || current != source)) {
                increase = increase.plus(now);
            }
            read = now;
            source = current;
            led = leading;
            value = value.plus(increase);
        }
    }

    void sample(PartitionState state, boolean leading, long nowMs) {
        intervalMs = sampledMs == 0 ? 0 : nowMs - sampledMs;
        sampledMs = nowMs;
        Map<DestinationName, Counter> before = byName;
        byName = new HashMap<>();
        state.destinations().forEach(destination -> {
            Counter counter = before.remove(destination.name());
            if (counter == null && !countsOf(destination.traffic()).equals(TrafficCounts.NONE)) {
                counter = new Counter();
            }
            if (counter != null) {
                counter.advance(destination.traffic(), leading);
                byName.put(destination.name(), counter);
            }
        });
        if (!leading) {
            before.forEach(this::keepCounted);
        }
        total.advance(state.traffic(), leading);
    }

    /** A follower that replays its log does not know all destinations yet. */
    private void keepCounted(DestinationName missing, Counter counter) {
        counter.advance(null, false);
        if (!counter.value.equals(TrafficCounts.NONE)) {
            byName.put(missing, counter);
        }
    }

    /** Adds to the others what the listed destinations do not account for. Call it once per sample. */
    void countOthers(List<Destination> listed) {
        others = others.plus(total.increase);
        for (Destination destination : listed) {
            Counter counter = byName.get(destination.name());
            others = counter == null ? others : others.minus(counter.increase);
        }
    }

    /** The rates between the last two samples, which followers report too. */
    MessageRates ratesOf(Destination destination) {
        Counter counter = byName.get(destination.name());
        return counter == null || intervalMs <= 0
                ? MessageRates.NONE
                : new MessageRates(perSecond(counter.applied.sent()), perSecond(counter.applied.acknowledged()));
    }

    private double perSecond(long count) {
        return Math.max(0, count) * 1_000.0 / intervalMs; // a new leader counts from 0
    }

    TrafficCounts of(Destination destination) {
        Counter counter = byName.get(destination.name());
        return counter == null ? TrafficCounts.NONE : counter.value;
    }

    TrafficCounts total() {
        return total.value;
    }

    TrafficCounts others() {
        return others;
    }

    static TrafficCounts countsOf(@Nullable DestinationCounters traffic) {
        return traffic == null
                ? TrafficCounts.NONE
                : new TrafficCounts(
                        traffic.sent(),
                        traffic.acknowledged(),
                        traffic.redelivered(),
                        traffic.expired(),
                        traffic.deadLettered(),
                        traffic.dropped(),
                        traffic.compacted());
    }
}
