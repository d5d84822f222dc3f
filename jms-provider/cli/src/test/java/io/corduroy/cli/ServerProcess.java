package io.corduroy.cli;

import io.corduroy.harness.ProcessWatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The command in a process of its own, with this test's class path. Ended with the test at the latest. */
final class ServerProcess implements AutoCloseable {

    private static final String END = "(end of output)";

    private final Process process;
    private final Thread reader = new Thread(this::readLines, "server-output");
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private @Nullable ProcessWatch watch;

    ServerProcess(Path data, String... more) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "server",
                "start",
                "--data",
                data.toString(),
                "--set",
                "listen.address=127.0.0.1:0"));
        command.addAll(List.of(more));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        reader.setDaemon(true);
        reader.start();
    }

    private void readLines() {
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            out.lines().forEach(lines::add);
        } catch (IOException | UncheckedIOException e) {
            lines.add("(output broke off: " + e + ")"); // as it does when the process is killed
        }
        lines.add(END);
    }

    /** The URL of the line that says that it is ready. */
    String awaitReady() throws InterruptedException {
        String url = awaitLine("ready ").substring("ready ".length());
        watch = ProcessWatch.ofServer(process, "the server at " + url, this::wholeOutput);
        return url;
    }

    private String wholeOutput() {
        try {
            reader.join(5_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return String.join("\n", seen) + "\n" + String.join("\n", lines);
    }

    private void expectExit() {
        if (watch != null) {
            watch.expectExit();
        }
    }

    /** The first line from here on that begins so or has it somewhere. */
    String awaitLine(String text) throws InterruptedException {
        while (true) {
            String line = lines.poll(30, TimeUnit.SECONDS);
            if (line == null || line.equals(END)) {
                throw new AssertionError("no line with \"" + text + "\" in:\n" + String.join("\n", seen));
            }
            seen.add(line);
            if (line.contains(text)) {
                return line;
            }
        }
    }

    long pid() {
        return process.pid();
    }

    /** As kill -9 does. */
    void kill() {
        expectExit();
        process.destroyForcibly().onExit().join();
    }

    /** As SIGTERM does; its exit status. */
    int terminate() throws InterruptedException {
        expectExit();
        process.toHandle().destroy(); // Process.destroy() would close our end of its output too
        return awaitEnd();
    }

    int awaitEnd() throws InterruptedException {
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            throw new AssertionError("the server does not end");
        }
        return process.exitValue();
    }

    @Override
    public void close() {
        expectExit();
        process.destroyForcibly();
    }
}
