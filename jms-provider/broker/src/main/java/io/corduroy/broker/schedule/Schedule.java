package io.corduroy.broker.schedule;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.Varints;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The delayed messages of one log, by due time and then in the order in which they were added.
 *
 * <p>New messages go to a sorted buffer. A full buffer becomes a run, whose pages leave the heap with the next
 * checkpoint. The next message is the earliest among the buffer and the heads of all runs, as in an external merge
 * sort. Where runs begin and end differs between replicas and never shows in a result.
 */
public final class Schedule {
    /** The due time when nothing is scheduled. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Heap that a message takes in the buffer. */
    private static final int BUFFERED_BYTES = 128;

    static final int MAX_PAGES_PER_RUN = 64;
    private static final int MAX_PAGE_SIZE = 512;

    private final int pageSize;
    private final int runSize;
    private final LaneMemory.Reader reader;
    final TreeSet<DelayedMessage> buffer = new TreeSet<>(DelayedMessage.DELIVERY_ORDER);
    final PriorityQueue<ScheduleRun> runs = new PriorityQueue<>(ScheduleRun.BY_HEAD);
    private final AddressIndex index;
    private final DroppedMessages dropped = new DroppedMessages(this);
    /** Built on first use. */
    private @Nullable TreeMap<Long, DelayedMessage> bufferByAddress;

    private long bufferBytes;
    private long unkeptBytes;
    private long nextOrdinal;
    long addedRuns;

    /**
     * An empty schedule.
     *
     * @param pageSize messages per page, kept within 1 to 512; a run has as many pages, 2 to 64
     * @param reader reads pages from checkpoints
     */
    public Schedule(int pageSize, LaneMemory.Reader reader) {
        this.pageSize = Math.max(1, Math.min(MAX_PAGE_SIZE, pageSize));
        this.runSize = this.pageSize * Math.max(2, Math.min(MAX_PAGES_PER_RUN, pageSize));
        this.reader = reader;
        this.index = new AddressIndex(runs, runSize);
    }

    /** The ordinal for the next message. */
    public long nextOrdinal() {
        return nextOrdinal;
    }

    /** Adds a message; its ordinal and address must be unique. */
    public void add(DelayedMessage message) {
        nextOrdinal = Math.max(nextOrdinal, message.ordinal() + 1);
        buffer.add(message);
        bufferBytes += bufferedBytes(message);
        if (bufferByAddress != null) {
            bufferByAddress.put(message.address(), message);
        }
        if (bufferBytes >= (long) runSize * BUFFERED_BYTES) {
            addRun(ScheduleRun.of(new ArrayList<>(buffer), pageSize, reader));
            buffer.clear();
            bufferByAddress = null;
            bufferBytes = 0;
        }
    }

    /** Client identifiers count, so that long ones cannot make a page exceed a checkpoint entry. */
    private static int bufferedBytes(DelayedMessage message) {
        DelayedMessage.Sender sender = message.sender();
        return BUFFERED_BYTES + (sender == null ? 0 : sender.clientId().length());
    }

    private void addRun(ScheduleRun run) {
        run.serial = addedRuns++;
        runs.add(run);
        unkeptBytes += run.unkeptBytes();
        index.invalidate(run);
    }

    /** When the first message is due; {@link #NEVER} if there is none. */
    public long nextDueMs() {
        return Math.min(
                buffer.isEmpty() ? NEVER : buffer.first().dueMs(),
                runs.isEmpty() ? NEVER : runs.element().head().dueMs());
    }

    public boolean isEmpty() {
        return buffer.isEmpty() && runs.isEmpty();
    }

    /** Removes the message that is due first; the schedule must not be empty. */
    public DelayedMessage removeFirst() {
        ScheduleRun run = runs.peek();
        if (run == null
                || (!buffer.isEmpty() && DelayedMessage.DELIVERY_ORDER.compare(buffer.first(), run.head()) < 0)) {
            DelayedMessage first = buffer.first();
            removeBuffered(first);
            return first;
        }
        DelayedMessage first = run.head();
        remove(run, run.headIndex());
        return first;
    }

    private void removeBuffered(DelayedMessage message) {
        buffer.remove(message);
        bufferBytes -= bufferedBytes(message);
        if (bufferByAddress != null) {
            bufferByAddress.remove(message.address());
        }
    }

    private void remove(ScheduleRun run, int at) {
        if (at == run.headIndex()) {
            runs.remove(run);
            run.remove(at);
            requeue(run);
        } else {
            run.remove(at);
        }
    }

    private void requeue(ScheduleRun run) {
        if (run.isEmpty()) {
            unkeptBytes -= run.unkeptBytes();
            index.invalidate(run);
        } else {
            runs.add(run);
        }
    }

    /** Removes the messages of some destinations and passes each on. {@code idBits} has a bit for each ID modulo 64. */
    public void removeAll(long idBits, IntPredicate ids, Consumer<DelayedMessage> removed) {
        removeFromBuffer(ids, removed);
        for (ScheduleRun run : new ArrayList<>(runs)) {
            if ((run.summary().destinations() & idBits) != 0) {
                removeFrom(run, ids, removed);
            }
        }
    }

    /** The messages that are being removed in slices. */
    public DroppedMessages dropped() {
        return dropped;
    }

    void removeFromBuffer(IntPredicate ids, Consumer<DelayedMessage> removed) {
        for (DelayedMessage each :
                buffer.stream().filter(it -> ids.test(it.destination())).toList()) {
            removeBuffered(each);
            removed.accept(each);
        }
    }

    void removeFrom(ScheduleRun run, IntPredicate ids, Consumer<DelayedMessage> removed) {
        if (runs.remove(run)) {
            run.forEach((message, at) -> {
                if (ids.test(message.destination())) {
                    run.remove(at);
                    removed.accept(message);
                }
            });
            requeue(run);
        }
    }

    /** Whether a destination has a message that passes a test. May read pages. */
    public boolean anyMatch(int destination, Predicate<DelayedMessage> test) {
        Predicate<DelayedMessage> wanted = message -> message.destination() == destination && test.test(message);
        boolean[] found = {buffer.stream().anyMatch(wanted)};
        for (ScheduleRun run : runs) {
            if (!found[0] && (run.summary().destinations() & (1L << destination)) != 0) {
                run.forEach((message, at) -> found[0] |= wanted.test(message));
            }
        }
        return found[0];
    }

    // By address

    private NavigableMap<Long, DelayedMessage> bufferByAddress() {
        if (bufferByAddress == null) {
            bufferByAddress = new TreeMap<>();
            for (DelayedMessage each : buffer) {
                bufferByAddress.put(each.address(), each);
            }
        }
        return bufferByAddress;
    }

    /** The message with the lowest address in a range; null if there is none. */
    public @Nullable DelayedMessage firstBetween(long fromAddress, long endAddress) {
        Map.Entry<Long, DelayedMessage> next = bufferByAddress().ceilingEntry(fromAddress);
        DelayedMessage buffered = next == null || next.getKey() >= endAddress ? null : next.getValue();
        AddressIndex.Found found = firstInRuns(fromAddress, buffered == null ? endAddress : buffered.address());
        return found == null ? buffered : found.message();
    }

    /** The next message to become due is found without the index, whose windows are costly to build. */
    private AddressIndex.@Nullable Found firstInRuns(long fromAddress, long endAddress) {
        ScheduleRun run = runs.peek();
        if (run == null || fromAddress >= endAddress) {
            return null;
        }
        return run.head().address() == fromAddress
                ? new AddressIndex.Found(run, run.headIndex(), run.head())
                : index.first(fromAddress, endAddress);
    }

    /**
     * Changes the address of a message; its place in the delivery order stays.
     *
     * @return the message with its old address
     * @throws IllegalStateException if there is none
     */
    public DelayedMessage relocate(long address, long position, int recordIndex) {
        DelayedMessage message = bufferByAddress().get(address);
        if (message != null) {
            removeBuffered(message);
        } else {
            AddressIndex.Found found = firstInRuns(address, address + 1);
            if (found == null) {
                throw new IllegalStateException("no delayed message at address " + address);
            }
            message = found.message();
            remove(found.run(), found.index());
        }
        add(message.at(position, recordIndex));
        return message;
    }

    /** Removes a destination's messages that have one due time and one of some addresses. Returns them in delivery order. */
    public List<DelayedMessage> removeAt(int destination, long dueMs, Collection<Long> addresses) {
        List<DelayedMessage> found = new ArrayList<>();
        TreeSet<Long> missing = new TreeSet<>();
        for (long address : addresses) {
            DelayedMessage buffered = bufferByAddress().get(address);
            if (buffered == null) {
                missing.add(address);
            } else if (buffered.destination() == destination && buffered.dueMs() == dueMs) {
                removeBuffered(buffered);
                found.add(buffered);
            }
        }
        for (ScheduleRun run : new ArrayList<>(runs)) {
            ScheduleRun.Summary summary = run.summary();
            Set<Long> wanted = missing.subSet(summary.lowestAddress(), summary.highestAddress() + 1);
            int at = wanted.isEmpty() ? summary.size() : run.indexAfter(dueMs, -1);
            for (; at < summary.size() && !wanted.isEmpty(); at = run.remainingFrom(at + 1)) {
                DelayedMessage message = run.at(at);
                if (message.dueMs() != dueMs) {
                    break;
                }
                if (wanted.remove(message.address()) && message.destination() == destination) {
                    remove(run, at);
                    found.add(message);
                }
            }
        }
        found.sort(DelayedMessage.DELIVERY_ORDER);
        return found;
    }

    /** Visits the positions of the records, run by run. */
    public void visitNeeds(Lane.NeedVisitor needs) {
        buffer.forEach(message -> needs.visit(message.position(), message.position(), 1));
        for (ScheduleRun run : runs) { // an address lies within its batch, and so in the same segment
            if (!needs.visit(run.summary().lowestAddress(), run.summary().highestAddress(), run.count())) {
                run.forEach((message, at) -> needs.visit(message.position(), message.position(), 1));
            }
        }
    }

    // Checkpoints

    /** A snapshot for the checkpoint thread. */
    public ScheduleImage image() {
        return new ScheduleImage(this, new ArrayList<>(runs), new ArrayList<>(buffer), pageSize, reader);
    }

    void onKept() {
        unkeptBytes = runs.stream().mapToLong(ScheduleRun::unkeptBytes).sum();
    }

    /** Restores an item that {@link ScheduleImage#writeTo} wrote. */
    public void restore(boolean onPage, ByteBuffer in) {
        if (onPage) {
            ScheduleRun run = ScheduleRun.read(in, reader);
            nextOrdinal = Math.max(nextOrdinal, run.summary().highestOrdinal() + 1);
            addRun(run);
            return;
        }
        int length = Varints.getInt(in);
        SchedulePage page = new SchedulePage(in.slice(in.position(), length));
        in.position(in.position() + length);
        for (int row = 0; row < page.count(); row++) {
            add(page.get(row, true));
        }
    }

    /** Heap taken by pages that no checkpoint stores yet. */
    public long unkeptBytes() {
        return unkeptBytes;
    }

    public int runCount() {
        return runs.size();
    }

    /** Reports the heap that each run takes. The buffer and the address index have a fixed maximum size. */
    public void forEachRunFootprint(LongConsumer bytes) {
        runs.forEach(run -> bytes.accept(run.residentBytes() + run.unkeptBytes()));
    }
}
