package io.corduroy.replication;

import io.corduroy.log.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/**
 * What a replica has to know of its log without reading it: where each epoch began, and who has replicas.
 *
 * <p>It is told of each batch, in order. A checkpoint keeps it, as of the position up to which batches are applied, as follows:
 *
 * <pre>
 *  1  0, which begins none of the entries that others keep there
 *  8  position up to which it is known           8  timestamp of the last batch, ms since 1970
 *  4  number of epochs n                       16·n  epoch, position where it began
 *  8  position behind the record of membership    .  the record
 * </pre>
 */
public final class LogHistory {
    private final Deque<Start> starts = new ArrayDeque<>();
    private final Deque<Change> changes = new ArrayDeque<>();
    private final long knownFrom;
    private long endPosition;
    private long lastTimestampMs;

    private record Start(long epoch, long position) {}

    /** @param nodes those of the membership, without their disks: somebody asks at each tick */
    private record Change(long endPosition, Membership membership, Membership nodes) {
        Change(long endPosition, Membership membership) {
            this(endPosition, membership, membership.withoutDisks());
        }
    }

    private LogHistory(long knownFrom) {
        this.knownFrom = knownFrom;
        this.endPosition = knownFrom;
    }

    /** The history of an empty log. */
    public static LogHistory begin(Membership membership) {
        LogHistory history = new LogHistory(0);
        history.changes.add(new Change(0, membership));
        return history;
    }

    /**
     * The history of a log that was written by a node alone, behind a checkpoint that keeps none: everything below is committed, and in which epochs is known of its end only.
     *
     * @param position which the checkpoint covers
     * @param epoch of the last batch below
     */
    public static LogHistory behind(long position, long epoch, Membership membership) {
        if (position == 0) {
            return begin(membership);
        }
        LogHistory history = new LogHistory(position);
        history.starts.add(new Start(epoch, position - 1)); // somewhere below
        history.changes.add(new Change(0, membership));
        return history;
    }

    /** What a checkpoint kept. */
    public static LogHistory decode(ByteBuffer entry) {
        entry.get();
        LogHistory history = new LogHistory(entry.getLong());
        history.lastTimestampMs = entry.getLong();
        for (int left = entry.getInt(); left > 0; left--) {
            history.starts.add(new Start(entry.getLong(), entry.getLong()));
        }
        long changedAt = entry.getLong();
        Membership membership = Membership.decode(entry)
                .orElseThrow(() -> new IllegalArgumentException("the checkpoint contains no replica membership"));
        history.changes.add(new Change(changedAt, membership));
        return history;
    }

    /**
     * For a checkpoint that covers everything below a position. Forgets what nobody can ask for any more.
     *
     * @param firstPosition what lies below is deleted
     */
    public ByteBuffer encode(long appliedPosition, long firstPosition) {
        while (changes.size() > 1 && second(changes).endPosition <= appliedPosition) {
            changes.removeFirst();
        }
        forgetBelow(firstPosition);
        int known =
                (int) starts.stream().filter(s -> s.position < appliedPosition).count();
        Change current = changes.getFirst();
        ByteBuffer record = current.membership.encode();
        ByteBuffer entry = ByteBuffer.allocate(29 + 16 * known + record.remaining());
        entry.put((byte) 0).putLong(appliedPosition).putLong(lastTimestampMs).putInt(known);
        starts.stream().limit(known).forEach(s -> entry.putLong(s.epoch).putLong(s.position));
        return entry.putLong(current.endPosition).put(record).flip();
    }

    /** Nobody is to learn batch by batch what lies below a position where an epoch began: who lacks it copies the log, which begins with a checkpoint. */
    public void forgetBelow(long position) {
        while (starts.size() > 1 && second(starts).position <= position) {
            starts.removeFirst();
        }
    }

    private static <T> T second(Deque<T> deque) {
        Iterator<T> i = deque.iterator();
        i.next();
        return i.next();
    }

    /** The log has another batch at its end. */
    public void add(RecordBatch batch) {
        if (batch.position() != endPosition) {
            throw new IllegalStateException(batch + " does not follow position " + endPosition);
        }
        if (batch.epoch() > lastEpoch()) {
            starts.addLast(new Start(batch.epoch(), batch.position()));
        }
        if (batch.recordCount() == 1) { // a membership always has a batch of its own
            Membership.decode(batch.record(0))
                    .ifPresent(membership -> changes.addLast(new Change(batch.endPosition(), membership)));
        }
        endPosition = batch.endPosition();
        lastTimestampMs = Math.max(lastTimestampMs, batch.baseTimestampMs());
    }

    /** The log ends at an earlier batch's end now. */
    void truncate(long position) {
        while (!starts.isEmpty() && starts.getLast().position >= position) {
            starts.removeLast();
        }
        while (changes.getLast().endPosition > position) {
            changes.removeLast();
        }
        endPosition = position;
    }

    /** Where the log ends. */
    public long endPosition() {
        return endPosition;
    }

    /** Epoch of the last batch; 0 if there is none. */
    public long lastEpoch() {
        return starts.isEmpty() ? 0 : starts.getLast().epoch;
    }

    /** Position below which only committed batches were, when this began; their epochs matter to nobody. */
    long knownFrom() {
        return knownFrom;
    }

    /** Whether it is known in which epochs everything behind a position was written. */
    boolean isKnownFrom(long position) {
        return starts.isEmpty() || starts.getFirst().position <= position;
    }

    /** Whether it is known in which epoch the batch was written that ends at a position, so that another log can be compared there. */
    boolean isComparableAt(long position) {
        return position == 0 || starts.isEmpty() || starts.getFirst().position < position;
    }

    /** Epoch of the batch that ends at a position; 0 at the beginning of the log. */
    long epochAt(long position) {
        long epoch = 0;
        for (Start start : starts) {
            if (start.position >= position) {
                break;
            }
            epoch = start.epoch;
        }
        return epoch;
    }

    /** Where the last batch ends whose epoch is not above the given one. */
    long endOf(long epoch) {
        for (Start start : starts) {
            if (start.epoch > epoch) {
                return start.position;
            }
        }
        return endPosition;
    }

    /** The latest that a batch has, in milliseconds since 1970; 0 if none is known. */
    public long lastTimestampMs() {
        return lastTimestampMs;
    }

    /** The newest membership in the log counts, committed or not (dissertation, section 4.1). */
    public Membership membership() {
        return changes.getLast().membership;
    }

    /** The same, whatever disks they have. */
    Membership nodes() {
        return changes.getLast().nodes;
    }

    /** Position behind the record of {@link #membership()}. */
    long membershipPosition() {
        return changes.getLast().endPosition;
    }

    /**
     * Whether this log should have a record of membership that ends at a position, and has none there: what it has instead was never committed.
     *
     * @param position of a membership that was committed
     */
    boolean lacksMembershipAt(long position) {
        return position > changes.getFirst().endPosition
                && position <= endPosition
                && changes.stream().noneMatch(change -> change.endPosition == position);
    }
}
