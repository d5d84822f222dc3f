package io.corduroy.load.bench;

import io.corduroy.load.FlowCell;
import io.corduroy.load.FlowCell.Rates;
import io.corduroy.load.FlowDriver;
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

/** One build of Corduroy in the flow control matrix: its server on one processor, and a {@link FlowDriver} on another. */
final class FlowContender implements AutoCloseable {
    static final int DISTANT_MS = 80;

    private static final Path CONTENDERS = Path.of("benchmarks", "contenders");
    private static final List<String> VM = List.of("-XX:+UseG1GC", "-Xms1g", "-Xmx2g");

    private final Contender contender;
    private final int port = LocalPorts.reserve(Contender.PORTS_PER_SERVER);
    private final String httpAddress = "127.0.0.1:" + (port + 2);
    private final HttpClient http = HttpClient.newHttpClient();
    private final Path data;
    private final Path log;
    private final DelayedNetwork network;
    private final Server server;
    private final ChildProcess driver;

    FlowContender(Contender contender, int loops, Path directory) throws IOException {
        this.contender = contender;
        data = Files.createTempDirectory(Files.createDirectories(directory), "flow-");
        log = directory.resolve("flow-" + contender.name() + "-" + loops + ".log");
        List<String> command = new ArrayList<>(contender
                .serverCommands(CONTENDERS, VM, data, List.of(port), Durability.FSYNC)
                .get(0));
        command.addAll(List.of("--set", "node.loops=" + loops, "--set", "http.address=" + httpAddress));
        server = new Server(List.of(command), port, 0, log, directory);
        server.start();
        network = new DelayedNetwork(List.of(port), DISTANT_MS);
        // An older checkout has no driver.
        List<Path> classPath = new ArrayList<>(List.of(Path.of("benchmarks", "load", "target", "classes")));
        classPath.addAll(contender.classPath(CONTENDERS));
        List<String> line = ChildProcess.java(VM, classPath);
        line.addAll(List.of(FlowDriver.class.getName(), contender.factory()));
        driver = ChildProcess.start(1, line, log, true);
        server.awaitReady();
    }

    String url(boolean distant) {
        String near = String.format(contender.url(), port);
        return distant ? near.replace("127.0.0.1", "127.0.0.2") : near;
    }

    /** Runs a cell, and removes the backlog that it leaves. */
    Rates run(FlowCell cell) throws IOException, InterruptedException {
        driver.tell(cell.asLine());
        String line = driver.awaitLine(Rates.PREFIX, other -> {});
        if (!line.startsWith(Rates.PREFIX)) {
            throw new IOException("the driver of " + contender.name() + " failed; see " + log);
        }
        HttpResponse<String> purged = http.send(
                HttpRequest.newBuilder(URI.create("http://" + httpAddress + "/api/v1/message/purge"))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString("{\"name\": \"" + FlowCell.QUEUE + "\"}"))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (purged.statusCode() != 200) {
            throw new IOException("cannot purge the queue of " + contender.name() + ": " + purged.body());
        }
        return Rates.ofLine(line);
    }

    @Override
    public void close() throws IOException {
        driver.close();
        server.close();
        network.close();
        Directories.delete(data);
    }
}
