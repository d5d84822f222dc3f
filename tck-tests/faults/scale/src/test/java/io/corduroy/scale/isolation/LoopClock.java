package io.corduroy.scale.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The CPU time of a server's event loops, which other load on the machine does not inflate. Always 0 outside Linux. */
final class LoopClock {
    private static final String THREAD_NAME = "corduroy-[0-9]+";
    private static final int STEAL_FIELD = 8;
    private static final long TICK_NS = 10_000_000;

    private final List<Path> statistics = new ArrayList<>();

    LoopClock(long pid) throws IOException {
        Path threads = Path.of("/proc", Long.toString(pid), "task");
        if (!Files.isDirectory(threads)) {
            return;
        }
        try (Stream<Path> all = Files.list(threads)) {
            all.filter(thread -> read(thread.resolve("comm")).strip().matches(THREAD_NAME))
                    .forEach(thread -> statistics.add(thread.resolve("schedstat")));
        }
    }

    long cpuNs() {
        return statistics.stream()
                .map(LoopClock::read)
                .filter(line -> !line.isEmpty())
                .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf(' '))))
                .sum();
    }

    /** The steal time of all cores: how long a virtual machine was ready to run while its host ran something else. */
    static long stolenNs() {
        String[] fields = read(Path.of("/proc/stat")).split(" +", STEAL_FIELD + 2);
        return fields.length > STEAL_FIELD ? Long.parseLong(fields[STEAL_FIELD]) * TICK_NS : 0;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return ""; // the thread has ended, or this is not Linux
        }
    }
}
