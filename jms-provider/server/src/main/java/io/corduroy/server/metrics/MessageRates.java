package io.corduroy.server.metrics;

/**
 * Message rates between the last two samples.
 *
 * @param sentPerSecond messages sent
 * @param acknowledgedPerSecond messages acknowledged
 */
public record MessageRates(double sentPerSecond, double acknowledgedPerSecond) {
    /** No traffic, or no earlier sample. */
    public static final MessageRates NONE = new MessageRates(0, 0);

    /** Both together. */
    public MessageRates plus(MessageRates other) {
        return new MessageRates(
                sentPerSecond + other.sentPerSecond, acknowledgedPerSecond + other.acknowledgedPerSecond);
    }
}
