package io.corduroy.load.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that compares providers. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        usageHelpWidth = 110,
        description = {
            "Compares Corduroy with other providers. Each round runs the providers in turn, with one CPU for the",
            "server and one for the client. A run fails if a message is lost, duplicated or reordered.",
            "",
            "Example: bench --contenders corduroy,artemis-nio --rounds 5 blocking-1 blocking-32"
        })
public final class Bench implements Callable<Integer> {

    @Parameters(
            arity = "1..*",
            paramLabel = "SCENARIO",
            description = "Scenarios to run, one or more of: ${SCENARIOS}. NAME:KEY=VALUE sets a workload option.")
    private List<String> scenarios = List.of();

    @Option(
            names = "--contenders",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Providers to run; the first is compared with the others (default: ${DEFAULT-VALUE}). NAME@DIRECTORY runs one from"
                            + " another checkout.")
    private List<String> contenders = List.of("corduroy", "artemis-nio");

    @Option(names = "--rounds", paramLabel = "N", description = "Number of rounds (default: ${DEFAULT-VALUE}).")
    private int rounds = 5;

    @Option(
            names = "--option",
            paramLabel = "KEY=VALUE",
            description = "Workload option that overrides the scenario's, such as body-bytes=100 or measure-ms=30000.")
    private List<String> options = new ArrayList<>();

    @Option(
            names = "--vm",
            split = " ",
            paramLabel = "OPTIONS",
            description =
                    "JVM options for all servers, added to those of their start scripts (default: ${DEFAULT-VALUE}).")
    private List<String> vm = List.of("-XX:+UseG1GC", "-Xms1g", "-Xmx2g");

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Directory for server data and results, on the disk to measure (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of("target", "bench");

    @Option(
            names = "--classpaths",
            paramLabel = "DIR",
            description = "Directory of the built contender modules (default: ${DEFAULT-VALUE}).")
    private Path classPaths = Path.of("benchmarks", "contenders");

    @Option(
            names = "--fsync-ms",
            paramLabel = "MS",
            description = "Add this time to every fsync; 2 is a network disk. Needs gcc.")
    private int fsyncMs;

    @Option(
            names = "--stall-ms",
            paramLabel = "MS",
            description = "Block the first server's fsyncs for this time in each second. Needs gcc.")
    private int stallMs;

    @Option(
            names = "--network-ms",
            paramLabel = "MS",
            description =
                    "Add this time to every round trip, also between servers; 1 is a network between zones. Needs gcc.")
    private int networkMs;

    @Option(names = "--profile", description = "Record CPU profiles in an extra run of the first contender.")
    private boolean profile;

    @Option(names = "--unbound", description = "Do not pin the server and the client to one CPU each.")
    private boolean unbound;

    @Option(
            names = "--reuse",
            description = "Run all scenarios in the same processes, which then need one long warm-up.")
    private boolean reuse;

    @ArgGroup(exclusive = false)
    private @Nullable RunningBroker broker;

    /** A further contender that the user has started. */
    static final class RunningBroker {
        @Option(
                names = "--broker-jar",
                required = true,
                paramLabel = "CLASS_PATH",
                description = "Also measure a running broker, with the Jakarta Messaging client in these jars.")
        String jars = "";

        @Option(
                names = "--broker-factory",
                required = true,
                paramLabel = "CLASS",
                description = "Its connection factory, which needs a constructor that takes a URL.")
        String factory = "";

        @Option(
                names = "--broker-url",
                required = true,
                paramLabel = "URL",
                description = "Its URL. The load uses destinations whose names begin with \"load\".")
        String url = "";
    }

    private final PrintStream out = System.out;
    private final long startNs = System.nanoTime();
    private TimeLeft timeLeft = new TimeLeft(0);

    /** Runs the command line. */
    public static void main(String[] args) {
        System.setProperty("SCENARIOS", Scenario.names());
        System.exit(new CommandLine(new Bench())
                .setExecutionExceptionHandler((e, command, parsed) -> {
                    command.getErr().println("bench: " + e.getMessage());
                    return 1;
                })
                .execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Contender> all =
                new ArrayList<>(contenders.stream().map(Contender::named).toList());
        if (broker != null) {
            if (fsyncMs > 0 || stallMs > 0 || networkMs > 0) {
                throw new IllegalArgumentException(
                        "--fsync-ms, --stall-ms and --network-ms cannot delay a running broker");
            }
            all.add(Contender.external(broker.jars, broker.factory, broker.url));
        }
        if (unbound) {
            ChildProcess.unbind();
        }
        if (!ChildProcess.canPin()) {
            out.println("server and client are not pinned to CPUs");
        }
        Delays delays = new Delays(fsyncMs, stallMs, networkMs, directory);
        if ((fsyncMs > 0 || stallMs > 0) && contenders.contains("artemis-aio")) {
            throw new IllegalArgumentException(
                    "--fsync-ms and --stall-ms do not delay the writes of artemis-aio; use artemis-nio");
        }
        delays.prepare();
        boolean right = true;
        List<List<Scenario>> groups =
                reuse ? List.of(Scenario.sharingProcesses(scenarios)) : Scenario.groups(scenarios);
        boolean timesLatency = groups.stream().flatMap(List::stream).anyMatch(s -> s.hasRate() || s.needsHalfRate());
        List<String> driverVm = timesLatency ? DriverCompilation.options(directory) : List.of();
        BenchSettings round = new BenchSettings(classPaths, directory, vm, driverVm, options, delays);
        timeLeft = new TimeLeft(groups.stream()
                .flatMap(List::stream)
                .mapToLong(each -> plannedMs(round, each, all))
                .sum());
        for (List<Scenario> group : groups) {
            try (ScenarioRunner runner = new ScenarioRunner(round, this::failed)) {
                for (Scenario named : group) {
                    right &=
                            compare(round, runner, named.needsHalfRate() ? named.at(halfRate(round, all)) : named, all);
                }
            }
        }
        return right ? 0 : 1;
    }

    private long plannedMs(BenchSettings round, Scenario scenario, List<Contender> all) {
        return all.stream()
                .filter(each -> each.can(scenario))
                .mapToLong(each -> ScenarioRunner.warmUpMs(round, scenario, each)
                        + rounds * ScenarioRunner.turnMs(round, scenario, each))
                .sum();
    }

    private void announce(Scenario scenario, String step) {
        out.printf("%-20s %s; %s%n", scenario.name(), step, timeLeft.text((System.nanoTime() - startNs) / 1_000_000));
    }

    /** Prints a scenario's table, and returns whether every message arrived once and in order. */
    private boolean compare(BenchSettings round, ScenarioRunner runner, Scenario scenario, List<Contender> all)
            throws IOException, InterruptedException {
        List<Contender> able = new ArrayList<>();
        for (Contender contender : all) {
            if (contender.can(scenario)) {
                able.add(contender);
                announce(scenario, "preparing " + contender.name());
                runner.warmUp(scenario, contender);
                timeLeft.onDone(ScenarioRunner.warmUpMs(round, scenario, contender));
            } else {
                out.printf("%-20s         %-14s does not support this scenario%n", scenario.name(), contender.name());
            }
        }
        boolean right = true;
        List<Measurement> measured = new ArrayList<>();
        for (int number = 1; number <= rounds; number++) {
            announce(scenario, "round " + number + " of " + rounds);
            for (Contender contender : able) {
                Optional<Measurement> one = runner.measure(scenario, contender, number);
                timeLeft.onDone(ScenarioRunner.turnMs(round, scenario, contender));
                one.ifPresent(measured::add);
                one.ifPresent(this::report);
                right &= one.isPresent() && one.get().result().isRight();
            }
            if (networkMs > 0) {
                out.printf("%-20s round %d  %s%n", scenario.name(), number, BareReplication.measure(round.delays()));
            }
        }
        if (profile && !scenario.driverStarts() && able.contains(all.get(0))) {
            runner.profile(scenario, all.get(0));
        }
        out.printf(
                "%n%s, median of %d rounds:%n%s%n",
                scenario.name(),
                rounds,
                new Comparison(measured).table(all.stream().map(Contender::name).toList()));
        return right;
    }

    /** Reports a failure. The other contenders are still measured. */
    private void failed(Scenario scenario, Contender contender, int round, IOException why) {
        out.printf("%-20s round %d  %-14s FAILED: %s%n", scenario.name(), round, contender.name(), why.getMessage());
    }

    /** Half the maximum throughput of the fastest other contender. */
    private int halfRate(BenchSettings round, List<Contender> all) throws IOException, InterruptedException {
        double most = 0;
        for (Contender contender : all.subList(Math.min(1, all.size() - 1), all.size())) {
            most = Math.max(
                    most, round.run(Scenario.maximum(), contender, 0).result().perSecond());
        }
        return Math.max(1, (int) (most / 2));
    }

    private void report(Measurement one) {
        out.printf(
                "%-20s round %d  %-14s %,10.0f/s  p50 %,8.0f µs  p99 %,8.0f µs%s%s%n",
                one.scenario(),
                one.round(),
                one.contender(),
                one.result().perSecond(),
                one.p(50),
                one.p(99),
                one.isSaturated() ? "  SATURATED: " + one.offered() + "/s were offered" : "",
                one.result().isRight()
                        ? ""
                        : "  WRONG: lost " + one.result().lost() + ", duplicates "
                                + one.result().duplicates() + ", out of order "
                                + one.result().disordered());
        out.println("    " + one.settings());
        try {
            Files.createDirectories(directory);
            Files.writeString(
                    directory.resolve("results.jsonl"),
                    one.asJson() + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            try (PrintStream histogram = new PrintStream(
                    directory
                            .resolve(one.scenario() + "-" + one.contender() + "-" + one.round() + ".hgrm")
                            .toFile(),
                    StandardCharsets.UTF_8)) {
                one.result().latencies().outputPercentileDistribution(histogram, 1_000.0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
