package io.corduroy.load.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The report as one self-contained HTML page, without scripts or external resources. */
final class Page {

    /** Ratios that are drawn; the others are in the table only. */
    private static final Set<Metric> PICTURES =
            EnumSet.of(Metric.PER_SECOND, Metric.P99, Metric.SERVER_CPU, Metric.RESIDENT);

    private final Results results;
    private final Map<String, String> about;
    private final List<String> caveats;

    /** @param about the machine and the other test conditions, by name */
    Page(Results results, Map<String, String> about, List<String> caveats) {
        this.results = results;
        this.about = about;
        this.caveats = List.copyOf(caveats);
    }

    String html() {
        Markup page = new Markup();
        page.open("html", "lang", "en").open("head");
        page.empty("meta", "charset", "utf-8");
        page.empty("meta", "name", "viewport", "content", "width=device-width, initial-scale=1");
        page.empty("meta", "name", "color-scheme", "content", "light dark");
        page.element("title", title());
        page.element("style", style());
        page.close().open("body").open("main");
        page.element("h1", title());
        records(page);
        wrongs(page);
        ratios(page);
        missed(page);
        results.scenarios().forEach(scenario -> scenario(page, scenario));
        caveats(page);
        return "<!DOCTYPE html>\n" + page.close().close().close();
    }

    private String title() {
        return "Benchmarks: " + String.join(", ", results.contenders());
    }

    private void records(Markup page) {
        page.open("dl", "class", "facts");
        about.forEach((key, value) -> page.element("dt", key).element("dd", value));
        page.close();
    }

    private void wrongs(Markup page) {
        List<Run> wrong = results.wrong();
        if (!wrong.isEmpty()) {
            page.open("p", "class", "alarm");
            page.text("✗ " + wrong.size() + " of " + results.runs().size()
                    + " runs were wrong: messages were lost, duplicated or reordered. They are marked below.");
            page.close();
        }
    }

    private void ratios(Markup page) {
        Map<Metric, List<Ratio>> summary = Summary.of(results);
        if (summary.isEmpty()) {
            return;
        }
        page.element("h2", "Against the best peer");
        page.element(
                "p",
                "Each ratio is the median of the per-round ratios. The best peer is the one that leaves "
                        + results.ours()
                        + " the least advantage. In the charts, right is better; a small mark is a round, "
                        + "the large one their median, the vertical line the target. Blue: target met, or ahead where none is "
                        + "set; ochre: ahead, target missed; red: behind, or wrong.");
        page.open("div", "class", "figures");
        summary.forEach((metric, ratios) -> {
            if (!PICTURES.contains(metric)) {
                return;
            }
            page.open("figure").element("figcaption", metric.title() + ", times better");
            page.add(RatioPlot.of(ratios)).close();
        });
        page.close();
        page.open("div", "class", "scroll").open("table");
        head(page, "scenario", "ratio", "target", "", results.ours(), "best peer");
        summary.forEach((metric, ratios) -> {
            page.open("tbody")
                    .open("tr")
                    .element("th", metric.title(), "colspan", 6, "class", "group")
                    .close();
            ratios.forEach(ratio -> ratio(page, ratio));
            page.close();
        });
        page.close().close();
    }

    private static void ratio(Markup page, Ratio ratio) {
        page.open("tr").element("th", ratio.scenario());
        page.open("td")
                .element("b", ratio.text())
                .text(" ")
                .element("small", ratio.spread())
                .close();
        page.element("td", ratio.targetText());
        page.element(
                "td",
                ratio.verdict().text(),
                "class",
                "verdict " + ratio.verdict().style());
        page.element("td", ratio.metric().text(ratio.ours()));
        page.open("td")
                .text(ratio.metric().text(ratio.theirs()) + " ")
                .element("small", ratio.peer())
                .close();
        page.close();
    }

    /** Each target that is missed, with its reason. */
    private void missed(Markup page) {
        List<Ratio> missed = Summary.of(results).values().stream()
                .flatMap(List::stream)
                .filter(ratio -> ratio.target().isPresent() && ratio.verdict() != Verdict.MET)
                .toList();
        if (missed.isEmpty()) {
            return;
        }
        page.element("h2", "Missed targets").open("dl", "class", "missed-targets");
        for (Ratio ratio : missed) {
            page.element(
                    "dt",
                    ratio.scenario() + ", " + ratio.metric().title() + ": " + ratio.text() + " instead of "
                            + ratio.targetText());
            Finding.of(ratio.scenario(), ratio.metric())
                    .ifPresentOrElse(
                            finding -> page.element("dd", "Bottleneck: " + finding.holds())
                                    .element("dd", "Needed: " + finding.needed()),
                            () -> page.element("dd", "The cause has not been analyzed."));
        }
        page.close();
    }

    private void scenario(Markup page, String scenario) {
        page.open("section").element("h2", scenario).element("p", ScenarioDescriptions.of(scenario));
        page.open("div", "class", "figures");
        page.open("figure")
                .element("figcaption", "Latency by percentile: faint lines are rounds, bold lines their median");
        page.add(PercentilePlot.of(results, scenario)).close();
        Metric metric = barsOf(scenario);
        page.open("figure").element("figcaption", metric.title() + ": bar to the median, a mark for each round");
        page.add(Bars.of(results, scenario, metric)).close();
        page.close();
        profiles(page, scenario);
        details(page, scenario);
        page.close();
    }

    private void profiles(Markup page, String scenario) {
        List<Profile> profiles = results.profiles().getOrDefault(scenario, List.of());
        if (profiles.isEmpty()) {
            return;
        }
        page.open("div", "class", "figures");
        for (Profile profile : profiles) {
            Metric cost = profile.process().equals("server") ? Metric.SERVER_CPU : Metric.CLIENT_CPU;
            page.open("figure")
                    .element(
                            "figcaption",
                            results.ours() + "'s " + profile.process() + ": CPU profile, with the time per message");
            page.add(ProfileBars.of(profile, results.median(scenario, results.ours(), cost)))
                    .close();
        }
        page.close();
    }

    /** The startup scenario has one message, so it shows latency instead of throughput. */
    private static Metric barsOf(String scenario) {
        return scenario.equals("first-message") ? Metric.P50 : Metric.PER_SECOND;
    }

    private void details(Markup page, String scenario) {
        List<Metric> metrics = Arrays.stream(Metric.values())
                .filter(metric -> results.has(scenario, metric))
                .toList();
        page.open("div", "class", "scroll")
                .open("table")
                .open("thead")
                .open("tr")
                .element("th", "median");
        metrics.forEach(metric -> page.element("th", metric.title()));
        page.element("th", "rounds").close().close().open("tbody");
        for (String contender : results.contenders(scenario)) {
            page.open("tr").element("th", contender);
            metrics.forEach(metric -> page.element("td", metric.text(results.median(scenario, contender, metric))));
            rounds(page, results.of(scenario, contender));
            page.close();
        }
        page.close().close().close();
        page.open("details").element("summary", "Settings");
        page.open("dl");
        for (String contender : results.contenders(scenario)) {
            page.element("dt", contender);
            results.of(scenario, contender).stream()
                    .map(run -> run.text("settings"))
                    .distinct()
                    .forEach(settings -> page.element("dd", settings));
        }
        page.close().close();
    }

    private static void rounds(Markup page, List<Run> runs) {
        List<Run> wrong = runs.stream().filter(run -> !run.isRight()).toList();
        if (wrong.isEmpty()) {
            page.element("td", Integer.toString(runs.size()));
        } else {
            page.element(
                    "td",
                    runs.size() + ", ✗ wrong: "
                            + String.join("; ", wrong.stream().map(Run::wrongs).toList()),
                    "class",
                    "verdict wrong");
        }
    }

    private void caveats(Markup page) {
        page.element("h2", "Caveats").open("ul");
        caveats.forEach(each -> page.element("li", each));
        page.close();
    }

    private static void head(Markup page, String... titles) {
        page.open("thead").open("tr");
        for (String title : titles) {
            page.element("th", title);
        }
        page.close().close();
    }

    static String style() {
        try (InputStream css = Page.class.getResourceAsStream("report.css")) {
            return new String(Objects.requireNonNull(css, "report.css").readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
