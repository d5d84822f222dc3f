package io.corduroy.load.bench;

import io.corduroy.load.Driver;
import io.corduroy.load.Workload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs all contenders of a scenario. If it is repeatable, they stay running, warm up one after the other and then take
 * turns of a few seconds, which cancels machine drift and JIT compilation. Otherwise each turn uses new processes and a
 * new directory.
 */
final class ScenarioRunner implements AutoCloseable {

    /** The warm-up is unthrottled: at 1,000 messages per second, JIT compilation takes a minute. */
    private static final List<String> WARM_UP = List.of("measure-ms=500", "rate=0");

    private static final List<String> TURN = List.of("warmup-ms=500");
    private static final List<String> TURN_OF_PATTERN = List.of("warmup-ms=100");
    private static final List<String> TURN_WHEN_FILLED = List.of("warmup-ms=500", "filled=true");

    private final BenchSettings round;
    private final Map<String, RunningContender> sittings = new LinkedHashMap<>();
    private final Failures failures;

    /** Receives failed turns. */
    interface Failures {
        void failed(Scenario scenario, Contender contender, int round, IOException why);
    }

    ScenarioRunner(BenchSettings round, Failures failures) {
        this.round = round;
        this.failures = failures;
    }

    /** Warms up a contender for a repeatable scenario, after starting it unless an earlier scenario has. */
    void warmUp(Scenario scenario, Contender contender) throws IOException, InterruptedException {
        if (!scenario.isRepeatable()) {
            return;
        }
        try {
            RunningContender sitting = sittings.get(contender.name());
            if (sitting == null) {
                sitting = round.sit(scenario, contender, 0);
                sittings.put(contender.name(), sitting);
            }
            sitting.measure(scenario, 0, WARM_UP, Optional.empty());
            if (scenario.hasRate()) {
                sitting.measure(scenario, 0, settling(round.options(scenario, contender)), Optional.empty());
            }
        } catch (IOException e) {
            failures.failed(scenario, contender, 0, e);
            leave(contender);
        }
    }

    /** A second warm-up at the target rate, which takes other code paths. Late compilation would show in the p99. */
    static List<String> settling(List<String> options) {
        List<String> more = new ArrayList<>(List.of("measure-ms=500"));
        options.stream()
                .filter(option -> option.startsWith(Driver.SETTLE + "="))
                .forEach(option -> more.add(option.replace(Driver.SETTLE, "warmup-ms")));
        return more;
    }

    /** A provider's turn in a round; empty if it has failed. */
    Optional<Measurement> measure(Scenario scenario, Contender contender, int number)
            throws IOException, InterruptedException {
        return measure(scenario, contender, number, Optional.empty());
    }

    /** Runs an extra turn under the profiler and discards its result. */
    void profile(Scenario scenario, Contender contender) throws IOException, InterruptedException {
        measure(scenario, contender, 0, Optional.of(round.profiler(scenario, contender)));
    }

    private Optional<Measurement> measure(
            Scenario scenario, Contender contender, int number, Optional<Profiler> profiler)
            throws IOException, InterruptedException {
        try {
            if (!scenario.isRepeatable()) {
                return Optional.of(round.run(scenario, contender, number, profiler));
            }
            RunningContender sitting = sittings.get(contender.name());
            if (sitting == null) {
                return Optional.empty();
            }
            try {
                pauseOthers(scenario, contender, true);
                return Optional.of(sitting.measure(scenario, number, turnOptions(scenario), profiler));
            } finally {
                pauseOthers(scenario, contender, false);
            }
        } catch (IOException e) {
            failures.failed(scenario, contender, number, e);
            leave(contender);
            return Optional.empty();
        }
    }

    /** A server that holds a backlog can keep working without a load: with groups, Classic takes half of the processor. */
    private void pauseOthers(Scenario scenario, Contender measured, boolean paused)
            throws IOException, InterruptedException {
        for (RunningContender each : sittings.values()) {
            if (scenario.isDispatch() && !each.contender().name().equals(measured.name())) {
                each.server().setPaused(paused);
            }
        }
    }

    /** How long {@link #warmUp} takes, without starting and filling. */
    static long warmUpMs(BenchSettings settings, Scenario scenario, Contender contender) {
        if (!scenario.isRepeatable()) {
            return 0;
        }
        List<String> options = settings.options(scenario, contender);
        return lengthMs(options, WARM_UP) + (scenario.hasRate() ? lengthMs(options, settling(options)) : 0);
    }

    /** How long a turn takes, likewise. */
    static long turnMs(BenchSettings settings, Scenario scenario, Contender contender) {
        return lengthMs(
                settings.options(scenario, contender), scenario.isRepeatable() ? turnOptions(scenario) : List.of());
    }

    private static long lengthMs(List<String> options, List<String> more) {
        Workload workload =
                Driver.workloadOf(Stream.concat(options.stream(), more.stream()).toList());
        return (long) workload.warmupMs() + workload.measureMs();
    }

    private static List<String> turnOptions(Scenario scenario) {
        if (scenario.isPattern()) {
            return TURN_OF_PATTERN;
        }
        return scenario.fillsOnce() ? TURN_WHEN_FILLED : TURN;
    }

    /** Stops a failed contender, so that it does not disturb the others. */
    private void leave(Contender contender) throws IOException {
        RunningContender sitting = sittings.remove(contender.name());
        if (sitting != null) {
            sitting.close();
        }
    }

    @Override
    public void close() throws IOException {
        for (RunningContender sitting : sittings.values()) {
            sitting.close();
        }
    }
}
