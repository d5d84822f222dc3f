package io.corduroy.broker.group;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.tuning.Threshold;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Visits all groups in slices, and removes the offsets of deleted streams, expired offsets and unused groups. */
final class GroupSweep {
    /** Makes up for lost notices, and for commits that were under way when their stream was deleted. */
    private static final long ASK_INTERVAL_MS = 30_000;

    private static final long EXPIRY_INTERVAL_MS = 600_000;

    private static final int VISIT_BYTES = 128;

    private final GroupTable groups;
    private final DeletedTopics topics;
    private final Journal journal;
    private long nextAskMs;
    private long nextExpiryMs;
    private @Nullable Pass pass;

    /** A slice waits for the records of the one before it. */
    private boolean awaitsLog;

    /** A visit of all groups that has come as far as {@code after}. */
    private record Pass(Set<TopicRef> deleted, boolean asks, boolean expires, String after) {}

    GroupSweep(GroupTable groups, DeletedTopics topics, Journal journal) {
        this.groups = groups;
        this.topics = topics;
        this.journal = journal;
    }

    void onEpochStarted() {
        topics.onEpochStarted();
        nextExpiryMs = journal.nowMs() + EXPIRY_INTERVAL_MS;
    }

    void run() {
        topics.announce();
        if (!awaitsLog && (pass != null || topics.hasNews() || journal.nowMs() >= nextPassMs())) {
            pass = slice(pass != null ? pass : begin(journal.nowMs()));
            awaitsLog = true;
            journal.onceApplied(() -> awaitsLog = false);
        }
    }

    private Pass begin(long nowMs) {
        Pass next = new Pass(topics.takeNews(), nowMs >= nextAskMs, nowMs >= nextExpiryMs, "");
        nextAskMs = next.asks ? nowMs + ASK_INTERVAL_MS : nextAskMs;
        nextExpiryMs = next.expires ? nowMs + EXPIRY_INTERVAL_MS : nextExpiryMs;
        return next;
    }

    /** Returns the rest of the pass; null at its end. */
    private @Nullable Pass slice(Pass current) {
        Set<TopicRef> seen = new TreeSet<>();
        String last = current.after;
        long bytes = 0;
        ConsumerGroup group = groups.next(last);
        for (; group != null && bytes < journal.tuning().get(Threshold.GROUP_SWEEP_BYTES); group = groups.next(last)) {
            bytes += visit(group, current, seen);
            last = group.name;
        }
        if (current.asks) {
            topics.ask(seen);
        }
        return group == null ? null : new Pass(current.deleted, current.asks, current.expires, last);
    }

    /** Returns the work done. */
    private long visit(ConsumerGroup group, Pass current, Set<TopicRef> seen) {
        List<TopicRef> committed = group.committedTopics();
        seen.addAll(committed);
        // These records are as large as the offsets, and free no disk space. A later pass asks again.
        boolean removes = committed.stream().anyMatch(current.deleted::contains) && !journal.isReserveLow();
        long bytes = VISIT_BYTES * (1L + committed.size()) + (removes || current.expires ? group.bytes() : 0);
        if (removes) {
            group.removeOffsetsIf(offset -> current.deleted.contains(new TopicRef(offset.topic(), offset.topicId())));
        }
        if (current.expires) {
            group.expireOffsets();
        }
        if (current.expires && group.isUnused()) {
            groups.delete(group);
        } else if (removes || current.expires || current.asks) {
            groups.keep(group); // the charge also changes with the cluster level
        }
        return bytes;
    }

    private long nextPassMs() {
        return groups.isEmpty() ? Long.MAX_VALUE : Math.min(nextAskMs, nextExpiryMs);
    }

    long nextDueMs() {
        if (awaitsLog) {
            return Long.MAX_VALUE;
        }
        return pass != null || topics.hasNews() ? journal.nowMs() + 1 : nextPassMs();
    }
}
