package io.corduroy.server.metrics;

/**
 * The dispatch state of a destination or subscription. Only the partition's leader has consumers.
 *
 * @param inFlight messages that consumers hold
 * @param scheduled messages that wait for their delivery time
 * @param paused the number of paused destinations
 * @param blockedProducers sessions that wait for room
 */
public record DispatchSnapshot(long consumers, long inFlight, long scheduled, long paused, long blockedProducers) {
    /** All zero. */
    public static final DispatchSnapshot NONE = new DispatchSnapshot(0, 0, 0, 0, 0);

    /** Adds another queue or stream partition of the same destination, which has the same consumers. */
    DispatchSnapshot plusQueuePartition(DispatchSnapshot other) {
        return new DispatchSnapshot(
                Math.max(consumers, other.consumers),
                inFlight + other.inFlight,
                scheduled + other.scheduled,
                Math.max(paused, other.paused),
                blockedProducers + other.blockedProducers);
    }

    /** The sum of both. */
    public DispatchSnapshot plus(DispatchSnapshot other) {
        return new DispatchSnapshot(
                consumers + other.consumers,
                inFlight + other.inFlight,
                scheduled + other.scheduled,
                paused + other.paused,
                blockedProducers + other.blockedProducers);
    }
}
