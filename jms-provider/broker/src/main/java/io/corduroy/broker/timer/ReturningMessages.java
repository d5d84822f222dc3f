package io.corduroy.broker.timer;

import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The messages whose release, or the end of whose redelivery delay, is appended and not yet applied. */
final class ReturningMessages {
    // Looked up only, never iterated.
    private final Map<Subscription, Releases> bySubscription = new HashMap<>();

    /** Compared by identity, because releases can overlap. */
    private static final class Release {
        final List<LaneRange> ranges;

        Release(List<LaneRange> ranges) {
            this.ranges = ranges;
        }
    }

    private static final class Releases {
        final Set<Release> all = new LinkedHashSet<>();

        /** Built on demand: most releases are applied without a look-up. */
        @Nullable
        LaneRangeSet union;
    }

    /** Adds messages, and returns the action that removes them again. */
    Runnable add(Subscription subscription, List<LaneRange> ranges) {
        Releases releases = bySubscription.computeIfAbsent(subscription, missing -> new Releases());
        Release release = new Release(ranges);
        releases.all.add(release);
        if (releases.union != null) {
            releases.union.addAll(ranges);
        }
        return () -> {
            releases.all.remove(release);
            releases.union = null;
            if (releases.all.isEmpty()) {
                bySubscription.remove(subscription);
            }
        };
    }

    boolean contains(Subscription subscription, int lane, long sequence) {
        Releases releases = bySubscription.get(subscription);
        if (releases == null) {
            return false;
        }
        if (releases.union == null) {
            releases.union = unionOf(releases.all);
        }
        return releases.union.contains(lane, sequence);
    }

    private static LaneRangeSet unionOf(Set<Release> releases) {
        List<LaneRange> ranges = new ArrayList<>();
        releases.forEach(release -> ranges.addAll(release.ranges));
        ranges.sort(Comparator.comparingLong(LaneRange::firstSequence)); // the set is fast for ascending input
        LaneRangeSet union = new LaneRangeSet();
        union.addAll(ranges);
        return union;
    }
}
