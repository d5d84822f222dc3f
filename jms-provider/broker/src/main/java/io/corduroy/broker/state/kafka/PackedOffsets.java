package io.corduroy.broker.state.kafka;

import io.corduroy.broker.record.Varints;
import io.corduroy.protocol.group.GroupOffset;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The committed offsets of a group, at a few bytes each. Immutable, so that the state, its checkpoint and the coordinator
 * share one copy. A change packs only the blocks that it touches.
 */
public final class PackedOffsets {
    public static final PackedOffsets NONE = new PackedOffsets(List.of());

    /** In the order of their keys. */
    private final List<OffsetBlock> blocks;

    private final int encodedBytes;
    private final int heapBytes;

    private PackedOffsets(List<OffsetBlock> blocks) {
        this.blocks = List.copyOf(blocks);
        this.encodedBytes =
                blocks.stream().mapToInt(block -> block.encodedBytes).sum();
        this.heapBytes = blocks.stream().mapToInt(OffsetBlock::heapBytes).sum();
    }

    /** Adds or replaces offsets; the last one of a partition counts. */
    public PackedOffsets with(List<GroupOffset> offsets) {
        return changed(offsets, (block, offset) -> block.put(offset.partition(), offset));
    }

    /** Removes the offsets of the same partitions. */
    public PackedOffsets without(List<GroupOffset> offsets) {
        return changed(offsets, (block, offset) -> block.remove(offset.partition()));
    }

    private PackedOffsets changed(List<GroupOffset> given, BiConsumer<Map<Integer, GroupOffset>, GroupOffset> change) {
        if (given.isEmpty()) {
            return this;
        }
        Map<GroupOffset.Key, Map<Integer, GroupOffset>> touched = new TreeMap<>();
        given.forEach(each -> change.accept(touched.computeIfAbsent(OffsetBlock.keyOf(each), this::unpack), each));
        List<OffsetBlock> result = new ArrayList<>(blocks.size() + touched.size());
        int from = 0;
        for (Map.Entry<GroupOffset.Key, Map<Integer, GroupOffset>> block : touched.entrySet()) {
            int at = indexOf(block.getKey());
            result.addAll(blocks.subList(from, at));
            if (!block.getValue().isEmpty()) {
                result.add(new OffsetBlock(block.getValue().values()));
            }
            from = isAt(at, block.getKey()) ? at + 1 : at;
        }
        result.addAll(blocks.subList(from, blocks.size()));
        return new PackedOffsets(result);
    }

    /** The stored offsets of the same partitions as the given ones, in order. */
    public Map<GroupOffset.Key, GroupOffset> find(List<GroupOffset> given) {
        Map<GroupOffset.Key, Map<Integer, GroupOffset>> touched = new TreeMap<>();
        Map<GroupOffset.Key, GroupOffset> found = new TreeMap<>();
        for (GroupOffset each : given) {
            GroupOffset stored = touched.computeIfAbsent(OffsetBlock.keyOf(each), this::unpack)
                    .get(each.partition());
            if (stored != null) {
                found.put(stored.key(), stored);
            }
        }
        return found;
    }

    private Map<Integer, GroupOffset> unpack(GroupOffset.Key block) {
        Map<Integer, GroupOffset> byPartition = new TreeMap<>();
        int at = indexOf(block);
        if (isAt(at, block)) {
            blocks.get(at).offsets().forEach(offset -> byPartition.put(offset.partition(), offset));
        }
        return byPartition;
    }

    /** Where a block is, or would be inserted. */
    private int indexOf(GroupOffset.Key block) {
        int low = 0;
        int end = blocks.size();
        while (low < end) {
            int middle = (low + end) >>> 1;
            if (blocks.get(middle).key.compareTo(block) < 0) {
                low = middle + 1;
            } else {
                end = middle;
            }
        }
        return low;
    }

    private boolean isAt(int index, GroupOffset.Key block) {
        return index < blocks.size() && blocks.get(index).key.equals(block);
    }

    /** By topic and partition. */
    public List<GroupOffset> all() {
        List<GroupOffset> all = new ArrayList<>();
        blocks.forEach(block -> all.addAll(block.offsets()));
        return all;
    }

    /** At least one offset of each topic, without unpacking the others. */
    public List<GroupOffset> samples() {
        return blocks.stream().map(OffsetBlock::first).toList();
    }

    /** Visits the name and ID of each topic, possibly more than once. */
    public void forEachTopic(BiConsumer<String, String> visitor) {
        blocks.forEach(block -> block.topicIds().forEach(id -> visitor.accept(block.key.topic(), id)));
    }

    public boolean isEmpty() {
        return blocks.isEmpty();
    }

    /** Their size in a frame or record. */
    public int encodedBytes() {
        return encodedBytes;
    }

    /** Also bounds their size in a checkpoint. */
    public int heapBytes() {
        return heapBytes;
    }

    void write(ByteBuffer out) {
        Varints.put(out, blocks.size());
        blocks.forEach(block -> block.write(out));
    }

    static PackedOffsets read(ByteBuffer in) {
        List<OffsetBlock> blocks = new ArrayList<>();
        for (int left = Varints.getInt(in); left > 0; left--) {
            blocks.add(OffsetBlock.read(in));
        }
        return new PackedOffsets(blocks);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PackedOffsets that && blocks.equals(that.blocks);
    }

    @Override
    public int hashCode() {
        return blocks.hashCode();
    }
}
