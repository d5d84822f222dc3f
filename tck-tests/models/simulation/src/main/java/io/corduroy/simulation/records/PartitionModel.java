package io.corduroy.simulation.records;

import io.corduroy.simulation.records.Removals.Skip;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One stream partition: which record each offset names, and which offsets readers have skipped. As in Kafka, a deposed
 * leader may return an older state, so a response is compared with earlier ones only if its epoch is not lower.
 */
public final class PartitionModel {

    private static final long NO_EPOCH = Long.MAX_VALUE;

    /** What clients knew when a request was sent. */
    public record Known(long timeUs, long epoch, long start, long stable, long end) {}

    /** The responses to reading a partition from its start to its end. */
    public record Scan(long beginUs, List<Fetch> fetches) {

        Fetch last() {
            return fetches.get(fetches.size() - 1);
        }

        List<Write> writes() {
            return fetches.stream()
                    .flatMap(fetch -> fetch.entries().stream())
                    .map(Fetch.Entry::write)
                    .toList();
        }
    }

    private static final class Slot {
        @Nullable
        Write write;

        @Nullable
        Skip skip;
    }

    final List<Write> writes = new ArrayList<>();
    private final Judge judge;
    private final String name;
    private final Cleanup cleanup;
    private final Removals removals;
    private final List<Slot> slots = new ArrayList<>();
    /** By key, the newest committed tombstone that a reader has skipped. */
    private final Map<String, Write> vanishedTombstones = new HashMap<>();

    private long epoch;
    private long start;
    private long stable;
    private long end;
    private long deletable;

    public PartitionModel(Judge judge, String name, Cleanup cleanup) {
        this.judge = judge;
        this.name = name;
        this.cleanup = cleanup;
        removals = new Removals(judge, cleanup);
    }

    public Known known() {
        return new Known(judge.nowUs(), epoch, start, stable, end);
    }

    long knownEnd() {
        return end;
    }

    void onSent(Write write) {
        writes.add(write);
        removals.onSent(write);
    }

    /** A Produce response has reported the offset. */
    public void onStored(Write write, long offset, long leaderEpoch) {
        place(write, offset);
        epoch = Math.max(epoch, leaderEpoch);
        end = Math.max(end, offset + 1);
    }

    public void onDeletionRequested(long before) {
        deletable = Math.max(deletable, before);
    }

    /** DeleteRecords has reported the new start offset. Only an open transaction may keep it below the requested one. */
    public void onDeleted(Known before, long requested, long newStart, long leaderEpoch) {
        if (leaderEpoch >= before.epoch && newStart < Math.min(requested, before.stable)) {
            judge.violated("records not deleted: " + name + " starts at " + newStart + ", not " + requested);
        }
        epoch = Math.max(epoch, leaderEpoch);
        start = Math.max(start, newStart);
    }

    public void onFetched(String reader, Known before, Fetch fetch) {
        boolean current = fetch.epoch() >= before.epoch;
        if (current) {
            requireNoRegression("start", before.start, fetch.start());
            requireNoRegression(
                    fetch.committed() ? "stable" : "end", fetch.committed() ? before.stable : before.end, fetch.end());
        }
        if (fetch.start() > fetch.end() || (fetch.next() > fetch.from() && fetch.next() > fetch.end())) {
            judge.violated("offsets out of order: " + name + " starts at " + fetch.start() + ", ends at " + fetch.end()
                    + " and is read up to " + fetch.next());
            return;
        }
        Skip skip = skip(reader, fetch.epoch(), fetch.end());
        long position = fetch.from();
        for (Fetch.Entry entry : fetch.entries()) {
            if (entry.offset() < position || entry.offset() >= fetch.next()) {
                judge.violated("non-monotonic read: " + reader + " gets " + name + "@" + entry.offset()
                        + " when it expects " + position + " to " + fetch.next());
                return;
            }
            onSkipped(position, entry.offset(), skip);
            onReturned(reader, entry, fetch.committed());
            requireNotGone(entry.write(), before, fetch.epoch());
            position = entry.offset() + 1;
        }
        onSkipped(position, fetch.next(), skip);
        epoch = Math.max(epoch, fetch.epoch());
        start = Math.max(start, fetch.start());
        stable = Math.max(stable, fetch.committed() ? fetch.end() : 0);
        end = Math.max(end, fetch.end());
    }

    /** A JMS consumer, which has had everything below {@code position}, gets its next record. */
    void onDelivered(String consumer, long position, Fetch.Entry entry) {
        onSkipped(position, entry.offset(), skip(consumer, NO_EPOCH, Long.MAX_VALUE));
        onReturned(consumer, entry, true);
    }

    private Skip skip(String reader, long leaderEpoch, long readableEnd) {
        return new Skip(reader, judge.nowUs(), leaderEpoch, readableEnd, deletable);
    }

    private void requireNoRegression(String which, long earlier, long now) {
        if (now < earlier) {
            judge.violated(which + " offset went back: " + name + " from " + earlier + " to " + now);
        }
    }

    private void onReturned(String reader, Fetch.Entry entry, boolean committed) {
        place(entry.write(), entry.offset());
        if (committed) {
            entry.write().unit.onSeen(entry.write(), reader);
        } else if (entry.write().unit.isOpen()) {
            judge.count("undecided records read uncommitted");
        }
    }

    @SuppressWarnings("ReferenceEquality") // there is one model per partition
    private void place(Write write, long offset) {
        if (write.offset == offset && offset >= 0 && write.partition == this) {
            return;
        }
        String found = write + " is at " + name + "@" + offset;
        if (write.partition != this || offset < write.lowestOffset || offset > write.lowestOffset + 1_000_000) {
            judge.violated("wrong offset: " + found + ", but was sent when the end was " + write.lowestOffset);
        } else if (write.offset != Write.UNKNOWN) {
            judge.violated("duplicate: " + found + " too");
        } else if (slot(offset).write != null) {
            judge.violated("inconsistent offsets: " + found + ", as is " + slot(offset).write);
        } else if (write.isRejected()) {
            judge.violated("rejected write is stored: " + found);
        } else {
            slot(offset).write = write;
            write.offset = offset;
            removals.onPlaced(write);
        }
    }

    private Slot slot(long offset) {
        while (slots.size() <= offset) {
            slots.add(new Slot());
        }
        return slots.get((int) offset);
    }

    private void onSkipped(long from, long to, Skip skip) {
        for (long offset = from; offset < to; offset++) {
            Slot slot = slot(offset);
            if (slot.skip == null) {
                slot.skip = skip;
                if (slot.write != null) {
                    onFirstSkipped(slot.write, skip);
                }
            }
        }
    }

    private void onFirstSkipped(Write write, Skip skip) {
        if (!write.unit.isCommitted()) {
            judge.count("uncommitted records skipped");
        } else if (removals.mayBeTrimmed(write, skip)) {
            judge.count("records trimmed");
        } else {
            requireCause(write, skip);
            judge.count(write.tombstone ? "tombstones removed" : "values compacted");
            if (write.tombstone) {
                vanishedTombstones.merge(write.key, write, (a, b) -> a.offset > b.offset ? a : b);
            }
        }
    }

    private void requireCause(Write write, Skip skip) {
        removals.brokenRule(write, skip)
                .ifPresent(rule -> judge.violated(rule + ": " + skip.reader() + " skipped " + write));
    }

    private void requireNotGone(Write write, Known before, long leaderEpoch) {
        Write tombstone = vanishedTombstones.get(write.key);
        if (tombstone != null && tombstone.offset > write.offset && wasGone(tombstone, before, leaderEpoch)) {
            judge.violated("deleted key returns: " + write + " outlives " + tombstone);
        } else if (wasGone(write, before, leaderEpoch)) {
            judge.violated("skipped record returns: " + write);
        }
    }

    private boolean wasGone(Write write, Known before, long leaderEpoch) {
        Skip skip = write.offset == Write.UNKNOWN ? null : slot(write.offset).skip;
        return skip != null && skip.timeUs() < before.timeUs && skip.epoch() <= leaderEpoch;
    }

    /** A committed scan that takes less than {@code delete.retention.ms} ends with the final state of each key. */
    public void onScanned(Scan scan) {
        Fetch last = scan.last();
        long durationUs = judge.nowUs() - scan.beginUs + judge.clockErrorUs();
        if (cleanup.retentionUs() != Cleanup.NEVER
                || deletable > 0
                || durationUs >= cleanup.tombstoneUs()
                || scan.fetches.get(0).epoch() != last.epoch()) {
            return;
        }
        Map<String, Write> table = new LinkedHashMap<>();
        scan.writes().forEach(write -> table.put(write.key, write));
        for (Write write : table.values()) {
            if (!write.tombstone && removals.isOutdatedBelow(write, last.next())) {
                judge.violated("deleted key returns: a scan up to " + last.next() + " ends with " + write);
            }
        }
        judge.count("scans judged");
    }

    /** What a committed scan after the last write shows to be unfinished. */
    public Optional<String> unfinished(Scan scan) {
        if (scan.last().next() < end) {
            return Optional.of("stuck stable offset: " + name + " is readable up to "
                    + scan.last().next() + " and ends at " + end + "; next is "
                    + slot(scan.last().next()).write);
        }
        List<Write> overdue = scan.writes().stream()
                .filter(write -> removals.isDue(write, end))
                .toList();
        return overdue.stream()
                .findFirst()
                .map(first -> "compaction makes no progress: " + overdue.size() + " records from " + first);
    }

    /** Judges every skipped record again, now that all outcomes that will ever be known are known. */
    void judgeFinally() {
        for (Write write : writes) {
            if (!write.unit.isCommitted()) {
                continue;
            }
            Skip skip = write.offset == Write.UNKNOWN ? null : slot(write.offset).skip;
            if (write.offset == Write.UNKNOWN && cleanup.equals(Cleanup.NONE) && deletable == 0) {
                judge.violated("unseen write: " + write);
            } else if (skip != null && !removals.mayBeTrimmed(write, skip)) {
                requireCause(write, skip);
                if (!removals.hasSuccessor(write, start)) {
                    judge.violated("newest value lost: nothing committed has replaced " + write);
                }
            }
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
