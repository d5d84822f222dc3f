package io.corduroy.load.bench;

import io.corduroy.load.GridCell;
import io.corduroy.load.bench.GridContender.Cost;
import io.corduroy.load.report.Median;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command that compares what generated workloads cost the servers of several builds. */
@Command(
        name = "cost-grid",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        usageHelpWidth = 110,
        description = {
            "Prints the server's CPU time, bytes read and fsyncs per message, for this build and others in turns. A cell",
            "fails above 1.5 times the best other build of Corduroy. Needs Linux."
        })
public final class CostGrid implements Callable<Integer> {
    private static final double MOST_RATIO = 1.5;

    /** Differences below a few clock ticks, reads or fsyncs per turn are noise. */
    private static final Cost NOISE_PER_TURN = new Cost(50_000, 1 << 20, 50);

    @Parameters(paramLabel = "CONTENDER", arity = "1..*", description = "Such as corduroy@CHECKOUT or artemis-nio.")
    private List<String> others = List.of();

    @Option(names = "--cells", paramLabel = "REGEX", description = "Run only the cells whose names contain a match.")
    private Pattern selection = Pattern.compile("");

    @Option(names = "--cell", paramLabel = "NAME", description = "Run this cell instead of the grid; may be repeated.")
    private List<String> chosen = new ArrayList<>();

    @Option(names = "--seed", paramLabel = "N", description = "Chooses the grid (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--size",
            paramLabel = "N",
            description = "Messages of a shallow backlog (default: ${DEFAULT-VALUE}).")
    private int size = 30_000;

    @Option(names = "--rounds", paramLabel = "N", description = "Turns per cell and build (default: ${DEFAULT-VALUE}).")
    private int rounds = 5;

    @Option(
            names = "--warmups",
            paramLabel = "N",
            description = "Turns per cell that do not count (default: ${DEFAULT-VALUE}).")
    private int warmups = 1;

    @Option(names = "--directory", paramLabel = "DIR", description = "For data and logs (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of("target", "bench");

    /** Runs the command line. */
    public static void main(String[] args) {
        System.exit(new CommandLine(new CostGrid()).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<GridCell> cells = (chosen.isEmpty()
                        ? GridCell.covering(seed).stream()
                        : chosen.stream().map(GridCell::named))
                .filter(cell -> selection.matcher(cell.name()).find())
                .toList();
        List<GridContender> builds = new ArrayList<>();
        try {
            builds.add(new GridContender(Contender.named("corduroy"), directory));
            for (String other : others) {
                builds.add(new GridContender(Contender.named(other), directory));
            }
            int failed = 0;
            for (GridCell cell : cells) {
                failed += compare(builds, cell) ? 0 : 1;
            }
            System.out.printf("%d of %d cells failed%n", failed, cells.size());
            return !cells.isEmpty() && failed == 0 ? 0 : 1;
        } finally {
            for (GridContender build : builds) {
                build.close();
            }
        }
    }

    private boolean compare(List<GridContender> builds, GridCell cell) throws IOException, InterruptedException {
        List<List<Cost>> turns =
                builds.stream().<List<Cost>>map(any -> new ArrayList<>()).toList();
        Map<Integer, String> failures = new HashMap<>();
        for (int round = -warmups; round < rounds; round++) {
            for (int index = 0; index < builds.size(); index++) {
                if (failures.containsKey(index)) {
                    continue;
                }
                try {
                    Cost cost = builds.get(index).run(cell, size);
                    if (round >= 0) {
                        turns.get(index).add(cost);
                    }
                } catch (IOException e) {
                    failures.put(index, e.toString());
                    builds.get(index).close();
                    builds.set(index, new GridContender(builds.get(index).contender, directory));
                }
            }
        }
        System.out.printf(Locale.ROOT, "%s, %,d messages%n", cell.name(), cell.messages(size));
        if (failures.containsKey(0)) {
            System.out.println("  FAILED: " + failures.get(0));
            return false;
        }
        Cost ours = median(turns.get(0));
        boolean passes = true;
        for (int index = 0; index < builds.size(); index++) {
            Contender contender = builds.get(index).contender;
            if (failures.containsKey(index)) {
                System.out.printf("  %-24s did not finish: %s%n", contender.name(), failures.get(index));
                continue;
            }
            Cost theirs = median(turns.get(index));
            Cost allowed = theirs.plus(theirs, MOST_RATIO - 1).plus(NOISE_PER_TURN, 1.0 / cell.messages(size));
            boolean fails = contender.isOurs()
                    && (ours.cpuMicros() > allowed.cpuMicros()
                            || ours.readBytes() > allowed.readBytes()
                            || ours.fsyncs() > allowed.fsyncs());
            passes &= !fails;
            System.out.printf(
                    Locale.ROOT,
                    "  %-24s %,10.1f us %,12.0f B %8s fsyncs%s%n",
                    contender.name(),
                    theirs.cpuMicros(),
                    theirs.readBytes(),
                    contender.isOurs() ? String.format(Locale.ROOT, "%.3f", theirs.fsyncs()) : "-",
                    fails ? "  FAILED beside this" : "");
        }
        return passes;
    }

    private static Cost median(List<Cost> turns) {
        return new Cost(median(turns, Cost::cpuMicros), median(turns, Cost::readBytes), median(turns, Cost::fsyncs));
    }

    private static double median(List<Cost> turns, ToDoubleFunction<Cost> part) {
        return Median.of(turns.stream().mapToDouble(part).toArray());
    }
}
