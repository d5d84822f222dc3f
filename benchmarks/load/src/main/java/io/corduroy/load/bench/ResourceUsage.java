package io.corduroy.load.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A process's resource use since its start, from {@code /proc}.
 *
 * @param cpuMs CPU time of all threads
 * @param firstCpuMs that of the first process, in a sum of several
 * @param residentKib peak resident memory
 * @param waits voluntary context switches
 */
record ResourceUsage(long cpuMs, long firstCpuMs, long residentKib, long waits) {

    static final ResourceUsage NONE = new ResourceUsage(0, 0, 0, 0);

    private static final long MS_PER_TICK = 10; // USER_HZ is 100 on every Linux that Java runs on

    /** Reads a process's totals; zeros without {@code /proc}. */
    static ResourceUsage of(long pid) throws IOException {
        Path proc = Path.of("/proc", Long.toString(pid));
        if (!Files.exists(proc.resolve("stat"))) {
            return NONE;
        }
        String stat = Files.readString(proc.resolve("stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        long cpuMs = (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * MS_PER_TICK;
        return new ResourceUsage(cpuMs, cpuMs, number(proc.resolve("status"), "VmHWM:"), waits(proc.resolve("task")));
    }

    private static long waits(Path tasks) throws IOException {
        List<Path> threads;
        try (Stream<Path> all = Files.list(tasks)) {
            threads = all.toList();
        }
        long sum = 0;
        for (Path thread : threads) {
            sum += waitsOf(thread);
        }
        return sum;
    }

    private static long waitsOf(Path thread) throws IOException {
        try {
            return number(thread.resolve("status"), "voluntary_ctxt_switches:");
        } catch (IOException e) {
            if (!Files.exists(thread)) {
                return 0; // has ended meanwhile
            }
            throw e;
        }
    }

    private static long number(Path file, String key) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(key))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                .sum();
    }

    ResourceUsage plus(ResourceUsage other) {
        return new ResourceUsage(cpuMs + other.cpuMs, firstCpuMs, residentKib + other.residentKib, waits + other.waits);
    }

    ResourceUsage since(ResourceUsage before) {
        return new ResourceUsage(
                cpuMs - before.cpuMs, firstCpuMs - before.firstCpuMs, residentKib, Math.max(0, waits - before.waits));
    }

    ResourceUsage withResidentAtLeast(long kib) {
        return new ResourceUsage(cpuMs, firstCpuMs, Math.max(residentKib, kib), waits);
    }
}
