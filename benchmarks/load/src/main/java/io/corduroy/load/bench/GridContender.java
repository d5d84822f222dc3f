package io.corduroy.load.bench;

import io.corduroy.load.GridCell;
import io.corduroy.load.GridCell.Kind;
import io.corduroy.load.GridDriver;
import io.corduroy.load.GridDriver.Phase;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One broker in the cost grid: its server on one processor, and a {@link GridDriver} on another. */
final class GridContender implements AutoCloseable {
    private static final Path CONTENDERS = Path.of("benchmarks", "contenders");
    private static final List<String> VM = List.of("-XX:+UseG1GC", "-Xms512m", "-Xmx512m");
    private static final List<String> PEER_VM = List.of("-Xmx2g");

    /** What a server has used. A peer's fsyncs are not counted. */
    record Cost(double cpuMicros, double readBytes, double fsyncs) {
        Cost plus(Cost other, double factor) {
            return new Cost(
                    cpuMicros + factor * other.cpuMicros,
                    readBytes + factor * other.readBytes,
                    fsyncs + factor * other.fsyncs);
        }
    }

    private static final Cost NONE = new Cost(0, 0, 0);

    final Contender contender;

    private final int port = LocalPorts.reserve(Contender.PORTS_PER_SERVER);
    private final String httpAddress = "127.0.0.1:" + (port + 2);
    private final HttpClient http = HttpClient.newHttpClient();
    private final Path data;
    private final Path log;
    private final Server server;
    private final ChildProcess driver;
    private int runs;

    GridContender(Contender contender, Path directory) throws IOException {
        this.contender = contender;
        data = Files.createTempDirectory(Files.createDirectories(directory), "grid-");
        log = directory.resolve(data.getFileName() + "-" + contender.name() + ".log");
        List<String> command = new ArrayList<>(contender
                .serverCommands(CONTENDERS, contender.isOurs() ? VM : PEER_VM, data, List.of(port), Durability.FSYNC)
                .get(0));
        if (contender.isOurs()) {
            command.addAll(List.of("--set", "node.partitions=4", "--set", "http.address=" + httpAddress));
        }
        server = new Server(List.of(command), port, contender.announcements(), log, directory);
        server.start();
        // This checkout's driver and client run against every build.
        List<Path> classPath = new ArrayList<>(List.of(Path.of("benchmarks", "load", "target", "classes")));
        classPath.addAll(
                Contender.named(contender.name().replaceFirst("@.*", "")).classPath(CONTENDERS));
        List<String> line = ChildProcess.java(PEER_VM, classPath);
        line.addAll(List.of(
                GridDriver.class.getName(),
                contender.factory(),
                String.format(contender.url(), port) + "?" + contender.dispatchOptions()));
        driver = ChildProcess.start(1, line, log, true);
        server.awaitReady();
    }

    /** The cost of a message from its send to its acknowledgments. The start of a restarted server counts only once it listens. */
    Cost run(GridCell wanted, int size) throws IOException, InterruptedException {
        GridCell cell = contender.isOurs() ? wanted : wanted.forPeer();
        String name = "grid" + ++runs;
        create(cell, name);
        String arguments = " " + cell.name() + " " + size + " " + name;
        tell(Phase.SUBSCRIBE + arguments);
        Cost used = NONE.plus(total(), -1);
        tell(Phase.FILL + arguments);
        if (cell.event() == GridCell.Event.RESTART) {
            used = used.plus(total(), 1);
            server.restart();
            server.awaitReady();
            used = used.plus(total(), -1);
        }
        tell(Phase.DRAIN + arguments);
        used = used.plus(total(), 1);
        if (contender.isOurs()) {
            for (String kind : kindsOf(cell)) {
                administer(kind + "/delete", "\"name\": \"" + name + "\", \"force\": true");
            }
        } else {
            tell(Phase.UNSUBSCRIBE + arguments);
        }
        return NONE.plus(used, 1.0 / cell.messages(size));
    }

    private static List<String> kindsOf(GridCell cell) {
        return cell.kind() == Kind.BOUND_TOPIC
                ? List.of("queue", "topic")
                : List.of(cell.kind() == Kind.TOPIC ? "topic" : "queue");
    }

    private void create(GridCell cell, String name) throws IOException, InterruptedException {
        if (!contender.isOurs()) {
            return;
        }
        String settings = switch (cell.limits()) {
            case NO_LIMIT -> "";
            case MAX_BYTES -> ", \"max-bytes\": \"1000000000000\"";
            case SUBSCRIPTION_LIMITS -> ", \"subscription-limits\": \"durable=100000000:reject\"";
        };
        for (String kind : kindsOf(cell)) {
            administer(
                    kind + "/create",
                    "\"name\": \"" + name + "\"" + settings
                            + (cell.kind() == Kind.PARTITIONED_QUEUE ? ", \"partitions\": 4" : ""));
        }
        if (cell.kind() == Kind.BOUND_TOPIC) {
            administer("topic/bind", "\"topic\": \"" + name + "\", \"queue\": \"" + name + "\"");
        }
    }

    private void tell(String line) throws IOException, InterruptedException {
        driver.tell(line);
        if (!driver.awaitLine(GridDriver.DONE, other -> {}).equals(GridDriver.DONE)) {
            throw new IOException(contender.name() + " failed at " + line + "; see " + log);
        }
    }

    private Cost total() throws IOException, InterruptedException {
        double fsyncs = contender.isOurs()
                ? sumOf(
                        request(HttpRequest.newBuilder(URI.create("http://" + httpAddress + "/metrics"))),
                        "corduroy_partition_forces_total")
                : 0;
        double readBytes = sumOf(Files.readString(Path.of("/proc", Long.toString(server.pid()), "io")), "rchar:");
        return new Cost(1_000.0 * server.cost().cpuMs(), readBytes, fsyncs);
    }

    private static double sumOf(String lines, String prefix) {
        return lines.lines()
                .filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private void administer(String route, String members) throws IOException, InterruptedException {
        request(HttpRequest.newBuilder(URI.create("http://" + httpAddress + "/api/v1/" + route))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{" + members + "}")));
    }

    private String request(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(contender.name() + " refused " + response.uri() + ": " + response.body());
        }
        return response.body();
    }

    @Override
    public void close() throws IOException {
        driver.close();
        server.close();
        Directories.delete(data);
    }
}
