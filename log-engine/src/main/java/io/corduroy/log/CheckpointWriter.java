package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/** Buffered writer for the file layout described in {@link CheckpointHeader}. */
final class CheckpointWriter implements CheckpointState.Sink {
    static final int END_OF_ENTRIES = -1;
    /** Flag in the length field of an entry that restore skips. */
    static final int KEPT = 1 << 31;

    private final LogFile file;
    private final IncrementalFsync steps;
    private final long generation;
    private final KeptEntries older;
    private final ByteBuffer buffer;
    private final CRC32C crc = new CRC32C();
    private long offset;
    private long copiedBytes;

    /** @param older reader for the kept entries of older checkpoints */
    CheckpointWriter(LogFile file, long generation, KeptEntries older, LogTuning tuning) {
        this.buffer = ByteBuffer.allocate(tuning.checkpointBufferBytes());
        this.file = file;
        this.steps = new IncrementalFsync(file, tuning.checkpointStepBytes());
        this.generation = generation;
        this.older = older;
    }

    void write(CheckpointHeader header, CheckpointState state) throws IOException {
        put(header.encode());
        state.writeTo(this);
        putInt(END_OF_ENTRIES);
        drain();
        putInt((int) crc.getValue());
        drain();
    }

    @Override
    public void write(ByteBuffer entry) throws IOException {
        requireShort(entry);
        putInt(entry.remaining());
        put(entry.duplicate());
    }

    @Override
    public KeptEntry keep(ByteBuffer entry) throws IOException {
        requireShort(entry);
        putInt(entry.remaining() | KEPT);
        long at = offset + buffer.position();
        put(entry.duplicate());
        return new KeptEntry(generation, at, entry.remaining(), KeptEntries.crcOf(entry));
    }

    @Override
    public KeptEntry keep(KeptEntry from) throws IOException {
        copiedBytes += from.lengthBytes();
        return keep(older.read(from));
    }

    /** Bytes copied from older checkpoints. */
    long copiedBytes() {
        return copiedBytes;
    }

    private static void requireShort(ByteBuffer entry) {
        if (entry.remaining() > CheckpointTask.MAX_ENTRY_BYTES) {
            throw new IllegalArgumentException("a checkpoint entry of " + entry.remaining() + " bytes is longer than "
                    + CheckpointTask.MAX_ENTRY_BYTES);
        }
    }

    private void putInt(int value) throws IOException {
        put(ByteBuffer.allocate(4).putInt(0, value));
    }

    private void put(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (!buffer.hasRemaining()) {
                drain();
            }
            int part = Math.min(buffer.remaining(), bytes.remaining());
            buffer.put(buffer.position(), bytes, bytes.position(), part);
            buffer.position(buffer.position() + part);
            bytes.position(bytes.position() + part);
        }
    }

    private void drain() throws IOException {
        buffer.flip();
        crc.update(buffer.duplicate());
        file.write(offset, List.of(buffer));
        steps.onWritten(buffer.limit());
        offset += buffer.limit();
        buffer.clear();
    }
}
