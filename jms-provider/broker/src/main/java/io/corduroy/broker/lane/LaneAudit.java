package io.corduroy.broker.lane;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Compares the values that a lane stores twice, and makes them agree. An entry's reference count, the subscriptions'
 * marks and their pending counts all say who needs it. Where they differ, the entry becomes pending for every
 * subscription that may need it.
 *
 * <p>Creating an audit reads all pages of the lane without keeping them, and changes nothing.
 */
public final class LaneAudit {
    private final Lane lane;
    private final List<LaneProgress> subscriptions;
    private final long[] marked;
    private final List<Long> wrongChunks = new ArrayList<>();
    private final RetainedTotals retained = new RetainedTotals();
    private final LaneBytes bytesOfEntries;
    private long live;
    private long wrongEntries;
    private long wrongPages;

    /** Learns what a repair changes. */
    public interface Changes {
        /** An entry is pending again for at least one subscription. */
        void onRestored(long sequence, long position, int recordIndex);

        /** An entry is gone, because both the marks and the counts of all subscriptions say that none needs it. */
        void onReleased(long sequence, long position, int recordIndex);
    }

    public LaneAudit(Lane lane, List<LaneProgress> subscriptions) {
        this.lane = lane;
        this.subscriptions = subscriptions;
        marked = new long[subscriptions.size()];
        bytesOfEntries = new LaneBytes(lane, ByteCounting.ALL);
        lane.chunks.forEach(each -> count(each, lane.chunks.peek(each)));
    }

    /** Whether the totals and the chunks in memory agree. It reads no page. */
    public static boolean isPlausible(Lane lane, List<LaneProgress> subscriptions) {
        long sum = 0;
        boolean[] agrees = {true};
        for (LaneProgress each : subscriptions) {
            sum += each.pendingCount();
            agrees[0] &= each.pendingCount() <= lane.waitingCount();
        }
        lane.chunks.forEach(
                each -> agrees[0] &= !(each instanceof LaneChunk chunk) || agrees(lane, chunk, subscriptions));
        return agrees[0] && lane.waitingCount() <= sum;
    }

    static boolean agrees(Lane lane, LaneChunk chunk, List<LaneProgress> subscriptions) {
        return new PendingCounts(lane, chunk, subscriptions).mismatches().isEmpty();
    }

    private void count(ChunkSummary summary, LaneChunk chunk) {
        PendingCounts counts = new PendingCounts(lane, chunk, subscriptions);
        for (int i = 0; i < marked.length; i++) {
            marked[i] += counts.bySubscription[i];
        }
        int mismatches = counts.mismatches().cardinality();
        boolean isWrongPage = !summary.describes(chunk);
        wrongEntries += mismatches;
        wrongPages += isWrongPage ? 1 : 0;
        if (mismatches > 0 || isWrongPage) {
            wrongChunks.add(chunk.firstSequence);
        }
        live += chunk.live;
        LaneBytes bytes = lane.bytes();
        if (bytes != null && bytes.countsAll() && chunk.firstSequence < bytes.end()) {
            bytesOfEntries.addUp(chunk, 0, chunk.ceilingIndex(bytes.end()), subscriptions);
        }
        for (int i = chunk.ceilingIndex(lane.retainedFrom()); i < chunk.count; i++) {
            if (chunk.references(i) > 0) {
                retained.onAppended(chunk.lengthBytes(i), chunk.references(i) - 1, 1);
            }
        }
    }

    /** How many entries the marks show as pending for the subscription at an index of the list. */
    public long markedCount(int subscription) {
        return marked[subscription];
    }

    /** How many entries have another reference count than the marks account for. */
    public long wrongEntryCount() {
        return wrongEntries;
    }

    /** How many pages have other entries than their summaries say. */
    public long wrongPageCount() {
        return wrongPages;
    }

    /** Whether the totals of retention are those of the entries. */
    public boolean hasRightTotals() {
        return retained.retainedCount == lane.retainedCount()
                && retained.retainedBytes == lane.retainedBytes()
                && retained.unmeasuredCount == lane.unmeasuredCount();
    }

    /** Whether the totals for {@code max-bytes} are those of the entries. */
    public boolean hasRightBytes() {
        LaneBytes bytes = lane.bytes();
        return bytes == null || !bytes.countsAll() || bytes.agreesWith(bytesOfEntries, subscriptions);
    }

    /** Makes all values agree. The lane must not have changed since the audit. */
    public void repair(Changes changes) {
        lane.restoreLiveCount(live);
        lane.restoreRetained(retained.retainedCount, retained.retainedBytes, retained.unmeasuredCount);
        List<LaneProgress> lacking = new ArrayList<>();
        for (int i = 0; i < marked.length; i++) {
            LaneProgress each = subscriptions.get(i);
            if (marked[i] < each.pendingCount()) {
                lacking.add(each);
            }
            each.restorePendingCount(marked[i]);
        }
        for (long firstSequence : wrongChunks) {
            LaneChunk chunk = lane.chunkWith(firstSequence);
            if (chunk != null) {
                repair(chunk, lacking, changes);
            }
        }
        LaneBytes bytes = lane.bytes();
        if (bytes != null) {
            bytes.restart();
        }
    }

    /**
     * No value says which of the lacking subscriptions a surplus reference belongs to, so all of them get the entry.
     */
    private void repair(LaneChunk chunk, List<LaneProgress> lacking, Changes changes) {
        chunk.onChange();
        PendingCounts before = new PendingCounts(lane, chunk, subscriptions);
        BitSet surplus = new BitSet();
        before.mismatches().stream().filter(i -> before.surplus(i) > 0).forEach(surplus::set);
        BitSet restored = new BitSet();
        for (LaneProgress each : lacking) {
            BitSet hidden = each.markedIn(chunk, true);
            hidden.and(surplus);
            hidden.stream().forEach(i -> each.restorePending(chunk, i));
            restored.or(hidden);
        }
        restored.stream()
                .forEach(i -> changes.onRestored(chunk.sequenceAt(i), chunk.position(i), chunk.recordIndex(i)));
        PendingCounts after = new PendingCounts(lane, chunk, subscriptions);
        after.mismatches().stream().forEach(i -> {
            long sequence = chunk.sequenceAt(i);
            while (after.surplus(i) < 0) {
                lane.addReference(sequence);
            }
            while (after.surplus(i) > 0) {
                if (lane.release(sequence) != Lane.NONE) {
                    changes.onReleased(sequence, chunk.position(i), chunk.recordIndex(i));
                }
            }
        });
    }
}
