package io.corduroy.broker.state.checkpoint;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneImage;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.CheckpointState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Writes the lanes of a snapshot, the bulk of a state with a backlog; {@link ItemType} describes the items. */
public final class LaneWriter extends ItemWriter implements LaneImage.Items {

    private final CheckpointState.Sink sink;
    private ByteBuffer scratch = ByteBuffer.allocate(0);

    /** A frozen lane and its durable subscriptions. */
    public record FrozenLane(int destination, int number, Lane lane, List<FrozenProgress> durable) {}

    /** A subscription's progress in a frozen lane. */
    public record FrozenProgress(int subscription, LaneProgress progress) {}

    /** A lane whose full chunks are paged, and its durable subscriptions. */
    public record PagedLane(
            int destination, int number, LaneImage image, List<PagedProgress> durable, boolean withBytes) {}

    /** A subscription's progress in a paged lane. */
    public record PagedProgress(
            int subscription,
            long startSequence,
            long dispatchMark,
            long redeliveredBelow,
            long pendingCount,
            long pendingBytes) {
        public static PagedProgress of(int subscription, LaneProgress progress) {
            return new PagedProgress(
                    subscription,
                    progress.startSequence(),
                    progress.dispatchMark(),
                    progress.redeliveredBelow(),
                    progress.pendingCount(),
                    progress.pendingBytes());
        }
    }

    LaneWriter(CheckpointState.Sink sink, int version, Tuning tuning) {
        super(version, tuning);
        this.sink = sink;
    }

    void write(PagedLane paged, Set<Long> emptied) throws IOException {
        LaneImage image = paged.image;
        item(ItemType.LANE, paged.destination, paged.number);
        boolean retains = image.retainedFrom() != Lane.NEVER;
        if (retains) {
            item(ItemType.RETAINED_FROM, image.retainedFrom());
        }
        image.writeTo(sink, this, emptied);
        if (retains) {
            item(ItemType.RETAINED_COUNTS, image.retainedCount(), image.retainedBytes(), image.unmeasuredCount());
        }
        item(ItemType.LANE_END, image.nextSequence());
        if (paged.withBytes) {
            item(ItemType.LANE_BYTES, image.countedEnd(), image.waitingBytes());
        }
        for (PagedProgress each : paged.durable) {
            item(
                    ItemType.PAGED_PROGRESS,
                    each.subscription,
                    paged.number,
                    each.startSequence,
                    each.dispatchMark,
                    each.redeliveredBelow,
                    each.pendingCount);
            if (paged.withBytes && each.pendingBytes > 0) {
                item(ItemType.PENDING_BYTES, each.subscription, each.pendingBytes);
            }
        }
        write(takeFullEntries(), sink);
    }

    @Override
    public ByteBuffer begin(boolean onPage, int atMostBytes) {
        begin(onPage ? ItemType.PAGE : ItemType.CHUNK, atMostBytes);
        return out;
    }

    @Override
    public ByteBuffer scratch(int bytes) {
        scratch = scratch.capacity() < bytes ? ByteBuffer.allocate(bytes) : scratch.clear();
        return scratch;
    }

    void write(FrozenLane frozen) throws IOException {
        List<FrozenProgress> durable = frozen.durable;
        item(ItemType.LANE, frozen.destination, frozen.number);
        if (frozen.lane.retainedFrom() != Lane.NEVER) {
            item(ItemType.RETAINED_FROM, frozen.lane.retainedFrom());
        }
        entriesOf(frozen.lane, durable);
        retainedOf(frozen.lane);
        item(ItemType.LANE_END, frozen.lane.nextSequence());
        for (FrozenProgress each : durable) {
            progress(each, frozen, durable);
        }
        write(takeFullEntries(), sink);
    }

    void end() throws IOException {
        write(takeEntries(), sink);
    }

    /**
     * Walks over the entries that a durable subscription needs, or that are retained. It remembers each subscription's next
     * entry: searching again for one that is far ahead would make the walk quadratic.
     */
    private static final class NeededEntries {
        private final Lane lane;
        private final List<FrozenProgress> durable;
        private final long[] pending;
        private final long firstRetained;

        NeededEntries(Lane lane, List<FrozenProgress> durable) {
            this.lane = lane;
            this.durable = durable;
            firstRetained = lane.nextRetained(0);
            pending = durable.stream()
                    .mapToLong(each -> each.progress.nextPending(0))
                    .toArray();
        }

        /** The first one at or after a sequence, or −1. The argument must not decrease between calls. */
        long next(long from) {
            if (from >= lane.retainedFrom()) {
                return lane.nextRetained(from);
            }
            long lowest = firstRetained;
            for (int i = 0; i < pending.length; i++) {
                if (pending[i] >= 0 && pending[i] < from) {
                    pending[i] = durable.get(i).progress.nextPending(from);
                }
                if (pending[i] >= 0 && (lowest < 0 || pending[i] < lowest)) {
                    lowest = pending[i];
                }
            }
            return lowest;
        }
    }

    private void entriesOf(Lane lane, List<FrozenProgress> durable) throws IOException {
        long end = lane.retainedFrom();
        NeededEntries entries = new NeededEntries(lane, durable);
        long sequence = entries.next(0);
        if (sequence < 0 || sequence >= end) {
            return;
        }
        long[] sequences = new long[elementsPerItem()];
        while (sequence >= 0 && sequence < end) {
            int count = 0;
            while (sequence >= 0 && sequence < end && count < elementsPerItem()) {
                sequences[count++] = sequence;
                sequence = entries.next(sequence + 1);
            }
            entriesItem(lane, sequences, count);
            write(takeFullEntries(), sink);
        }
    }

    private void entriesItem(Lane lane, long[] sequences, int count) {
        begin(ItemType.ENTRIES, 4 * Varints.MAX_BYTES * count);
        Varints.put(out, count);
        long lastSequence = 0;
        long lastPosition = 0;
        for (int i = 0; i < count; i++) {
            long expiration = lane.expirationOf(sequences[i]);
            long position = lane.positionOf(sequences[i]);
            int moveReason = lane.moveReasonOf(sequences[i]);
            Varints.put(
                    out,
                    4 * (sequences[i] - lastSequence)
                            + (expiration == 0 ? 0 : ItemType.HAS_EXPIRATION)
                            + (moveReason == 0 ? 0 : ItemType.WAS_MOVED));
            Varints.putZigzag(out, position - lastPosition);
            Varints.put(out, lane.recordIndexOf(sequences[i]));
            if (expiration != 0) {
                Varints.putZigzag(out, expiration);
            }
            if (moveReason != 0) {
                Varints.put(out, moveReason);
            }
            lastSequence = sequences[i];
            lastPosition = position;
        }
    }

    private void retainedOf(Lane lane) throws IOException {
        long first = lane.nextRetained(0);
        while (first >= 0) {
            int count = 1;
            while (count < elementsPerItem() && lane.isRetained(first + count)) {
                count++;
            }
            retainedItem(lane, first, count);
            write(takeFullEntries(), sink);
            first = lane.nextRetained(first + count);
        }
    }

    private void retainedItem(Lane lane, long first, int count) {
        begin(ItemType.RETAINED, 5 * Varints.MAX_BYTES * count);
        Varints.put(out, first);
        Varints.put(out, count);
        long lastPosition = 0;
        long lastSecond = 0;
        for (long sequence = first; sequence < first + count; sequence++) {
            long expiration = lane.expirationOf(sequence);
            long position = lane.positionOf(sequence);
            long second = lane.cameMs(sequence) / 1_000;
            Varints.putZigzag(out, position - lastPosition);
            int moveReason = lane.moveReasonOf(sequence);
            Varints.put(
                    out,
                    4L * lane.recordIndexOf(sequence)
                            + (expiration == 0 ? 0 : ItemType.HAS_EXPIRATION)
                            + (moveReason == 0 ? 0 : ItemType.WAS_MOVED));
            if (expiration != 0) {
                Varints.putZigzag(out, expiration);
            }
            if (moveReason != 0) {
                Varints.put(out, moveReason);
            }
            Varints.put(out, lane.lengthOf(sequence));
            Varints.putZigzag(out, second - lastSecond);
            lastPosition = position;
            lastSecond = second;
        }
    }

    private void progress(FrozenProgress of, FrozenLane frozen, List<FrozenProgress> durable) {
        LaneProgress progress = of.progress;
        boolean isAllNeeded = durable.size() == 1 && !frozen.lane.hasRetained();
        List<Long> runs = isAllNeeded ? List.of() : runsOf(frozen.lane, progress, durable);
        begin(ItemType.PROGRESS, Varints.MAX_BYTES * runs.size());
        Varints.put(out, of.subscription);
        Varints.put(out, frozen.number);
        Varints.put(out, progress.startSequence());
        Varints.put(out, progress.dispatchMark());
        Varints.put(out, progress.redeliveredBelow());
        Varints.put(out, runs.size());
        for (long run : runs) {
            Varints.put(out, run);
        }
    }

    /** Alternating run lengths of pending and acknowledged entries, among those that the checkpoint holds. */
    private static List<Long> runsOf(Lane lane, LaneProgress progress, List<FrozenProgress> durable) {
        List<Long> runs = new ArrayList<>();
        boolean needed = true;
        long length = 0;
        NeededEntries entries = new NeededEntries(lane, durable);
        for (long s = entries.next(0); s >= 0; s = entries.next(s + 1)) {
            if (progress.isPending(s) != needed) {
                runs.add(length);
                length = 0;
                needed = !needed;
            }
            length++;
        }
        runs.add(length);
        return runs;
    }
}
