package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Reads a checkpoint file. Verifies the checksum first, so that callers never see part of a corrupt file. */
final class CheckpointReader {
    private static final int CRC_BYTES = 4;

    private final LogFile file;
    private final long lengthBytes;
    private long offset;

    private CheckpointReader(LogFile file) throws IOException {
        this.file = file;
        this.lengthBytes = file.size();
    }

    /** The header of a valid checkpoint, or null if the file is damaged. */
    static @Nullable CheckpointHeader readHeader(Storage storage, String name) throws IOException {
        return readHeader(storage, name, LogTuning.DEFAULTS);
    }

    static @Nullable CheckpointHeader readHeader(Storage storage, String name, LogTuning tuning) throws IOException {
        try (LogFile file = storage.open(name)) {
            CheckpointReader reader = new CheckpointReader(file);
            return reader.hasValidChecksum(tuning.checkpointBufferBytes()) ? reader.header() : null;
        }
    }

    /** Passes the entries of a verified checkpoint, except kept ones, to the consumer. */
    static void readEntries(Storage storage, String name, OpenedLog.EntryConsumer consumer) throws IOException {
        try (LogFile file = storage.open(name)) {
            CheckpointReader reader = new CheckpointReader(file);
            if (!reader.hasValidChecksum(LogTuning.DEFAULTS.checkpointBufferBytes()) || reader.header() == null) {
                throw new CorruptLogException(
                        name,
                        0,
                        "a damaged checkpoint",
                        "the checkpoint that was just verified",
                        "check the disk of " + storage.location());
            }
            for (int length = reader.take(4).getInt();
                    length != CheckpointWriter.END_OF_ENTRIES;
                    length = reader.take(4).getInt()) {
                if ((length & CheckpointWriter.KEPT) != 0) {
                    reader.offset += length & ~CheckpointWriter.KEPT;
                } else {
                    consumer.accept(reader.take(length));
                }
            }
        }
    }

    private boolean hasValidChecksum(int bufferBytes) throws IOException {
        if (lengthBytes < CheckpointHeader.PREFIX_BYTES + CRC_BYTES) {
            return false;
        }
        CRC32C crc = new CRC32C();
        ByteBuffer buffer = ByteBuffer.allocate(bufferBytes);
        long end = lengthBytes - CRC_BYTES;
        for (long at = 0; at < end; at += buffer.limit()) {
            buffer.clear().limit((int) Math.min(bufferBytes, end - at));
            file.read(at, buffer);
            crc.update(buffer.flip());
            if (buffer.limit() == 0) {
                return false; // the file shrank
            }
        }
        offset = end;
        boolean whole = take(CRC_BYTES).getInt() == (int) crc.getValue();
        offset = 0;
        return whole;
    }

    private @Nullable CheckpointHeader header() throws IOException {
        ByteBuffer prefix = take(CheckpointHeader.PREFIX_BYTES);
        if (CheckpointHeader.isOfLaterVersion(prefix)) {
            throw new LaterFormatException(
                    file.name(), 0, "a checkpoint of format " + (char) prefix.get(7), "format 1 or 2");
        }
        long headerBytes = CheckpointHeader.lengthBytes(prefix);
        offset = 0;
        return headerBytes > lengthBytes ? null : CheckpointHeader.decode(take((int) headerBytes));
    }

    private ByteBuffer take(int length) throws IOException {
        if (length < 0 || length > lengthBytes - offset) {
            throw new CorruptLogException(
                    file.name(),
                    0,
                    "an entry of " + length + " bytes at offset " + offset,
                    "one within the file",
                    "its checksum is valid, so please report this as a bug");
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        file.read(offset, bytes);
        offset += length;
        return bytes.flip();
    }
}
