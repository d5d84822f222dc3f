package io.corduroy.load.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A child process pinned to one processor, whose output is logged or read. A shutdown hook ends it with this process.
 */
final class ChildProcess implements AutoCloseable {

    private static final Path TASKSET = Path.of("/usr/bin/taskset");
    private static final int STOP_S = 30;
    private static final Set<Process> ALIVE = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ALIVE.forEach(Process::destroyForcibly), "end-children"));
    }

    private final Process process;
    private final BufferedReader output;

    private ChildProcess(Process process) {
        this.process = process;
        this.output = process.inputReader(StandardCharsets.UTF_8);
    }

    static boolean canPin() {
        return Files.isExecutable(TASKSET) && Runtime.getRuntime().availableProcessors() > 1;
    }

    /** Runs a command that must succeed, and returns its output. */
    static String output(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", command) + " failed: " + output);
        }
        return output;
    }

    /**
     * The start of a command line for this JVM's {@code java}.
     *
     * @param vm the JVM options
     */
    static List<String> java(List<String> vm, String classPath) {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        line.addAll(vm);
        line.add("-cp");
        line.add(classPath);
        return line;
    }

    /**
     * Starts a process.
     *
     * @param processor the processor to pin it to, if possible
     * @param command the command line
     * @param log receives standard error, and standard output unless that is read
     */
    static ChildProcess start(boolean pinned, int processor, List<String> command, Path log, boolean read)
            throws IOException {
        List<String> line = new ArrayList<>();
        if (pinned && canPin()) {
            line.addAll(List.of(TASKSET.toString(), "-c", Integer.toString(processor)));
        }
        line.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(line).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        if (!read) {
            builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        }
        Process process = builder.start();
        ALIVE.removeIf(each -> !each.isAlive());
        ALIVE.add(process);
        return new ChildProcess(process);
    }

    long pid() {
        return process.pid();
    }

    /** Its actual JVM options; empty without {@code /proc}. */
    List<String> vmOptions() throws IOException {
        Path file = Path.of("/proc", Long.toString(pid()), "cmdline");
        return Files.exists(file)
                ? Arrays.stream(Files.readString(file).split("\0", -1))
                        .takeWhile(word -> !word.equals("-cp") && !word.equals("-jar"))
                        .filter(word -> word.startsWith("-"))
                        .toList()
                : List.of();
    }

    /** Writes a line to its standard input. */
    void tell(String line) throws IOException {
        process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /** The next line of its output; empty once that has ended. */
    Optional<String> readLine() throws IOException {
        return Optional.ofNullable(output.readLine());
    }

    /** Sends a signal, such as {@code STOP}, unless it has ended. */
    void signal(String name) throws IOException {
        if (isAlive()) {
            output(List.of("sh", "-c", "kill -s " + name + " " + pid()));
        }
    }

    /** Asks it to end, without waiting. */
    void terminate() {
        process.destroy();
    }

    /** Kills it with −9. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(STOP_S, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
