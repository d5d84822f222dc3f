package io.corduroy.load.bench;

import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Counts fsyncs between {@link #begin} and {@link #end} with {@code perf}, which has little overhead. It attaches
 * to running processes and also sees their later threads.
 */
final class FsyncCounter implements AutoCloseable {

    private static final Path PERF = Path.of("/usr/bin/perf");
    private static final List<String> EVENTS =
            List.of("syscalls:sys_enter_fsync", "syscalls:sys_enter_fdatasync", "syscalls:sys_enter_msync");
    private static final int RESPONSE_TIMEOUT_S = 5;

    private final Process perf;
    private final RandomAccessFile control;
    private final BufferedReader responses;
    private final Path counts;

    private FsyncCounter(Process perf, RandomAccessFile control, BufferedReader responses, Path counts) {
        this.perf = perf;
        this.control = control;
        this.responses = responses;
        this.counts = counts;
    }

    /** Attaches to the processes; empty if {@code perf} is missing or not permitted. */
    static Optional<FsyncCounter> of(List<Long> pids, Path directory) throws IOException, InterruptedException {
        if (!Files.isExecutable(PERF)) {
            return Optional.empty();
        }
        Path in = pipe(directory.resolve("perf-control"));
        Path out = pipe(directory.resolve("perf-answers"));
        Path counts = Files.writeString(directory.resolve("perf-counts"), "");
        Process perf = new ProcessBuilder(List.of(
                        PERF.toString(),
                        "stat",
                        "-x,",
                        "-D",
                        "-1", // disabled until begin()
                        "--control",
                        "fifo:" + in + "," + out,
                        "-e",
                        String.join(",", EVENTS),
                        "-o",
                        counts.toString(),
                        "-p",
                        pids.stream().map(String::valueOf).collect(Collectors.joining(","))))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("perf.log").toFile())
                .start();
        // Open the pipes read-write: otherwise they would block or report EOF until perf opens the other end.
        RandomAccessFile control = new RandomAccessFile(in.toFile(), "rw");
        RandomAccessFile responses = new RandomAccessFile(out.toFile(), "rw");
        FsyncCounter tracer = new FsyncCounter(
                perf,
                control,
                new BufferedReader(
                        new InputStreamReader(new FileInputStream(responses.getFD()), StandardCharsets.UTF_8)),
                counts);
        if (perf.waitFor(100, TimeUnit.MILLISECONDS)) {
            tracer.close();
            return Optional.empty();
        }
        return Optional.of(tracer);
    }

    private static Path pipe(Path path) throws IOException {
        Files.deleteIfExists(path);
        ChildProcess.output(List.of("mkfifo", path.toString()));
        return path;
    }

    void begin() throws IOException {
        tell("enable");
    }

    /** The count since {@link #begin}; NaN if {@code perf} has none. */
    double end() throws IOException {
        tell("disable");
        new ProcessBuilder("sh", "-c", "kill -s INT " + perf.pid())
                .start()
                .onExit()
                .join(); // then it writes its counts
        perf.onExit()
                .completeOnTimeout(perf, RESPONSE_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
        return Files.readAllLines(counts).stream()
                .map(line -> line.split(",", -1)) // count, unit, event, …
                .filter(fields -> fields.length > 2 && EVENTS.contains(fields[2]) && fields[0].matches("[0-9]+"))
                .mapToDouble(fields -> Double.parseDouble(fields[0]))
                .reduce(Double::sum)
                .orElse(Double.NaN);
    }

    private void tell(String what) throws IOException {
        if (!perf.isAlive()) {
            return;
        }
        control.write((what + "\n").getBytes(StandardCharsets.UTF_8));
        responses.readLine();
    }

    @Override
    public void close() throws IOException {
        perf.destroy();
        control.close();
        responses.close();
    }
}
