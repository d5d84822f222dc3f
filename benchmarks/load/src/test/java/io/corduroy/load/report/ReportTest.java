package io.corduroy.load.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import picocli.CommandLine;

@Tag("slow")
class ReportTest {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private Written written;

    @BeforeEach
    void measure() throws IOException {
        written = new Written(directory);
        for (int round = 1; round <= 2; round++) {
            for (String scenario : List.of("blocking-1", "window-256")) {
                written.right(scenario, "corduroy", round, 3_000).right(scenario, "artemis-nio", round, 1_000);
            }
        }
    }

    private String page() throws IOException {
        int status = Report.commandLine().execute(written.file().toString());
        assertThat(status).isZero();
        return Files.readString(directory.resolve("report.html"));
    }

    /** Every element is closed and every text escaped, or this fails. */
    private static Document parsed(String page) throws Exception {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(page)));
    }

    @Test
    void theLatencyTableHasRatiosWithRangesAndNamesSaturatedBrokers() throws IOException {
        String line =
                "{\"scenario\":\"offered-8000\",\"contender\":\"%s\",\"round\":%d,\"offered\":8000,\"saturated\":%b,"
                        + "\"p50us\":500,\"p99us\":%d}";
        for (int round = 1; round <= 3; round++) {
            written.append(line.formatted("corduroy", round, false, 1_000 * round))
                    .append(line.formatted("artemis-nio", round, round > 1, 8_000));
        }

        assertThat(LatencyTable.of(written.read("corduroy")).replaceAll(" +", " "))
                .contains("offered-8000 artemis-nio 2.00 ms 8.00 ms 1.00 × (1.00–1.00) 0.25 × (0.13–0.38) –"
                        + " saturated: artemis-nio in 2 of 3\n")
                .doesNotContain("blocking-1");
    }

    @Test
    void theBareServerIsNoPeerButEachBrokerHasItsDistanceFromIt() throws IOException {
        String line = "{\"scenario\":\"rate-1000\",\"contender\":\"%s\",\"round\":%d,\"offered\":1000,"
                + "\"p50us\":%d,\"p99us\":%d}";
        for (int round = 1; round <= 3; round++) {
            written.append(line.formatted("corduroy", round, 300, 400 * round))
                    .append(line.formatted("artemis-nio", round, 500, 2_000))
                    .append(line.formatted("bare-server", round, 200, 400));
        }
        Results results = written.read("corduroy");

        assertThat(Ratio.of(results, "rate-1000", Metric.P99)).map(Ratio::peer).containsExactly("artemis-nio");
        assertThat(LatencyTable.of(results).replaceAll(" +", " ")).endsWith("""
                        rate-1000 bare-server 200 µs 400 µs
                        rate-1000 corduroy 300 µs 800 µs 1.50 × (1.50–1.50) 2.00 × (1.00–3.00) –
                        rate-1000 artemis-nio 500 µs 2.00 ms 2.50 × (2.50–2.50) 5.00 × (5.00–5.00) –
                        """);
    }

    @Test
    void aPlotDrawsTheLimitAndLabelsEachBrokerWithItsDistance() throws Exception {
        written.right("blocking-1", "bare-server", 1, 5_000);
        Results results = written.read("corduroy");

        assertThat(PercentilePlot.of(results, "blocking-1").toString())
                .contains("class=\"limit\"", ">corduroy 1.00 ×<", ">artemis-nio 1.00 ×<", ">bare-server<");
        assertThat(PercentilePlot.of(results, "window-256").toString()).doesNotContain("limit", "×");
    }

    @Test
    void aPageHasAPlotAndBarsForEachScenarioAndALineForEachProvider() throws Exception {
        Document page = parsed(page());

        assertThat(page.getElementsByTagName("section").getLength()).isEqualTo(2);
        String text = page.getDocumentElement().getTextContent();
        assertThat(text)
                .contains("blocking-1", "window-256", "corduroy", "artemis-nio")
                .contains("Latency by percentile, window-256", "messages/s, window-256")
                .contains("✓ met", "3.00 ×", "≥ 2.0 ×")
                .contains("Only 2 rounds")
                .contains("a<b \"c\"");
        assertThat(pathsOf(page, "median")).isEqualTo(4);
        assertThat(pathsOf(page, "round")).isEqualTo(8);
    }

    @Test
    void severalOfferedRatesGiveAPlotWithALineForEachProvider() throws Exception {
        for (String scenario : List.of("offered-2000", "offered-500")) {
            written.right(scenario, "corduroy", 1, 500).right(scenario, "your-broker", 1, 500);
        }

        assertThat(page()).contains("2000 messages a second");

        assertThat(pathsOf(parsed(Files.readString(directory.resolve("offered.svg"))), "median"))
                .isEqualTo(2);
    }

    private static long pathsOf(Document page, String kind) {
        NodeList paths = page.getElementsByTagName("path");
        return IntStream.range(0, paths.getLength())
                .filter(i -> ((Element) paths.item(i)).getAttribute("class").equals(kind))
                .count();
    }

    @Test
    void aScenarioIsSaidInWordsAndAnUnknownOneOnlyByItsName() {
        assertThat(ScenarioDescriptions.of("window-256"))
                .isEqualTo("One producer with a CompletionListener and at most 256 messages unconfirmed.");
        assertThat(ScenarioDescriptions.of("backlog-1-of-1000-cold"))
                .startsWith("1000 queues with interleaved backlogs");
        assertThat(ScenarioDescriptions.of("something else")).isEmpty();
    }

    @Test
    void aStartIsDrawnByItsTimeAndWithoutPercentiles() throws Exception {
        written.right("first-message", "corduroy", 1, 1);
        Files.write(
                directory.resolve("first-message-corduroy-1.hgrm"),
                List.of(" 5000.0 0.000000000000 1 1.00", " 5000.0 1.000000000000 1"));

        String text = parsed(page()).getDocumentElement().getTextContent();

        assertThat(text).contains("Too few messages for percentiles", "p50: bar to the median");
    }

    @Test
    void aProfileIsDrawnWithWhatEachMessageCosts() throws Exception {
        Files.write(
                directory.resolve("window-256-corduroy.server.collapsed"),
                List.of("[loop tid=1];io/corduroy/log/OpenBatch.append 3", "[loop tid=1];a;tcp_sendmsg_[k] 1"));

        String text = parsed(page()).getDocumentElement().getTextContent();

        // 50 ms of the processor for 1,000 messages
        assertThat(text).contains("log-engine", "75 %, 37.5 µs", "kernel: sockets", "25 %, 12.5 µs");
    }

    @Test
    void aMissedTargetHasItsReason() throws Exception {
        written.right("blocking-1", "corduroy", 1, 1_500).right("blocking-1", "corduroy", 2, 1_500);

        String text = parsed(page()).getDocumentElement().getTextContent();

        assertThat(text).contains("blocking-1, messages/s: 1.50 × instead of ≥ 2.0 ×", "Bottleneck: ", "Needed: ");
    }

    @Test
    void aPageNeedsNothingFromElsewhere() throws IOException {
        assertThat(page()).doesNotContain("<script", "http:", "https:", "src=", "@import", "url(");
    }

    @Test
    void aWrongRunIsShownAsWrong() throws Exception {
        written.losing("blocking-1", "artemis-nio", 2, 5_000);

        String text = parsed(page()).getDocumentElement().getTextContent();

        assertThat(text)
                .contains("1 of 8 runs were wrong")
                .contains("artemis-nio ✗")
                .contains("1 of 2 rounds ✗ wrong")
                .contains("WRONG: artemis-nio in blocking-1, round 2: lost 7, duplicates 0, out of order 0");
    }

    @Test
    void whereEveryRoundIsWrongThereIsNoMetric() throws Exception {
        written.losing("blocking-1", "corduroy", 1, 5_000).losing("blocking-1", "corduroy", 2, 5_000);

        String text = parsed(page()).getDocumentElement().getTextContent();

        assertThat(text).contains("✗ wrong").contains("– (2 of 2 rounds ✗ wrong)");
    }

    @Test
    void namesCannotBreakThePage() throws Exception {
        Run run = new Run("<script>&\"'", "corduroy", "1", Map.of("perSecond", 1), Percentiles.NONE);

        Document page = parsed(
                new Page(new Results("corduroy", List.of(run), Map.of()), Map.of("a&b", "<c>"), List.of("]]>")).html());

        assertThat(page.getElementsByTagName("script").getLength()).isZero();
        assertThat(page.getDocumentElement().getTextContent()).contains("<script>&\"'", "<c>", "]]>");
    }

    @Test
    void aTableStandsBetweenItsComments() throws IOException {
        String table = MarkdownTable.of(
                written.read("corduroy"), Map.of("processor", "a fast one"), List.of("believe nothing"));

        assertThat(table.lines())
                .startsWith(MarkdownTable.BEGIN)
                .endsWith(MarkdownTable.END)
                .contains(
                        "| blocking-1 | messages/s | 3.00 × (3.00–3.00) | ≥ 2.0 × | ✓ met | 3,000 | 1,000 artemis-nio |")
                .contains("processor: a fast one.", "* believe nothing");
    }

    @Test
    void whatCannotBeReportedIsSaid() {
        assertThat(said("--ours", "nobody", written.file().toString()))
                .contains("no results for nobody, only for [corduroy, artemis-nio]");
        assertThat(said(directory.resolve("none.jsonl").toString())).contains("none.jsonl does not exist");
    }

    private static String said(String... args) {
        StringWriter said = new StringWriter();
        CommandLine report = Report.commandLine().setErr(new PrintWriter(said, true));
        assertThat(report.execute(args)).isEqualTo(1);
        return said.toString();
    }
}
