package io.corduroy.load.report;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints the turns and tables of a benchmark, and writes its raw results and latency plots into a directory. */
public final class Report {
    private final Path directory;
    private final PrintStream out;
    private final List<Results> withRate = new ArrayList<>();

    /** Writes into a directory that exists. */
    public Report(Path directory, PrintStream out) {
        this.directory = directory;
        this.out = out;
    }

    /** Replaces the characters of a scenario's or contender's name that a file's name should not have. */
    public static String fileName(String name) {
        return name.replaceAll("[^\\w@.-]", "_");
    }

    /** Prints a turn, appends it to {@code results.jsonl}, and writes its percentiles. */
    public void add(Run run) throws IOException {
        out.println(run.text() + "\n    " + run.settings());
        Files.writeString(
                directory.resolve("results.jsonl"),
                run.asJson() + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        Path percentiles =
                directory.resolve(fileName(run.scenario() + "-" + run.contender() + "-" + run.round() + ".hgrm"));
        try (PrintStream file = new PrintStream(percentiles.toFile(), StandardCharsets.UTF_8)) {
            run.result().latencies().outputPercentileDistribution(file, 1_000.0);
        }
    }

    /** Prints a scenario's table, and plots its latency if it has a fixed rate. */
    public void add(Results results) throws IOException {
        if (!results.runs().isEmpty()) {
            out.println("\n" + Tables.of(results));
        }
        if (results.offered() > 0) {
            withRate.add(results);
            write(results.scenario(), PercentilePlot.of(results));
        }
    }

    /** Sums up the scenarios that have a fixed rate. */
    public void finish() throws IOException {
        write(
                "offered",
                LoadPlot.of(withRate.stream()
                        .filter(each -> each.scenario().startsWith("offered-"))
                        .toList()));
        if (withRate.stream().anyMatch(each -> each.contenders().size() > 1)) {
            out.print("\n" + Tables.latencies(withRate));
        }
    }

    private void write(String name, Optional<Plot> plot) throws IOException {
        if (plot.isPresent()) {
            out.println(Files.writeString(
                    directory.resolve(fileName(name) + ".svg"), plot.get().svg()));
        }
    }
}
