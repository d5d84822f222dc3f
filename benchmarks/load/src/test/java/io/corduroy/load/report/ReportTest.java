package io.corduroy.load.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.load.Result;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReportTest {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    /** A turn of one second, in which all messages have the same latency, and the server takes 50 ms. */
    private static Run run(String contender, int round, int offered, int received, int latencyUs, int lost) {
        Histogram latencies = new Histogram(3);
        latencies.recordValueWithCount(latencyUs * 1_000L, received);
        Result result = new Result(received, 1, lost, 0, 0, latencies);
        return new Run("load", contender, round, offered, result, Map.of(Metric.SERVER_CPU, 50_000.0), "a \"b\"");
    }

    /** The console's output with single spaces. */
    private String report(Results... scenarios) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Report report = new Report(directory, new PrintStream(out, true, StandardCharsets.UTF_8));
        for (Results results : scenarios) {
            for (Run run : results.runs()) {
                report.add(run);
            }
            report.add(results);
        }
        report.finish();
        return out.toString(StandardCharsets.UTF_8).replaceAll(" +", " ");
    }

    /** Fails unless the plot is well-formed XML. */
    private String plot(String name) throws Exception {
        DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(directory.resolve(name).toFile());
        return Files.readString(directory.resolve(name));
    }

    @Test
    void ratiosAreTakenWithinTheRoundsThatBothHaveCompletedWithoutAFault() throws IOException {
        Results results = new Results(
                "load",
                List.of(
                        run("ours", 1, 0, 3_000, 100, 0),
                        run("peer", 1, 0, 1_000, 100, 0),
                        run("ours", 2, 0, 200, 100, 0), // a machine that is ten times slower does not matter
                        run("peer", 2, 0, 100, 100, 0),
                        run("ours", 3, 0, 2_500, 100, 0),
                        run("peer", 3, 0, 9_000, 100, 7),
                        run("ours", 4, 0, 2_500, 100, 0)));

        assertThat(report(results))
                .contains("WRONG: lost 7, duplicates 0, out of order 0")
                .contains("| messages/s | ours | 2,500 (200–3,000) | | |")
                .contains("| | peer | 550 (100–1,000) | 2.50× (2.00–3.00) | peer WRONG in 1 of 3 |")
                .contains("| server CPU/message | ours | 20.0 µs (16.7 µs–250 µs) |")
                .doesNotContain("fsyncs");
        assertThat(Files.readAllLines(directory.resolve("results.jsonl")).get(0))
                .contains("\"per_second\":3000.0,")
                .endsWith("\"settings\":\"a \\\"b\\\"\"}")
                .doesNotContain("NaN");
    }

    @Test
    void aFixedRateIsPlottedAndComparedWithTheBareServer() throws Exception {
        Results results = new Results(
                "rate",
                List.of(
                        run("ours", 1, 1_000, 1_000, 400, 0),
                        run("a<b", 1, 1_000, 900, 1_600, 0),
                        run("bare-server", 1, 1_000, 1_000, 200, 0)));

        assertThat(report(results)).endsWith("""
                | rate | ours | a<b | 0.25× | 0.25× | 0.25× | a<b saturated in 1 of 1 |
                | rate | ours | bare-server | 2.00× | 2.00× | 2.00× | |
                | rate | a<b | bare-server | 8.00× | 8.00× | 8.00× | a<b saturated in 1 of 1 |
                """);
        assertThat(plot("rate.svg"))
                .contains("median limit", ">ours 2.00×<", ">a&lt;b 8.00×<", ">bare-server<", ">99.9<");
    }

    @Test
    void theMedianOfRoundsIsTakenAtEachPercentileThatTheSmallestResolves() {
        List<Plot.Point> median = PercentilePlot.median(
                List.of(run("ours", 1, 0, 100, 1, 0), run("ours", 2, 0, 5_000, 9, 0), run("ours", 3, 0, 5_000, 2, 0)));

        assertThat(median).map(Plot.Point::us).containsOnly(2.0);
        assertThat(median.get(median.size() - 1).at()).isEqualTo(100);
    }

    @Test
    void severalOfferedRatesGiveAPlotByLoad() throws Exception {
        report(
                new Results("offered-2000", List.of(run("ours", 1, 2_000, 2_000, 900, 0))),
                new Results("offered-500", List.of(run("ours", 1, 500, 500, 300, 0))));

        assertThat(plot("offered.svg")).containsPattern("median c0\" d=\"M60 [\\d.]+L324 ");
    }
}
