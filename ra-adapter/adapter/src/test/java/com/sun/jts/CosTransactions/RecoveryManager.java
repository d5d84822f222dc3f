package com.sun.jts.CosTransactions;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** As much of GlassFish's transaction service as the adapter sees. */
public final class RecoveryManager {
    static final Map<String, String> coordsByGlobalTID = new HashMap<>();
    static volatile @Nullable Thread resyncThread;

    private RecoveryManager() {}

    /** The state of the server's log at its start. */
    public enum Log {
        EMPTY,
        WITH_DECISION,
        IN_DATABASE,
        UNREADABLE
    }

    /** Reads the log on another thread, which then waits for the resources. */
    public static void start(Log log, CountDownLatch resourcesReady) {
        coordsByGlobalTID.clear();
        Thread thread = new Thread(() -> {
            if (log == Log.WITH_DECISION) {
                coordsByGlobalTID.put("order", "commit");
            }
            if (log == Log.IN_DATABASE) {
                await(resourcesReady);
            } else if (log != Log.UNREADABLE) {
                proceedWithXARecovery(resourcesReady);
            }
        });
        resyncThread = thread;
        thread.start();
    }

    private static void proceedWithXARecovery(CountDownLatch resourcesReady) {
        await(resourcesReady);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
