package io.corduroy.load.report;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A required ratio of Corduroy's value to the best peer's.
 *
 * @param scenarios matches the scenarios that it applies to
 * @param peers matches the peers to compare with
 * @param ratio the minimum, or the maximum if less is better
 */
record Target(Pattern scenarios, Metric metric, Pattern peers, double ratio) {

    private static final String FIRST_MESSAGE = "first-message";
    private static final String BROKERS = "artemis.*|activemq.*|classic.*";

    private static final List<Target> ALL = List.of(
            new Target(Pattern.compile("blocking-1"), Metric.PER_SECOND, Pattern.compile("artemis-pair"), 1),
            new Target(Pattern.compile("blocking-32"), Metric.PER_SECOND, Pattern.compile("artemis-pair"), 1.5),
            target("blocking-\\d+", Metric.PER_SECOND, 2),
            target("blocking-1-fresh", Metric.PER_SECOND, 1.3),
            target("(blocking-8|backlog-\\d+)-fresh", Metric.PER_SECOND, 2),
            target("blocking-\\d+-os", Metric.PER_SECOND, 1.5),
            target("rate-1000", Metric.P50, 0.9),
            target("rate-.*-after-load", Metric.P99, 0.7),
            target("rate-.*", Metric.P99, 0.5),
            target("rate-.*", Metric.P999, 0.5),
            target("window-.*", Metric.PER_SECOND, 2),
            target("transacted-1", Metric.PER_SECOND, 2),
            target("transacted-100", Metric.PER_SECOND, 1.5),
            target("non-persistent", Metric.PER_SECOND, 1.3),
            target("(transacted-100|non-persistent)-4x4", Metric.PER_SECOND, 3),
            target("size-1048576-4x4", Metric.PER_SECOND, 1.5),
            target("size-1048576-4x4|blocking-32", Metric.SEND_P99, 1),
            new Target(Pattern.compile("(produce|replay)-.*"), Metric.PER_SECOND, Pattern.compile("kafka.*"), 1),
            target("requests-.*", Metric.PER_SECOND, 1.3),
            target("fan-out-.*-durable", Metric.PER_SECOND, 2),
            target("queues-1000", Metric.PER_SECOND, 2),
            target("backlog-\\d+", Metric.PER_SECOND, 2),
            new Target(Pattern.compile("backlog-\\d+"), Metric.PER_SECOND, Pattern.compile("kafka.*"), 1),
            target("subscriptions-.*", Metric.PER_SECOND, 10),
            target("(selectors|groups)-.*", Metric.PER_SECOND, 2),
            new Target(
                    Pattern.compile("beside-(.*subscriptions|selectors|groups|expiry)"),
                    Metric.P99,
                    Pattern.compile("artemis.*"),
                    1),
            target("selector-.*", Metric.PER_SECOND, 2),
            new Target(Pattern.compile(FIRST_MESSAGE), Metric.P50, Pattern.compile("artemis.*"), 0.5),
            new Target(Pattern.compile(FIRST_MESSAGE), Metric.P50, Pattern.compile("(activemq|classic).*"), 1),
            target("(?!" + FIRST_MESSAGE + ").*", Metric.SERVER_CPU, 0.6),
            target(".*", Metric.RESIDENT, 0.5));

    private static Target target(String scenarios, Metric metric, double ratio) {
        return new Target(Pattern.compile(scenarios), metric, Pattern.compile(BROKERS), ratio);
    }

    /** The first target for a scenario, metric and peer. */
    static Optional<Target> of(String scenario, Metric metric, String peer) {
        return ALL.stream()
                .filter(target -> target.metric == metric
                        && target.scenarios.matcher(scenario).matches()
                        && target.peers.matcher(peer).matches())
                .findFirst();
    }

    boolean isMet(double measured) {
        return metric.moreIsBetter() ? measured >= ratio : measured <= ratio;
    }

    String text() {
        return (metric.moreIsBetter() ? "≥ " : "≤ ") + String.format(Locale.ROOT, "%.1f ×", ratio);
    }
}
