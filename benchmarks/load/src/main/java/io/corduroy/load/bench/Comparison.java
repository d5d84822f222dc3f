package io.corduroy.load.bench;

import io.corduroy.load.Result;
import io.corduroy.load.Workload;
import io.corduroy.load.report.Report;
import io.corduroy.load.report.Results;
import io.corduroy.load.report.Run;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** One scenario on the contenders that support it. A contender that fails is stopped and left out, and the others go on. */
final class Comparison {
    private final String name;
    private final Map<String, Plan> plans;
    private final Context context;
    private final List<String> contenders;
    private final List<Run> runs = new ArrayList<>();
    private boolean right = true;

    /**
     * What all comparisons of a benchmark share.
     *
     * @param directory for the servers' data and logs
     * @param driverVm further JVM options of the measured drivers
     * @param running the contenders whose processes are up, by name
     */
    record Context(
            int rounds,
            Path directory,
            List<String> driverVm,
            Map<String, RunningContender> running,
            Report report,
            TimeLeft timeLeft) {}

    /** @param plans by contender; the first is compared with the others */
    Comparison(String scenario, Map<String, Plan> plans, Context context) {
        this.plans = plans;
        this.context = context;
        contenders = new ArrayList<>(plans.keySet());
        name = scenario + plan(first()).setup().delays().suffix();
    }

    int rounds() {
        return context.rounds();
    }

    Path directory() {
        return context.directory();
    }

    String first() {
        return plans.keySet().iterator().next();
    }

    /** Those that have not failed. */
    List<String> contenders() {
        return List.copyOf(contenders);
    }

    /** Those of them, besides the first, whose server is Corduroy. */
    List<String> otherBuilds() {
        return contenders.stream()
                .filter(each -> !each.equals(first()) && !plan(each).workload().peer())
                .toList();
    }

    Plan plan(String contender) {
        return Objects.requireNonNull(plans.get(contender));
    }

    Results results() {
        return new Results(name, runs);
    }

    /** Whether no contender has failed, and every message has arrived once and in order. */
    boolean isRight() {
        return right;
    }

    void warmUp() throws IOException, InterruptedException {
        for (String contender : contenders()) {
            print("preparing " + contender + context.timeLeft().text());
            for (Workload workload : plan(contender).warmUps()) {
                turn(contender, workload);
            }
        }
    }

    /** Measures a turn of each contender. */
    void round(int round) throws IOException, InterruptedException {
        print("round " + round + context.timeLeft().text());
        for (String contender : contenders()) {
            measure(contender, round);
        }
    }

    void measure(String contender, int round) throws IOException, InterruptedException {
        Optional<Run> run = whileOthersPause(contender, round, Optional.empty());
        if (run.isPresent()) {
            runs.add(run.get());
            context.report().add(run.get());
        }
    }

    /** Takes a turn that does not count; empty if the contender has failed. */
    Optional<Result> turn(String contender, Workload workload) throws IOException, InterruptedException {
        Optional<Result> result =
                attempt(contender, 0, workload, Optional.empty()).map(Run::result);
        result.filter(each -> !each.isRight())
                .ifPresent(each -> print(contender + " WRONG outside the rounds: " + each.faults()));
        return result;
    }

    /** Takes a further turn of the first contender under the profiler. */
    void profile() throws IOException, InterruptedException {
        whileOthersPause(first(), 0, Optional.of(Profiler.of(directory(), Report.fileName(name + "-" + first()))));
    }

    /** Prints the least latency that a delayed network allows. */
    void timeBareReplication(int round) throws IOException, InterruptedException {
        Delays delays = plan(first()).setup().delays();
        if (delays.roundTripMs() > 0) {
            print("round " + round + "  " + BareReplication.measure(delays, directory()));
        }
    }

    /** Prints and returns whether a limit is met. */
    boolean verdict(boolean passes, String reason) {
        print((passes ? "passed: " : "FAILED: ") + reason);
        return passes;
    }

    void print(String text) {
        System.out.printf("%-20s %s%n", name, text);
    }

    boolean isRunning(String contender) {
        RunningContender running = context.running().get(contender);
        return running != null
                && running.servers().setup().equals(plan(contender).setup());
    }

    /** The processes that the contender has kept from earlier turns, or else new ones. */
    RunningContender running(String contender) throws IOException, InterruptedException {
        if (!isRunning(contender)) {
            stop(contender);
            context.running().put(contender, start(contender, 0));
        }
        return Objects.requireNonNull(context.running().get(contender));
    }

    private RunningContender start(String contender, int round) throws IOException, InterruptedException {
        return RunningContender.start(
                new Servers(plan(contender).setup(), directory(), name + "-" + contender + "-" + round),
                context.driverVm());
    }

    private void stop(String contender) throws IOException {
        RunningContender running = context.running().remove(contender);
        if (running != null) {
            running.close();
        }
    }

    private Optional<Run> whileOthersPause(String contender, int round, Optional<Profiler> profiler)
            throws IOException, InterruptedException {
        List<Servers> others = context.running().entrySet().stream()
                .filter(each -> !each.getKey().equals(contender))
                .map(each -> each.getValue().servers())
                .filter(servers -> servers.setup().paused())
                .toList();
        try {
            for (Servers servers : others) {
                servers.signal("STOP");
            }
            return attempt(contender, round, plan(contender).turn(), profiler);
        } finally {
            for (Servers servers : others) {
                servers.signal("CONT");
            }
        }
    }

    private Optional<Run> attempt(String contender, int round, Workload workload, Optional<Profiler> profiler)
            throws IOException, InterruptedException {
        if (!contenders.contains(contender)) {
            return Optional.empty();
        }
        try (RunningContender fresh = plan(contender).fresh() ? start(contender, round) : null) {
            RunningContender.Outcome outcome = (fresh == null ? running(contender) : fresh).run(workload, profiler);
            right &= outcome.result().isRight();
            return Optional.of(new Run(
                    name,
                    contender,
                    round,
                    workload.ratePerSecond(),
                    outcome.result(),
                    outcome.used(),
                    outcome.settings()));
        } catch (IOException e) {
            print("round " + round + "  " + contender + " FAILED: " + e.getMessage());
            right = false;
            contenders.remove(contender);
            stop(contender);
            return Optional.empty();
        } finally {
            context.timeLeft().onDone(TimeLeft.lengthMs(workload));
        }
    }
}
