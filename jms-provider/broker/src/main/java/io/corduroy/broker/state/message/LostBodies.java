package io.corduroy.broker.state.message;

import io.corduroy.broker.index.LaneEntry;
import io.corduroy.broker.record.BodyChunkRecord;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RecordType;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.SegmentInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the chunks of large messages again. A checkpoint of release 0.7.0 omits a large message that is pending only for
 * subscriptions which {@linkplain io.corduroy.broker.lane.MisreadChunks do not see it}. Its lane entry remains, and its chunks
 * remain until their segments are deleted. Blocks on the disk.
 */
public final class LostBodies {
    private static final int READ_BYTES = 1 << 20;

    private final PartitionLog log;
    private final LargeMessages large;
    private final List<Orphan> orphans = new ArrayList<>();
    /** For look-ups only, never iterated. */
    private final Map<Send, TreeMap<Integer, Chunk>> found = new HashMap<>();

    private List<RecordBatch> lastRead = List.of();

    private record Send(long producer, long sequence) {}

    private record Chunk(long position, int recordIndex, int lengthBytes) {}

    private record Orphan(LaneEntry entry, long position, int recordIndex, Send send, int chunks) {}

    public LostBodies(PartitionLog log, LargeMessages large) {
        this.log = log;
        this.large = large;
    }

    /** Notes an entry if it is that of a large message and has no body. */
    public void examine(LaneEntry entry, long position, int recordIndex) {
        if (large.of(position, recordIndex, entry.destination(), entry.lane(), entry.sequence()) != null) {
            return;
        }
        RecordBatch batch = batchAt(position);
        if (KafkaBatchRecord.isIn(batch)) {
            return;
        }
        MessageRecord message = new MessageRecord();
        message.read(batch.record(recordIndex), batch.baseTimestampMs());
        if (message.chunks() > 0) {
            Send send = new Send(message.producer(), message.sequence());
            orphans.add(new Orphan(entry, position, recordIndex, send, message.chunks()));
            found.put(send, new TreeMap<>());
        }
    }

    /** Gives the noted entries their bodies, and returns those whose chunks are no longer all in the log. */
    public List<LaneEntry> restore() {
        if (!orphans.isEmpty()) {
            log.segments().forEach(this::search);
        }
        List<LaneEntry> lost = new ArrayList<>();
        for (Orphan each : orphans) {
            LargeMessage body = bodyOf(each);
            if (body == null) {
                lost.add(each.entry);
            } else {
                List<LaneEntry> entries = large.restore(body, each.position, each.recordIndex).entries;
                if (!entries.contains(each.entry)) {
                    entries.add(each.entry);
                }
            }
        }
        return lost;
    }

    private @Nullable LargeMessage bodyOf(Orphan orphan) {
        LargeMessage body = large.of(orphan.send.producer, orphan.send.sequence);
        TreeMap<Integer, Chunk> chunks = Objects.requireNonNull(found.get(orphan.send));
        if (body != null || chunks.size() < orphan.chunks) {
            return body;
        }
        body = new LargeMessage(orphan.send.producer, orphan.send.sequence);
        body.open = false;
        for (Chunk each : chunks.values()) {
            body.add(each.position, each.recordIndex, each.lengthBytes);
            log.live().add(each.position);
        }
        large.restore(body);
        return body;
    }

    private void search(SegmentInfo segment) {
        long position = segment.basePosition();
        while (position < Math.min(segment.endPosition(), log.appliedPosition())) {
            RecordBatch batch = batchAt(position);
            for (int i = 0; i < batch.recordCount() && !KafkaBatchRecord.isIn(batch); i++) {
                noteIfWanted(batch, i);
            }
            position = batch.endPosition();
        }
    }

    private void noteIfWanted(RecordBatch batch, int index) {
        ByteBuffer record = batch.record(index);
        RelocatedRecord.skipHead(record);
        if (record.hasRemaining() && record.get(record.position()) == RecordType.CHUNK) {
            BodyChunkRecord chunk = new BodyChunkRecord();
            chunk.read(record);
            TreeMap<Integer, Chunk> wanted = found.get(new Send(chunk.producer(), chunk.sequence()));
            if (wanted != null) {
                wanted.put(
                        chunk.chunk(),
                        new Chunk(batch.position(), index, chunk.bytes().remaining()));
            }
        }
    }

    /** Positions mostly rise, so the batches that were read ahead are kept until one beyond them is wanted. */
    private RecordBatch batchAt(long position) {
        int skipped = 0;
        while (skipped < lastRead.size() && lastRead.get(skipped).position() != position) {
            skipped++;
        }
        try {
            if (skipped < lastRead.size()) {
                lastRead = lastRead.subList(skipped, lastRead.size());
            } else {
                ReadTask.Result read = log.reader().read(position, READ_BYTES).run();
                log.reader().onRead(read);
                lastRead = new ArrayList<>(read.batches());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lastRead.get(0);
    }
}
