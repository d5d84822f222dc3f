package io.corduroy.load.bench;

import io.corduroy.load.FlowCell;
import io.corduroy.load.FlowCell.Rates;
import io.corduroy.load.FlowCell.Sharing;
import io.corduroy.load.FlowCell.Speed;
import io.corduroy.load.report.Median;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that compares the flow control of two builds. */
@Command(
        name = "flow-matrix",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        usageHelpWidth = 110,
        description = {
            "Compares this build with another, in turns. A cell fails below 0.9 of the other's throughput, or if",
            "its backlog grows at 80%% of that throughput. Cells have names such as",
            "corduroy-amqp/4-loops/80-ms/connection/slow/persistent."
        })
public final class FlowMatrix implements Callable<Integer> {
    private static final double LEAST_RATIO = 0.9;
    private static final int FURTHER_ROUNDS = 6;
    private static final double OFFERED = 0.8;

    /** Below this share of the sent messages, the backlog counts as growing. */
    private static final double KEPT_UP = 0.95;

    @Parameters(paramLabel = "CHECKOUT", description = "The other build, with its benchmarks built.")
    private Path other = Path.of("");

    @Option(names = "--cells", paramLabel = "REGEX", description = "Run only the cells whose names contain a match.")
    private Pattern selection = Pattern.compile("");

    @Option(names = "--contenders", split = ",", paramLabel = "NAME", description = "Default: ${DEFAULT-VALUE}.")
    private List<String> contenders = List.of("corduroy", "corduroy-openwire", "corduroy-amqp");

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description =
                    "Turns per cell and build (default: ${DEFAULT-VALUE}). A cell that fails gets up to six more.")
    private int rounds = 3;

    @Option(names = "--measure-ms", paramLabel = "MS", description = "Length of a turn (default: ${DEFAULT-VALUE}).")
    private int measureMs = 2_000;

    @Option(
            names = "--warmup-ms",
            paramLabel = "MS",
            description = "Warm-up of new processes (default: ${DEFAULT-VALUE}).")
    private int warmupMs = 30_000;

    @Option(names = "--producers", paramLabel = "N", description = "Producer threads (default: ${DEFAULT-VALUE}).")
    private int producers = 1;

    @Option(names = "--dups-ok", description = "Consume with DUPS_OK_ACKNOWLEDGE instead of AUTO_ACKNOWLEDGE.")
    private boolean dupsOk;

    @Option(names = "--directory", paramLabel = "DIR", description = "For data and logs (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of("target", "bench");

    private record Cell(String group, boolean distant, Sharing sharing, Speed consumer, boolean persistent) {
        String name() {
            String link = (distant ? FlowContender.DISTANT_MS : 0) + "-ms";
            return String.join(
                            "/",
                            group,
                            link,
                            sharing.name(),
                            consumer.name(),
                            persistent ? "persistent" : "non-persistent")
                    .toLowerCase(Locale.ROOT);
        }
    }

    /** Runs the command line. */
    public static void main(String[] args) {
        System.exit(new CommandLine(new FlowMatrix()).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        int run = 0;
        int failed = 0;
        for (String contender : contenders) {
            for (int loops : new int[] {1, 4}) {
                List<Cell> cells = cellsOf(contender, loops);
                run += cells.size();
                failed += cells.isEmpty() ? 0 : compareAll(contender, loops, cells);
            }
        }
        System.out.printf("%d of %d cells failed%n", failed, run);
        return run > 0 && failed == 0 ? 0 : 1;
    }

    private List<Cell> cellsOf(String contender, int loops) {
        List<Cell> cells = new ArrayList<>();
        for (boolean distant : new boolean[] {false, true}) {
            for (Sharing sharing : Sharing.values()) {
                for (Speed consumer : Speed.values()) {
                    cells.add(new Cell(contender + "/" + loops + "-loops", distant, sharing, consumer, false));
                    cells.add(new Cell(contender + "/" + loops + "-loops", distant, sharing, consumer, true));
                }
            }
        }
        boolean sharesSockets = Contender.named(contender).url().startsWith("corduroy");
        cells.removeIf(cell -> (cell.sharing == Sharing.FACTORY && !sharesSockets)
                || !selection.matcher(cell.name()).find());
        return cells;
    }

    private int compareAll(String contender, int loops, List<Cell> cells) throws IOException, InterruptedException {
        try (FlowContender ours = new FlowContender(Contender.named(contender), loops, directory);
                FlowContender theirs = new FlowContender(Contender.named(contender + "@" + other), loops, directory)) {
            List<Cell> warmUps = cells.stream()
                    .map(cell -> new Cell("", false, cell.sharing, Speed.FAST, cell.persistent))
                    .distinct()
                    .toList();
            for (int turn = 0; turn < warmupMs / measureMs; turn++) {
                run(ours, warmUps.get(turn % warmUps.size()), 0);
                run(theirs, warmUps.get(turn % warmUps.size()), 0);
            }
            int failed = 0;
            for (Cell cell : cells) {
                failed += compare(ours, theirs, cell) ? 0 : 1;
            }
            return failed;
        }
    }

    private boolean compare(FlowContender ours, FlowContender theirs, Cell cell)
            throws IOException, InterruptedException {
        List<Rates> ourTurns = new ArrayList<>();
        List<Rates> theirTurns = new ArrayList<>();
        double ratio = 0;
        while (ourTurns.size() < rounds + (ratio < LEAST_RATIO ? FURTHER_ROUNDS : 0)) {
            ourTurns.add(run(ours, cell, 0));
            theirTurns.add(run(theirs, cell, 0));
            ratio = ratioOf(cell, median(ourTurns), median(theirTurns));
        }
        Rates now = median(ourTurns);
        Rates before = median(theirTurns);
        double taken = cell.consumer == Speed.FAST
                ? takenAt(OFFERED * Math.min(before.sent(), before.received()), ours, cell)
                : 1;
        boolean passes = ratio >= LEAST_RATIO && taken >= KEPT_UP;
        System.out.printf(
                Locale.ROOT,
                "%-62s sent %,7.0f (%,7.0f)  received %,7.0f (%,7.0f)  ratio %.2f in %d%s%s%n",
                cell.name(),
                now.sent(),
                before.sent(),
                now.received(),
                before.received(),
                ratio,
                ourTurns.size(),
                cell.consumer == Speed.FAST ? String.format(Locale.ROOT, "  at 80%% %.2f", taken) : "",
                passes ? "" : "  FAILED");
        return passes;
    }

    private static double ratioOf(Cell cell, Rates now, Rates before) {
        return switch (cell.consumer) {
            case FAST -> now.received() / before.received();
            case SLOW -> Math.min(now.sent() / before.sent(), now.received() / before.received());
            case IDLE -> now.sent() / before.sent();
        };
    }

    /** The share of the sent messages that the consumer takes when a rate is offered. */
    private double takenAt(double offered, FlowContender build, Cell cell) throws IOException, InterruptedException {
        List<Double> shares = new ArrayList<>();
        double share = 0;
        while (share < KEPT_UP && shares.size() <= FURTHER_ROUNDS) {
            Rates rates = run(build, cell, Math.max(1, (int) offered));
            shares.add(rates.received() / rates.sent());
            share = Median.of(shares.stream().mapToDouble(each -> each).toArray());
        }
        return share;
    }

    private Rates run(FlowContender build, Cell cell, int ratePerSecond) throws IOException, InterruptedException {
        return build.run(new FlowCell(
                build.url(cell.distant),
                cell.sharing,
                cell.consumer,
                cell.persistent,
                producers,
                dupsOk ? Session.DUPS_OK_ACKNOWLEDGE : Session.AUTO_ACKNOWLEDGE,
                ratePerSecond,
                cell.distant ? 12 * FlowContender.DISTANT_MS : 300,
                measureMs));
    }

    private static Rates median(List<Rates> turns) {
        return new Rates(
                Median.of(turns.stream().mapToDouble(Rates::sent).toArray()),
                Median.of(turns.stream().mapToDouble(Rates::received).toArray()));
    }
}
