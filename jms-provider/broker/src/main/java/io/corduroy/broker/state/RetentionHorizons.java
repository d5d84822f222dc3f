package io.corduroy.broker.state;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.ReverseSearch;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.RecordFields;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.state.destination.Destination;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/** For each destination that lacks a part of its history, the time since which it has retained every message. */
public final class RetentionHorizons {
    private final PartitionState state;
    private final NumberMap<Long> horizonsMs = new NumberMap<>();

    RetentionHorizons(PartitionState state) {
        this.state = state;
    }

    /** Empty if nothing was discarded, or only below cluster level 2. */
    public OptionalLong of(Destination destination) {
        Long timeMs = horizonsMs.get(destination.id());
        return timeMs == null ? OptionalLong.empty() : OptionalLong.of(timeMs);
    }

    /** Sees a record before it is applied. */
    void beforeApply(int type, ByteBuffer body, long timeMs) {
        if ((type != RecordType.RETENTION_ADVANCED && type != RecordType.DESTINATION_ALTERED)
                || !Feature.REPLAY.isAt(state.level)) {
            return;
        }
        ByteBuffer in = body.slice();
        Destination destination = state.destination(Varints.get(in));
        if (destination == null) {
            return;
        }
        if (type == RecordType.RETENTION_ADVANCED) {
            state.retention().finishEnding(destination);
            for (int left = Varints.getInt(in); left > 0; left--) {
                Lane lane = destination.laneIfPresent(RecordFields.lane(in));
                long end = Varints.get(in);
                raise(destination, lane == null ? 0 : lane.cameMs(ReverseSearch.lastRetained(lane, end)));
            }
        } else if (!destination.settings().retains()) {
            raise(destination, timeMs); // the last such change is the one that turns retention on
        }
    }

    private void raise(Destination destination, long timeMs) {
        if (timeMs > of(destination).orElse(0)) {
            horizonsMs.put(destination.id(), timeMs);
        }
    }

    void write(ItemWriter writer) {
        for (long id : horizonsMs.sortedKeys()) {
            Destination destination = state.destination(id);
            if (destination == null) {
                horizonsMs.remove(id);
            } else {
                writer.item(ItemType.HORIZON, id, of(destination).orElseThrow());
            }
        }
    }

    void read(ByteBuffer in) {
        horizonsMs.put(Varints.get(in), Varints.get(in));
    }
}
