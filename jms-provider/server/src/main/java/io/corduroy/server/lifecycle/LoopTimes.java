package io.corduroy.server.lifecycle;

import io.corduroy.protocol.admin.AdminColumn;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * How long each event loop has been busy. The operating system does the counting, so a turn costs nothing extra. Linux also
 * reports the wait for a processor, without which a saturated loop on a crowded machine would look half idle.
 */
public final class LoopTimes {
    private static final Path THIS_THREAD = Path.of("/proc/thread-self/schedstat");

    private final Map<String, LongSupplier> busyNs = new ConcurrentSkipListMap<>();

    public LoopTimes(List<? extends Executor> loops) {
        loops.forEach(
                loop -> loop.execute(() -> busyNs.put(Thread.currentThread().getName(), clockOfThisThread())));
    }

    /** Cells of {@code node.stat}, for a partition that runs on the calling loop. */
    public Map<AdminColumn, String> cells(int node) {
        return Map.of(
                AdminColumn.NODE,
                String.valueOf(node),
                AdminColumn.LOOP,
                Thread.currentThread().getName(),
                AdminColumn.LOOP_BUSY_MS,
                text());
    }

    private String text() {
        return busyNs.entrySet().stream()
                .map(loop -> loop.getKey() + ":"
                        + TimeUnit.NANOSECONDS.toMillis(loop.getValue().getAsLong()))
                .collect(Collectors.joining(" "));
    }

    @SuppressWarnings("deprecation") // threadId() needs Java 19
    private static LongSupplier clockOfThisThread() {
        long id = Thread.currentThread().getId();
        LongSupplier running = () -> ManagementFactory.getThreadMXBean().getThreadCpuTime(id);
        try {
            Path statistics = THIS_THREAD.toRealPath();
            return () -> running.getAsLong() + waitedNs(statistics);
        } catch (IOException e) {
            return running; // not Linux
        }
    }

    private static long waitedNs(Path statistics) {
        try {
            return Long.parseLong(Files.readString(statistics).split(" ", -1)[1]);
        } catch (IOException e) {
            return 0; // the loop has ended
        }
    }
}
