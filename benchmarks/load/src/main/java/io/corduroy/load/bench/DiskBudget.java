package io.corduroy.load.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Limits and counts the bytes that one process writes to all its logs. The file is {@code struct budget} of {@code delays.c}. */
final class DiskBudget {
    private final Path file;
    private final ByteBuffer shared;

    /** Starts without a limit. */
    DiskBudget(Path file) throws IOException {
        this.file = Files.write(file, new byte[3 * Long.BYTES]).toAbsolutePath();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            shared = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size())
                    .order(ByteOrder.nativeOrder());
        }
    }

    /** For the environment of the process. */
    String variable() {
        return "BENCH_DISK_BUDGET=" + file;
    }

    /** Takes effect at once; 0 lifts the limit. */
    void limit(long bytesPerSecond) {
        shared.putLong(0, bytesPerSecond);
    }

    /** Makes each fsync longer from now on. */
    void delayFsyncs(int delayMs) {
        shared.putLong(2 * Long.BYTES, 1_000L * delayMs);
    }

    long writtenBytes() {
        return shared.getLong(Long.BYTES);
    }
}
