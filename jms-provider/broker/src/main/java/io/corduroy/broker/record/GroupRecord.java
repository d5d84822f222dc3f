package io.corduroy.broker.record;

import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.group.GroupWriter;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The GROUP records. Except for GROUP_OWNER, each is its type and a {@link GroupView}, of which all but GROUP_GENERATION and
 * GROUP_MEMBERS use only the name and offsets.
 */
public final class GroupRecord {
    private GroupRecord() {}

    public static ByteBuffer generation(GroupView group) {
        return encode(RecordType.GROUP_GENERATION, group);
    }

    /** The view has only the changed members. One without protocols is removed. */
    public static ByteBuffer members(GroupView changes) {
        return encode(RecordType.GROUP_MEMBERS, changes);
    }

    public static ByteBuffer offsets(String group, List<GroupOffset> offsets) {
        return encode(RecordType.GROUP_OFFSETS, GroupView.empty(group).withOffsets(offsets));
    }

    public static ByteBuffer offsetsDeleted(String group, List<GroupOffset> offsets) {
        return encode(RecordType.GROUP_OFFSETS_DELETED, GroupView.empty(group).withOffsets(offsets));
    }

    public static ByteBuffer deleted(String group) {
        return encode(RecordType.GROUP_DELETED, GroupView.empty(group));
    }

    public static ByteBuffer owner(String group, long owner) {
        ByteBuffer out = ByteBuffer.allocate(1 + Varints.MAX_BYTES + 3 * group.length() + Long.BYTES);
        Varints.putString(out.put((byte) RecordType.GROUP_OWNER), group);
        return out.putLong(owner).flip();
    }

    /** Reads what follows the type. */
    public static GroupView read(ByteBuffer in) {
        try {
            return new GroupReader(in).group();
        } catch (IllegalArgumentException e) {
            throw new MalformedRecordException(String.valueOf(e.getMessage()));
        }
    }

    private static ByteBuffer encode(int type, GroupView group) {
        ByteBuffer body = GroupWriter.encode(group);
        return ByteBuffer.allocate(1 + body.remaining())
                .put((byte) type)
                .put(body)
                .flip();
    }
}
