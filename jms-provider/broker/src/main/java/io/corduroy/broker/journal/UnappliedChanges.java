package io.corduroy.broker.journal;

import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import java.nio.ByteBuffer;

/** Remembers which kinds of change the leader has appended and not yet applied, so that work which depends on them can wait. */
public final class UnappliedChanges {
    private final Journal journal;
    private final PartitionState state;

    /** The number of the last appended record that alters a destination. */
    private long lastAlteration;

    long lastStructural;

    /** The last record that deletes a destination with delayed messages. */
    private long lastDeletionOfDelayed;

    /** The last record whose effect a client may already rely on. */
    private long lastAnticipated;

    UnappliedChanges(Journal journal, PartitionState state) {
        this.journal = journal;
        this.state = state;
    }

    /** @param number the value that {@link Journal#appendedRecords} has after the record */
    void onAppending(ByteBuffer record, long number) {
        int type = record.get(record.position());
        if (isStructural(type)) {
            lastStructural = number;
        }
        if (type == RecordType.DESTINATION_ALTERED) {
            lastAlteration = number;
        }
        if (type == RecordType.DESTINATION_DELETED) {
            Destination deleted =
                    state.destination(Varints.get(record.duplicate().position(record.position() + 1)));
            if (deleted != null && deleted.scheduledCount() > 0) {
                lastDeletionOfDelayed = number;
            }
        }
    }

    /** Whether settings are about to change. What is removed by the current ones would be applied under the new ones. */
    public boolean isAltering() {
        return !journal.isApplied(lastAlteration);
    }

    /** Whether a destination that has delayed messages is about to be deleted. */
    public boolean isDeletingDelayed() {
        return !journal.isApplied(lastDeletionOfDelayed);
    }

    /** Whether a change of a durable destination or subscription is not applied yet. */
    public boolean isRestructuring() {
        return !journal.isApplied(lastStructural);
    }

    /** A call returns before these records are applied, so reports to administrators must wait for them. */
    public void anticipate(long records) {
        lastAnticipated = Math.max(lastAnticipated, records);
    }

    public long lastAnticipated() {
        return lastAnticipated;
    }

    /** Whether a record may change what opening a destination or closing a consumer finds. */
    private static boolean isStructural(int type) {
        return switch (type) {
            case RecordType.EPOCH_STARTED,
                    RecordType.LEVEL_RAISED,
                    RecordType.DESTINATION_CREATED,
                    RecordType.DESTINATION_ALTERED,
                    RecordType.DESTINATION_DELETED,
                    RecordType.DESTINATION_REPLACED,
                    RecordType.MOVABLE_TOPIC_CREATED,
                    RecordType.TOPIC_FIXED,
                    RecordType.TOPIC_GATHERED,
                    RecordType.SUBSCRIPTION_CREATED,
                    RecordType.SUBSCRIPTION_CREATED_AT,
                    RecordType.SUBSCRIPTION_DELETED,
                    RecordType.STEP_PREPARED,
                    RecordType.STEP_RELEASED -> true;
            default -> false;
        };
    }
}
