package io.corduroy.load.bench;

import io.corduroy.load.report.Report;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A contender's server processes on loopback, with their ports, data and delays. */
final class Servers implements AutoCloseable {
    private static final int PROCESSOR = 0;
    private static final long START_NS = TimeUnit.SECONDS.toNanos(300);

    /** Begins the line that a peer prints once it is ready. */
    private static final String SETTINGS = "settings: ";

    private final Setup setup;
    private final Path directory;
    private final Path log;
    private final List<Integer> ports;
    private final DelayedNetwork network;
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<ChildProcess> processes = new ArrayList<>();
    private final List<DiskBudget> budgets = new ArrayList<>();

    /** Starts no server yet. The data gets a new directory in the parent, beside a log with this name that stays. */
    Servers(Setup setup, Path parent, String name) throws IOException {
        this.setup = setup;
        directory = Files.createTempDirectory(parent, "servers-").toAbsolutePath();
        log = Files.writeString(parent.resolve(Report.fileName(name) + ".log"), "");
        ports = Stream.generate(() -> LocalPorts.reserve(Setup.PORTS_PER_SERVER))
                .limit(setup.servers())
                .toList();
        setup.delays().compile(directory);
        if (setup.tls()) {
            new TlsKey(data(0)).create();
        }
        for (int index = 0; setup.delays().diskBudget() && index < setup.servers(); index++) {
            budgets.add(new DiskBudget(directory.resolve("budget-" + index)));
        }
        network = setup.delays()
                .network(ports.stream()
                        .flatMap(port -> Stream.of(port, port + Setup.CLUSTER_PORT))
                        .toList());
    }

    Setup setup() {
        return setup;
    }

    /** It is deleted with the servers. */
    Path directory() {
        return directory;
    }

    Path data(int index) {
        return directory.resolve("server-" + (index + 1));
    }

    Path log() {
        return log;
    }

    String url() {
        return setup.url(ports);
    }

    /** Of the running servers; the first one leads. */
    List<Long> pids() {
        return processes.stream().map(ChildProcess::pid).toList();
    }

    /** One for each server, if the setup has them. */
    List<DiskBudget> budgets() {
        return budgets;
    }

    /** The command line of a driver whose connections have the same delays. */
    List<String> driverCommand(List<String> furtherVm) throws IOException {
        List<String> command = setup.delays().environment(directory, network, false);
        List<String> vm = new ArrayList<>(furtherVm);
        if (setup.tls()) {
            vm.addAll(new TlsKey(data(0)).vm("trustStore"));
        }
        command.addAll(setup.driverCommand(ports, vm));
        return command;
    }

    /** Starts servers until so many run, and waits until the first one listens. */
    void startUpTo(int count) throws IOException {
        while (processes.size() < count) {
            processes.add(start(processes.size(), count));
        }
        awaitReady();
    }

    /** Kills the first server with −9 and starts it again. */
    void restart() throws IOException {
        processes.get(0).kill();
        processes.set(0, start(0, processes.size()));
        awaitReady();
    }

    private ChildProcess start(int index, int count) throws IOException {
        List<String> command = setup.delays().environment(directory, network, index == 0);
        if (setup.delays().diskBudget()) {
            command.add(budgets.get(index).variable());
        }
        command.addAll(setup.serverCommand(index, ports.subList(0, count), data(index)));
        return ChildProcess.start(setup.pinned(), PROCESSOR, command, log, false);
    }

    private void awaitReady() throws IOException {
        long startNs = System.nanoTime();
        while (!processes.isEmpty() && !isReady()) {
            if (!areAlive() || System.nanoTime() - startNs > START_NS) {
                throw new IOException("a server is not ready on port " + ports.get(0) + "; see " + log);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    boolean areAlive() {
        return processes.stream().allMatch(ChildProcess::isAlive);
    }

    private boolean isReady() throws IOException {
        return listens(ports.get(0))
                && (!setup.hasHttp() || listens(ports.get(0) + Setup.HTTP_PORT))
                && (setup.broker() == Broker.CORDUROY || announced().size() >= processes.size());
    }

    private static boolean listens(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1_000);
            return true;
        } catch (IOException e) {
            return false; // not yet
        }
    }

    private List<String> announced() throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.startsWith(SETTINGS))
                .toList();
    }

    /** What the peers have printed, and the first server's JVM options. */
    String settings() throws IOException {
        return processes.isEmpty()
                ? "a running broker, whose settings and costs are unknown"
                : Stream.concat(
                                announced().stream(),
                                Stream.of("server "
                                        + String.join(" ", processes.get(0).vmOptions())))
                        .collect(Collectors.joining("; "));
    }

    /** Calls a route of the first server's HTTP API. */
    void administer(String route, String json) throws IOException {
        request(
                0,
                "/api/v1/" + route,
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    /** The fsyncs of all log partitions since the servers started, by their own metrics. */
    double fsyncs() throws IOException {
        double sum = 0;
        for (int index = 0; index < processes.size(); index++) {
            sum += request(index, "/metrics", HttpRequest.newBuilder())
                    .lines()
                    .filter(line -> line.startsWith("corduroy_partition_forces_total"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        }
        return sum;
    }

    private String request(int index, String path, HttpRequest.Builder request) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + (ports.get(index) + Setup.HTTP_PORT) + path);
        try {
            HttpResponse<String> response = http.send(request.uri(uri).build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException("the server refused " + path + ": " + response.body());
            }
            return response.body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while calling " + path);
        }
    }

    /** Sends a signal, such as {@code STOP}, to each server. */
    void signal(String name) throws IOException {
        for (ChildProcess process : processes) {
            process.signal(name);
        }
    }

    /** Stops all servers together, so that none waits to hand over its partitions. Their data stays. */
    void stop() {
        processes.forEach(ChildProcess::terminate);
        processes.forEach(ChildProcess::close);
        processes.clear();
    }

    @Override
    public void close() throws IOException {
        stop();
        network.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }
}
