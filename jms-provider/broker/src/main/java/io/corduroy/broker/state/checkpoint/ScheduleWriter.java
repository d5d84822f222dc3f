package io.corduroy.broker.state.checkpoint;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.ScheduleImage;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.CheckpointState.Sink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;

/** Streams the delayed messages of a snapshot; {@link ItemType} describes the items. */
public final class ScheduleWriter extends ItemWriter {
    private final Sink sink;

    private ScheduleWriter(Sink sink, int version) {
        super(version, Tuning.DEFAULTS);
        this.sink = sink;
    }

    /** One item for each message: equal schedules give equal bytes, and every state version has this form. */
    public static SnapshotPart whole(ScheduleImage image) {
        return (sink, emptied) -> {
            ScheduleWriter writer = new ScheduleWriter(sink, 1);
            image.forEach(writer::scheduled);
            write(writer.takeEntries(), sink);
        };
    }

    /** Runs whose pages the checkpoint keeps; from state version 2. */
    public record Paged(ScheduleImage image, int version) implements SnapshotPart {
        @Override
        public void writeTo(Sink sink, Set<Long> emptied) throws IOException {
            ScheduleWriter writer = new ScheduleWriter(sink, version);
            image.writeTo(sink, writer::beginPaged, emptied);
            write(writer.takeEntries(), sink);
        }

        @Override
        public void countKept(Map<Long, Long> bytesByGeneration) {
            image.countKept(bytesByGeneration);
        }

        @Override
        public long freshBytes() {
            return image.freshBytes();
        }

        @Override
        public void settle() {
            image.settle();
        }
    }

    private ByteBuffer beginPaged(boolean onPage, int atMostBytes) throws IOException {
        stream(sink, onPage ? ItemType.SCHEDULE_RUN : ItemType.SCHEDULE_PAGE, atMostBytes);
        return out;
    }

    private void scheduled(DelayedMessage message) throws IOException {
        DelayedMessage.Sender sender = message.sender();
        stream(
                sink,
                ItemType.SCHEDULED,
                sender == null ? 0 : 3 * sender.clientId().length());
        Varints.putZigzag(out, message.dueMs());
        Varints.put(out, message.position());
        Varints.put(out, message.recordIndex());
        Varints.put(out, message.recordBytes());
        Varints.put(out, message.destination());
        Varints.put(out, message.lane());
        Varints.putZigzag(out, message.expirationMs());
        Varints.put(out, message.subscriptionsBelow());
        Varints.put(out, sender == null ? 0 : 1);
        if (sender != null) {
            out.putLong(sender.instance().high()).putLong(sender.instance().low());
            Varints.putString(out, sender.clientId());
        }
    }
}
