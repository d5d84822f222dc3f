package io.corduroy.server.mirror;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.mirror.Cut;
import io.corduroy.protocol.mirror.LogEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The file {@code mirror} of a mirror's directory: the cut up to which all its logs are fsynced. A pinned log in it has a
 * complete copy that may not be installed yet.
 *
 * <pre>
 *  4  CRC32C of the rest     4  format version, 1     8  mirror ID     8  time     .  the cut
 * </pre>
 *
 * @param mirror a random positive number, by which the source knows this mirror
 * @param timeMs when the mirror asked for the cut, by its own clock; whatever was confirmed before is in it
 * @param cut has no logs until the first copy is complete
 */
public record StoredCut(long mirror, long timeMs, Cut cut) {

    public static final String FILE = "mirror";

    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 24;
    private static final int MAX_FILE_BYTES = 1 << 20;

    static StoredCut none(long mirror) {
        return new StoredCut(mirror, 0, new Cut(0, 0, 0, 0, List.of()));
    }

    /** Whether there is anything to promote. */
    public boolean exists() {
        return !cut.logs().isEmpty();
    }

    List<Long> positions() {
        return cut.logs().stream().map(LogEnd::position).toList();
    }

    StoredCut installed() {
        List<LogEnd> logs = cut.logs().stream()
                .map(log -> new LogEnd(
                        log.partition(),
                        log.logId(),
                        log.restoreNumber(),
                        log.level(),
                        log.position(),
                        log.fence(),
                        false))
                .toList();
        return new StoredCut(mirror, timeMs, new Cut(cut.id(), cut.hashModulus(), cut.active(), cut.created(), logs));
    }

    /** Reads the file, if there is one. It is replaced atomically, so this needs no lock. */
    public static Optional<StoredCut> read(Storage directory) throws IOException {
        if (!directory.list().contains(FILE)) {
            return Optional.empty();
        }
        try (LogFile file = directory.open(FILE)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), MAX_FILE_BYTES));
            file.read(0, bytes);
            return Optional.of(decode(bytes.flip(), directory.location() + "/" + FILE));
        }
    }

    static StoredCut decode(ByteBuffer bytes, String place) throws IOException {
        if (bytes.remaining() < HEADER_BYTES || bytes.getInt() != checksum(bytes)) {
            throw new IOException(
                    place + " is damaged: its checksum is wrong. Start the mirror with an empty directory");
        }
        int version = bytes.getInt();
        if (version != VERSION) {
            throw new IOException(
                    place + " has format " + version + ", expected " + VERSION + "; use the program that wrote it");
        }
        return new StoredCut(bytes.getLong(), bytes.getLong(), Cut.decode(bytes));
    }

    void write(Storage directory) throws IOException {
        directory.replace(FILE, encode());
    }

    ByteBuffer encode() {
        ByteBuffer encoded = cut.encode();
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + encoded.remaining());
        bytes.putInt(0).putInt(VERSION).putLong(mirror).putLong(timeMs).put(encoded);
        return bytes.putInt(0, checksum(bytes.position(Integer.BYTES))).rewind();
    }

    private static int checksum(ByteBuffer rest) {
        CRC32C crc = new CRC32C();
        crc.update(rest.duplicate());
        return (int) crc.getValue();
    }
}
