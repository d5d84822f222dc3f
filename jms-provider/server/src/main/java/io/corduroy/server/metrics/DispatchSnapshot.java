package io.corduroy.server.metrics;

/**
 * The dispatch state of a destination or subscription. Only the partition's leader has consumers.
 *
 * @param inFlight messages that consumers hold
 * @param scheduled messages that wait for their delivery time
 * @param paused the number of paused destinations
 */
public record DispatchSnapshot(long consumers, long inFlight, long scheduled, long paused) {
    /** All zero. */
    public static final DispatchSnapshot NONE = new DispatchSnapshot(0, 0, 0, 0);

    /** The sum of both. */
    public DispatchSnapshot plus(DispatchSnapshot other) {
        return new DispatchSnapshot(
                consumers + other.consumers,
                inFlight + other.inFlight,
                scheduled + other.scheduled,
                paused + other.paused);
    }
}
