package io.corduroy.client.engine;

/**
 * The thresholds of an engine. These are not settings: production uses {@link #DEFAULTS}, and the simulator shrinks them.
 *
 * @param firstWindow the messages that a consumer prefetches before its window has grown
 * @param firstReadBytes the size of the first read from a stream partition, and of the first after a rollback
 * @param maxUnawaitedCloses the closes of idle sessions that may be unconfirmed; a further one waits for its record
 * @param rememberedDestinations the destinations that are remembered beyond those in use
 * @param foreignTemporaries of these, temporary destinations of other connections: a service may reply to millions of them
 * @param maxJoinedBytes a larger message is sent in a frame of its own, which costs little beside its bytes
 * @param runBytes a run of sends ends at this size
 * @param hoardedWindows a consumer that buffers more than so many of its windows returns its prefetch
 */
public record EngineTuning(
        int firstWindow,
        int firstReadBytes,
        int maxUnawaitedCloses,
        int rememberedDestinations,
        int foreignTemporaries,
        int maxJoinedBytes,
        int runBytes,
        int hoardedWindows) {
    public static final EngineTuning DEFAULTS = new EngineTuning(32, 16 << 10, 256, 10_000, 256, 4 << 10, 32 << 10, 16);
}
