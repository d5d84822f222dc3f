package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** Reads kept entries from checkpoint files, which it holds open. Not thread-safe. */
final class KeptEntries implements AutoCloseable {
    private final Storage storage;
    private final Map<Long, LogFile> files = new TreeMap<>();

    KeptEntries(Storage storage) {
        this.storage = storage;
    }

    /** @throws CorruptLogException if the length or checksum does not match */
    ByteBuffer read(KeptEntry entry) throws IOException {
        LogFile file = files.get(entry.generation());
        if (file == null) {
            file = storage.open(FileNames.checkpoint(entry.generation()));
            files.put(entry.generation(), file);
        }
        ByteBuffer bytes = ByteBuffer.allocate(entry.lengthBytes());
        file.read(entry.offset(), bytes);
        int crc = crcOf(bytes.flip());
        if (bytes.remaining() != entry.lengthBytes() || crc != entry.crc()) {
            throw new CorruptLogException(
                    file.name(),
                    entry.offset(),
                    bytes.remaining() + " bytes with CRC " + Integer.toHexString(crc),
                    entry.lengthBytes() + " with " + Integer.toHexString(entry.crc()),
                    "check the disk of " + storage.location()
                            + " and restart: recovery falls back to an older checkpoint");
        }
        return bytes;
    }

    static int crcOf(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }

    /** Closes the files of all other checkpoints, which may be deleted soon. */
    void closeAllBut(Collection<Long> generations) throws IOException {
        for (long generation : List.copyOf(files.keySet())) {
            LogFile file = generations.contains(generation) ? null : files.remove(generation);
            if (file != null) {
                file.close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        closeAllBut(List.of());
    }
}
