package io.corduroy.load.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * Counts the bytes written to the device that holds a directory. Linux's per-process count is unusable: it charges a
 * small write for its whole folio, up to 1 MiB if the file was filled by large writes.
 *
 * @param statistics the file with one line per device
 * @param name the device's name in that file
 */
record Disk(Path statistics, String name) {

    private static final Path STATISTICS = Path.of("/proc/diskstats");
    private static final int SECTOR_BYTES = 512; // regardless of the device's sector size
    private static final int NAME = 2;
    private static final int SECTORS_WRITTEN = 9;

    static Disk of(Path directory) throws IOException {
        Path device = Path.of(Files.getFileStore(directory).name()).getFileName();
        return new Disk(STATISTICS, device == null ? "" : device.toString());
    }

    /** Bytes written by all processes since boot; empty if unknown, as for a file system without a device. */
    OptionalLong writtenBytes() throws IOException {
        if (!Files.isReadable(statistics)) {
            return OptionalLong.empty();
        }
        return Files.readAllLines(statistics).stream()
                .map(line -> line.strip().split(" +", -1))
                .filter(fields -> fields.length > SECTORS_WRITTEN && fields[NAME].equals(name))
                .mapToLong(fields -> Long.parseLong(fields[SECTORS_WRITTEN]) * SECTOR_BYTES)
                .findFirst();
    }
}
