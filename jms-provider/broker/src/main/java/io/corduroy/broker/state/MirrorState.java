package io.corduroy.broker.state;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.protocol.mirror.Fence;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** How far each mirror has copied the log, and whether the partition is fenced for a switch to one. */
public final class MirrorState {

    /** Beyond this, the mirror that has reported least recently is forgotten. */
    public static final int MAX_MIRRORS = 8;

    private final Map<Long, Long> positions = new LinkedHashMap<>();
    private long fence = Fence.NONE;

    MirrorState() {}

    /** By mirror ID. */
    public Map<Long, Long> positions() {
        return Collections.unmodifiableMap(positions);
    }

    /** See {@link Fence}. */
    public long fence() {
        return fence;
    }

    public boolean isFenced() {
        return fence != Fence.NONE;
    }

    void applyPosition(ByteBuffer record) {
        long mirror = Varints.get(record);
        positions.remove(mirror);
        positions.put(mirror, Varints.get(record));
        if (positions.size() > MAX_MIRRORS) {
            positions.remove(positions.keySet().iterator().next());
        }
    }

    void applyFenceChanged(ByteBuffer record) {
        fence = Fence.change(fence, Varints.get(record), Varints.get(record));
    }

    void applyPromoted() {
        positions.clear();
        fence = Fence.NONE;
    }

    void write(ItemWriter out) {
        positions.forEach((mirror, position) -> out.item(ItemType.MIRROR_POSITION, mirror, position));
        if (isFenced()) {
            out.item(ItemType.FENCE, fence);
        }
    }

    void readFence(ByteBuffer item) {
        fence = Varints.get(item);
    }
}
