package io.corduroy.load.bench;

import io.corduroy.load.BenchCallbacks;
import io.corduroy.load.Neighbour;
import io.corduroy.load.Result;
import io.corduroy.load.Workload;
import io.corduroy.load.report.Metric;
import io.corduroy.load.report.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A contender's servers and drivers. */
final class RunningContender implements AutoCloseable {
    private static final int DRIVER_PROCESSOR = 1;
    private static final Path CHRT = Path.of("/usr/bin/chrt");

    private final Servers servers;
    private final List<DriverProcess> drivers = new ArrayList<>();
    private @Nullable DriverProcess neighbour;

    /** The parts of a {@link Run} that the processes give. */
    record Outcome(Result result, Map<Metric, Double> used, String settings) {}

    private RunningContender(Servers servers) {
        this.servers = servers;
    }

    /** Starts the servers and then the drivers, with these further JVM options. */
    static RunningContender start(Servers servers, List<String> driverVm) throws IOException {
        RunningContender running = new RunningContender(servers);
        try {
            servers.startUpTo(servers.setup().servers());
            for (String queue : servers.setup().queues()) {
                servers.administer("queue/create", "{\"name\": \"%s\", \"layout\": \"%s\"}".formatted((Object[])
                                queue.split("/", 2)));
            }
            for (int index = 0; index < servers.setup().drivers(); index++) {
                List<String> vm = new ArrayList<>(driverVm);
                vm.add("-D" + Workload.PREFIX_PROPERTY + "=load" + (index == 0 ? "" : index));
                running.drivers.add(running.startDriver(List.of(), vm));
            }
            return running;
        } catch (IOException | RuntimeException e) {
            running.close();
            throw e;
        }
    }

    Servers servers() {
        return servers;
    }

    private DriverProcess startDriver(List<String> prefix, List<String> vm) throws IOException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(servers.driverCommand(vm));
        return new DriverProcess(
                ChildProcess.start(servers.setup().pinned(), DRIVER_PROCESSOR, command, servers.log(), true),
                servers.log());
    }

    /** A neighbour stands for an application on another machine, so it gets only the time that the measured client leaves. */
    private DriverProcess neighbour() throws IOException {
        if (neighbour == null) {
            // Linux lets even the nicest process finish its time slice, but interrupts one of the idle class at once.
            neighbour = startDriver(
                    Files.isExecutable(CHRT) ? List.of(CHRT.toString(), "--idle", "0") : List.of("nice", "-n", "19"),
                    List.of());
        }
        return neighbour;
    }

    /** Takes a turn. The first driver says when the measurement begins and ends. */
    Outcome run(Workload workload, Optional<Profiler> profiler) throws IOException, InterruptedException {
        boolean beside = workload.neighbour() != Neighbour.NONE;
        try (Meter meter = new Meter(
                servers, drivers.stream().map(each -> each.process().pid()).toList(), profiler)) {
            if (beside) {
                neighbour().begin(workload.with("shape=NEIGHBOUR"));
                neighbour().awaitRequest();
            }
            Result result = runDrivers(workload, (request, argument) -> serve(meter, request, argument));
            String settings = servers.settings() + "; driver "
                    + String.join(" ", drivers.get(0).process().vmOptions()) + "; options "
                    + String.join(" ", workload.words());
            if (beside) {
                neighbour().respond();
                double share = workload.neighbour().shareOfRate(neighbour().finish(BenchCallbacks.NONE));
                settings += "; neighbour reached " + Math.round(100 * share) + "% of its rate";
            }
            return new Outcome(result, meter.used(), settings);
        }
    }

    private Result runDrivers(Workload workload, BenchCallbacks requests) throws IOException, InterruptedException {
        for (DriverProcess driver : drivers) {
            driver.begin(workload);
        }
        List<FutureTask<Result>> others = drivers.stream()
                .skip(1)
                .map(other -> new FutureTask<>(() -> other.finish(BenchCallbacks.NONE)))
                .toList();
        others.forEach(task -> new Thread(task, "driver").start());
        Result result = drivers.get(0).finish(requests);
        try {
            for (FutureTask<Result> other : others) {
                result = result.beside(other.get());
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getMessage(), e);
        }
        return result;
    }

    private void serve(Meter meter, BenchCallbacks.Request request, String argument) throws IOException {
        switch (request) {
            case BEGIN -> meter.begin();
            case END -> meter.end();
            case RESTART_SERVER -> servers.restart();
            case ADMINISTER -> servers.administer(argument.split(" ", 2)[0], argument.split(" ", 2)[1]);
            case PRINT -> System.out.println("    " + argument);
        }
    }

    @Override
    public void close() throws IOException {
        Stream.concat(Stream.ofNullable(neighbour), drivers.stream())
                .forEach(driver -> driver.process().close());
        servers.close();
    }
}
