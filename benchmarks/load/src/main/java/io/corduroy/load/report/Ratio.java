package io.corduroy.load.report;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Compares Corduroy with its strongest peer in one metric of one scenario.
 *
 * @param peer the best of those with the same target
 * @param rounds Corduroy's value divided by the peer's in each round where both were correct; may be empty
 */
record Ratio(
        String scenario,
        Metric metric,
        String peer,
        double ours,
        double theirs,
        List<Double> rounds,
        Optional<Target> target,
        Verdict verdict) {

    Ratio {
        rounds = List.copyOf(rounds);
    }

    double median() {
        return Median.of(rounds.stream().mapToDouble(each -> each).toArray());
    }

    /** How many times better we are, whether more or less is better. */
    static double advantage(Metric metric, double ratio) {
        return metric.moreIsBetter() ? ratio : 1 / ratio;
    }

    String text() {
        return Double.isNaN(median()) ? "–" : String.format(Locale.ROOT, "%.2f ×", median());
    }

    String textWithSpread() {
        return spread().isEmpty() ? text() : text() + " (" + spread() + ")";
    }

    String targetText() {
        return target.map(Target::text).orElse("–");
    }

    /**
     * One ratio per group of peers with the same target. Ratios without data are omitted unless Corduroy's run failed
     * verification.
     */
    static List<Ratio> of(Results results, String scenario, Metric metric) {
        List<String> peers = results.peers(scenario);
        return peers.stream()
                .map(peer -> of(results, scenario, metric, peer))
                .filter(ratio -> !ratio.rounds.isEmpty() || ratio.verdict == Verdict.WRONG)
                .collect(Collectors.groupingBy(Ratio::targetText, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(same -> same.stream().min(leastAdvantage(metric)).orElseThrow())
                .toList();
    }

    private static Comparator<Ratio> leastAdvantage(Metric metric) {
        return Comparator.comparingDouble(ratio -> advantage(metric, ratio.median()));
    }

    static Ratio of(Results results, String scenario, Metric metric, String peer) {
        List<Double> rounds = results.ratios(scenario, peer, metric);
        Optional<Target> target = Target.of(scenario, metric, peer);
        double median = Median.of(rounds.stream().mapToDouble(each -> each).toArray());
        boolean right = results.of(scenario, results.ours()).stream().allMatch(Run::isRight);
        return new Ratio(
                scenario,
                metric,
                peer,
                results.median(scenario, results.ours(), metric),
                results.median(scenario, peer, metric),
                rounds,
                target,
                right ? Verdict.of(metric, median, target) : Verdict.WRONG);
    }

    /** The range over the rounds. */
    String spread() {
        return rounds.size() < 2
                ? ""
                : String.format(Locale.ROOT, "%.2f–%.2f", Collections.min(rounds), Collections.max(rounds));
    }
}
