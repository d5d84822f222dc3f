package io.corduroy.load.report;

import java.util.List;

/** The measured turns of one scenario. A turn that has lost, duplicated or reordered messages counts in no figure. */
public record Results(String scenario, List<Run> runs) {

    /** Copies the runs. */
    public Results {
        runs = List.copyOf(runs);
    }

    /** In the order of their turns. The first is compared with the others. */
    List<String> contenders() {
        return runs.stream().map(Run::contender).distinct().toList();
    }

    List<Run> of(String contender) {
        return runs.stream().filter(run -> run.contender().equals(contender)).toList();
    }

    List<Run> right(String contender) {
        return of(contender).stream().filter(run -> run.result().isRight()).toList();
    }

    /** The fixed rate of the load, or 0. */
    int offered() {
        return runs.isEmpty() ? 0 : runs.get(0).offered();
    }

    /** A contender's value in each round. */
    public Spread values(String contender, Metric metric) {
        return new Spread(
                right(contender).stream().map(run -> run.value(metric)).toList());
    }

    /** The first contender's value divided by the second's in each round, which cancels the machine's drift. */
    Spread ratios(String first, String second, Metric metric) {
        return new Spread(right(first).stream()
                .flatMap(one -> right(second).stream()
                        .filter(other -> other.round() == one.round())
                        .map(other -> one.value(metric) / other.value(metric)))
                .toList());
    }
}
