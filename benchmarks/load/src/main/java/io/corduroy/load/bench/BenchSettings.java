package io.corduroy.load.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings that all runs of a comparison share.
 *
 * @param contenders the directory with the class paths of the providers
 * @param directory where servers may write, on the disk to measure
 * @param vm the JVM options of all servers
 * @param driverVm the JVM options of all drivers, which follow the scenario's
 * @param furtherOptions workload options that override the scenario's
 */
record BenchSettings(
        Path contenders,
        Path directory,
        List<String> vm,
        List<String> driverVm,
        List<String> furtherOptions,
        Delays delays) {

    BenchSettings {
        vm = List.copyOf(vm);
        driverVm = List.copyOf(driverVm);
        furtherOptions = List.copyOf(furtherOptions);
    }

    /** Measures a contender once, with new processes and a new directory. */
    Measurement run(Scenario scenario, Contender contender, int round) throws IOException, InterruptedException {
        return run(scenario, contender, round, Optional.empty());
    }

    Measurement run(Scenario scenario, Contender contender, int round, Optional<Profiler> profiler)
            throws IOException, InterruptedException {
        try (RunningContender sitting = sit(scenario, contender, round)) {
            return sitting.measure(scenario, round, List.of(), profiler);
        }
    }

    /** Creates the profiler for a contender in a scenario. */
    Profiler profiler(Scenario scenario, Contender contender) throws IOException {
        return Profiler.of(directory, scenario.name() + "-" + contender.name());
    }

    /** Starts a contender for repeated measurements. */
    RunningContender sit(Scenario scenario, Contender contender, int number) throws IOException, InterruptedException {
        return RunningContender.start(scenario, contender, number, this);
    }

    /** The options of the workload. */
    List<String> options(Scenario scenario, Contender contender) {
        List<String> options = new ArrayList<>(contender.options());
        options.addAll(scenario.options());
        options.addAll(furtherOptions);
        return options;
    }

    /** The JVM options of a scenario's drivers. */
    List<String> driverVm(Scenario scenario) {
        return Stream.concat(scenario.driverVm().stream(), driverVm.stream()).toList();
    }
}
