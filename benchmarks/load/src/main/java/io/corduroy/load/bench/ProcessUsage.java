package io.corduroy.load.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Reads from {@code /proc} what a process has used since its start. A value is NaN if the process or that file system is absent. */
final class ProcessUsage {
    private static final double MICROS_PER_TICK = 10_000; // USER_HZ is 100 on every Linux that Java runs on

    private ProcessUsage() {}

    /** Of all threads. */
    static double cpuMicros(long pid) {
        try {
            String stat = Files.readString(file(pid, "stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * MICROS_PER_TICK;
        } catch (IOException e) {
            return Double.NaN;
        }
    }

    static double peakResidentMib(long pid) {
        return number(file(pid, "status"), "VmHWM:") / 1024;
    }

    /** By {@code read} and its relatives, also from the page cache. */
    static double readBytes(long pid) {
        return number(file(pid, "io"), "rchar:");
    }

    /** The voluntary context switches of its live threads. */
    static double waits(long pid) {
        try (Stream<Path> threads = Files.list(file(pid, "task"))) {
            return threads.mapToDouble(thread -> number(thread.resolve("status"), "voluntary_ctxt_switches:"))
                    .filter(Double::isFinite)
                    .sum();
        } catch (IOException e) {
            return Double.NaN;
        }
    }

    private static Path file(long pid, String name) {
        return Path.of("/proc", Long.toString(pid), name);
    }

    private static double number(Path file, String key) {
        try {
            return Files.readAllLines(file).stream()
                    .filter(line -> line.startsWith(key))
                    .mapToDouble(line -> Double.parseDouble(line.replaceAll("[^0-9]", "")))
                    .sum();
        } catch (IOException e) {
            return Double.NaN;
        }
    }
}
