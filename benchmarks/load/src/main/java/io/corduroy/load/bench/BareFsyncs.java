package io.corduroy.load.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/** The least latency that the disk allows: overwrites of 1 KiB with an fsync each, a millisecond apart. */
final class BareFsyncs {

    private static final int COUNT = 2_000;
    private static final int BYTES = 1_024;
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private BareFsyncs() {}

    /** Measures for about two seconds, and returns a line with the percentiles. */
    static String measure(Path directory) throws IOException {
        Histogram latencies = new Histogram(3);
        Path path = Files.createTempFile(directory, "fsyncs-", "");
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            ByteBuffer bytes = ByteBuffer.allocateDirect(BYTES);
            for (long i = 0; i < COUNT; i++) {
                file.write(bytes.clear(), i * BYTES);
            }
            file.force(true);
            for (long i = 0; i < COUNT; i++) {
                long startNs = System.nanoTime();
                file.write(bytes.clear(), i * BYTES);
                file.force(false);
                long tookNs = System.nanoTime() - startNs;
                latencies.recordValue(tookNs);
                LockSupport.parkNanos(INTERVAL_NS - tookNs);
            }
        }
        return String.format(
                Locale.ROOT,
                "%-27s  p50 %,8d µs  p99 %,8d µs  p99.9 %,8d µs",
                "bare fsyncs",
                latencies.getValueAtPercentile(50) / 1_000,
                latencies.getValueAtPercentile(99) / 1_000,
                latencies.getValueAtPercentile(99.9) / 1_000);
    }
}
