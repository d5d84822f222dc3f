package io.corduroy.load.bench;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Corduroy servers on loopback, each with a {@link DiskBudget}. They are run and administered with the packaged command. */
final class LocalNodes implements AutoCloseable {
    private static final String JAVA_OPTIONS = "JAVA_OPTS=-Xmx512m -XX:TieredStopAtLevel=1";
    private static final long TIMEOUT_S = 300;

    private final Path launcher;
    private final Path directory;
    private final int firstPort;
    private final int logs;
    private final Delays delays;
    private final List<String> settings = new ArrayList<>();
    private final List<Running> running = new ArrayList<>();

    record Running(ChildProcess process, DiskBudget disk) {}

    LocalNodes(Path launcher, Path directory, int firstPort, int logs, int fsyncMs)
            throws IOException, InterruptedException {
        this.launcher = launcher;
        this.directory = Files.createDirectory(directory);
        this.firstPort = firstPort;
        this.logs = logs;
        delays = new Delays(fsyncMs, 0, 0, directory);
        delays.compile();
        ChildProcess.unbind();
    }

    /** Adds a setting for the nodes that start later. */
    void set(String setting) {
        settings.add("--set=" + setting);
    }

    int logs() {
        return logs;
    }

    List<Running> running() {
        return List.copyOf(running);
    }

    Path data(int node) {
        return directory.resolve("node-" + node);
    }

    private String address(int node, int offset) {
        return "127.0.0.1:" + (firstPort + 3 * (node - 1) + offset);
    }

    private String url() {
        return "corduroy://" + address(1, 0);
    }

    /** Starts nodes until there are so many, and waits for them. A single one is standalone. */
    void startUpTo(int count) throws Exception {
        String peers = IntStream.rangeClosed(1, count)
                .mapToObj(node -> node + "=" + address(node, 1))
                .collect(Collectors.joining(","));
        for (int node = running.size() + 1; node <= count; node++) {
            DiskBudget disk = new DiskBudget(directory.resolve("budget-" + node));
            List<String> command = new ArrayList<>(delays.preloading(List.of()));
            command.addAll(List.of(disk.variable(), JAVA_OPTIONS, launcher.toString(), "server", "start"));
            command.addAll(List.of("--data=" + data(node), "--listen=" + address(node, 0), "--set=node.id=" + node));
            command.addAll(List.of("--set=node.partitions=" + logs, "--set=log.segment-size=8MiB"));
            command.addAll(settings);
            if (count > 1) {
                command.add("--set=cluster.nodes=" + peers);
            }
            running.add(new Running(
                    ChildProcess.start(0, command, directory.resolve("node-" + node + ".log"), false), disk));
        }
        await(
                count + " nodes",
                () -> column("presence", "cluster", "status").stream()
                                .filter("here"::equals)
                                .count()
                        == count);
    }

    /** Repeats a check until it passes, also if its commands fail. */
    void await(String what, Callable<Boolean> check) throws Exception {
        long startNs = System.nanoTime();
        IOException last = null;
        while (System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(TIMEOUT_S)
                && running.stream().allMatch(node -> node.process.isAlive())) {
            try {
                if (check.call()) {
                    return;
                }
            } catch (IOException e) {
                last = e;
            }
            Thread.sleep(2_000);
        }
        throw new IOException("gave up waiting for " + what + "; see the logs in " + directory, last);
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("env", JAVA_OPTIONS, "CORDUROY_URL=" + url(), launcher.toString()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", arguments) + " failed: " + output);
        }
        return output;
    }

    /** One column of a command's result. */
    List<String> column(String key, String group, String command) throws IOException, InterruptedException {
        return Pattern.compile("\"" + key + "\": \"?([^\",}]*)")
                .matcher(run(group, command, "--output=json"))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** This module is compiled without any provider. */
    Connection connect() throws ReflectiveOperationException, JMSException {
        Connection connection = Class.forName("io.corduroy.client.CorduroyConnectionFactory")
                .asSubclass(ConnectionFactory.class)
                .getConstructor(String.class)
                .newInstance(url())
                .createConnection();
        connection.start();
        return connection;
    }

    /** Stops all nodes together, so that none waits to hand over its partitions. */
    void stop() {
        running.forEach(node -> ProcessHandle.of(node.process.pid()).ifPresent(ProcessHandle::destroy));
        running.forEach(node -> node.process.close());
        running.clear();
    }

    @Override
    public void close() {
        stop();
    }
}
