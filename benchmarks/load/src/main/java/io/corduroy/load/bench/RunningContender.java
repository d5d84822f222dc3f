package io.corduroy.load.bench;

import io.corduroy.load.Driver;
import io.corduroy.load.Neighbour;
import io.corduroy.load.Result;
import io.corduroy.load.Workload;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

/** A running contender: its server on one processor, and its drivers on another. */
record RunningContender(
        Contender contender,
        BenchSettings settings,
        Path data,
        Path log,
        DelayedNetwork network,
        Server server,
        List<ChildProcess> drivers,
        NeighbourProcess neighbour)
        implements AutoCloseable {

    private static final int DRIVER_PROCESSOR = 1;
    private static final String RESULT = "received=";

    /**
     * Starts the processes.
     *
     * @param number part of the log file's name
     */
    static RunningContender start(Scenario scenario, Contender contender, int number, BenchSettings round)
            throws IOException, InterruptedException {
        Path contenders = round.contenders();
        Path directory = round.directory();
        Path data = Files.createTempDirectory(Files.createDirectories(directory), contender.name() + "-");
        Path log = directory.resolve(scenario.name() + "-" + contender.name() + "-" + number + ".log");
        Files.deleteIfExists(log);
        List<Integer> ports = IntStream.range(0, contender.servers())
                .mapToObj(index -> LocalPorts.reserve(Contender.PORTS_PER_SERVER))
                .toList();
        List<Path> classPath = contender.classPath(contenders);
        DelayedNetwork network = round.delays().network(Contender.dataPorts(ports));
        List<String> serverVm = new ArrayList<>(round.vm());
        serverVm.addAll(scenario.serverVm());
        Server server = new Server(
                round.delays()
                        .applyToServers(
                                contender.serverCommands(contenders, serverVm, data, ports, scenario.durability()),
                                network),
                ports.isEmpty() ? 0 : ports.get(0),
                contender.announcements(),
                log,
                directory);
        List<ChildProcess> drivers = new ArrayList<>();
        try {
            if (contender.isSecured()) {
                new SecuredSetup(contender.beginning(contenders, List.of()), data, ports.get(0), log).start(server);
            } else if (!scenario.driverStarts() && !contender.isExternal()) {
                server.start();
                server.awaitReady();
            }
            for (int index = 0; index < scenario.processes(); index++) {
                List<String> vm = new ArrayList<>(round.driverVm(scenario));
                if (index > 0) {
                    vm.add("-D" + Workload.PREFIX_PROPERTY + "=load" + index);
                }
                List<String> line = ChildProcess.java(vm, classPath);
                line.addAll(List.of(Driver.class.getName(), contender.factory(), contender.urlOf(scenario, ports)));
                drivers.add(ChildProcess.start(DRIVER_PROCESSOR, round.delays().applyTo(line, network), log, true));
            }
            List<String> line = ChildProcess.java(scenario.driverVm(), classPath);
            line.addAll(List.of(Neighbour.class.getName(), contender.factory(), contender.urlOf(scenario, ports)));
            NeighbourProcess neighbour =
                    new NeighbourProcess(DRIVER_PROCESSOR, round.delays().applyTo(line, network), log);
            return new RunningContender(contender, round, data, log, network, server, drivers, neighbour);
        } catch (IOException | InterruptedException | RuntimeException e) {
            drivers.forEach(ChildProcess::close);
            server.close();
            network.close();
            Directories.delete(data);
            throw e;
        }
    }

    /**
     * Runs the workload.
     *
     * @param round the round number of the result
     * @param more extra options for this run
     * @param profiler runs during the measurement
     */
    Measurement measure(Scenario scenario, int round, List<String> more, Optional<Profiler> profiler)
            throws IOException, InterruptedException {
        if (!scenario.driverStarts() && !contender.isExternal()) {
            server.trace();
        }
        Optional<Neighbour> beside = scenario.neighbour();
        if (beside.isPresent()) {
            neighbour.start(beside.get());
        }
        List<String> options = new ArrayList<>(settings.options(scenario, contender));
        options.addAll(more);
        DriverRequestHandler stage =
                new DriverRequestHandler(server, drivers.get(0), Disk.of(settings.directory()), options, profiler);
        List<FutureTask<Result>> others = new ArrayList<>();
        for (ChildProcess other : drivers.subList(1, drivers.size())) {
            FutureTask<Result> task =
                    new FutureTask<>(() -> resultOf(other, DriverRequestHandler.unmeasured(other, options)));
            others.add(task);
            new Thread(task, "driver-" + other.pid()).start();
        }
        Result result = resultOf(drivers.get(0), stage);
        for (FutureTask<Result> other : others) {
            try {
                result = result.beside(other.get());
            } catch (ExecutionException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        String reached = beside.isPresent() ? "; " + neighbour.stop() : "";
        return new Measurement(
                scenario.name() + settings.delays().suffix(),
                contender.name(),
                round,
                Driver.workloadOf(options).ratePerSecond(),
                result,
                stage.server(),
                stage.driver(),
                stage.calls(),
                stage.writtenBytes(),
                String.join(
                        "; ",
                        contender.isExternal()
                                ? "a running broker, whose settings and costs are unknown"
                                : server.settings(),
                        "driver " + String.join(" ", settings.driverVm(scenario)),
                        "load " + String.join(" ", options) + reached));
    }

    private Result resultOf(ChildProcess driver, ChildProcess.Lines requests) throws IOException, InterruptedException {
        String line = driver.awaitLine(RESULT, requests);
        if (!line.startsWith(RESULT)) {
            throw new IOException("the driver of " + contender.name() + " failed; see " + log
                    + (line.isEmpty() ? "" : "; its output: " + line));
        }
        return Result.ofLine(line);
    }

    @Override
    public void close() throws IOException {
        neighbour.close();
        drivers.forEach(ChildProcess::close);
        server.close();
        network.close();
        Directories.delete(data);
    }
}
