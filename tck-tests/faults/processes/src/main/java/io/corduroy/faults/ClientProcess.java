package io.corduroy.faults;

import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.ProcessWatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An application in a child process with a small heap, such as a {@link LargeFileClient}. */
public final class ClientProcess implements AutoCloseable {

    private final Process process;
    private final Thread reader;
    private final ProcessWatch watch;
    private final List<String> lines = new ArrayList<>(); // guarded by itself

    /**
     * Starts a {@link LargeFileClient}.
     *
     * @param temporary the directory for data that does not fit into its heap
     * @param arguments of {@link LargeFileClient#main}
     * @throws IOException if the process cannot be started
     */
    public ClientProcess(Path temporary, String... arguments) throws IOException {
        this(List.of(), List.of("-Djava.io.tmpdir=" + temporary), LargeFileClient.class, arguments);
    }

    /**
     * Starts another program.
     *
     * @param enter a command prefix, such as one that enters a network namespace; empty for none
     * @param jvmOptions its JVM's options
     * @param program a class whose {@code main} prints lines
     * @param arguments its arguments
     * @throws IOException if the process cannot be started
     */
    public ClientProcess(List<String> enter, List<String> jvmOptions, Class<?> program, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(enter);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-Xmx256m");
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
        command.addAll(List.of(arguments));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly, "kill-client-" + process.pid()));
        reader = new Thread(this::read, "client-output-" + process.pid());
        reader.setDaemon(true);
        reader.start();
        watch = ProcessWatch.ofProgram(process, program.getSimpleName(), this::finalOutput);
    }

    private String finalOutput() {
        try {
            reader.join(5_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (lines) {
            return String.join("\n", lines);
        }
    }

    private void read() {
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                synchronized (lines) {
                    lines.add(line);
                }
            }
        } catch (IOException e) {
            synchronized (lines) {
                lines.add("(its output broke off: " + e.getMessage() + ")"); // as that of a killed process may
            }
        }
    }

    /**
     * Writes a line to its standard input.
     *
     * @param line without a line terminator
     * @throws IOException if its input is closed
     */
    public void tell(String line) throws IOException {
        OutputStream in = process.getOutputStream();
        in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        in.flush();
    }

    /**
     * Returns the first line of its output that has the given beginning.
     *
     * @throws IOException if the time passes or the process ends first; the message includes its output
     */
    public String await(String beginning, long timeoutMs) throws IOException {
        Await.atMost(timeoutMs, () -> firstLine(beginning).isPresent() || !reader.isAlive());
        return firstLine(beginning).orElseThrow(() -> failure("did not print \"" + beginning + "\""));
    }

    private Optional<String> firstLine(String beginning) {
        synchronized (lines) {
            return lines.stream().filter(line -> line.startsWith(beginning)).findFirst();
        }
    }

    private IOException failure(String what) {
        synchronized (lines) {
            return new IOException("the client " + what + "; its output:\n" + String.join("\n", lines));
        }
    }

    /**
     * Waits until it has written the given number of bytes to an unlinked temporary file. Without {@code /proc} it
     * waits for one second.
     *
     * @throws IOException if the time passes or the process ends first
     */
    public void awaitSpilled(long bytes, long timeoutMs) throws IOException {
        Path files = Path.of("/proc", String.valueOf(process.pid()), "fd");
        if (!Files.isDirectory(files)) {
            Delay.forMs(1_000);
            return;
        }
        if (!Await.atMost(timeoutMs, () -> !process.isAlive() || spilled(files) >= bytes) || !process.isAlive()) {
            throw failure("did not spill " + bytes + " bytes");
        }
    }

    private static long spilled(Path files) throws IOException {
        try (DirectoryStream<Path> open = Files.newDirectoryStream(files)) {
            for (Path each : open) {
                String target = Files.isSymbolicLink(each)
                        ? Files.readSymbolicLink(each).toString()
                        : "";
                if (target.contains("corduroy-") && target.contains(".body")) {
                    return Files.size(each);
                }
            }
        } catch (java.nio.file.NoSuchFileException | java.nio.file.DirectoryIteratorException e) {
            return 0; // it was closed while we looked
        }
        return 0;
    }

    /** Its peak resident memory; empty if the operating system does not report it. */
    public String peakMemory() {
        return peakMemory(process.pid());
    }

    /** As above, of any process. */
    public static String peakMemory(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc", String.valueOf(pid), "status")).stream()
                    .filter(line -> line.startsWith("VmHWM"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            return ""; // not Linux
        }
    }

    /** {@code kill -9}. */
    public void kill() throws InterruptedException {
        watch.expectExit();
        process.destroyForcibly();
        process.waitFor();
    }

    @Override
    public void close() {
        watch.expectExit();
        if (process.isAlive()) {
            process.destroyForcibly().onExit().join();
        }
    }
}
