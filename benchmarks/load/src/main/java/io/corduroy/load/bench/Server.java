package io.corduroy.load.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A contender's server processes, pinned to the first processor. The first server can be killed and restarted. */
final class Server implements AutoCloseable {

    private static final int PROCESSOR = 0;
    private static final long START_NS = TimeUnit.SECONDS.toNanos(60);

    private final List<List<String>> commands;
    private final int port;
    private final int announcements;
    private final Path log;
    private final Path directory;
    private final List<ChildProcess> children = new ArrayList<>();
    private Optional<SyscallCounter> tracer = Optional.empty();
    private long residentKib;

    /**
     * @param commands the command line of each process
     * @param port the first server's port
     * @param announcements the number of settings lines that show that all are ready
     * @param directory receives the tracer's files
     */
    Server(List<List<String>> commands, int port, int announcements, Path log, Path directory) {
        this.commands = List.copyOf(commands);
        this.port = port;
        this.announcements = announcements;
        this.log = log;
        this.directory = directory;
    }

    /** Starts the processes without waiting and returns the start time, by {@link System#nanoTime()}. */
    long start() throws IOException {
        long nowNs = System.nanoTime();
        for (List<String> command : commands) {
            children.add(ChildProcess.start(PROCESSOR, command, log, false));
        }
        return nowNs;
    }

    /** The first server's process ID. */
    long pid() {
        return children.get(0).pid();
    }

    /** Attaches the system call counter. It sees later threads, but may miss one that starts at that moment. */
    void trace() throws IOException, InterruptedException {
        if (tracer.isPresent()) {
            tracer.get().close();
        }
        tracer = SyscallCounter.of(children.stream().map(ChildProcess::pid).toList(), directory);
    }

    void awaitReady() throws IOException {
        long deadlineNs = System.nanoTime() + START_NS;
        while (children.stream().allMatch(ChildProcess::isAlive) && System.nanoTime() < deadlineNs) {
            if (isListening() && announced().size() >= announcements) {
                return;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        throw new IOException("a server is not ready on port " + port + "; see " + log);
    }

    private boolean isListening() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
            return true;
        } catch (IOException e) {
            return false; // not yet
        }
    }

    /** Stops or continues its processes. */
    void setPaused(boolean paused) throws IOException, InterruptedException {
        for (ChildProcess each : children) {
            new ProcessBuilder("sh", "-c", "kill -s " + (paused ? "STOP " : "CONT ") + each.pid())
                    .start()
                    .waitFor();
        }
    }

    /** Kills the first server with −9 and restarts it without waiting. */
    void restart() throws IOException, InterruptedException {
        residentKib = cost().residentKib();
        children.get(0).kill();
        children.set(0, ChildProcess.start(PROCESSOR, commands.get(0), log, false));
    }

    /** The total over all servers. */
    ResourceUsage cost() throws IOException {
        List<ResourceUsage> each = new ArrayList<>();
        for (ChildProcess child : children) {
            each.add(ResourceUsage.of(child.pid()));
        }
        return each.stream()
                .reduce(ResourceUsage::plus)
                .orElse(ResourceUsage.NONE)
                .withResidentAtLeast(residentKib);
    }

    void beginCounting() throws IOException {
        if (tracer.isPresent()) {
            tracer.get().begin();
        }
    }

    Optional<SyscallCounts> endCounting() throws IOException, InterruptedException {
        return tracer.isPresent() ? tracer.get().end() : Optional.empty();
    }

    private List<String> announced() throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.startsWith(Contender.SETTINGS))
                .map(line -> line.substring(Contender.SETTINGS.length()))
                .toList();
    }

    /** The first server's {@code --set} values and JVM options, and the settings that all servers print. */
    String settings() throws IOException {
        StringBuilder settings = new StringBuilder();
        List<String> command = commands.get(0);
        for (int i = 0; i + 1 < command.size(); i++) {
            if (command.get(i).equals("--set")) {
                settings.append(' ').append(command.get(i + 1));
            }
        }
        for (String said : announced()) {
            settings.append(' ').append(said);
        }
        if (!children.isEmpty()) {
            settings.append(" server ").append(String.join(" ", children.get(0).vmOptions()));
        }
        return settings.toString().strip();
    }

    @Override
    public void close() throws IOException {
        if (tracer.isPresent()) {
            tracer.get().close();
        }
        for (int i = children.size() - 1; i >= 0; i--) { // the leader last, to avoid a failover
            children.get(i).close();
        }
    }
}
