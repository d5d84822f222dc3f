package io.corduroy.broker.attachment;

/** Counts messages, and gives their rate over the last 5 to 10 seconds. Windows are aligned, so that meters can be added. */
public final class RateMeter {
    private static final int WINDOW_MS = 5_000;

    private long total;
    private long current;
    private long previous;
    private long windowEndMs;
    private long lastMs;

    public void add(long count, long nowMs) {
        advance(nowMs);
        total += count;
        current += count;
        lastMs = nowMs;
    }

    /** Adds all that another meter has counted. */
    public void add(RateMeter other, long nowMs) {
        advance(nowMs);
        other.advance(nowMs);
        total += other.total;
        current += other.current;
        previous += other.previous;
        lastMs = Math.max(lastMs, other.lastMs);
    }

    private void advance(long nowMs) {
        if (nowMs >= windowEndMs || nowMs < windowEndMs - WINDOW_MS) { // the clock may have been set back
            long endMs = nowMs - Math.floorMod(nowMs, WINDOW_MS) + WINDOW_MS;
            previous = endMs - windowEndMs == WINDOW_MS ? current : 0;
            current = 0;
            windowEndMs = endMs;
        }
    }

    public long total() {
        return total;
    }

    /** When it last counted; 0 if it never has. */
    public long lastMs() {
        return lastMs;
    }

    public double perSecond(long nowMs) {
        advance(nowMs);
        return (previous + current) * 1000.0 / (2 * WINDOW_MS - (windowEndMs - nowMs));
    }
}
