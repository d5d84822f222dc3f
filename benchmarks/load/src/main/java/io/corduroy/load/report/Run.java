package io.corduroy.load.report;

import java.util.Map;

/**
 * One line of {@code results.jsonl}: a contender in one round of a scenario.
 *
 * @param round the same for the runs that were made side by side
 * @param values the line's fields by name
 */
record Run(String scenario, String contender, String round, Map<String, Object> values, Percentiles latencies) {

    Run {
        values = Map.copyOf(values);
    }

    /** A numeric field; NaN if it is missing or unknown. */
    double number(String key) {
        return values.get(key) instanceof Number number ? number.doubleValue() : Double.NaN;
    }

    /** A field divided by the message count; NaN if it is unknown or no message arrived. */
    double perMessage(String key) {
        double received = number("received");
        return received > 0 ? number(key) / received : Double.NaN;
    }

    /** Text of a value; empty if the line does not have it. */
    String text(String key) {
        Object value = values.get(key);
        return value == null ? "" : value.toString();
    }

    boolean isRight() {
        return count("lost") == 0 && count("duplicates") == 0 && count("disordered") == 0;
    }

    boolean isSaturated() {
        return text("saturated").equals("true");
    }

    /** What was wrong, in words. */
    String wrongs() {
        return "lost " + count("lost") + ", duplicates " + count("duplicates") + ", out of order "
                + count("disordered");
    }

    private long count(String key) {
        double number = number(key);
        return Double.isNaN(number) ? 0 : (long) number;
    }
}
