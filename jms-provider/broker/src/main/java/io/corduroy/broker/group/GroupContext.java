package io.corduroy.broker.group;

import io.corduroy.broker.state.kafka.PackedOffsets;
import io.corduroy.protocol.group.GroupOffset;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/** What a group needs from its coordinator. */
interface GroupContext {
    /** The monotonic clock. */
    long nowMs();

    /** The wall clock, for the times that are stored. */
    long wallClockMs();

    /** Appends a record. Responses that are given afterwards are sent once it is committed. */
    void append(ByteBuffer record);

    /** Passes on a group's applied offsets when the records appended so far are applied. */
    void onceApplied(String group, Consumer<PackedOffsets> action);

    /** An ID that this partition has never assigned. */
    String newMemberId(String prefix);

    /** The offsets that open transactions have for a group, as of the end of the log. */
    List<GroupOffset> pendingOffsets(String group);

    /** Whether the remaining space is kept for records that free some. */
    boolean isDiskFull();

    /**
     * Whether the members, or the offsets, of a group may grow.
     *
     * @param encodedBytes their size afterwards
     * @param heapGrowthBytes how much more heap they then take
     */
    boolean admits(ConsumerGroup group, long encodedBytes, long heapGrowthBytes);
}
