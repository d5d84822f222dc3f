package io.corduroy.global;

import io.corduroy.global.CrashPoint.Victim;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.ProcessWatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A {@link Worker} in a process of its own, started whenever it is needed and not there. */
final class WorkerProcess implements AutoCloseable {

    private static final int RECOVERIES_AT_MOST = 3;
    /** The status with which a worker halts at its crash point. */
    private static final int PLANNED_CRASH = 137;

    private final Path directory;
    private final List<String> urls;
    private @Nullable Process process;
    private @Nullable BufferedReader output;
    private @Nullable Writer input;

    WorkerProcess(Path directory, List<String> urls) {
        this.directory = directory;
        this.urls = urls;
    }

    private void ensureStarted() throws IOException {
        if (process != null && process.isAlive()) {
            return;
        }
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Worker.class.getName()));
        command.add(directory.resolve("transactions").toAbsolutePath().toString());
        command.addAll(urls);
        Process started = new ProcessBuilder(command)
                .directory(directory.toFile()) // where libraries may leave what they like
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("worker.log").toFile()))
                .start();
        process = started;
        output = started.inputReader(StandardCharsets.UTF_8);
        input = started.outputWriter(StandardCharsets.UTF_8);
        String first = hear();
        if (!first.equals("ready")) {
            throw new IOException("the worker says " + first + "; its log ends:\n" + tail());
        }
    }

    /** Moves a message while a process is killed; returns the application's result, or that it died. */
    String move(CrashPoint point, Victim victim, BrokerProcess broker) throws IOException, InterruptedException {
        ensureStarted();
        tell("move " + point + " " + victim);
        String response = hear();
        if (response.equals("kill")) {
            broker.kill();
            Thread starter = new Thread(() -> start(broker), "starts-the-broker-again");
            starter.start();
            tell("dead");
            response = hear();
            starter.join();
        }
        return response;
    }

    /** Moves a message while only the worker dies. */
    String crashAt(CrashPoint point) throws IOException {
        ensureStarted();
        tell("move " + point + " " + Victim.MANAGER);
        return hear();
    }

    private static void start(BrokerProcess broker) {
        try {
            broker.start();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Lets the transaction manager recover, in a new process if it died. */
    void recover() throws IOException {
        for (int i = 0; i < RECOVERIES_AT_MOST; i++) {
            ensureStarted();
            tell("recover");
            if (hear().equals("recovered")) {
                return;
            }
        }
        throw new IOException("the worker does not recover; its log ends:\n" + tail());
    }

    private void tell(String line) throws IOException {
        Writer to = input;
        if (to != null) {
            try {
                to.write(line + "\n");
                to.flush();
            } catch (IOException e) {
                // It is dead, as was to be expected: what is heard next says so.
            }
        }
    }

    /** Its next word, "died" if there is none. */
    private String hear() throws IOException {
        BufferedReader from = Objects.requireNonNull(output);
        for (String line = from.readLine(); line != null; line = from.readLine()) {
            if (line.startsWith("> ")) {
                return line.substring(2);
            }
            Files.writeString(
                    directory.resolve("worker.log"), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        // Its output has ended: so will it.
        int status = Objects.requireNonNull(process).onExit().join().exitValue();
        if (status != PLANNED_CRASH) {
            throw new IOException(
                    "the worker exited unexpectedly with status " + status + "; its log ends:\n" + tail());
        }
        return "died";
    }

    private String tail() {
        return ProcessWatch.tail(directory.resolve("worker.log"));
    }

    /** Ends the process. */
    void stop() throws IOException {
        Process ending = process;
        if (ending != null && ending.isAlive()) {
            tell("end");
            try {
                ending.onExit().get(20, TimeUnit.SECONDS);
            } catch (InterruptedException | ExecutionException | TimeoutException e) {
                ending.destroyForcibly().onExit().join();
            }
        }
    }

    @Override
    public void close() throws IOException {
        stop();
    }
}
