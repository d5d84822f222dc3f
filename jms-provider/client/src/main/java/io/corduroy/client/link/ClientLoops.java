package io.corduroy.client.link;

import io.corduroy.transport.Loop;
import io.corduroy.transport.Loops;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The loops of all connections of this process: started with the first connection, stopped after the last. */
public final class ClientLoops {

    private static final Object LOCK = new Object();
    private static final Map<Loop, ClientLoop> BY_LOOP = new HashMap<>();
    private static @Nullable Loops loops;
    private static int users;

    private ClientLoops() {}

    /** Returns a loop. Pair each call with {@link #release()}. */
    public static ClientLoop acquire() {
        synchronized (LOCK) {
            if (loops == null) {
                int count = Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2));
                loops = Loops.startForDirectWrites("corduroy-client", count);
            }
            users++;
            return BY_LOOP.computeIfAbsent(loops.next(), ClientLoop::new);
        }
    }

    public static void release() {
        Loops unused = null;
        synchronized (LOCK) {
            users--;
            if (users == 0) {
                unused = loops;
                loops = null;
                BY_LOOP.clear();
            }
        }
        if (unused != null) {
            unused.close();
        }
    }
}
