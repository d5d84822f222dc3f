package io.corduroy.client.engine;

/**
 * The thresholds of an engine. These are not settings: production uses {@link #DEFAULTS}, and the simulator shrinks them.
 *
 * @param firstWindow the messages that a consumer prefetches before its window has grown
 * @param firstReadBytes the size of the first read from a stream partition, and of the first after a rollback
 * @param maxUnawaitedCloses the closes of idle sessions that may be unconfirmed; a further one waits for its record
 * @param rememberedDestinations the destinations that are remembered beyond those in use
 * @param foreignTemporaries of these, temporary destinations of other connections: a service may reply to millions of them
 */
public record EngineTuning(
        int firstWindow,
        int firstReadBytes,
        int maxUnawaitedCloses,
        int rememberedDestinations,
        int foreignTemporaries) {
    public static final EngineTuning DEFAULTS = new EngineTuning(32, 16 << 10, 256, 10_000, 256);
}
