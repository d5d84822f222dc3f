package io.corduroy.broker.state.kafka;

import io.corduroy.broker.record.GroupRecord;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.GroupWriter;
import java.nio.ByteBuffer;

/**
 * What the log says about a consumer group.
 *
 * @param generation the last recorded one, without offsets
 * @param owner the user whose {@linkplain UserQuotas share} of the memory it takes; gives no rights
 */
public record StoredGroup(GroupView generation, long owner, PackedOffsets offsets) {

    public static StoredGroup empty(String name) {
        return new StoredGroup(GroupView.empty(name), UserQuotas.ANONYMOUS, PackedOffsets.NONE);
    }

    public StoredGroup with(GroupView newGeneration) {
        return new StoredGroup(newGeneration, owner, offsets);
    }

    public StoredGroup with(PackedOffsets newOffsets) {
        return new StoredGroup(generation, owner, newOffsets);
    }

    public void write(ItemWriter items) {
        ByteBuffer head = GroupWriter.encode(generation);
        items.begin(ItemType.PACKED_GROUP, head.remaining() + offsets.heapBytes());
        offsets.write(items.out.put(head).putLong(owner));
    }

    public static StoredGroup read(ByteBuffer in) {
        return new StoredGroup(GroupRecord.read(in), in.getLong(), PackedOffsets.read(in));
    }

    /** Below state version 4. */
    public void writeUnpacked(ItemWriter items) {
        ByteBuffer body = GroupWriter.encode(generation.withOffsets(offsets.all()));
        items.begin(ItemType.GROUP, body.remaining());
        items.out.put(body);
    }
}
