package io.corduroy.load.bench;

import io.corduroy.load.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
            description = "Scenarios to run, one or more of: ${SCENARIOS}. NAME:KEY=VALUE sets an option.")
    private List<String> scenarios = List.of();

    @Option(
            names = "--contenders",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Providers to run, of: ${CONTENDERS}. The first is compared with the others (default: ${DEFAULT-VALUE})."
                            + " NAME:KEY=VALUE sets an option, and NAME@DIRECTORY takes Corduroy from another checkout.")
    private List<String> contenders = List.of("corduroy", "artemis-nio");

    @Option(names = "--only", paramLabel = "REGEX", description = "Run only the scenarios whose names contain a match.")
    private Pattern only = Pattern.compile("");

    @Option(names = "--rounds", paramLabel = "N", description = "Number of rounds (default: ${DEFAULT-VALUE}).")
    private int rounds = 5;

    @Option(
            names = "--option",
            paramLabel = "KEY=VALUE",
            description =
                    "Option that overrides those of every scenario and contender, such as body-bytes=100 or measure-ms=30000.")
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

    /** A scenario with the plans of the contenders that support it, by name. */
    record Step(Scenario scenario, Map<String, Plan> plans) {
        Plan first() {
            return plans.values().iterator().next();
        }
    }

    /** Runs the command line. */
    public static void main(String[] args) {
        Locale.setDefault(Locale.ROOT);
        System.setProperty("SCENARIOS", Scenario.names());
        System.setProperty("CONTENDERS", Contender.names());
        System.exit(new CommandLine(new Bench())
                .setExecutionExceptionHandler((e, command, parsed) -> {
                    command.getErr().println("bench: " + e.getMessage());
                    return 1;
                })
                .execute(args));
    }

    @Override
    public Integer call() throws Exception {
        List<Step> steps = steps();
        if (unbound || !ChildProcess.canPin()) {
            System.out.println("server and client are not pinned to CPUs");
        }
        Report report = new Report(Files.createDirectories(directory), System.out);
        boolean timesLatency =
                steps.stream().anyMatch(step -> step.first().workload().ratePerSecond() > 0);
        Map<String, RunningContender> running = new LinkedHashMap<>();
        Comparison.Context context = new Comparison.Context(
                rounds,
                directory,
                timesLatency ? DriverCompilation.options(directory) : List.of(),
                running,
                report,
                new TimeLeft(plannedMs(steps)));
        List<String> failed = new ArrayList<>();
        try {
            Plan previous = steps.get(0).first();
            for (Step step : steps) {
                if (!reuse && !step.first().continues(previous)) {
                    stop(running);
                }
                previous = step.first();
                if (!compare(step, context)) {
                    failed.add(step.scenario.name());
                }
            }
        } finally {
            stop(running);
        }
        report.finish();
        System.out.printf("%d of %d scenarios failed%n", failed.size(), steps.size());
        failed.forEach(name -> System.out.println("  " + name));
        return failed.isEmpty() ? 0 : 1;
    }

    private boolean compare(Step step, Comparison.Context context) throws Exception {
        Comparison comparison = new Comparison(step.scenario.name(), step.plans, context);
        boolean passes = step.scenario.method().run(comparison);
        if (profile && !comparison.results().runs().isEmpty()) {
            comparison.profile();
        }
        context.report().add(comparison.results());
        return passes && comparison.isRight();
    }

    /** Checks all names and options before anything starts. */
    List<Step> steps() {
        List<Contender> all =
                new ArrayList<>(contenders.stream().map(Contender::named).toList());
        if (broker != null) {
            all.add(Contender.running(broker.jars, broker.factory, broker.url));
        }
        if (all.stream().map(Contender::name).distinct().count() < all.size()) {
            throw new IllegalArgumentException("two contenders have the same name: "
                    + all.stream().map(Contender::name).toList());
        }
        List<Step> steps = scenarios.stream()
                .flatMap(name -> Scenario.named(name).stream())
                .filter(scenario -> only.matcher(scenario.name()).find())
                .map(scenario -> new Step(scenario, plans(scenario, all)))
                .filter(step -> !step.plans.isEmpty())
                .toList();
        if (steps.isEmpty()) {
            throw new IllegalArgumentException("no scenario is left to run");
        }
        Map<String, Setup> shared = new HashMap<>();
        for (Step step : steps) {
            step.plans.forEach((contender, plan) -> {
                if (reuse
                        && !plan.fresh()
                        && !shared.computeIfAbsent(contender, first -> plan.setup())
                                .equals(plan.setup())) {
                    throw new IllegalArgumentException(
                            "--reuse: " + step.scenario.name() + " needs other processes than the scenarios before it");
                }
            });
        }
        return steps;
    }

    private Map<String, Plan> plans(Scenario scenario, List<Contender> all) {
        Map<String, Plan> plans = new LinkedHashMap<>();
        for (Contender contender : all) {
            List<String> words = new ArrayList<>();
            vm.forEach(option -> words.add("vm=" + option));
            words.addAll(scenario.options());
            words.addAll(contender.options());
            words.addAll(options);
            new TreeMap<>(Map.of("fsync-ms", fsyncMs, "stall-ms", stallMs, "network-ms", networkMs))
                    .forEach((key, ms) -> {
                        if (ms != 0) {
                            words.add(key + "=" + ms);
                        }
                    });
            if (unbound) {
                words.add("pinned=false");
            }
            Plan plan = Plan.of(words);
            if (plan.isSupported()) {
                plans.put(contender.name(), plan);
            } else {
                System.out.printf("%-20s %s does not support this scenario%n", scenario.name(), contender.name());
            }
        }
        return plans;
    }

    /** 0 if a scenario has a method of its own, whose length is unknown. */
    private long plannedMs(List<Step> steps) {
        if (!steps.stream().allMatch(step -> step.scenario.method().equals(Method.ROUNDS))) {
            return 0;
        }
        return steps.stream()
                .flatMap(step -> step.plans.values().stream())
                .flatMap(plan ->
                        Stream.concat(plan.warmUps().stream(), Collections.nCopies(rounds, plan.turn()).stream()))
                .mapToLong(TimeLeft::lengthMs)
                .sum();
    }

    private static void stop(Map<String, RunningContender> running) throws IOException {
        for (RunningContender each : running.values()) {
            each.close();
        }
        running.clear();
    }
}
