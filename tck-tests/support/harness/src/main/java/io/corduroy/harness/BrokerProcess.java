package io.corduroy.harness;

import io.corduroy.transport.LocalPorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A Corduroy server in a child process, started with this build's classes and the ordinary command line. It listens on
 * a fixed loopback port or a given address. {@link #kill()} is {@code kill -9}; the process is also killed when this
 * JVM exits. A server that exits by itself after it was ready fails the running test.
 *
 * <p>Not thread-safe.
 */
public final class BrokerProcess implements AutoCloseable {

    private static final String SERVER = "io.corduroy.cli.Main";
    private static final List<String> SERVER_START = List.of("server", "start");
    private static final String READY = "ready ";
    /** Ends a hung start; it is not a speed target. */
    private static final long READY_TIMEOUT_MS = 300_000;

    private static final long DRAIN_TIMEOUT_MS = 5_000;

    private final String mainClass;
    private final Path dataDirectory;
    private final Path log;
    private volatile Consumer<String> outputListener = line -> {};
    private final List<String> enter;
    private final String address;
    private final List<String> jvmOptions;
    private final List<String> serverOptions;
    private @Nullable Process process;
    private @Nullable ProcessWatch watch;
    private @Nullable Path jar;
    private volatile boolean serving;
    private int starts;

    /**
     * Prepares a server without starting it.
     *
     * @param dataDirectory the data directory; created if missing
     * @param jvmOptions such as {@code -Xmx256m}
     * @param serverOptions further options of {@code server start}
     */
    public BrokerProcess(Path dataDirectory, List<String> jvmOptions, List<String> serverOptions) throws IOException {
        this(SERVER, dataDirectory, jvmOptions, serverOptions);
    }

    /**
     * Prepares a different main class that accepts the server's command line.
     *
     * @param mainClass on this VM's class path
     * @param dataDirectory as above
     * @param jvmOptions as above
     * @param serverOptions as above
     */
    public BrokerProcess(String mainClass, Path dataDirectory, List<String> jvmOptions, List<String> serverOptions)
            throws IOException {
        this(mainClass, List.of(), "127.0.0.1:" + LocalPorts.reserve(), dataDirectory, jvmOptions, serverOptions);
    }

    /**
     * Prepares a server somewhere else on this machine, such as in a network namespace.
     *
     * @param enter a command prefix that enters the namespace; empty for none
     * @param address host:port that clients connect to
     * @param dataDirectory as above
     * @param jvmOptions as above
     * @param serverOptions as above
     */
    public BrokerProcess(
            List<String> enter,
            String address,
            Path dataDirectory,
            List<String> jvmOptions,
            List<String> serverOptions) {
        this(SERVER, enter, address, dataDirectory, jvmOptions, serverOptions);
    }

    private BrokerProcess(
            String mainClass,
            List<String> enter,
            String address,
            Path dataDirectory,
            List<String> jvmOptions,
            List<String> serverOptions) {
        this.mainClass = mainClass;
        this.enter = List.copyOf(enter);
        this.address = address;
        this.dataDirectory = dataDirectory;
        this.log = dataDirectory.resolveSibling(dataDirectory.getFileName() + ".log");
        this.jvmOptions = List.copyOf(jvmOptions);
        this.serverOptions = List.copyOf(serverOptions);
    }

    /**
     * Runs another build from the next start on.
     *
     * @param jar a {@code corduroy.jar}
     */
    public void useJar(Path jar) {
        this.jar = jar;
    }

    /**
     * The address clients connect to.
     *
     * @return a {@code corduroy://} URL
     */
    public String url() {
        return "corduroy://" + address;
    }

    /**
     * The server's output from all its starts.
     *
     * @return a file beside the data directory
     */
    public Path log() {
        return log;
    }

    /** Passes each further line of the server's output to a listener, on the thread that reads it. */
    public void onOutput(Consumer<String> listener) {
        outputListener = listener;
    }

    /**
     * Whether the process is alive.
     *
     * @return false before the start and after any exit
     */
    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    /**
     * The process number while it runs.
     *
     * @return a pid
     * @throws IllegalStateException if it does not run
     */
    public long pid() {
        return running().pid();
    }

    /**
     * Starts the server and waits for its ready line.
     *
     * @return the startup time in milliseconds
     * @throws IOException if it exits or times out; the message includes the end of its log
     */
    public long start() throws IOException {
        long startedNs = System.nanoTime();
        start(SERVER_START, READY);
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNs);
    }

    /**
     * Starts the process as a mirror, and waits until its logs are open.
     *
     * @param source the URL of what it mirrors
     * @param options further options of {@code mirror start}
     * @throws IOException if it exits or times out; the message includes the end of its log
     */
    public void startMirror(String source, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("mirror", "start", "--from", source));
        words.addAll(List.of(options));
        start(words, "mirroring ");
    }

    private void start(List<String> words, String awaited) throws IOException {
        Process started = launch(words);
        Thread reader = awaitLine(started, awaited);
        watch = ProcessWatch.ofServer(started, "the server on " + dataDirectory, () -> tailAfter(reader));
    }

    /**
     * Whether the process accepts clients.
     *
     * @return false for a mirror until it has become a server
     */
    public boolean isServing() {
        return serving && isRunning();
    }

    /**
     * Starts the server and kills it before, while or after it recovers.
     *
     * @param lifeMs the time until the kill
     * @throws IOException if it cannot be started
     * @throws InterruptedException if interrupted while waiting
     */
    public void startAndKill(long lifeMs) throws IOException, InterruptedException {
        Process started = launch(SERVER_START);
        CompletableFuture<Boolean> ignored = new CompletableFuture<>();
        readOutput(started, READY, ignored);
        if (started.waitFor(lifeMs, TimeUnit.MILLISECONDS)) {
            throw new IOException("the server on " + dataDirectory + " ended by itself with status "
                    + started.exitValue() + "; the end of its log:\n" + tail());
        }
        kill();
    }

    private Process launch(List<String> words) throws IOException {
        if (process != null && process.isAlive()) {
            throw new IllegalStateException("broker process " + process.pid() + " is running already");
        }
        expectExit();
        List<String> command = new ArrayList<>(enter);
        command.add(CommandProcess.jdkTool("java"));
        command.addAll(jvmOptions);
        if (jar != null) {
            command.addAll(ServerClasses.ofJar(jar));
        } else {
            command.addAll(mainClass.equals(SERVER) ? ServerClasses.fastest() : ServerClasses.ofThisVm());
        }
        command.add(mainClass);
        command.addAll(words);
        command.addAll(List.of("--data", dataDirectory.toString(), "--listen", address));
        command.addAll(serverOptions);
        serving = false;
        Process started = new ProcessBuilder(command).redirectErrorStream(true).start();
        process = started;
        starts++;
        Runtime.getRuntime().addShutdownHook(new Thread(started::destroyForcibly, "kill-broker-" + started.pid()));
        return started;
    }

    /**
     * Ends the process as {@code kill -9} does and waits until it is gone.
     *
     * @throws InterruptedException if interrupted while waiting
     */
    public void kill() throws InterruptedException {
        expectExit();
        Process victim = running();
        victim.destroyForcibly();
        victim.waitFor();
    }

    /**
     * Sends a signal: between STOP and CONT the server is silent, as in a network partition.
     *
     * @param signal its name without SIG
     * @throws IOException if it cannot be sent
     */
    public void signal(String signal) throws IOException {
        Process sending = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid())
                .inheritIO()
                .start();
        if (sending.onExit().join().exitValue() != 0) {
            throw new IOException("cannot send " + signal + " to process " + pid());
        }
    }

    /**
     * Ends the process as SIGTERM does.
     *
     * @param timeoutMs how long it may take
     * @return its exit status
     * @throws InterruptedException if interrupted while waiting
     * @throws IOException if it takes longer; it is killed then
     */
    public int terminate(long timeoutMs) throws InterruptedException, IOException {
        expectExit();
        Process leaving = running();
        leaving.destroy();
        if (!leaving.waitFor(timeoutMs, TimeUnit.MILLISECONDS)) {
            kill();
            throw new IOException("server " + leaving.pid() + " did not end within " + timeoutMs + " ms of SIGTERM;"
                    + " it was killed. The end of its log:\n" + tail());
        }
        return leaving.exitValue();
    }

    @Override
    public void close() {
        expectExit();
        Process last = process;
        if (last != null && last.isAlive()) {
            last.destroyForcibly().onExit().join();
        }
    }

    /** Allows the running server to exit by itself, as it does when all its partitions have failed. */
    public void expectExit() {
        if (watch != null) {
            watch.expectExit();
        }
    }

    private Process running() {
        Process current = process;
        if (current == null || !current.isAlive()) {
            throw new IllegalStateException("the broker process is not running; the end of its log:\n" + tail());
        }
        return current;
    }

    /** Returns the thread that copies the output. */
    private Thread awaitLine(Process started, String awaited) throws IOException {
        CompletableFuture<Boolean> ready = new CompletableFuture<>();
        Thread reader = readOutput(started, awaited, ready);
        try {
            if (ready.get(READY_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                return reader;
            }
        } catch (TimeoutException e) {
            started.destroyForcibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            started.destroyForcibly();
        } catch (ExecutionException e) {
            throw new IOException("cannot read the output of the server", e.getCause());
        }
        throw new IOException(
                "start " + starts + " of the server on " + dataDirectory + " failed; the end of its log:\n" + tail());
    }

    private Thread readOutput(Process started, String awaited, CompletableFuture<Boolean> ready) {
        Thread reader = new Thread(() -> copyOutput(started, awaited, ready), "broker-output-" + started.pid());
        reader.setDaemon(true);
        reader.start();
        return reader;
    }

    /** Copies the server's output to its log file; completes {@code ready} with whether the awaited line appeared. */
    private void copyOutput(Process started, String awaited, CompletableFuture<Boolean> ready) {
        try (BufferedReader out =
                        new BufferedReader(new InputStreamReader(started.getInputStream(), StandardCharsets.UTF_8));
                var file = Files.newBufferedWriter(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                outputListener.accept(line);
                file.write(line);
                file.newLine();
                file.flush();
                if (line.startsWith(READY) && started.isAlive()) {
                    serving = true;
                }
                if (line.startsWith(awaited)) {
                    ready.complete(true);
                }
            }
            ready.complete(false);
        } catch (IOException e) {
            ready.completeExceptionally(e); // a kill closes the stream, when ready is already complete
        }
    }

    private String tailAfter(Thread reader) {
        try {
            reader.join(DRAIN_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return tail();
    }

    private String tail() {
        return ProcessWatch.tail(log);
    }
}
