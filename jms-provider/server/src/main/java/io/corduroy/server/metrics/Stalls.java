package io.corduroy.server.metrics;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's delays above 10 ms, by the stage in which they occurred. Any thread; a shorter duration takes no lock.
 *
 * <p>A stage that a collection has interrupted counts as that collection. Partitions share threads and a disk, so
 * overlapping delays of one stage count once.
 */
public final class Stalls {

    private static final Logger LOG = LoggerFactory.getLogger(Stalls.class);
    private static final long THRESHOLD_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PERIOD_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long UNKNOWN = -1;

    private final Map<StallStage, Tally> tallies = new EnumMap<>(StallStage.class); // guarded by this
    private volatile LongSupplier pausedMs = () -> UNKNOWN;
    private volatile StallStage diskStage = StallStage.FSYNC;
    private int diskTasks; // guarded by this
    private volatile long recentMark = UNKNOWN;
    private volatile long markedNs;

    public Stalls() {
        for (StallStage stage : StallStage.values()) {
            tallies.put(stage, new Tally());
        }
    }

    /** Tells collections from other delays from now on. The first call loads the JVM's management classes. */
    public void watchCollections() {
        if (mark() == UNKNOWN) {
            GarbageCollectorMXBean[] collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(collector -> !collector.getName().endsWith("Cycles")) // these are concurrent
                    .toArray(GarbageCollectorMXBean[]::new);
            watchCollections(() -> {
                long sum = 0;
                for (GarbageCollectorMXBean collector : collectors) {
                    sum += collector.getCollectionTime();
                }
                return sum;
            });
        }
    }

    void watchCollections(LongSupplier totalPausesMs) {
        pausedMs = totalPausesMs;
    }

    /** Read this when a stage begins, for {@link #record}. */
    public long mark() {
        return pausedMs.getAsLong();
    }

    /** Like {@link #mark()}, which is too slow for every turn. A mark is reused for less time than a pause must last to count. */
    public long mark(long nowNs) {
        if (Math.abs(nowNs - markedNs) > THRESHOLD_NS / 4) {
            recentMark = mark();
            markedNs = nowNs;
        }
        return recentMark;
    }

    /** Counts a stage that has ended, if it was slow. */
    public void record(StallStage stage, long startNs, long endNs, long mark) {
        if (endNs - startNs > THRESHOLD_NS) {
            long pausedNs = mark == UNKNOWN ? 0 : TimeUnit.MILLISECONDS.toNanos(mark() - mark);
            add(2 * pausedNs >= endNs - startNs ? StallStage.COLLECTION : stage, startNs, endNs);
        }
    }

    private void add(StallStage stage, long startNs, long endNs) {
        synchronized (this) {
            tallies.computeIfAbsent(stage, first -> new Tally()).add(startNs, endNs);
        }
        LOG.debug("stall: stage={} ms={}", stage.key(), TimeUnit.NANOSECONDS.toMillis(endNs - startNs));
    }

    /** The stage that a slow fsync belongs to now. */
    public StallStage diskStage() {
        return diskStage;
    }

    /** A background thread begins work on the disk, or ends it with {@link StallStage#FSYNC}. The latest work names the stage. */
    public synchronized void setDiskStage(StallStage stage) {
        diskTasks = Math.max(0, diskTasks + (stage == StallStage.FSYNC ? -1 : 1));
        if (stage != StallStage.FSYNC || diskTasks == 0) {
            diskStage = stage;
        }
    }

    /** All stages, in their order. */
    public synchronized List<StallSnapshot> snapshot(long nowNs) {
        return tallies.entrySet().stream()
                .map(each -> each.getValue().snapshot(each.getKey(), nowNs))
                .toList();
    }

    private static final class Tally {
        private long count;
        private long totalNs;
        private long lastEndNs;
        private long periodStartNs;
        private long longestNs;
        private long longestBeforeNs;

        void add(long startNs, long endNs) {
            if (count == 0) {
                periodStartNs = endNs;
            }
            if (count == 0 || startNs - lastEndNs >= 0) {
                count++;
                lastEndNs = startNs;
            }
            long addedNs = Math.max(0, endNs - lastEndNs);
            totalNs += addedNs;
            lastEndNs += addedNs;
            age(endNs);
            longestNs = Math.max(longestNs, endNs - startNs);
        }

        private void age(long nowNs) {
            long periods = (nowNs - periodStartNs) / PERIOD_NS;
            if (periods > 0) {
                longestBeforeNs = periods == 1 ? longestNs : 0;
                longestNs = 0;
                periodStartNs += periods * PERIOD_NS;
            }
        }

        StallSnapshot snapshot(StallStage stage, long nowNs) {
            age(nowNs);
            return new StallSnapshot(
                    stage,
                    count,
                    TimeUnit.NANOSECONDS.toMillis(totalNs),
                    TimeUnit.NANOSECONDS.toMillis(Math.max(longestNs, longestBeforeNs)));
        }
    }
}
