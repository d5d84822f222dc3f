package io.corduroy.broker.state;

import io.corduroy.broker.lane.LaneImage;
import io.corduroy.log.CheckpointState;
import io.corduroy.log.KeptEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The durable state at a moment, for a checkpoint: taken on the partition's thread in the time that it takes to count its
 * chunks, and written down on another thread while the partition goes on.
 */
public final class StateSnapshot implements CheckpointState {
    private final List<SnapshotPart> parts;
    /** How much is needed of what older checkpoints keep. */
    private final TreeMap<Long, Long> keptBytes = new TreeMap<>();
    /** Those of them that are not needed after this one. */
    private Set<Long> emptied = Set.of();

    private long writtenBytes;

    StateSnapshot(List<SnapshotPart> parts) {
        this.parts = parts;
        parts.forEach(part -> part.countKept(keptBytes));
    }

    /** Takes over what small older checkpoints keep, so that there are never many. */
    void emptySmallOnes() {
        emptied = LaneImage.toEmpty(
                keptBytes, parts.stream().mapToLong(SnapshotPart::freshBytes).sum());
    }

    @Override
    public List<Long> references() {
        return keptBytes.keySet().stream()
                .filter(generation -> !emptied.contains(generation))
                .toList();
    }

    /** Writes all entries. One thread at a time; the same bytes each time. */
    @Override
    public void writeTo(Sink sink) throws IOException {
        CountingSink counting = new CountingSink(sink);
        for (SnapshotPart part : parts) {
            part.writeTo(counting, emptied);
        }
        writtenBytes = counting.bytes;
    }

    /** Counts what would be written again with the next one. */
    private static final class CountingSink implements Sink {
        private final Sink sink;
        private long bytes;

        CountingSink(Sink sink) {
            this.sink = sink;
        }

        @Override
        public void write(ByteBuffer entry) throws IOException {
            bytes += entry.remaining();
            sink.write(entry.duplicate());
        }

        @Override
        public KeptEntry keep(ByteBuffer entry) throws IOException {
            return sink.keep(entry);
        }

        @Override
        public KeptEntry keep(KeptEntry older) throws IOException {
            return sink.keep(older);
        }
    }

    /** The checkpoint has succeeded; on the partition's thread. */
    void settle() {
        parts.forEach(SnapshotPart::settle);
    }

    /** How many bytes {@link #writeTo} wrote that are not kept; for the thread that was told that it has ended. */
    public long writtenBytes() {
        return writtenBytes;
    }

    /** CRC32C of all entries in the lower half, their length in the upper one. */
    long hash() {
        CRC32C crc = new CRC32C();
        try {
            writeTo(crc::update);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return writtenBytes << 32 | crc.getValue();
    }
}
