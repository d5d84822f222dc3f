package io.corduroy.harness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** Fails the running test with a child process's output as soon as that process ends unexpectedly. Thread-safe. */
public final class ProcessWatch {
    private static final int TAIL_LINES = 60;

    private final Process process;
    private final String name;
    private final boolean maySucceed;
    private final Supplier<String> output;
    private boolean ended;

    private ProcessWatch(Process process, String name, boolean maySucceed, Supplier<String> output) {
        this.process = process;
        this.name = name;
        this.maySucceed = maySucceed;
        this.output = output;
    }

    /** Watches a process that must run until {@link #expectExit()}. */
    public static ProcessWatch ofServer(Process process, String name, Supplier<String> output) {
        return new ProcessWatch(process, name, false, output).start();
    }

    /** Watches a process that may also exit with status 0. */
    public static ProcessWatch ofProgram(Process process, String name, Supplier<String> output) {
        return new ProcessWatch(process, name, true, output).start();
    }

    /** The last lines of a log file. */
    public static String tail(Path log) {
        try {
            List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
        } catch (IOException e) {
            return "(no log: " + e.getMessage() + ")";
        }
    }

    /** Call before stopping the process. If it is dead already, that still fails the test. */
    public synchronized void expectExit() {
        if (!ended && !process.isAlive() && !(maySucceed && process.exitValue() == 0)) {
            RunningTests.fail(name + " (process " + process.pid() + ") exited unexpectedly with status "
                    + process.exitValue() + "; the end of its output:\n" + output.get());
        }
        ended = true;
    }

    private ProcessWatch start() {
        // Not Process.onExit, which depends on the common pool that a test may have filled.
        Thread thread = new Thread(this::awaitExit, "watch-process-" + process.pid());
        thread.setDaemon(true);
        thread.start();
        return this;
    }

    private void awaitExit() {
        try {
            process.waitFor();
            expectExit();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
