package io.corduroy.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A child process whose output goes to files in its working directory. */
public final class Program implements AutoCloseable {
    private final Process process;
    private final Path out;
    private final Path err;

    /** Starts the command followed by the arguments. The name prefixes the output files. */
    public Program(Path directory, String name, List<String> command, Object... arguments) throws IOException {
        List<String> line = new ArrayList<>(command);
        Arrays.stream(arguments).map(Object::toString).forEach(line::add);
        out = Files.createTempFile(directory, name + "-", ".out");
        err = Path.of(out + ".err");
        ProcessBuilder builder = new ProcessBuilder(line)
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().put("SPARK_LOCAL_IP", "127.0.0.1");
        process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    /** Builds a command for this VM's {@code java}, tuned for a short run. */
    public static List<String> java(Object... arguments) {
        return Stream.concat(
                        Stream.of(
                                CommandProcess.jdkTool("java"),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Xmx1g"),
                        Arrays.stream(arguments).map(Object::toString))
                .toList();
    }

    /** Builds a {@code java} command with the runtime class path of the module under test. */
    public static List<String> javaOfModule(Path temporaryFiles) throws IOException {
        String classPath = Path.of("target/classes").toAbsolutePath()
                + File.pathSeparator
                + Files.readString(Path.of("target/classpath"));
        return java("-Djava.io.tmpdir=" + temporaryFiles, "-cp", classPath);
    }

    /** Writes the lines to standard input and closes it. */
    public void input(List<String> lines) throws IOException {
        try (OutputStream input = process.getOutputStream()) {
            input.write((String.join("\n", lines) + "\n").getBytes(UTF_8));
        }
    }

    /** Returns the complete lines of standard output so far, and fails if the program has failed. */
    public List<String> output() throws IOException {
        requireNoFailure();
        return lines(out);
    }

    /** Returns the complete lines of standard error so far, and fails if the program has failed. */
    public List<String> diagnostics() throws IOException {
        requireNoFailure();
        return lines(err);
    }

    /** Tells whether the process is alive. */
    public boolean isRunning() {
        return process.isAlive();
    }

    /** Sends SIGKILL to it and its descendants, and waits until they are gone. */
    public void killWithDescendants() {
        List<ProcessHandle> descendants = process.descendants().toList();
        close();
        descendants.forEach(ProcessHandle::destroyForcibly);
        descendants.forEach(each -> each.onExit().join());
    }

    /** Waits for a successful exit and returns the standard output. */
    public List<String> finish() throws Exception {
        Await.until("the program that writes " + out + " exits", () -> !process.isAlive());
        return output();
    }

    /** Sends SIGTERM and waits for a successful exit. */
    public void stop() throws Exception {
        process.destroy();
        finish();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    /** Fails with the end of standard error if the program has exited with an error. */
    public void requireNoFailure() throws IOException {
        int terminated = 128 + 15;
        if (!process.isAlive() && process.exitValue() != 0 && process.exitValue() != terminated) {
            List<String> lines = lines(err);
            throw new IOException("exit status " + process.exitValue() + "; the end of " + err + ":\n"
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size())));
        }
    }

    private static List<String> lines(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), UTF_8);
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }
}
