package io.corduroy.broker.timer;

import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneBytes;
import io.corduroy.broker.record.RetainedLength;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the lengths of messages that a size limit would otherwise miss: those that were there before {@code max-bytes} was set,
 * and those that moved in from a destination that stores no lengths. After a restart it also adds up the stored lengths.
 *
 * <p>A retained message's length is replicated state, and needs a record. Other lengths stay on this replica. At most one
 * read or record is pending.
 */
public final class LengthScanner implements Dispatcher.ReadWaiter {

    private final PartitionState state;
    private final Journal journal;
    private final DeliveryPort port;
    private final Dispatcher dispatcher;

    /** Goes first after its read, before other reads evict the batch. */
    private @Nullable Destination reader;

    private boolean waiting;

    public LengthScanner(PartitionState state, Journal journal, DeliveryPort port, Dispatcher dispatcher) {
        this.state = state;
        this.journal = journal;
        this.port = port;
        this.dispatcher = dispatcher;
    }

    /** Notes a destination if it has messages to measure. */
    void check(Destination destination) {
        if (destination.hasUncountedBytes()
                || (destination.settings().retains() && destination.unmeasuredCount() > 0)) {
            state.unmeasured().add(destination);
        }
    }

    /** Measures some messages, if there are any; returns whether there is more to do at once. */
    boolean run() {
        Set<Destination> due = state.unmeasured();
        if (!hasWork()) {
            return false;
        }
        Destination next =
                reader != null && due.contains(reader) ? reader : due.iterator().next();
        boolean hadRead = next == reader;
        due.remove(next);
        if (count(next) || measureRetained(next)) {
            due.add(next);
        }
        reader = waiting && !hadRead ? next : null;
        return hasWork();
    }

    /** Whether {@link #run} can do something now. */
    boolean hasWork() {
        return !waiting && !state.unmeasured().isEmpty();
    }

    /** Adds some messages to a destination's byte totals; returns whether it has to come back for more. */
    private boolean count(Destination destination) {
        for (int number = 0; number < LaneRange.LANES; number++) {
            Lane lane = destination.laneIfPresent(number);
            LaneBytes bytes = lane == null ? null : lane.bytes();
            if (lane != null && bytes != null && !bytes.isComplete()) {
                int of = number;
                if (bytes.count(
                                destination.progressIn(number),
                                state.tuning().get(Threshold.COUNTED_PER_STEP),
                                s -> lengthOrRead(of, lane, s))
                        || waiting) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Measures a destination's cached messages or reads the next batch; returns false if nothing is left. */
    private boolean measureRetained(Destination destination) {
        List<RetainedLength> lengths = new ArrayList<>();
        for (int number = 0; number < LaneRange.FIRST_TRANSIENT && !waiting; number++) {
            Lane lane = destination.laneIfPresent(number);
            long sequence = lane == null ? -1 : lane.nextUnmeasured(0);
            while (lane != null
                    && sequence >= 0
                    && lengths.size() < state.tuning().get(Threshold.MEASURED_PER_RECORD)) {
                long length =
                        lengths.isEmpty() ? lengthOrRead(number, lane, sequence) : cachedLength(number, lane, sequence);
                if (length == 0) {
                    break;
                }
                lengths.add(new RetainedLength(number, sequence, length));
                sequence = lane.nextUnmeasured(sequence + 1);
            }
        }
        if (!lengths.isEmpty()) {
            waiting = true;
            journal.append(journal.write.measured(destination.id(), lengths));
            journal.whenApplied(() -> waiting = false);
        }
        return waiting;
    }

    /** An entry's length, or 0 after starting to read its batch. */
    private long lengthOrRead(int number, Lane lane, long sequence) {
        long length = cachedLength(number, lane, sequence);
        if (length == 0) {
            waiting = true;
            dispatcher.awaitRead(this, number, lane.positionOf(sequence));
        }
        return length;
    }

    private long cachedLength(int number, Lane lane, long sequence) {
        long position = lane.positionOf(sequence);
        RecordBatch batch = port.cached(number, position);
        return batch == null ? 0 : port.largeMessages(number).lengthOf(batch, position, lane.recordIndexOf(sequence));
    }

    @Override
    public void onReadEnded() {
        waiting = false;
    }
}
