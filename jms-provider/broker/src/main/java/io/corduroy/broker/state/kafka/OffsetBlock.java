package io.corduroy.broker.state.kafka;

import io.corduroy.broker.record.Varints;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A group's offsets for up to 64 neighbouring partitions of one topic, by partition. Immutable. An offset omits empty
 * metadata, and the fields that follow from the offset before it:
 *
 * <pre>
 * topicIds { id:s }, then to the end { flags:1 offset:z [partition:z] [topic ID index] [metadata:s] [time delta:z] [epoch:z] }
 * </pre>
 */
final class OffsetBlock {
    private static final int PARTITIONS = 64;
    private static final int FIXED_BYTES = 120;

    /** Each offset counts at least this much, because its numbers grow without admission. */
    private static final int MIN_OFFSET_BYTES = 8;

    private static final int SKIPS_PARTITIONS = 1;
    private static final int OTHER_TOPIC_ID = 2;
    private static final int HAS_METADATA = 4;
    private static final int OTHER_TIME = 8;
    private static final int OTHER_EPOCH = 16;

    /** The topic, and the lowest partition that the block can hold. */
    final GroupOffset.Key key;

    /** The size of its offsets in a frame or record. */
    final int encodedBytes;

    private final int count;
    private final byte[] packed;

    /** Packs one or more offsets that have the same {@link #keyOf} and are in order. */
    OffsetBlock(Collection<GroupOffset> offsets) {
        key = keyOf(offsets.iterator().next());
        count = offsets.size();
        encodedBytes = offsets.stream().mapToInt(GroupWriter::sizeOf).sum();
        List<String> ids = offsets.stream().map(GroupOffset::topicId).distinct().toList();
        ByteBuffer out = ByteBuffer.allocate(2 * encodedBytes);
        Varints.put(out, ids.size());
        ids.forEach(id -> Varints.putString(out, id));
        GroupOffset last = beforeFirst(key.topic(), ids);
        for (GroupOffset each : offsets) {
            pack(out, last, each, ids);
            last = each;
        }
        packed = new byte[out.position()];
        out.get(0, packed);
    }

    /** The key of the block to which an offset belongs. */
    static GroupOffset.Key keyOf(GroupOffset offset) {
        return new GroupOffset.Key(offset.topic(), offset.partition() & -PARTITIONS);
    }

    private static GroupOffset beforeFirst(String topic, List<String> ids) {
        return new GroupOffset(topic, -1, ids.get(0), 0, "", 0);
    }

    private static void pack(ByteBuffer out, GroupOffset last, GroupOffset next, List<String> ids) {
        int start = out.position();
        int flags = 0;
        Varints.putZigzag(out.position(start + 1), next.offset());
        if (next.partition() != last.partition() + 1) {
            flags |= SKIPS_PARTITIONS;
            Varints.putZigzag(out, next.partition());
        }
        if (!next.topicId().equals(last.topicId())) {
            flags |= OTHER_TOPIC_ID;
            Varints.put(out, ids.indexOf(next.topicId()));
        }
        if (!next.metadata().isEmpty()) {
            flags |= HAS_METADATA;
            Varints.putString(out, next.metadata());
        }
        if (next.commitMs() != last.commitMs()) {
            flags |= OTHER_TIME;
            Varints.putZigzag(out, next.commitMs() - last.commitMs());
        }
        if (next.leaderEpoch() != last.leaderEpoch()) {
            flags |= OTHER_EPOCH;
            Varints.putZigzag(out, next.leaderEpoch());
        }
        out.put(start, (byte) flags);
    }

    List<GroupOffset> offsets() {
        return unpack(key.topic(), packed, PARTITIONS);
    }

    GroupOffset first() {
        return unpack(key.topic(), packed, 1).get(0);
    }

    private static List<GroupOffset> unpack(String topic, byte[] packed, int atMost) {
        ByteBuffer in = ByteBuffer.wrap(packed);
        List<String> ids = topicIds(in);
        List<GroupOffset> offsets = new ArrayList<>();
        GroupOffset last = beforeFirst(topic, ids);
        while (in.hasRemaining() && offsets.size() < atMost) {
            int flags = in.get();
            long offset = Varints.getZigzag(in);
            last = new GroupOffset(
                    topic,
                    (flags & SKIPS_PARTITIONS) == 0 ? last.partition() + 1 : (int) Varints.getZigzag(in),
                    (flags & OTHER_TOPIC_ID) == 0 ? last.topicId() : ids.get(Varints.getInt(in)),
                    offset,
                    (flags & HAS_METADATA) == 0 ? "" : Varints.getString(in),
                    last.commitMs() + ((flags & OTHER_TIME) == 0 ? 0 : Varints.getZigzag(in)),
                    (flags & OTHER_EPOCH) == 0 ? last.leaderEpoch() : (int) Varints.getZigzag(in));
            offsets.add(last);
        }
        return offsets;
    }

    /** More than one if the topic was created again. */
    List<String> topicIds() {
        return topicIds(ByteBuffer.wrap(packed));
    }

    private static List<String> topicIds(ByteBuffer in) {
        List<String> ids = new ArrayList<>(1);
        for (int left = Varints.getInt(in); left > 0; left--) {
            ids.add(Varints.getString(in));
        }
        return ids;
    }

    /** Also bounds what {@link #write} takes. */
    int heapBytes() {
        return FIXED_BYTES + 3 * key.topic().length() + Math.max(packed.length, MIN_OFFSET_BYTES * count);
    }

    void write(ByteBuffer out) {
        Varints.putString(out, key.topic());
        Varints.putBytes(out, packed);
    }

    static OffsetBlock read(ByteBuffer in) {
        return new OffsetBlock(unpack(Varints.getString(in), Varints.getBytes(in), PARTITIONS));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OffsetBlock that && key.equals(that.key) && Arrays.equals(packed, that.packed);
    }

    @Override
    public int hashCode() {
        return 31 * key.hashCode() + Arrays.hashCode(packed);
    }
}
