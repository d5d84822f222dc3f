package io.corduroy.client.send;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the sends of this process that wait for their confirmation. A lone one writes to the socket itself, which saves a
 * thread switch. Concurrent ones go through the event loop, which writes them together.
 */
public final class BlockingSends {
    private static final AtomicInteger WAITING = new AtomicInteger();

    private BlockingSends() {}

    public static boolean isNoneWaiting() {
        return WAITING.get() == 0;
    }

    public static void begin() {
        WAITING.incrementAndGet();
    }

    public static void end() {
        WAITING.decrementAndGet();
    }
}
