package io.corduroy.scale.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts responses by their kind or error. */
final class Tally {
    private final Map<String, Integer> counts = new TreeMap<>();

    static Tally sum(List<Tally> parts) {
        Tally sum = new Tally();
        parts.forEach(part -> part.counts.forEach(sum::add));
        return sum;
    }

    Tally add(String kind, int count) {
        counts.merge(kind, count, Integer::sum);
        return this;
    }

    int of(String kind) {
        return counts.getOrDefault(kind, 0);
    }

    /** Asserts that exactly these kinds occurred. */
    Tally is(String... kinds) {
        assertThat(counts.keySet()).as("responses %s", counts).containsExactlyInAnyOrder(kinds);
        return this;
    }

    /** Asserts that there were responses, and none of another kind. */
    Tally isAmong(String... kinds) {
        assertThat(counts.keySet()).as("responses %s", counts).isNotEmpty().isSubsetOf(kinds);
        return this;
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
