package io.corduroy.simulation.meaning;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateReader;
import io.corduroy.broker.state.StateSnapshot;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.log.CheckpointState;
import io.corduroy.log.KeptEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A checkpoint that is written to memory. Its pages may refer to those of older checkpoints. */
public final class MemoryCheckpoint implements CheckpointState.Sink, LaneMemory.Reader {
    private final long generation;
    private final LaneMemory.Reader older;
    private final List<Long> references;
    private final List<ByteBuffer> entries = new ArrayList<>();
    private final List<ByteBuffer> pages = new ArrayList<>();

    /**
     * Writes a snapshot.
     *
     * @param generation that of no older checkpoint
     * @param older reads the pages of the other generations
     * @throws UncheckedIOException if such a page cannot be read
     */
    public MemoryCheckpoint(StateSnapshot snapshot, long generation, LaneMemory.Reader older) {
        this.generation = generation;
        this.older = older;
        references = snapshot.references();
        try {
            snapshot.writeTo(this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads it into a new state. */
    public PartitionState restore(LiveRecordCounter durable, LiveRecordCounter transients, LaneMemory memory) {
        PartitionState state = new PartitionState(durable, transients, memory);
        StateReader reader = new StateReader(state);
        entries.forEach(entry -> reader.accept(entry.duplicate()));
        if (!reader.hasEnded()) {
            throw new IllegalStateException("the checkpoint ends too early");
        }
        return state;
    }

    public int pageCount() {
        return pages.size();
    }

    /** Refuses a page of a checkpoint that the log would have deleted, because this one does not refer to it. */
    @Override
    public ByteBuffer read(KeptEntry entry) throws IOException {
        if (entry.generation() == generation) {
            return pages.get((int) entry.offset()).duplicate();
        }
        if (!references.contains(entry.generation())) {
            throw new IllegalStateException(entry + " is read, but the checkpoint refers only to " + references);
        }
        return older.read(entry);
    }

    @Override
    public void write(ByteBuffer entry) {
        entries.add(copyOf(entry));
    }

    @Override
    public KeptEntry keep(ByteBuffer entry) {
        pages.add(copyOf(entry));
        return new KeptEntry(generation, pages.size() - 1, entry.remaining(), 0);
    }

    @Override
    public KeptEntry keep(KeptEntry entry) throws IOException {
        return keep(older.read(entry));
    }

    private static ByteBuffer copyOf(ByteBuffer entry) {
        return ByteBuffer.allocate(entry.remaining()).put(entry.duplicate()).flip();
    }
}
