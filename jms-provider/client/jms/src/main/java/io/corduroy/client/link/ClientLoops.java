package io.corduroy.client.link;

import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The loops of all connections of this process: started with the first connection, stopped after the last. While short
 * connections follow each other, the loops wait up to a second for the next. Their threads are daemons. Loops that have
 * {@linkplain Loops#failure failed} are replaced.
 */
public final class ClientLoops {

    private static final long LINGER_MS = 1_000;
    private static final Object LOCK = new Object();
    private static final Map<Loop, ClientLoop> BY_LOOP = new HashMap<>();
    private static @Nullable Loops loops;
    private static @Nullable Loop latest;
    private static @Nullable ErrorWatch watch;
    private static int users;
    private static long releasedMs = nowMs() - LINGER_MS;
    private static long expectedUntilMs = nowMs();
    private static boolean timerSet;

    private ClientLoops() {}

    /** Returns a loop. Pair each call with {@link #release()}. */
    public static ClientLoop acquire() {
        stopIfFailed();
        synchronized (LOCK) {
            if (watch == null) {
                ErrorWatch started = new ErrorWatch(ClientLoops::stopIfUnused);
                started.start();
                watch = started;
            }
            if (loops == null) {
                int count = Math.max(1, Math.min(4, Runtime.getRuntime().availableProcessors() / 2));
                loops = Loops.startForDirectWrites("corduroy-client", count, watch::wake);
            }
            if (nowMs() - releasedMs < LINGER_MS) {
                expectedUntilMs = nowMs() + LINGER_MS;
            }
            if (users > 0 || latest == null) { // otherwise the latest loop may have kept its socket
                latest = loops.next();
            }
            ClientLoop shared = BY_LOOP.get(latest);
            if (shared == null) {
                shared = new ClientLoop(latest, loops, watch);
                BY_LOOP.put(latest, shared);
            }
            users++;
            return shared;
        }
    }

    /** Whether a connection has just followed a closed one, so that another is likely. */
    static boolean expectsConnection() {
        synchronized (LOCK) {
            return nowMs() < expectedUntilMs;
        }
    }

    public static void release() {
        synchronized (LOCK) {
            users--;
            releasedMs = nowMs();
        }
        stopIfUnused();
    }

    private static void stopIfFailed() {
        Loops failed;
        synchronized (LOCK) {
            failed = loops == null || loops.failure() == null ? null : forgetLoops();
        }
        if (failed != null) {
            failed.close();
        }
    }

    private static void stopIfUnused() {
        stopIfFailed();
        Loops unused;
        ErrorWatch idle;
        synchronized (LOCK) {
            if (users > 0 || watch == null) {
                return;
            }
            long leftMs = expectedUntilMs - nowMs();
            if (leftMs > 0 && latest != null) {
                if (!timerSet) {
                    timerSet = true;
                    latest.schedule(leftMs, ClientLoops::onTimer);
                }
                return;
            }
            unused = forgetLoops();
            idle = watch;
            watch = null;
        }
        idle.stop();
        if (unused != null) {
            unused.close();
        }
    }

    private static @Nullable Loops forgetLoops() {
        Loops former = loops;
        loops = null;
        latest = null;
        timerSet = false;
        BY_LOOP.clear();
        return former;
    }

    private static void onTimer() {
        synchronized (LOCK) {
            timerSet = false;
        }
        stopIfUnused();
    }

    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }
}
