package io.corduroy.load.report;

import io.corduroy.load.bare.BareServer;
import java.util.List;
import java.util.Map;

/**
 * All runs that a report is made of.
 *
 * @param ours name of the contender that is compared with the others
 * @param profiles of ours, by scenario
 */
record Results(String ours, List<Run> runs, Map<String, List<Profile>> profiles) {

    Results {
        runs = List.copyOf(runs);
        profiles = Map.copyOf(profiles);
    }

    /** In the order in which they were measured. */
    List<String> scenarios() {
        return runs.stream().map(Run::scenario).distinct().toList();
    }

    /** Ours first, then in the order in which they were measured. */
    List<String> contenders() {
        List<String> all = runs.stream().map(Run::contender).distinct().toList();
        return all.stream()
                .sorted((a, b) -> Boolean.compare(b.equals(ours), a.equals(ours)))
                .toList();
    }

    List<String> contenders(String scenario) {
        return contenders().stream()
                .filter(each -> !of(scenario, each).isEmpty())
                .toList();
    }

    List<Run> of(String scenario, String contender) {
        return runs.stream()
                .filter(run ->
                        run.scenario().equals(scenario) && run.contender().equals(contender))
                .toList();
    }

    List<Run> wrong() {
        return runs.stream().filter(run -> !run.isRight()).toList();
    }

    boolean has(String scenario, Metric metric) {
        return runs.stream().anyMatch(run -> run.scenario().equals(scenario) && !Double.isNaN(metric.of(run)));
    }

    /** The median over the correct rounds; NaN if there is none. */
    double median(String scenario, String contender, Metric metric) {
        return Median.of(of(scenario, contender).stream()
                .filter(Run::isRight)
                .mapToDouble(metric::of)
                .filter(value -> !Double.isNaN(value))
                .toArray());
    }

    /** Our value divided by the peer's, for each round in which both were correct. */
    List<Double> ratios(String scenario, String peer, Metric metric) {
        return of(scenario, ours).stream()
                .filter(Run::isRight)
                .flatMap(mine -> of(scenario, peer).stream()
                        .filter(Run::isRight)
                        .filter(theirs -> theirs.round().equals(mine.round()))
                        .map(theirs -> metric.of(mine) / metric.of(theirs)))
                .filter(Double::isFinite)
                .toList();
    }

    /** The other brokers. */
    List<String> peers(String scenario) {
        return brokers(scenario).stream().filter(each -> !each.equals(ours)).toList();
    }

    /** All contenders but the bare server, which is the machine's limit and no peer. */
    List<String> brokers(String scenario) {
        return contenders(scenario).stream()
                .filter(each -> !each.equals(BareServer.NAME))
                .toList();
    }

    boolean hasLimit(String scenario) {
        return !of(scenario, BareServer.NAME).isEmpty();
    }

    /** A contender's ratio to the bare server. */
    Ratio distance(String scenario, String contender, Metric metric) {
        return Ratio.of(new Results(contender, runs, profiles), scenario, metric, BareServer.NAME);
    }
}
