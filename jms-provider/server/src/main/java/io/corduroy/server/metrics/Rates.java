package io.corduroy.server.metrics;

/**
 * Message rates between the last two samples.
 *
 * @param sentPerSecond messages sent
 * @param acknowledgedPerSecond messages acknowledged
 */
public record Rates(double sentPerSecond, double acknowledgedPerSecond) {
    /** No traffic, or no earlier sample. */
    public static final Rates NONE = new Rates(0, 0);

    /** Both together. */
    public Rates plus(Rates other) {
        return new Rates(sentPerSecond + other.sentPerSecond, acknowledgedPerSecond + other.acknowledgedPerSecond);
    }
}
