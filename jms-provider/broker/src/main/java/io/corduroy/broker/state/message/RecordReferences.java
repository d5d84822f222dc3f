package io.corduroy.broker.state.message;

import io.corduroy.broker.index.RemovedEntries;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.RelocatedRecord;
import org.jspecify.annotations.Nullable;

/** Counts the references to the records of one log. A reference to a large message also keeps its chunks. */
public final class RecordReferences {
    private final LiveRecordCounter liveness;
    private final LargeMessages large;
    /** Null for the transient log, which is not traced. */
    public @Nullable RemovedEntries removed;

    RecordReferences(LiveRecordCounter liveness) {
        this.liveness = liveness;
        this.large = new LargeMessages(liveness);
    }

    public LargeMessages large() {
        return large;
    }

    /** Adds the reference of a lane entry. */
    void addEntry(long position, int recordIndex, int destination, int lane, long sequence) {
        liveness.addLive(position);
        large.onEntry(position, recordIndex, destination, lane, sequence);
    }

    /** Adds the references of lane entries in one batch that has no large message. */
    void addPlainEntries(long position, int count) {
        liveness.addLive(position, count);
    }

    /** Removes the reference of a lane entry. */
    public void removeEntry(long position, int recordIndex, int destination, int lane, long sequence) {
        large.onEntryGone(position, recordIndex, destination, lane, sequence);
        if (removed != null) {
            removed.add(RelocatedRecord.address(position, recordIndex), destination, lane, sequence);
        }
        liveness.removeLive(position);
    }

    /** Removes the references of a whole lane, without recording them for traces. */
    void removeEntries(Lane entries, int destination, int lane) {
        large.onLaneGone(destination, lane);
        entries.visitNeeds(liveness::removeLive);
    }

    /** Moves the reference of a lane entry to the relocated record. */
    public void relocateEntry(
            long oldPosition,
            int oldRecordIndex,
            long position,
            int recordIndex,
            int destination,
            int lane,
            long sequence) {
        liveness.addLive(position);
        large.onEntryRelocated(oldPosition, oldRecordIndex, position, recordIndex, destination, lane, sequence);
        liveness.removeLive(oldPosition);
    }

    /** Adds the reference of a pending send or delayed message. */
    public void add(long position, int recordIndex) {
        liveness.addLive(position);
        large.onHeld(position, recordIndex);
    }

    /** Reverses {@link #add}. */
    public void remove(long position, int recordIndex) {
        large.onReleased(position, recordIndex);
        liveness.removeLive(position);
    }

    /** Moves such a reference to the relocated record. */
    public void relocate(long oldPosition, int oldRecordIndex, long position, int recordIndex) {
        liveness.addLive(position);
        large.onRelocated(oldPosition, oldRecordIndex, position, recordIndex);
        liveness.removeLive(oldPosition);
    }
}
