package io.corduroy.simulation.records;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Decides whether a committed record of one partition may be missing. */
final class Removals {

    /**
     * The circumstances in which a reader first skipped an offset.
     *
     * @param end the reader's end offset at that time
     * @param deletable DeleteRecords had been requested up to here
     */
    record Skip(String reader, long timeUs, long epoch, long end, long deletable) {}

    private static final class History {
        final TreeMap<Long, Write> byOffset = new TreeMap<>();
        /** No client has learned their offsets. */
        final Collection<Write> unplaced = new LinkedHashSet<>();
    }

    private final Judge judge;
    private final Cleanup cleanup;
    private final Map<String, History> keys = new HashMap<>();

    Removals(Judge judge, Cleanup cleanup) {
        this.judge = judge;
        this.cleanup = cleanup;
    }

    void onSent(Write write) {
        historyOf(write).unplaced.add(write);
    }

    void onPlaced(Write write) {
        historyOf(write).unplaced.remove(write);
        historyOf(write).byOffset.put(write.offset, write);
    }

    private History historyOf(Write write) {
        return keys.computeIfAbsent(write.key, any -> new History());
    }

    /** Whether DeleteRecords or retention may have removed it. */
    boolean mayBeTrimmed(Write write, Skip skip) {
        boolean retains = cleanup.retentionUs() != Cleanup.NEVER;
        return write.offset < skip.deletable || (retains && isOlder(write, skip, cleanup.retentionUs()));
    }

    /** The rule that the absence of a committed record breaks, by what is known now. */
    Optional<String> brokenRule(Write write, Skip skip) {
        if (mayBeTrimmed(write, skip)) {
            return Optional.empty();
        }
        if (!cleanup.compacts()) {
            return Optional.of(
                    write.unit.wasSeen() && write.unit.writes.size() > 1 ? "torn transaction" : "lost write");
        }
        if (!isOlder(write, skip, cleanup.lagUs())) {
            return Optional.of("compacted within the lag");
        }
        if (isSuperseded(write, skip)
                || (write.tombstone && write.offset + 1 < skip.end && isOlder(write, skip, cleanup.tombstoneUs()))) {
            return Optional.empty();
        }
        return Optional.of(write.tombstone ? "tombstone removed early" : "newest value lost");
    }

    private boolean isOlder(Write write, Skip skip, long ageUs) {
        long roundingUs = 1_000;
        return skip.timeUs - write.sentUs + judge.clockErrorUs() + roundingUs >= ageUs;
    }

    /** The newer record must have been readable, so one behind the stable offset does not count. */
    private boolean isSuperseded(Write write, Skip skip) {
        return hasLater(write, later -> later.unit.mayHaveCommittedBy(skip.timeUs) && later.offset < skip.end);
    }

    /**
     * At the end of a run: whether the record that replaced a missing one exists. One whose outcome is unknown has never
     * been read, which only a tombstone or a trimmed record can explain.
     */
    boolean hasSuccessor(Write write, long start) {
        return write.tombstone
                || hasLater(
                        write,
                        later -> later.unit.isCommitted()
                                || (later.unit.mayHaveCommittedBy(Long.MAX_VALUE - 1)
                                        && (later.tombstone || Math.max(later.offset, write.offset) < start)));
    }

    /** Whether a committed record with the same key lies between a record and an offset. */
    boolean isOutdatedBelow(Write write, long end) {
        return hasLater(
                write, later -> later.unit.isCommitted() && later.offset != Write.UNKNOWN && later.offset < end);
    }

    private boolean hasLater(Write write, Predicate<Write> which) {
        History history = historyOf(write);
        for (Write later : history.byOffset.tailMap(write.offset, false).values()) {
            if (which.test(later)) {
                return true;
            }
        }
        return history.unplaced.stream().anyMatch(which);
    }

    /** Whether compaction must remove a record sooner or later. The last one before the end stays. */
    boolean isDue(Write write, long end) {
        return cleanup.compacts()
                && ((write.tombstone && write.offset + 1 < end && cleanup.tombstoneUs() != Cleanup.NEVER)
                        || isOutdatedBelow(write, Long.MAX_VALUE));
    }
}
